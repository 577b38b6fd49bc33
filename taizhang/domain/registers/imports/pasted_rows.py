"""Parse text pasted from a spreadsheet into log rows, either for one entry or for one period of many entries.

`read_pasted_rows` reads lines that begin with a day or period, and raises the first problem. `read_pasted_period` reads
lines that begin with an entry's name, and collects the rejected lines with their reasons. In both, a heading line
changes the columns for the lines below it.

Only days and money are parsed here, and other cells are passed on as text. For example, in a monthly log, the line
"4月" (April) and "1.5" under a heading in 万元 (10,000 yuan) gives 15,000 yuan for April of the current year.
`match_whole` and `Ambiguity` come from `kernel/period_spellings.py`.
"""

import csv
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date
from io import StringIO
from typing import Any
from uuid import UUID

from taizhang.domain.registers.actions.logs.rows import LogInput
from taizhang.domain.registers.columns.headings import is_called
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.values.units import find_typed_unit
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.period_spellings import Ambiguity, WrittenPeriod, match_whole, normalize
from taizhang.kernel.periods import Period, Span
from taizhang.kernel.tables.units import find_unit
from taizhang.kernel.tables.values import is_no_figure, january_or_october, read_amount, read_day
from taizhang.kernel.tables.vocabulary import plain_heading, plain_word, row_words

MOST_ROWS = 2000
KEY = "#"  # Marks the column that holds the days, or the names of entries. No field can have this code.
_DAYS = "日期 时间 月份 年月 月 季度 年度 年份 day month"
DAY_HEADINGS = frozenset(map(plain_heading, _DAYS.split()))


def read_pasted_rows(text: str, definition: LogDefinition, today: date) -> list[LogInput]:
    """Parse pasted spreadsheet text into rows for one entry's log.

    Without a heading line, the columns are the day and then the log's fields in order. Lines of totals and empty months
    are skipped.
    """
    columns = PastedColumns(
        definition, (KEY, *(code for code, field in definition.typed_fields.items() if field.asked))
    )
    days = []
    rows = []
    for cells in split_lines(text, MOST_ROWS):
        if _is_heading(cells, definition):
            day_column = next(
                (position for position, cell in enumerate(cells) if plain_heading(cell) in DAY_HEADINGS), 0
            )
            columns = read_headings(cells, definition, {day_column})
        elif plain_word(cells[0]) not in row_words("totals") and (values := columns.read(cells)):
            days.append(dict(zip(columns.codes, cells, strict=False)).get(KEY, ""))
            rows.append(values)
    return [
        LogInput(read_log_day(_resolve_january_or_october(days, position), definition.every, today), values)
        for position, values in enumerate(rows)
    ]


def _resolve_january_or_october(days: Sequence[str], position: int) -> str:
    """Return the date text `days[position]`, resolving whether a text such as 2018.1 means January or October.

    A spreadsheet shortens 2018.10 to 2018.1. The text is taken as January next to 2018.2, and as October next to
    2018.9. It is returned unchanged if the neighbouring rows do not decide.
    """
    written = match_whole(days[position])
    if not written or not written.year or written.ambiguity is not Ambiguity.OCTOBER or written.count != 1:
        return days[position]
    year = written.year
    # This maps the year and month of a neighbouring row to the month that it suggests.
    month_beside = {(year - 1, 12): 1, (year, 2): 1, (year, 9): 10, (year, 11): 10}
    neighbours = filter(None, map(match_whole, days[max(position - 1, 0) : position + 2]))
    months = {month_beside.get((neighbour.year or 0, neighbour.first)) for neighbour in neighbours} - {None}
    return f"{year}-{months.pop()}" if len(months) == 1 else days[position]


def split_lines(text: str, most: int) -> list[list[str]]:
    """Split tab-separated text into the cells of its non-empty lines. Refuse more than `most` lines."""
    try:
        lines = [cells for cells in csv.reader(StringIO(text, newline=None), delimiter="\t") if "".join(cells).strip()]
    except csv.Error:
        rule = N_("This text cannot be read as rows.")
        remedy = N_("Copy the cells in Excel again.")
        raise Refused(rule, remedy, code="registers.rows") from None
    if len(lines) > most:
        rule = N_("These are {count} rows.")
        remedy = N_("Paste up to {most} at a time.")
        raise Refused(rule, remedy, code="registers.rows", count=len(lines), most=most)
    return lines


