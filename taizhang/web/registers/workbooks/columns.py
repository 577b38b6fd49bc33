"""The columns of a register's workbook: what their cells hold, and how Excel shows it.

A `Layout` lists the heading and the key of each column, so that an export can reproduce an organisation's own workbook.
`build_columns` turns it into `WorkbookColumn` objects, and `EntryLines` reads their cells. A key is one of these:

- `NUMBER` or `ORGANIZATION`, for the running number or the entry's organisation.
- The code of a field, with the prefix `FACT` if the field is not typed in.
- `STEP` and a step's code, for the day of that step.
- A key that begins with `MONTH`, for a field of a log in one month (`domain/registers/imports/tables/months.py`).
- A key that the register's procedure reads, or "" for a column that was not imported.

Money is stored in yuan and written in the column's unit. For example, under the heading 金额（万元） (amount, in ten
thousand yuan) the `factor` is 10,000, and 15,000 yuan is written as 1.5.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext

from taizhang.domain.registers.calculation.states import EntryState, typed_value
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.rows import NUMBER, ORGANIZATION, STEP
from taizhang.domain.registers.imports.tables.columns import list_columns
from taizhang.domain.registers.imports.tables.months import MONTH, MonthColumns, split_key
from taizhang.domain.registers.models import Layout
from taizhang.domain.registers.values.queries import ZH, Names, name_organizations, write_names
from taizhang.domain.registers.values.units import find_factor, find_own_size, label_with_unit
from taizhang.domain.registers.values.written_texts import find_contact, find_masked_text, find_sealed
from taizhang.kernel.tables import units
from taizhang.kernel.tables.cells import cell_text
from taizhang.kernel.tables.units import find_unit_above
from taizhang.kernel.tables.vocabulary import Headings, Item, choices
from taizhang.web.registers.procedure_pages import find_pages
from taizhang.web.registers.workbooks.cells import Values, write_cell, write_marked

YUAN = Decimal(1)
KINDS = {FieldType.MONEY: "money", FieldType.PERCENT: "percent"}
FACT = "fact:"  # The key prefix for a calculated or known field, which is exported but never imported.


@dataclass(frozen=True, slots=True)
class WorkbookColumn:
    """A column of a register's workbook: its heading, its key in the layout, and its field if it has one.

    `factor` is the size of the column's unit in yuan. For a field of a monthly log, `month` is the first day of the
    column's month.
    """

    title: str
    key: str
    field: FieldDefinition | None = None
    factor: Decimal = YUAN
    month: date | None = None

    @property
    def kind(self) -> str:
        """The cell format: "money", "percent", "text" to preserve leading zeros, or "" for the default."""
        if self.field is None or self.field.type in (FieldType.DAY, FieldType.MOMENT, FieldType.DURATION):
            return ""
        return KINDS.get(self.field.type, "") if self.field.type in NUMBERS else "text"


def list_default_columns(definition: RegisterDefinition) -> list[tuple[str, str]]:
    """Return the heading and key of each column of a register's default workbook, both importable and calculated."""
    headings = Headings(list_columns(definition))
    order = [NUMBER, ORGANIZATION, *(key for key in headings.items if key not in (NUMBER, ORGANIZATION, "faults"))]
    columns = [(_name_unit(definition.fields.get(key), headings.items[key].title), key) for key in order]
    columns[order.index(ORGANIZATION)] = (name_owner_column(definition), ORGANIZATION)
    facts = [field for field in definition.fields.values() if not field.typed and not headings.find(field.label.zh)]
    columns += [(_name_unit(fact, fact.label.zh), f"{FACT}{fact.code}") for fact in facts]
    # The columns in `appended` go last, in that order. All others share the rank 0 and keep their order.
    places = {key: place for place, key in enumerate(definition.appended, start=1)}
    return sorted(columns, key=lambda column: places.get(column[1].removeprefix(FACT), 0))


def name_owner_column(definition: RegisterDefinition) -> str:
    """Return the heading of the column of organisations: that of the register's first workbook, or the usual one."""
    headings = Headings(list_columns(definition))
    match = headings.find(definition.owner_column) if definition.owner_column else None
    is_field = match is not None and match[0] != ORGANIZATION
    return definition.owner_column if definition.owner_column and not is_field else headings.items[ORGANIZATION].title


def _name_unit(field: FieldDefinition | None, title: str, factor: Decimal | None = None) -> str:
    """Return the heading `title` of a money column with the unit of its amounts appended.

    `factor` is the size of the unit in yuan, such as 10,000. Without it, the field's own unit is used.
    """
    if field is None or field.type is not FieldType.MONEY:
        return title
    if factor is None and field.unit:
        return label_with_unit(field, ZH)
    # The heading already names a unit.
    if find_factor(title):
        return title
    factor = factor or YUAN
    names = {Decimal(number): unit for unit, number in choices("money_units").items()}
    return f"{title}（{names[factor]}）" if factor in names else title


