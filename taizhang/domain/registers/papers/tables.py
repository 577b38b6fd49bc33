"""Print the fields, the calculation, the steps and the logs of an entry as the tables of a document.

The entry points are `build_tables`, for the standard tables, and `build_log_tables`. Both format values with an
`EntryPrinter`. The tuples of numbers passed to `_build` are the relative widths of the columns.

A "misfit" is the text of an imported cell that did not fit its field (`values/written_texts.py`). A step with `between`
is outside the normal order of steps (`definitions/steps.py`).
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import groupby
from math import ceil
from typing import Any

from django.utils.translation import gettext

from taizhang.domain.registers.calculation.formula_words import FormulaWords
from taizhang.domain.registers.calculation.gap_words import describe_incomplete, mark_incomplete
from taizhang.domain.registers.calculation.gaps import list_missing, list_missing_in
from taizhang.domain.registers.calculation.operators import round_places
from taizhang.domain.registers.calculation.states import UNREADABLE, EntryState, add_up, typed_value
from taizhang.domain.registers.calculation.step_order import find_returned, find_steps_ahead
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, FieldDefinition
from taizhang.domain.registers.definitions.papers import EntryTable
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import LogRow, StepTaken
from taizhang.domain.registers.papers.places import find_recorded
from taizhang.domain.registers.papers.reader import ValueReader
from taizhang.domain.registers.papers.rules import find_paper_rules
from taizhang.domain.registers.papers.values import PERCENT_PLACES, FieldRow, mask_if_sealed, print_field
from taizhang.domain.registers.steps.meetings.facts import describe_numbers
from taizhang.domain.registers.steps.remarks import label_step, list_remarks
from taizhang.domain.registers.steps.storage_places import list_storage_places, read_note
from taizhang.domain.registers.values.cells import write_number
from taizhang.domain.registers.values.paired_texts import list_paired_fields
from taizhang.domain.registers.values.units import (
    Quantity,
    as_share,
    find_own_size,
    find_quantity,
    is_summable,
    label_with_unit,
    label_without_unit,
)
from taizhang.domain.registers.values.written_texts import (
    find_birth_month,
    find_contact,
    find_misfit,
    find_protected,
    is_given,
)
from taizhang.domain.reports.typesetting.document import Table, format_day
from taizhang.domain.reports.typesetting.page import title_width
from taizhang.kernel.rules.formulas import Formula
from taizhang.kernel.tables.moments import write_hours
from taizhang.kernel.word.placeholders import NOT_XML

MOST_COLUMNS = 6  # The number of columns that fit across a page.
# The limits and padding of a column's width, in characters.
NARROWEST = 3
WIDEST = 8
PADDING = 2

Rows = Sequence[Sequence[str]]


@dataclass(frozen=True, slots=True)
class EntryPrinter:
    """A formatter of one entry's values for documents. `whole` maps encrypted numbers to their revealed text."""

    state: EntryState
    reader: ValueReader
    whole: Mapping[str, str]

    def print_own(self, field: FieldDefinition) -> str:
        """Format a field of the entry itself, marked as unconfirmed if it depends on a step that awaits approval."""
        state = self.state
        if field.typed:
            text = self.print_stored(field, state.entry.values)
        else:
            text = self.print_value(field, state.value(field.code))
            text = mark_incomplete(text, list_missing_in(state, field.formula))
        return _mark_waiting(text) if text and is_unconfirmed(state, field) else text

    def print_stored(self, field: FieldDefinition, values: Mapping[str, Any]) -> str:
        """Format a field's stored value from `values`, which belong to the entry or to one of its log rows.

        In order of preference, this prints a revealed protected number, a month of birth, imported text that did not
        fit the field's type, or the formatted value. A malformed value is printed as it is stored.
        """
        if number := self.whole.get(find_protected(field, values) or ""):
            return number
        if month := find_birth_month(field, values):
            return format_day(month)
        value = values.get(field.code)
        if text := find_misfit(values, field.code) or find_contact(values, field.code):
            return mask_if_sealed(self.state, text)
        try:
            return self.print_value(
                field, typed_value(field, value) if field.type in (*NUMBERS, FieldType.DAY) else value
            )
        except UNREADABLE:
            return mask_if_sealed(self.state, str(value))

    def print_value(self, field: FieldDefinition, value: Any) -> str:
        """Format a field's `value` as text, in the unit that the field's label names."""
        if not isinstance(value, Decimal):
            return mask_if_sealed(self.state, print_field(field, value, self.reader.names))
        if field.type is FieldType.DURATION:
            return write_hours(value)
        if field.type is FieldType.MONEY:
            size = find_own_size(field)
            return f"{value:,.2f}" if size == 1 else f"{(value / size).normalize():,f}"
        quantity = self._find_quantity(field)
        if quantity in (Quantity.PERCENT, Quantity.SHARE):
            percent = as_share(value, quantity) * 100
            return f"{write_number(percent if field.typed else round_places(percent, PERCENT_PLACES))}%"
        return print_field(field, value, {})

    def print_label(self, field: FieldDefinition) -> str:
        """Print the label of a field with the unit of its numbers."""
        quantity = self._find_quantity(field)
        if quantity is Quantity.PLAIN or (quantity is Quantity.YUAN and field.unit):
            return label_with_unit(field)
        label = label_without_unit(field.label, quantity)
        return (
            gettext("{label} ({unit})").format(label=label, unit=gettext("yuan"))
            if quantity is Quantity.YUAN
            else label
        )

    def _find_quantity(self, field: FieldDefinition) -> Quantity:
        """Return what kind of quantity `field` holds, such as money.

        For a field of the entry, but not of a log, the field's formula is examined too.
        """
        definition = self.state.definition
        return find_quantity(field, definition if definition.fields.get(field.code) is field else None)