@dataclass(frozen=True, slots=True)
class PastedColumns:
    """The mapping of pasted columns to a log's fields, with the unit that each heading names."""

    definition: LogDefinition
    codes: Sequence[str]
    units: Sequence[str] = ()

    def read(self, cells: Sequence[str]) -> dict[str, Any]:
        """Return the non-empty cells of a pasted line, keyed by field code, with money converted to yuan.

        Refuse a line with a filled cell beyond the last column.
        """
        if "".join(cells[len(self.codes) :]).strip():
            raise Refused(
                N_("The row of “{name}” has more cells than there are columns."),
                N_("Paste only these values beside it: {columns}."),
                code="registers.pasted",
                name=dict(zip(self.codes, cells, strict=False))[KEY].strip()[:60],
                columns=[self.definition.fields[code].label for code in self.codes if code != KEY],
            )
        units = self.units or [""] * len(self.codes)
        filled = [
            column for column in zip(self.codes, cells, units, strict=False) if column[0] != KEY and column[1].strip()
        ]
        return {code: self._read(code, cell, unit) for code, cell, unit in filled}

    def _read(self, code: str, cell: str, unit: str) -> Any:
        field = self.definition.fields[code]
        if field.type is not FieldType.MONEY or is_no_figure(cell):
            return cell
        try:
            amount = read_amount(cell, unit or find_typed_unit(field))
        except ValueError:  # The amount is refused later, when the refusal can name its field.
            return cell
        # The unit is added because a form would read a bare number in the field's own unit.
        return f"{amount:f}元" if field.unit else amount


def _is_heading(cells: Sequence[str], definition: LogDefinition) -> bool:
    """Return whether a pasted line is a heading: it names a field or the day, and its first cell has no digit."""
    named = {plain_heading(cell) for cell in cells if cell.strip()}
    return not any(map(str.isdecimal, cells[0])) and bool(named & (find_labels(definition).keys() | DAY_HEADINGS))


def find_labels(definition: LogDefinition) -> dict[str, str]:
    """Map the normalised Chinese and English labels of a log's fields to the field codes."""
    fields = definition.typed_fields.values()
    return {plain_heading(field.label.words(lang)): field.code for lang in ("en", "zh-hans") for field in fields}


def read_headings(cells: Sequence[str], definition: LogDefinition, keys: Collection[int]) -> PastedColumns:
    """Map a pasted heading line to a log's fields. Refuse an unknown heading, whose column would be lost.

    `keys` are the indexes of the columns that identify a row and hold no value.
    """
    codes_by_label = find_labels(definition)
    codes = [
        KEY if position in keys else codes_by_label.get(plain_heading(each), "") for position, each in enumerate(cells)
    ]
    if "" in codes:
        raise Refused(
            N_("There is no field “{name}” to fill in."),
            N_("Leave this column out. Available: {known}."),
            code="registers.field",
            name=cells[codes.index("")][:40],
            known=[field.label for field in definition.typed_fields.values()],
        )
    return PastedColumns(definition, codes, [find_unit(cell) for cell in cells])


def read_log_day(text: str, every: PeriodKind | None, today: date) -> date:
    """Parse the date of a log row. If the text names a period, return its first day.

    `every` is the kind of period in a periodic log, or None. A periodic log also accepts texts such as 4月 (April),
    2018-04 and 2018年第2季度 (second quarter of 2018), which must lie within one of its periods. A period without a
    year is in the current year.
    """
    if not normalize(text):
        raise Refused(N_("The day is missing."), N_("Enter a day, or paste rows."), code="registers.day")
    written = match_whole(text)
    # A text that gives no definite period is parsed like a date in an imported cell.
    span = (written and _find_span(written, text, today)) or _read_date(text, every, today)
    if every is None and span.days > 1:
        rule = N_("“{text}” is not a single day.")
        raise Refused(rule, N_("Write it as 2018-05-31."), code="imports.month-only", text=text)
    period = Period.containing(span.first, every) if every else None
    if period and span not in period.span:
        rule = N_("“{text}” covers more than one row of this log.")
        remedy = N_("Write one row for each period, such as {period}.")
        raise Refused(rule, remedy, code="imports.day", text=text, period=period)
    return span.first


