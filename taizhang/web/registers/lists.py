"""The list of a register: its filter and columns are built from the definition."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, make_dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from django.db.models import Q
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.domain.registers.calculation import EntryState, load_states
from taizhang.domain.registers.definitions import RegisterDefinition
from taizhang.domain.registers.field_definitions import CHOICE_TYPES, NUMBERS, FieldDefinition, FieldType
from taizhang.domain.registers.measures import keep
from taizhang.domain.registers.models import Entry, EntryQuerySet
from taizhang.domain.registers.references import find_names
from taizhang.domain.registers.sealing import find_sealed_versions
from taizhang.domain.registers.searching import match_text
from taizhang.domain.registers.stored_forms import cast_readable
from taizhang.web.registers.numbers import NUMBER, EntryNumbers
from taizhang.web.registers.workbook_columns import KINDS
from taizhang.web.ui import clock
from taizhang.web.ui.lists.filters import Filter, Options, applied_by_view, condition, match_number
from taizhang.web.ui.lists.tables import ALWAYS, ASKED, Column, Count, Table
from taizhang.web.ui.lists.views import Bar, Listing, Summary

PREFIX = "field_"  # of the parameters that name a field of the register
NOT_BEGUN = "-"  # the state of an entry without any step
COLOURS = (("red", _("Red")), ("yellow", _("Yellow")), ("green", _("Green")))


def _search(rows: Any, words: str) -> Any:
    """Search by name or number."""
    return rows.filter(match_number(words) or Q(name__icontains=words))


def _at_step(rows: Any, step: str) -> Any:
    return rows.filter(step="" if step == NOT_BEGUN else step)


@dataclass(frozen=True)
class EntryFilter(Filter):
    """What every register can be filtered by."""

    q: str = condition(_("Name or number"), _search, default="", type="search")
    organization: str = condition(_("Organisation"), applied_by_view, default="")
    step: str = condition(_("Step"), _at_step, default="")
    light: str = condition("", applied_by_view, default="", type="carried")
    view: str = condition("", applied_by_view, default="", type="carried")
    measure: str = condition(_("Counted for"), applied_by_view, default="")


def build_filter(definition: RegisterDefinition, lang: str) -> type[EntryFilter]:
    """Build the filter of a register, with one condition for each field that people fill in."""
    fields = ((code, each) for code, each in definition.typed_fields.items() if code != definition.key)
    found = [(f"{PREFIX}{code}", str, _condition(each, lang)) for code, each in fields]
    if definition.lights:
        found.append(("light", str, condition(_("Light"), applied_by_view, default="", options=COLOURS)))
    return make_dataclass("RegisterFilter", found, bases=(EntryFilter,), frozen=True)


def _condition(field: FieldDefinition, lang: str) -> Any:
    """Return the condition for a field, by its type."""
    label, column = field.label.words(lang), f"values__{field.code}"
    if field.type in CHOICE_TYPES or field.type is FieldType.FLAG:
        return condition(label, _equals(field), default="", options=_options(field, lang))
    if field.type in NUMBERS:
        at_least = gettext("%(field)s at least") % {"field": label}
        return condition(at_least, _at_least(field), default="", type="text")
    if field.type is FieldType.DAY:
        since = gettext("%(field)s since") % {"field": label}
        return condition(since, f"{column}__gte", default="", type="date")
    return condition(
        label, lambda rows, text: rows.filter(match_text(field, text, clock.today())), default="", type="text"
    )


def _options(field: FieldDefinition, lang: str) -> Options:
    if field.type is FieldType.FLAG:
        return [("true", gettext("Yes")), ("false", gettext("No"))]
    return [(code, label.words(lang)) for code, label in field.options.items()]


def _equals(field: FieldDefinition) -> Callable[[Any, str], Any]:
    """Return a condition that the index over the values can answer."""

    def apply(rows: Any, text: str) -> Any:
        value = {"true": True, "false": False}.get(text, text) if field.type is FieldType.FLAG else text
        return rows.filter(values__contains={field.code: [value] if field.type is FieldType.CHOICES else value})

    return apply


def _at_least(field: FieldDefinition) -> Callable[[Any, str], Any]:
    def apply(rows: Any, text: str) -> Any:
        number = text.replace(",", "").strip()
        if not number.replace(".", "", 1).isdecimal():
            return rows.none()
        return rows.annotate(number_sought=cast_readable(field, NUMBER)).filter(number_sought__gte=Decimal(number))

    return apply


def build_listing(
    definition: RegisterDefinition, lang: str, on: date, numbers: EntryNumbers, asked: EntryFilter, shown: list[Entry]
) -> Listing:
    """Build the table of a register: number, fields, step, deadline and light; `shown` collects its sealed rows."""
    fields = [_column(each, lang, shown=code in definition.columns) for code, each in definition.fields.items()]
    names = {code: step.label.words(lang) for code, step in definition.steps.items()}
    columns = [
        Column("number", _("Number"), by=("year", "serial")),
        *fields,
        Column("org_short", _("Organisation")),
    ]
    if definition.steps:
        columns.append(Column("step", _("Step"), lambda row: names.get(row.step, ""), by=("step",)))
        columns.append(Column("due", _("Next deadline"), lambda row: _next_deadline(row.state)))
    if definition.lights:
        columns.append(Column("light", _("Light"), lambda row: row.state.light))

    def load(rows: Sequence[Any]) -> None:
        names = find_names(definition.fields.values(), [row.values for row in rows], on)
        for row, state in zip(rows, load_states(rows, on), strict=True):
            row.state, row.names = state, names
        sealed = find_sealed_versions()
        shown.extend(row for row in rows if row.register_id in sealed)

    table = Table(tuple(columns), order=("-year", "-serial"), head=definition.key, load=load)
    summary = _summarize_steps(definition, lang, numbers, asked)
    count = Count(sum(numbers.steps.values()), False)
    title = definition.title.words(lang)
    return Listing(
        title, table, "registers/entries.html", summary=lambda _rows: summary, count=count, taken_by="register"
    )


def _column(field: FieldDefinition, lang: str, *, shown: bool) -> Column:
    def value(row: Any) -> Any:
        if field.formula is not None or field.type in NUMBERS:
            found = row.state.value(field.code)
            found = row.values.get(field.code) if found is None and field.typed else found  # as it was written
            if not isinstance(found, Decimal):
                return found
            if field.type is FieldType.PERCENT:  # a share, as columns of this kind have it
                return found / 100
            return found.normalize() if field.typed else round(found, 2).normalize()
        stored = row.values.get(field.code)
        if field.type is FieldType.DAY and stored:
            return row.state.value(field.code) or stored
        return "" if stored is None else field.words(stored, lang, row.names)

    align, kind = "end" if field.type in NUMBERS else "start", KINDS.get(field.type, "")
    return Column(field.code, field.label.words(lang), value, align=align, kind=kind, shown=ALWAYS if shown else ASKED)


def _next_deadline(state: EntryState) -> date | None:
    days = [due for step in state.next_steps if (due := state.due_on(step))]
    return min(days, default=None)


def _summarize_steps(definition: RegisterDefinition, lang: str, numbers: EntryNumbers, asked: EntryFilter) -> Summary:
    """Return the chart of how many entries are at which step; without steps it is empty."""
    if not definition.steps:
        return Summary("", [])
    labels = {"": gettext("Not begun"), **{code: step.label.words(lang) for code, step in definition.steps.items()}}
    counts = ((code, label, numbers.steps.get(code, 0)) for code, label in labels.items())
    bars = [Bar(label, count, asked.query_string(step=code or NOT_BEGUN)) for code, label, count in counts if count]
    return Summary(gettext("By step"), bars)


def keep_light(rows: EntryQuerySet, definition: RegisterDefinition, colour: str, on: date) -> EntryQuerySet:
    """Keep the entries with a light: the worse one hides the other."""
    rules = definition.lights
    for worse in rules:
        if worse == colour:
            return keep(rows, definition, rules[worse], on)
        rows = rows.exclude(pk__in=keep(rows, definition, rules[worse], on).values("pk"))
    return rows if colour == "green" else rows.none()