def is_unconfirmed(state: EntryState, field: FieldDefinition, beside: str = "") -> bool:
    """Check whether a field's value was entered in a step that an office has yet to approve.

    The step with the code `beside` is ignored.
    """
    codes = state.definition.sources_of(field.formula) if field.formula else {field.code}
    steps = (step for step in find_steps_ahead(state) if step.review and step.code != beside)
    return any(code in codes and is_given(state.entry.values, code) for step in steps for code in step.fields)


def build_tables(printer: EntryPrinter, table: EntryTable) -> list[Table]:
    """Build a standard `table` of an entry, such as its steps. Return it in a list, or [] if it has no rows."""
    builders = {
        EntryTable.FIELDS: _build_fields,
        EntryTable.CALCULATION: _build_calculation,
        EntryTable.STEPS: _build_steps,
        EntryTable.FILES: _build_files,
        EntryTable.SIGNATURES: _build_signatures,
    }
    built = builders[table](printer)
    return [built] if built.rows else []


def build_log_tables(printer: EntryPrinter, log: LogDefinition) -> list[Table]:
    """Build the table of a log without its empty columns. A wide one continues in further tables."""
    rows = printer.reader.details.list_log_rows(printer.state, log.code)
    if not rows:
        return []
    # Each column is a list of its heading, one cell for each row, and its total.
    days = [gettext("Date"), *(_print_row_day(log, row) for row in rows), gettext("Total")]
    columns = [(column, is_number) for column, is_number in _list_columns(printer, log, rows) if any(column[1:])]
    tables = []
    # Each table repeats the column of days, which leaves room for one column fewer. If all other columns are empty, the
    # days are still printed.
    for start in range(0, len(columns) or 1, MOST_COLUMNS - 1):
        part = [(days, False), *columns[start : start + MOST_COLUMNS - 1]]
        heads, *lines, totals = zip(*(column for column, _is_number in part), strict=True)
        widths = [_measure_column(column) for column, _is_number in part]
        numeric = frozenset(place for place, (_column, is_number) in enumerate(part) if is_number)
        caption = gettext("Table continued") if start else describe_incomplete(list_missing(printer.state, log))
        tables.append(_build(heads, [*lines, totals] if any(totals[1:]) else lines, widths, numeric, caption))
    return tables