def build_columns(definition: RegisterDefinition, layout: Layout, on: date) -> list[WorkbookColumn]:
    """Return a `WorkbookColumn` for each column of `layout`.

    If a column has no key but its heading names a calculated field, the column gets that field.
    """
    months = MonthColumns({key: title for title, key, *_unit in layout.columns}, (*layout.above, layout.sheet), on)
    # Decide the year of each month column. If they cross into a new year, the latest possible year is taken.
    file_month = months.settle(next(iter(months.list_first_years(filled=range(1, 13))), None))
    calculated = {field.code: field for field in definition.fields.values() if not field.typed}
    headings = Headings(Item(code, field.label.zh, (field.label.en,)) for code, field in calculated.items())
    unit_above = find_unit_above(layout.above)
    columns = []
    # A column may have a third item, which is the size of its unit.
    for title, key, *unit in layout.columns:
        match = headings.find(title) if not key else None
        field = calculated.get(match[0]) if match else _find_field(definition, key)
        factor = Decimal(unit[0]) if unit and unit[0] else _infer_factor(field, title, unit_above)
        # A unit that is stated above the table is not repeated in the headings.
        heading = title if unit_above else _name_unit(field, title, factor)
        month = file_month.find_first_day(key) if key.startswith(MONTH) else None
        columns.append(WorkbookColumn(heading, key, field, factor, month))
    return columns


def _infer_factor(field: FieldDefinition | None, title: str, unit_above: str) -> Decimal:
    """Return the size in yuan of a money column's unit, such as 10,000.

    The unit is read from the heading `title`, or else from the text above the table, or else from the field.
    """
    if field is None or field.type is not FieldType.MONEY:
        return YUAN
    return find_factor(title) or units.find_factor(unit_above) or find_own_size(field)


def _find_field(definition: RegisterDefinition, key: str) -> FieldDefinition | None:
    """Return the field, of the entry or of a monthly log, that the layout column `key` holds, or None."""
    if not key.startswith(MONTH):
        return definition.fields.get(key.removeprefix(FACT))
    log, code = split_key(key)
    return definition.logs[log].fields.get(code) if log in definition.logs else None


class EntryLines:
    """A builder of workbook rows for entries, which loads the names that they refer to in batches.

    `whole` maps stored references to further texts for them, such as revealed numbers, and overrides the loaded names.
    """

    def __init__(
        self, definition: RegisterDefinition, columns: Sequence[WorkbookColumn], on: date, whole: Names
    ) -> None:
        self._definition = definition
        self._columns = columns
        self._on = on
        self._whole = whole

    def read(self, states: Sequence[EntryState], first: int) -> Iterator[list[Any]]:
        """Yield the cells of each entry, with running numbers that start at `first`."""
        entries = [state.entry for state in states]
        names = write_names(self._definition, entries, self._on)
        if self._whole:
            names = {key: {**names.get(key, {}), **self._whole} for key in {entry.organization_id for entry in entries}}
        places = name_organizations({entry.organization.code for entry in entries}, self._on)
        for number, state in enumerate(states, start=first):
            entry = state.entry
            facts = {NUMBER: number, ORGANIZATION: places.get(entry.organization.code, entry.organization.code)}
            entry_names = names.get(entry.organization_id, {})
            yield [
                facts[column.key] if column.key in facts else read_cell(column, state, entry_names)
                for column in self._columns
            ]


def read_cell(column: WorkbookColumn, state: EntryState, names: Names) -> Any:
    """Return a cell of an entry: amounts in the unit of the column, people and organisations by their names."""
    if column.key.startswith(STEP):
        step = state.taken.get(column.key.removeprefix(STEP))
        return step.day if step else None
    field = column.field
    if field is None:
        return find_pages(state.definition).read_cell(column.key, state) if column.key else None
    if column.key.startswith(MONTH):
        rows = (row for row in state.logs.get(split_key(column.key)[0], ()) if row.on.replace(day=1) == column.month)
        values: Values = next((row.values for row in rows), {})
        return _write_value(field, typed_value(field, values.get(field.code)), values, column.factor, names)
    if state.is_too_large(field.code):
        return gettext("Too large to calculate")
    return _write_value(field, state.value(field.code), state.entry.values, column.factor, names)


def _write_value(
    field: FieldDefinition,
    value: Any,
    values: Values,
    factor: Decimal,
    names: Names,
) -> Any:
    """Return the cell for a field's `value`. `values` are the stored values, which also hold any imported texts."""
    if value in (None, "", []):
        return write_marked(field, values, names)
    if contact := find_contact(values, field.code):
        return names.get(find_sealed(values, field.code) or "", contact)
    if whole := names.get(find_masked_text(values, field.code) or ""):
        return whole
    if (cell := write_cell(field, value, values, factor)) is not None:
        return cell
    if isinstance(value, bool):
        return cell_text(value)
    return value if isinstance(value, date) else field.words(value, ZH, names)
