"""Find the period that a table is about: in its title, the name of its sheet, the name of its file, or by asking.

`read_period` parses one text into a `FilePeriod`, which is a tuple, so `any(period)` tells whether it names anything.
`read_titles` combines the texts, preferring the title to the sheet's name and that to the file's name.
`resolve_table_periods` applies the user's answers, and asks about what is still missing.

For example, the sheet 5月 (May) under the title 2018年 (the year 2018) is about May 2018. If the title said April
instead, the two would conflict, and the user would be asked. Other periods are stored as Chinese text, such as 第1季度
(first quarter), 上半年 (first half of the year) or 1-3月 (January to March).
"""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import NamedTuple

from django.utils.translation import gettext

from taizhang.core.import_questions import Answers, Question
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.rows import Finding
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.period_spellings import Ambiguity, WrittenPeriod, find_periods, match_whole, normalize
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.values import in_digits

PERIOD = "period"  # The key of the question. For one of several sheets, a colon and the sheet's name are appended.
YEARS = range(2000, 2100)  # An earlier year in a title, such as 1921年, refers to history.
PART_OF_YEAR = "[月季半]"  # Matches a stored period that is a month, quarter or half-year.
OFFERED_YEARS = 3


class FilePeriod(NamedTuple):
    """The period that an imported file names: a year, a month or another part of a year. Any part may be unknown."""

    year: int | None = None
    month: int | None = None
    part: str = ""  # 第1季度, 上半年, 1-3月

    @property
    def is_part_of_year(self) -> bool:
        """Whether the period names a month or another part of a year."""
        return bool(self.month or self.part)

    def complete(self, other: FilePeriod) -> FilePeriod:
        """Return this period with its missing year or part of the year taken from `other`."""
        within = self if self.is_part_of_year else other
        return FilePeriod(self.year or other.year, within.month, within.part)

    def differs(self, other: FilePeriod) -> bool:
        """Return whether this period and `other` contradict each other in their year or part of the year."""
        within = [(period.month, period.part) for period in (self, other) if period.is_part_of_year]
        return len(set(within)) > 1 or len({self.year, other.year} - {None}) > 1

    def __str__(self) -> str:
        year = f"{self.year}年" if self.year else ""
        return f"{year}{self.month}月" if self.month else f"{year}{self.part}"


def read_period(text: str) -> FilePeriod:
    """Return the period that `text` names, or an empty `FilePeriod`.

    A single day, such as a filing date, is ignored.
    """
    text = normalize(text)
    named = [
        written for written in find_periods(text) if not written.days and written.ambiguity is not Ambiguity.DURATION
    ]
    year = next((written.year for written in named if written.year in YEARS), None)
    parts = [written for written in named if written.kind not in (PeriodKind.YEAR, PeriodKind.WEEK)]
    # Prefer the quarter in a text such as 4-6月(第二季度).
    part = min(parts, key=lambda written: written.kind is not PeriodKind.QUARTER, default=None)
    if part is None:
        return FilePeriod(year)
    # The text names no valid run of months, or may mean "the last three months", so even its year is not trusted.
    if not part.count or part.ambiguity is Ambiguity.RECENT:
        return FilePeriod()
    year = part.year if part.year in YEARS else year
    if part.count == 1:
        return FilePeriod(year, part.first)
    return FilePeriod(year, part=_write_part(part, text[part.start : part.end]))


def _write_part(part: WrittenPeriod, words: str) -> str:
    """Return the text under which register entries store a period of several months, such as a quarter.

    Later imports find the entries by this text, so a spelling such as 1至3月 (January to March) is preserved.
    """
    if part.kind is PeriodKind.QUARTER and part.count == 3:
        return f"第{part.first // 3 + 1}季度"
    if part.kind is PeriodKind.HALF and part.count == 6:
        return "上半年" if part.first == 1 else "下半年"
    # 全年 means the whole year, which has no part.
    if words.endswith("全年"):
        return ""
    words = in_digits(words).removesuffix("份")
    # Drop characters from the front until the rest names the same months without a year.
    for start in range(len(words)):
        ending = match_whole(words[start:])
        if ending and (ending.year, ending.first, ending.count) == (None, part.first, part.count):
            return words[start:]
    last = (part.first + part.count - 2) % 12 + 1
    return f"{part.first}月至{part.years[-1]}年{last}月" if len(part.years) > 1 else f"{part.first}-{last}月"


def read_titles(above: Iterable[str], sheet: str, file: str) -> FilePeriod:
    """Return the period named by a table's title lines, sheet name and file name, or an empty one if they conflict."""
    titled = FilePeriod()
    named = read_period(sheet)
    for line in above:
        titled = titled.complete(read_period(line))
    # A conflict suggests that the file was copied and only one of the names was updated.
    if titled.differs(named if any(named) else read_period(file)):
        return FilePeriod()
    return titled.complete(named).complete(read_period(file))


def find_period(table: Table, answers: Answers) -> FilePeriod:
    """Return the period that a table's title lines, sheet name and file name state."""
    return read_titles(table.above, table.sheet.name, answers.get("file", ""))