def _list_columns(printer: EntryPrinter, log: LogDefinition, rows: list[LogRow]) -> Iterator[tuple[list[str], bool]]:
    """Yield the cells of each column of a log, including heading and total, and whether the column is numeric."""
    for field in log.fields.values():
        numbers = printer.state.numbers(f"{log.code}.{field.code}") if is_summable(field) else []
        total = printer.print_value(field, add_up(numbers)) if numbers else ""
        cells = [printer.print_stored(field, row.values) for row in rows]
        yield [printer.print_label(field), *cells, total], field.type in NUMBERS
    if log.review or not all(row.confirmed for row in rows):
        yield [gettext("Person who entered it"), *(row.by_name for row in rows), ""], False
        yield [gettext("Person who confirmed it"), *map(_print_row_confirmer, rows), ""], False


def _measure_column(column: list[str]) -> int:
    """Return the width of a column from its widest cell. The heading is not measured."""
    return ceil(min(max(NARROWEST, *map(title_width, column[1:])), WIDEST)) + PADDING


def _print_row_day(log: LogDefinition, row: LogRow) -> str:
    period = log.find_period(row.on)
    return period.words("zh") if period else row.on.isoformat()


def _print_row_confirmer(row: LogRow) -> str:
    if row.confirmed:
        return row.confirmed_by_name
    if row.removes:
        return gettext("Removal to confirm")
    return gettext("Correction to confirm") if row.replaces_id else gettext("Not confirmed yet, and not in the total")


def _build_fields(printer: EntryPrinter) -> Table:
    """Build the printed table of an entry's fields without formulas, as adjusted by `PaperRules.revise_field_rows`."""
    definition = printer.state.definition
    paired = list_paired_fields(definition.fields)
    fields = [field for field in definition.fields.values() if field.formula is None and field not in paired]
    usual = {field.code: FieldRow(printer.print_label(field), printer.print_own(field)) for field in fields}
    revised = find_paper_rules(printer.state).revise_field_rows(printer.state, usual)
    unasked = {field.code for field in fields if _is_unasked(printer.state, field)}
    rows = [row for code, row in revised.items() if code not in unasked]
    return _build((gettext("Item of the entry"), gettext("Content")), rows, (3, 7))


def _is_unasked(state: EntryState, field: FieldDefinition) -> bool:
    """Return whether `field` is empty and belongs to an optional step, such as a termination, that was not taken."""
    step = state.definition.steps.get(field.required_from)
    if step is None or not step.between or find_recorded(state, step.code):
        return False
    return not is_given(state.entry.values, field.code)


def _build_calculation(printer: EntryPrinter) -> Table:
    """Build the table of the calculated fields, each with its formula in words and its result."""
    rows = [
        (printer.print_label(field), _print_formula(printer.state, field.formula), printer.print_own(field))
        for field in printer.state.definition.fields.values()
        if field.formula
    ]
    definition = printer.state.definition
    fields = [
        *definition.fields.values(),
        *(field for log in definition.logs.values() for field in log.fields.values()),
    ]
    has_money = any(find_quantity(field) is Quantity.YUAN for field in fields)
    heading = gettext("Calculation, with amounts in yuan") if has_money else gettext("Way of calculation")
    return _build((gettext("Item of the entry"), heading, gettext("Result")), rows, (23, 51, 26), frozenset({2}))


def _print_formula(state: EntryState, formula: Formula) -> str:
    """Describe a formula in Chinese words, without quotation marks and without the unit that the heading names."""
    unit = gettext("{label} ({unit})").format(label="", unit=gettext("yuan"))
    words = FormulaWords(formula, state).words("zh").replace(unit, "")
    total = gettext("Total")
    words = words.replace(f"{total}”{total}", total)  # A label may itself end with the word "Total".
    return words.replace("”“", "·").replace("“", "").replace("”", "")


def _build_steps(printer: EntryPrinter) -> Table:
    """Build the table of the recorded steps, followed by the expected steps that are still open."""
    state = printer.state
    recorded = _sort_steps(state)
    keepers = _name_new_keepers(printer, recorded)
    ahead = [step for step in find_steps_ahead(state) if step.expected and not find_recorded(state, step.code)]
    rows = [_print_step(printer, taken, keepers.get(taken.step, "")) for taken in recorded]
    rows += [_print_open_step(state, step) for step in ahead]
    people = (gettext("Person who entered it"), gettext("Person who confirmed it"))
    heads = [gettext("Step"), gettext("Date"), *people, gettext("Remarks")]
    if any(step.review for step in state.definition.steps.values()):
        return _build(heads, rows, (18, 24, 10, 15, 33))
    for row in (heads, *rows):
        del row[-2]  # No step of this register is reviewed, so drop the approver's column.
    return _build(heads, rows, (22, 24, 11, 43))


