"""The list of a register: its columns and chips are built from the definition."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext

from taizhang.core.language import active_language, in_words
from taizhang.domain.registers.calculation import EntryState
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.outlook import WARNINGS, find_outlook, has_deadlines, is_watched
from taizhang.domain.registers.queries import find_names
from taizhang.domain.registers.sealing import find_sealed_versions
from taizhang.web.registers.filters import COLOURS, DEADLINES, LATE, NOT_BEGUN, PREFIX, list_stages
from taizhang.web.registers.quantities import Quantity, find_quantity, label_without_unit
from taizhang.web.registers.selection import EntrySelection
from taizhang.web.registers.workbook_columns import KINDS
from taizhang.web.ui.lists.chips import Chip
from taizhang.web.ui.lists.tables import ALWAYS, ASKED, FILE, Column, Table
from taizhang.web.ui.lists.views import Listing

MOST_CHIPS = 6  # for the steps of a register, or the options of a field


def build_listing(selection: EntrySelection, order: tuple[str, ...], shown: list[Entry]) -> Listing:
    """Build the table of a register; `shown` collects its sealed rows."""
    definition, request = selection.definition, selection.request

    def load(rows: Sequence[Any]) -> None:
        states = selection.load_states(rows)
        names = find_names(definition.fields.values(), [state.entry.values for state in states], request.on)
        for row, state in zip(rows, states, strict=True):
            row.state, row.names, row.outlook = state, names, find_outlook(state)
        sealed = find_sealed_versions()
        shown.extend(row for row in rows if row.register_id in sealed)

    columns = _list_columns(definition, on_screen=not request.GET.get("format"))
    keys = [column.key for column in columns if column.shown == ALWAYS and column.key != definition.key]
    state = "light" if definition.lights else "step" if definition.steps else ""
    phone = sorted((key for key in keys if key != state), key=lambda key: key not in ("due", "step"))[:2]
    table = Table(columns, order=order, head=definition.key, load=load, phone=tuple(phone), state=state)
    title, chips = in_words(definition.title), _list_chips(selection)
    return Listing(title, table, "registers/entries.html", taken_by="register", chips=chips, cached=True)


def _list_columns(definition: RegisterDefinition, *, on_screen: bool) -> tuple[Column, ...]:
    """Return number, fields, organisation, step, deadline and light; a screen spares what says little."""
    names = {code: in_words(step.label) for code, step in definition.steps.items()}
    columns = [
        Column("number", gettext("Number"), by=("year", "serial"), shown=FILE if on_screen else ALWAYS),
        *(_build_column(field, definition, on_screen=on_screen) for field in definition.fields.values()),
        Column("org_short", gettext("Organisation")),
    ]
    if definition.steps:
        shown = ALWAYS if has_deadlines(definition) else FILE
        columns.append(Column("step", gettext("Step"), lambda row: names.get(row.step_then, ""), by=("step_then",)))
        columns.append(Column("due", gettext("Next deadline"), "outlook.due_on", shown=shown))
    if definition.lights:
        columns.append(Column("light", gettext("Light"), "state.light"))
    return tuple(columns)


def _build_column(field: FieldDefinition, definition: RegisterDefinition, *, on_screen: bool) -> Column:
    def value(row: Any) -> Any:
        return _read_cell(field, row.state, row.names)

    align, kind = "end" if field.type in NUMBERS else "start", KINDS.get(field.type, "")
    shown = ALWAYS if field.code in definition.columns else ASKED
    column = Column(field.code, in_words(field.label), value, align=align, kind=kind, shown=shown)
    quantity = find_quantity(field, definition) if on_screen else Quantity.PLAIN
    if quantity is Quantity.YUAN:
        return replace(column, unit=gettext("yuan"))
    return replace(column, label=label_without_unit(field.label, quantity))


def _read_cell(field: FieldDefinition, state: EntryState, names: Mapping[str, str]) -> Any:
    """Return a number or a day as such, the rest in words; what has not the form of its field as it was written."""
    if state.is_too_large(field.code):
        return gettext("Too large to calculate")
    value, stored = state.value(field.code), state.entry.values.get(field.code) if field.typed else None
    if isinstance(value, Decimal):
        number = (value if field.typed else round(value, 2)).normalize()
        return number / 100 if field.type is FieldType.PERCENT else number  # a share, as columns of this kind have it
    if field.type in NUMBERS:
        return stored
    if isinstance(value, bool):
        return gettext("Yes") if value else gettext("No")
    value = stored if value is None else value
    return "" if value is None else value if isinstance(value, date) else field.words(value, active_language(), names)


def _list_chips(selection: EntrySelection) -> tuple[Chip, ...]:
    """Return what needs attention, else the steps; then the options of the field that sorts entries into kinds."""
    definition, chips = selection.definition, list[Chip]()
    if selection.ranking and has_deadlines(definition):
        chips += [Chip(label, "due", code, alarm=code == LATE) for code, label in DEADLINES]
    if selection.ranking:
        lights = (light for light in COLOURS if light[0] in WARNINGS and light[0] in definition.lights)
        chips[1:1] = [Chip(label, "light", code, alarm=code == "red") for code, label in lights]
    if not is_watched(definition) and 1 < len(definition.steps) <= MOST_CHIPS:
        chips += [Chip(label, "step", code or NOT_BEGUN) for code, label in list_stages(definition).items()]
    if field := _find_kind(definition):
        chips += [Chip(in_words(label), PREFIX + field.code, code) for code, label in field.options.items()]
    return tuple(chips)


def _find_kind(definition: RegisterDefinition) -> FieldDefinition | None:
    """Return the first column with a few options, before all one that must be filled in."""
    fields = (definition.fields[code] for code in definition.columns if code != definition.key)
    choices = (field for field in fields if field.typed and field.type is FieldType.CHOICE)
    few = (field for field in choices if len(field.options) <= MOST_CHIPS)
    return min(few, key=lambda field: not field.required, default=None)
