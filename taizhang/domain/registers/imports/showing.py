"""Say how each table was read: what its columns became, what becomes of its rows, and the values that they replace."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from uuid import UUID

from django.utils.translation import gettext

from taizhang.domain.imports.cells import describe_table
from taizhang.domain.imports.table_views import ADDED, CHANGED, UNCHANGED, CellNote, TableView
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.column_views import list_meanings, show_column
from taizhang.domain.registers.imports.columns import list_barred_columns
from taizhang.domain.registers.imports.months import split_key
from taizhang.domain.registers.imports.plan import EntryChange, EntryPlan
from taizhang.domain.registers.imports.rows import NEW, STEP, ColumnRule, Values
from taizhang.domain.registers.values.cells import write_number
from taizhang.domain.registers.values.queries import Names, name_organizations, write_names
from taizhang.domain.registers.values.units import find_own_size, find_size
from taizhang.domain.registers.values.written_texts import find_misfit, is_given, is_same, print_cell
from taizhang.kernel.tables.cells import identify_cell, shown_text

MOST_MISSING = 50


def show_entries(plan: EntryPlan) -> list[TableView]:
    """Return the tables of a file with what the plan does to each row."""
    definition = plan.reading.definition
    tables = plan.reading.tables
    if definition is None or not tables:
        return []
    states: list[dict[EntryChange, str]] = [{} for _table in tables]
    for state, changes in ((ADDED, plan.added), (CHANGED, plan.changed), (UNCHANGED, plan.unchanged)):
        for change in changes:
            states[change.typed.row.part][change] = state
    entries = [*(change.entry for change in plan.changed if change.entry), *plan.gone[:MOST_MISSING]]
    names = write_names(definition, entries, plan.reading.today)
    return [_show_table(plan, definition, part, states[part], names) for part in range(len(tables))]


def _show_table(
    plan: EntryPlan,
    definition: RegisterDefinition,
    part: int,
    states: Mapping[EntryChange, str],
    names: Mapping[UUID, Names],
) -> TableView:
    table = plan.reading.tables[part]
    gone = () if part else plan.gone
    rules = [(table.head.columns[key][0], key, rule) for key, rule in plan.rules[part].items()]
    notes = {change.typed.row.number: dict(_note_cells(change, rules, names)) for change in states}
    owners = _name_owners(plan, states)
    if part in plan.owners.columns:
        column = plan.owners.columns[part]
        for number, name in owners.items():
            if shown_text(table.sheet.rows[number - 1][column]) != name:
                notes[number][column] = CellNote(read_as=name)
    new = ((NEW, gettext("Add as a new column")),) if plan.may_publish else ()
    return TableView(
        table,
        {at: show_column(plan, definition, part, at, key) for at, key in plan.list_used_columns(part).items()},
        _number_states(plan, part, states),
        {number: cells for number, cells in notes.items() if cells},
        meanings=(*list_meanings(plan.reading, table.head.columns), *new),
        label=table.sheet.name if len(plan.reading.tables) > 1 else "",
        owners={} if part in plan.owners.columns else owners,
        missing=[
            {
                at: _print(rule, entry.values, names.get(entry.organization_id))
                for at, key, rule in rules
                if key in definition.fields
            }
            for entry in gone[:MOST_MISSING]
        ],
        missing_count=len(gone),
        unstored={number: keys for change in states for number, keys in _list_unstored(change)},
        asked={row.number: key for row, key in plan.by_procedure.asked.items() if row.part == part},
        barred=list_barred_columns(table, definition),
        remarks=tuple(describe_table(plan.account_for(part))),
    )


def _number_states(plan: EntryPlan, part: int, states: Mapping[EntryChange, str]) -> dict[int, str]:
    rows = [(change.typed.row, state) for change, state in states.items()]
    rows += [(row, state) for row, state in plan.by_procedure.others.items() if row.part == part]
    return {number: state for row, state in rows for number in (row.number, *row.joined)}


def _list_unstored(change: EntryChange) -> Iterator[tuple[int, Sequence[str]]]:
    yield from change.typed.row.repeated.items()
    if change.typed.unstored:
        yield change.typed.row.number, change.typed.unstored


def _name_owners(plan: EntryPlan, changes: Mapping[EntryChange, str]) -> dict[int, str]:
    """Return whose each row is, unless all are of the office for which the file is imported."""
    known = {owner.key: owner for owner in plan.owners.of_rows.values()}
    keys = {
        change: change.entry.organization_id if change.entry else change.typed.place.organization.pk
        for change in changes
    }
    if all(key in known and known[key].code == plan.reading.office for key in keys.values()):
        return {}
    places = Placement.objects.on(plan.reading.today).filter(organization__in=set(keys.values()))
    rows = list(places.values_list("organization_id", "organization__code", "name"))
    called = name_organizations((code for _key, code, _name in rows), plan.reading.today)
    names = {key: name if called[code] == code else called[code] for key, code, name in rows}
    return {change.typed.row.number: names.get(key, "") for change, key in keys.items()}


def _note_cells(
    change: EntryChange, rules: Sequence[tuple[int, str, ColumnRule]], names: Mapping[UUID, Names]
) -> Iterator[tuple[int, CellNote]]:
    """Yield the cells that replace a value, do not fit, or are read as an answer says."""
    typed = change.typed
    entry = change.entry
    for column, key, rule in rules:
        code = rule.field.code
        before = None
        values: Values = typed.values
        if rule.month:
            log = split_key(key)[0]
            values = typed.months.get((log, rule.month), {})
            months = (month for month in change.months if (month.log, month.first) == (log, rule.month))
            before = next(
                (_print(rule, m.before) for m in months if entry and not is_same(m.before, m.values, code)), None
            )
        elif key.startswith(STEP):
            values = {}
            before = "" if entry and code in change.steps else None
        elif is_given(change.values, code):
            values = change.values
            before = _print(rule, entry.values, names.get(entry.organization_id)) if entry else None
        meant = rule.meant.get(identify_cell(typed.row.cells.get(key))) if rule.meant and code in values else None
        meant = None if rule.keeps_months and isinstance(meant, date) else meant
        misfit = find_misfit(values, code) is not None
        if before is not None or misfit or meant:
            yield column, CellNote(before, str(meant or ""), misfit)


def _print(rule: ColumnRule, values: Values, names: Names | None = None) -> str:
    """Return a stored value as the column would have it, amounts in its unit."""
    field = rule.field
    size = (find_size(rule.unit) if rule.unit else None) or 1
    if field.type not in NUMBERS or values.get(field.code) is None:
        return print_cell(field, values, names)
    own = 1 if field.type is FieldType.MONEY or not rule.unit else find_own_size(field)
    return write_number(Decimal(str(values[field.code])) * own / size)