def _sort_steps(state: EntryState) -> list[StepTaken]:
    """List the recorded steps in the definition's order. A step outside the order is inserted by its date."""
    steps = state.definition.steps
    recorded = [taken for code in steps if (taken := find_recorded(state, code))]
    line = [taken for taken in recorded if not steps[taken.step].between]
    for taken in (taken for taken in recorded if steps[taken.step].between):
        # The step goes after the last one that is not dated later, or first if there is none.
        line.insert(max((place for place, other in enumerate(line, 1) if other.on <= taken.on), default=0), taken)
    return line


def _name_new_keepers(printer: EntryPrinter, steps: Sequence[StepTaken]) -> dict[str, str]:
    """For an entry that changed owner, map the code of the first step under each owner to a note naming that owner."""
    if not printer.state.entry.has_moved:
        return {}
    places = printer.reader.places
    runs = groupby(steps, key=lambda taken: places.name_keeper(printer.state, taken.step).get("office"))
    return {next(run).step: gettext("From this step at {name}").format(name=name) for name, run in runs if name}


def _print_open_step(state: EntryState, step: StepDefinition) -> list[str]:
    return [
        step.label.zh,
        "",
        "",
        "",
        gettext("Returned") if find_returned(state, step.code) else gettext("Not taken yet"),
    ]


def _print_step(printer: EntryPrinter, taken: StepTaken, keeper: str) -> list[str]:
    parts = printer.reader.details.read_step(printer.state, taken)
    remarks = [keeper, *list_remarks(printer.state, taken)]
    if meeting := printer.reader.details.meetings.get(taken.pk):
        remarks += [meeting.facts.title, meeting.facts.question, describe_numbers(meeting.facts)]
    confirmer = _join_lines(parts["office"], parts["confirmer"]) if taken.confirmed else gettext("Not confirmed yet")
    note = mask_if_sealed(printer.state, _join_lines(*remarks, read_note(printer.state, taken)))
    return [label_step(printer.state, taken), parts["day"], parts["by"], confirmer, note]


def _build_files(printer: EntryPrinter) -> Table:
    """Build the table of the documents that each recorded step requires, with the files and notes provided."""
    rows = []
    # These notes already appear in the table of steps.
    places = list_storage_places(printer.state.definition, printer.state.taken)
    for taken in printer.state.steps:
        step = printer.state.definition.steps.get(taken.step)
        names = printer.reader.details.file_names.get(taken.pk, [])
        if step and (step.evidence or names):
            label = label_step(printer.state, taken) if taken.confirmed else _mark_waiting(step.label.zh)
            filed = mask_if_sealed(printer.state, _join_lines(*names, "" if taken.note in places else taken.note))
            rows.append((label, _join_lines(*(paper.zh for paper in step.evidence)), filed))
    return _build((gettext("Step"), gettext("Papers to file"), gettext("Attachments and remarks")), rows, (3, 4, 4))


def _build_signatures(printer: EntryPrinter) -> Table:
    heads = (
        gettext("Signature of the clerk"),
        gettext("Signature of the reviewer"),
        gettext("Signature of the head, and seal"),
    )
    space = f"\n\n{gettext('Date: ____-__-__')}"
    return _build(heads, [[space] * len(heads)], (1, 1, 1), frozenset(range(len(heads))))


def _build(
    heads: Sequence[str], rows: Rows, widths: Sequence[int], numeric: frozenset[int] = frozenset(), caption: str = ""
) -> Table:
    """Build a table without the characters that XML forbids. `numeric` holds the indexes of the numeric columns."""
    cells = tuple(tuple((NOT_XML.sub("", text),) for text in row) for row in rows)
    return Table(tuple(heads), cells, tuple(widths), caption, numeric)


def _mark_waiting(text: str) -> str:
    return gettext("{text} (not confirmed yet)").format(text=text)


def _join_lines(*lines: str) -> str:
    return "\n".join(filter(None, lines))