def _find_span(written: WrittenPeriod, text: str, today: date) -> Span | None:
    """Return the range of days of a written period, or None if it cannot be determined.

    Refuse a period without a year that would lie in the future, because it may mean last year.
    """
    if written.ambiguity is Ambiguity.OCTOBER and written.year:
        raise january_or_october(written.year)
    span = None if written.ambiguity is Ambiguity.RECENT else written.find_span(written.year or today.year)
    if span and written.year is None and span.first > Period.containing(today, PeriodKind.MONTH).last:
        rule = N_("“{text}” lies ahead this year.")
        remedy = N_("Write the year too: {year}-{month}.")
        month = f"W{written.first:02}" if written.kind is PeriodKind.WEEK else f"{written.first:02}"
        raise Refused(rule, remedy, code="registers.year", text=text, year=today.year - 1, month=month)
    return span


def _read_date(text: str, every: PeriodKind | None, today: date) -> Span:
    """Parse a day or month in the formats of imported cells, such as 20180405 or 5-Apr-18."""
    try:
        known = read_day(text, date(today.year + 1, 12, 31))
    except Refused as refused:
        if every is not None:
            raise
        # The usual remedy offers a month too, which is not enough here.
        raise Refused(refused.rule, N_("Write it as 2018-05-31."), code=refused.code, **refused.values) from None
    return Period.containing(known.day, PeriodKind.MONTH).span if known.month_only else Span(known.day, known.day)


@dataclass
class PastedPeriod:
    """The result of parsing pasted lines that report one period for many entries.

    `cells` holds the values, keyed by entry id. `left` holds the headings and the lines that were rejected, and
    `faults` the reasons.
    """

    cells: dict[UUID, dict[str, Any]] = field(default_factory=dict)
    faults: list[Refused] = field(default_factory=list)
    left: list[Sequence[str]] = field(default_factory=list)


def read_pasted_period(text: str, log: LogDefinition, entries: Iterable[Entry], most: int) -> PastedPeriod:
    """Parse pasted lines that each give one entry's log values, and match them to `entries`.

    Without a heading line, the columns are the entry's name or number and then the log's fields in order.
    """
    ids_by_name: defaultdict[str, set[UUID]] = defaultdict(set)
    for entry in entries:
        for name in (entry.name, entry.number):
            ids_by_name[plain_word(name)].add(entry.pk)
    pasted = PastedPeriod()
    labels = find_labels(log)
    columns = PastedColumns(log, (KEY, *(code for code, field in log.typed_fields.items() if field.asked)))
    name_column = 0
    for line in split_lines(text, most):
        # A line is a heading if it names a field and does not begin with an entry. The names are then in the second
        # column if the first holds running numbers.
        if plain_word(line[0]) not in ids_by_name and any(plain_heading(cell) in labels for cell in line[1:]):
            name_column = 1 if is_called("numbering", line[0].strip()) and plain_heading(line[1]) not in labels else 0
            columns = read_headings(line, log, range(name_column + 1))
            pasted.left.append(line)
        elif not any(plain_word(cell) in row_words("totals") for cell in line[: name_column + 1]):
            name = "".join(line[name_column : name_column + 1]).strip()
            try:
                _place_line(pasted, line, name, ids_by_name.get(plain_word(name), set()), columns)
            except Refused as refused:
                pasted.faults.append(refused)
                pasted.left.append(line)
    return pasted


def _place_line(pasted: PastedPeriod, line: Sequence[str], name: str, keys: set[UUID], columns: PastedColumns) -> None:
    """Store the values of a pasted line in `pasted` under the entry called `name`, or refuse the line.

    `keys` holds the ids of the entries with that name.
    """
    if not keys:
        rule = N_("No open entry is called “{name}”.")
        remedy = N_("Correct the name, or leave this row out.")
    elif len(keys) > 1:
        rule = N_("Several entries are called “{name}”.")
        remedy = N_("Write its number instead, such as 2018-0007.")
    elif not keys.isdisjoint(pasted.cells):
        rule = N_("“{name}” has two rows here.")
        remedy = N_("Keep one of the rows.")
    else:
        pasted.cells[next(iter(keys))] = columns.read(line)
        return
    raise Refused(rule, remedy, code="registers.pasted", name=name[:60])
