"""Show a workbook as it was sent: what each column became, old and new values, what is gone, and its own sums."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any, NamedTuple
from uuid import UUID

from django.utils.translation import gettext, pgettext

from taizhang.domain.orgs.imports.cells import describe_reading
from taizhang.domain.orgs.imports.changes import SHOWN_ROWS, Sample
from taizhang.domain.orgs.imports.preview import (
    ADDED,
    CHANGED,
    GONE,
    UNCHANGED,
    PreviewCell,
    PreviewColumn,
    PreviewRow,
    PreviewTable,
    SumCheck,
    count_states,
)
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, PROTECTED, FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.column_questions import show_cell
from taizhang.domain.registers.imports.columns import NUMBER, ORGANIZATION, STEP
from taizhang.domain.registers.imports.months import MONTH, split_key
from taizhang.domain.registers.imports.notes import describe_cells
from taizhang.domain.registers.imports.plan import EntryChange, EntryPlan
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.protected import mask_written
from taizhang.domain.registers.queries import ZH, name_organizations, write_names
from taizhang.domain.registers.units import find_factor, holds_percent
from taizhang.domain.registers.values import Accepted
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.cells import is_empty, readable_text
from taizhang.kernel.tables.sheets import Table

MOST_SHOWN = {ADDED: 50, CHANGED: 300, UNCHANGED: 50, GONE: 50}  # rows; nothing should change unseen
TYPES: Mapping[FieldType, Callable[[], str]] = {
    FieldType.TEXT: lambda: pgettext("type of a column", "text"),
    FieldType.LONG_TEXT: lambda: pgettext("type of a column", "text"),
    FieldType.WHOLE: lambda: pgettext("type of a column", "number"),
    FieldType.DECIMAL: lambda: pgettext("type of a column", "number"),
    FieldType.DAY: lambda: pgettext("type of a column", "day"),
    FieldType.MONTH: lambda: pgettext("type of a column", "month"),
    FieldType.TIME: lambda: pgettext("type of a column", "time"),
    FieldType.CHOICE: lambda: pgettext("type of a column", "choice"),
    FieldType.CHOICES: lambda: pgettext("type of a column", "choice"),
    FieldType.FLAG: lambda: pgettext("type of a column", "yes or no"),
    FieldType.ORGANIZATION: lambda: pgettext("type of a column", "organisation"),
    FieldType.PERSON: lambda: pgettext("type of a column", "person"),
    FieldType.PEOPLE: lambda: pgettext("type of a column", "people"),
    FieldType.ENTRY: lambda: pgettext("type of a column", "entry of a register"),
    FieldType.PHONE: lambda: pgettext("type of a column", "telephone number, stored encrypted"),
    FieldType.IDENTITY: lambda: pgettext("type of a column", "identity number, stored encrypted"),
}


def show_entries(plan: EntryPlan) -> list[PreviewTable]:
    """Return the tables of a file with what the plan does to each row."""
    register = plan.reading.register
    if register is None:
        return []
    return [_TableView(plan, register.definition, table).show() for table in plan.reading.tables]


class _Row(NamedTuple):
    """A row of a sheet, whose entry it is, and what changes in it."""

    number: int
    keeper: UUID
    change: EntryChange | None = None


class _TableView:
    """One table of a file."""

    def __init__(self, plan: EntryPlan, definition: RegisterDefinition, table: Table) -> None:
        self._plan, self._table = plan, table
        self._keys = {column: key for key, columns in table.head.columns.items() for column in columns[:1]}
        hidden = table.sheet.hidden_columns
        self._shown = [column for column, title in enumerate(table.head.titles) if title and column not in hidden]
        self._rows = self._list_rows()
        self._gone = plan.gone if table is plan.reading.tables[0] else ()
        self._first = {state: rows[: MOST_SHOWN[state]] for state, rows in self._rows.items()}
        self._columns = _Columns(plan, definition, table)
        changed = [row.change.entry for row in self._first[CHANGED] if row.change]
        self._cells = _Cells(plan, definition, table, [*changed, *self._gone[: MOST_SHOWN[GONE]]])

    def show(self) -> PreviewTable:
        """Return it with its columns, the first rows of each state, and its sums."""
        table, gone = self._table, self._gone[: MOST_SHOWN[GONE]]
        counts = {state: len(rows) for state, rows in self._rows.items()}
        rows = [(self._show_row(state, row), row.keeper) for state, rows in self._first.items() for row in rows]
        rows += [(self._show_gone(entry), entry.organization_id) for entry in gone]
        rows.sort(key=lambda pair: (pair[0].state == GONE, pair[0].number))
        columns = [self._columns.show(column, self._keys.get(column, "")) for column in self._shown]
        return PreviewTable(
            table.sheet.name if len(self._plan.reading.tables) > 1 else "",
            *self._name_keepers(columns, rows),
            {**count_states(()), **counts, GONE: len(self._gone)},
            tuple(self._check_sums()),
            (*describe_reading([table], ()), *describe_cells(table, by_column=self._plan.by_column)),
        )

    def _list_rows(self) -> dict[str, list[_Row]]:
        """Return the rows of this table by state."""
        plan, here = self._plan, self._table
        return {
            ADDED: [_Row(row.number, new.entry.organization.pk) for row, new in plan.added if row.table is here],
            CHANGED: [
                _Row(row.number, change.entry.organization_id, change)
                for row, change in plan.changed
                if row.table is here
            ],
            UNCHANGED: [_Row(row.number, entry.organization_id) for row, entry in plan.unchanged if row.table is here],
        }

    def _name_keepers(
        self, columns: Sequence[PreviewColumn], rows: Sequence[tuple[PreviewRow, UUID]]
    ) -> tuple[tuple[PreviewColumn, ...], tuple[PreviewRow, ...]]:
        """Say by name whose entry each row is: in the column that decides it, else in one more if they differ."""
        places = Placement.objects.on(self._plan.on).filter(organization__in={keeper for _row, keeper in rows})
        keepers = list(places.values_list("organization_id", "organization__code", "name"))
        called = name_organizations((code for _key, code, _name in keepers), self._plan.on)
        names = {key: PreviewCell(name if called[code] == code else called[code]) for key, code, name in keepers}
        keys = [self._keys.get(column) for column in self._shown]
        if self._plan.by_column and ORGANIZATION in keys:
            place = keys.index(ORGANIZATION)
        elif any(code != self._plan.reading.default for _key, code, _name in keepers):
            place, whose = len(columns), gettext("whose entry it is")
            columns = [*columns, PreviewColumn(whose, whose)]
        else:
            return tuple(columns), tuple(row for row, _keeper in rows)
        return tuple(columns), tuple(
            replace(row, cells=(*row.cells[:place], names.get(keeper, PreviewCell("")), *row.cells[place + 1 :]))
            for row, keeper in rows
        )

    def _show_row(self, state: str, row: _Row) -> PreviewRow:
        cells = dict(enumerate(self._table.sheet.rows[row.number - 1]))
        shown = (self._cells.show(self._keys.get(column, ""), cells.get(column), row.change) for column in self._shown)
        return PreviewRow(row.number, state, tuple(shown))

    def _show_gone(self, entry: Entry) -> PreviewRow:
        texts = (self._cells.show_stored(self._keys.get(column, ""), entry) for column in self._shown)
        return PreviewRow(0, GONE, tuple(map(PreviewCell, texts)))

    def _check_sums(self) -> Iterator[SumCheck]:
        """Yield the totals that the sheet states, beside what was read."""
        for total in self._table.totals:
            title = self._table.head.title(total.key)
            yield SumCheck(title, f"{total.stated:f}", f"{total.read:f}", total.agrees, total.row)


class _Columns:
    """Says what the columns of a table became."""

    def __init__(self, plan: EntryPlan, definition: RegisterDefinition, table: Table) -> None:
        self._plan, self._definition, self._table = plan, definition, table

    def show(self, column: int, key: str) -> PreviewColumn:
        """Return a column with its meaning and the unit of its numbers."""
        field, unit = (
            self._definition.fields.get(key),
            self._plan.units.name(self._table, key) if self._plan.units else "",
        )
        unit = "%" if field and holds_percent(field) else unit
        return PreviewColumn(self._table.head.titles[column], self._describe(key), unit)

    def _describe(self, key: str) -> str:
        """Return what a column became; nothing for one that is not read."""
        if key == self._definition.key:
            return gettext("entries are recognised by it")
        if key == NUMBER:
            return gettext("running number")
        if key == ORGANIZATION:
            return gettext("whose entry it is") if self._plan.by_column else ""
        if key.startswith(STEP):
            return gettext("step")
        if key.startswith(MONTH):
            log, code = split_key(key)
            monthly = self._definition.logs[log].fields[code]
            return gettext("%(log)s, row of the month") % {
                "log": self._definition.logs[log].label.zh
            } + self._name_unit(key, monthly)
        field = self._definition.fields.get(key)
        return self._describe_field(key, field) if field else ""

    def _describe_field(self, key: str, field: FieldDefinition) -> str:
        if field.type is FieldType.MONEY:
            return gettext("amount") + self._name_unit(key, field)
        if holds_percent(field):
            return gettext("percentage")
        return TYPES[field.type]()

    def _name_unit(self, key: str, field: FieldDefinition) -> str:
        unit = self._plan.units.name(self._table, key) if self._plan.units else ""
        return f"，{unit}" if unit and field.type is FieldType.MONEY else ""


class _Cells:
    """Shows the cells of a table beside the values that some entries have."""

    def __init__(self, plan: EntryPlan, definition: RegisterDefinition, table: Table, entries: Sequence[Entry]) -> None:
        self._plan, self._definition, self._table = plan, definition, table
        self._names = write_names(definition, entries, plan.on)
        named = [code for code, field in definition.typed_fields.items() if field.type is FieldType.ORGANIZATION]
        codes = {readable_text(row.cells.get(code)) for row in table.entries for code in named}
        self._organizations = name_organizations(codes, plan.on) if codes else {}

    def show(self, key: str, cell: Any, change: EntryChange | None) -> PreviewCell:
        """Return a cell as the sheet shows it, an organisation by its name, with the value that it replaces."""
        text, field = _show(self._definition, key, cell), self._definition.fields.get(key)
        if field and field.type is FieldType.ORGANIZATION:
            text = self._organizations.get(text, text)
        if change is None:
            return PreviewCell(text)
        if key in change.values:
            return PreviewCell(text, self.show_stored(key, change.entry))
        if key.startswith(MONTH) and text:
            return self._show_month(key, text, change)
        is_new = key.startswith(STEP) and key.removeprefix(STEP) in change.steps
        return PreviewCell(text, "" if is_new and text else None)

    def show_stored(self, key: str, entry: Entry) -> str:
        """Return a stored value as the column has it."""
        field = self._definition.typed_fields.get(key)
        return self._speak(key, field, entry.values.get(key), entry) if field else ""

    def _show_month(self, key: str, text: str, change: EntryChange) -> PreviewCell:
        """Return a cell of a month, with the value that it corrects."""
        (log, code), first = split_key(key), self._plan.reading.months[id(self._table)].find_first_day(key)
        row = next((row for row in change.rows.get(log, ()) if row.on == first), None)
        if row is None or self._plan.months is None:
            return PreviewCell(text)
        before = self._plan.months.find_stored(change.entry.pk, log, row.on).get(code)
        if row.values.get(code) == Accepted(before):
            return PreviewCell(text)
        return PreviewCell(text, self._speak(key, self._definition.logs[log].fields[code], before, change.entry))

    def _speak(self, key: str, field: FieldDefinition, value: Any, entry: Entry) -> str:
        """Return a value in words, amounts in the unit of their column."""
        if value is None:
            return ""
        if field.type in NUMBERS:
            unit = self._plan.units.name(self._table, key) if self._plan.units else ""
            return f"{(Decimal(str(value)) / (find_factor(unit) or 1)).normalize():f}"
        return _show(self._definition, key, field.words(value, ZH, self._names.get(entry.organization_id, {})))


def _show(definition: RegisterDefinition, key: str, cell: Any) -> str:
    """Return a cell as text. Personal numbers are masked, also in columns that are not read, and however written."""
    text, field = "" if is_empty(cell) else show_cell(cell), definition.fields.get(key)
    if field is not None and field.type in PROTECTED:
        return mask_written(text)
    return mask_numbers(text) if field is None or definition.sensitive else text


def sample_entries(plan: EntryPlan) -> dict[str, list[Sample]]:
    """Return the first rows of each kind."""
    if plan.reading.register is None:
        return {"added": [], "changed": [], "unchanged": []}
    definition = plan.reading.register.definition
    return {
        "added": [
            Sample(row.number, _show(definition, definition.key, row.cells[definition.key]), "", row.organization)
            for row, _each in plan.added[:SHOWN_ROWS]
        ],
        "changed": [
            Sample(
                row.number, change.entry.name, change.entry.number, row.organization, _name_changes(definition, change)
            )
            for row, change in plan.changed[:SHOWN_ROWS]
        ],
        "unchanged": [Sample(row.number, e.name, e.number, row.organization) for row, e in plan.unchanged[:SHOWN_ROWS]],
    }


def _name_changes(definition: RegisterDefinition, change: EntryChange) -> str:
    labels = [definition.fields[code].label.zh for code in change.values]
    labels += [definition.steps[code].label.zh for code in change.steps]
    return "、".join([*labels, *(definition.logs[code].label.zh for code in change.rows)])