def read_answer(answers: Answers, key: str) -> FilePeriod:
    """Return the period that the user entered as the answer `key`. Refuse a text that names no period."""
    period = read_period(answers.get(key, ""))
    if answers.get(key) and not any(period):
        rule = N_("“{text}” is not a period.")
        remedy = N_("Write it as 2026-03 or 2026年第一季度.")
        raise Refused(rule, remedy, code="registers.period", text=answers[key][:40])
    return period


def is_complete(period: FilePeriod, *, monthly: bool) -> bool:
    """Return whether `period` has a year and, if `monthly` is set, a month, so that it can be stored."""
    return bool(period.year and (period.month or not monthly))


def write_period(period: FilePeriod, *, monthly: bool) -> str:
    """Format `period` for storage: as "2026-03" for a month field, or else as Chinese text."""
    return f"{period.year}-{period.month:02}" if monthly else str(period)


def ask_period(key: str, text: str, known: FilePeriod, rows: int, today: date) -> Question:
    """Build the import question that asks for a period. If only the year is missing, recent years are offered."""
    years = range(today.year, today.year - OFFERED_YEARS, -1) if not known.year and any(known) else ()
    periods = [str(known._replace(year=year)) for year in years]
    hint = "" if periods else " " + gettext("Write it as 2026-03.")
    return Question(key, text + hint, rows, tuple(zip(periods, periods, strict=True)))


def resolve_table_periods(
    definition: RegisterDefinition, tables: Sequence[Table], answers: Answers, today: date
) -> tuple[list[str], list[Finding]]:
    """Return the period to store for each of `tables`, which have no period column, with notes and questions.

    While a period is still being asked for, the current month stands in for it.
    """
    monthly = definition.fields[definition.period].type is FieldType.MONTH
    general_answer = read_answer(answers, PERIOD)
    file_periods = [find_period(table, answers) for table in tables]
    is_one_period = len(set(file_periods)) == 1
    if is_one_period:
        file_periods = [general_answer.complete(period) for period in file_periods]
    is_one_year = _stay_in_one_year(file_periods)
    periods = []
    findings = list[Finding]()
    for table, file_period in zip(tables, file_periods, strict=True):
        sheet_key = f"{PERIOD}:{table.sheet.name}"
        # If the sheets cross into a new year, a year that they share cannot be right for all, so each needs its own.
        year = (file_period.year or general_answer.year) if is_one_year else _find_own_year(table)
        period = read_answer(answers, sheet_key).complete(file_period._replace(year=year))
        is_answered = PERIOD in answers or sheet_key in answers
        if _is_certain(period, definition, monthly=monthly, is_answered=is_answered):
            findings.append(_describe(table, period, several=not is_one_period))
        else:
            is_shared = _shares_question(period, is_one_year=is_one_year, is_one_period=is_one_period)
            findings.append(_ask(PERIOD if is_shared else sheet_key, table, period, today))
            period = FilePeriod(period.year or today.year, period.month or today.month)
        periods.append(write_period(period, monthly=monthly))
    return periods, findings


def _is_certain(period: FilePeriod, definition: RegisterDefinition, *, monthly: bool, is_answered: bool) -> bool:
    """Return whether a table's `period` is complete enough to store without asking the user a further question."""
    return is_complete(period, monthly=monthly) and (is_answered or not _lacks_part(period, definition))


def _shares_question(period: FilePeriod, *, is_one_year: bool, is_one_period: bool) -> bool:
    """Return whether a single question to the user can settle the period of all sheets of a file.

    This is so if the sheets name the same period, or lack only a year that they all share.
    """
    lacks_only_year = period.is_part_of_year and not period.year
    return is_one_year and (is_one_period or lacks_only_year)


def _lacks_part(period: FilePeriod, definition: RegisterDefinition) -> bool:
    """Return whether `period` is only a year, although the register's entries use months or quarters."""
    if period.is_part_of_year:
        return False
    in_parts = {f"values__{definition.period}__regex": PART_OF_YEAR}
    return Entry.objects.of(definition.code).active().filter(**in_parts).exists()


def _stay_in_one_year(periods: Sequence[FilePeriod]) -> bool:
    """Return whether the months of consecutive sheets are in ascending or descending order, and so in one year.

    December followed by January counts as the turn of a year, and not as a descending order.
    """
    months = [period.month for period in periods if period.month]
    return months == sorted(months) or (months == sorted(months, reverse=True) and months[:2] != [12, 1])


def _find_own_year(table: Table) -> int | None:
    """Return the year that a table's title or sheet name gives together with a month, or None."""
    periods = map(read_period, (*table.above, table.sheet.name))
    return next((period.year for period in periods if period.year and period.month), None)


def _describe(table: Table, period: FilePeriod, *, several: bool) -> str:
    note = gettext("The rows are stored for %(period)s.") % {"period": period}
    return f"{table.sheet.name}: {note}" if several else note


def _ask(key: str, table: Table, known: FilePeriod, today: date) -> Question:
    text = gettext("Which period is the sheet “%(name)s” about?") % {"name": table.sheet.name}
    return ask_period(key, text, known, len(table.entries), today)
