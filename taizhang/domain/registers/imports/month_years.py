"""Find the years of monthly columns that run over the turn of a year: 11月, 12月, 1月."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import pairwise

from django.utils.translation import gettext

from taizhang.core.import_questions import Answers, Question
from taizhang.domain.registers.imports.months import MONTH, FileMonth, find_year, split_month
from taizhang.domain.registers.imports.periods import YEARS
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.period_spellings import Ambiguity, find_periods, find_singles, match_whole
from taizhang.kernel.tables.cells import readable_text
from taizhang.kernel.tables.rows import ZEROS
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.vocabulary import plain_word

LONGEST_STEP = 6  # months between the columns on both sides of the turn: 5月, 4月 only count backwards


class MonthColumns:
    """The monthly columns of one table, and what their order, headings and titles say about their years."""

    def __init__(self, headings: Mapping[str, str], titles: Sequence[str], today: date) -> None:
        """`headings` are by the keys of the columns, from left to right."""
        self._titles = [plain_word(title) for title in titles]
        self._today = today
        self._said = FileMonth.find(titles, today)
        columns = [(*split_month(key), heading) for key, heading in headings.items() if key.startswith(MONTH)]
        bare = {month for year, month, _heading in columns if year is None}
        self._months = list(dict.fromkeys(month for year, month, _heading in columns if month and not year))
        named = [(month, year or _find_year(text)) for year, month, text in columns if not (year and month in bare)]
        self._named = {month: year for month, year in named if month and year}
        self._later = _find_later(list(dict.fromkeys(month for month, _year in named if month))) if self._months else {}

    def list_first_years(self, filled: Collection[int]) -> list[int]:
        """Return the years in which the columns may begin, the latest first; nothing if they stay within one."""
        if not self._later:
            return []
        headed = {year - self._later[month] for month, year in self._named.items()}
        stated = headed if len(headed) == 1 else self._read_titles()
        if stated:
            return sorted(stated, reverse=True)
        named = next(iter(self._named.values()), None) or find_year(self._titles)
        both = [(named or self._today.year) - back for back in (0, 1)]
        past = [first for first in both if not self._is_ahead(first, filled)]
        return (past if named else past[:1]) or both

    def settle(self, first: int | None) -> FileMonth:
        """Return the month of the file with the year of each column, given the year in which they begin."""
        if first is None:
            return replace(self._said, years={month: self._named[month] for month in self._named.keys() & self._months})
        return replace(self._said, years={month: first + later for month, later in self._later.items()})

    def _read_titles(self) -> set[int]:
        """Return the first year, if a title names both, or one of the months with its year."""
        if first := _find_span(self._titles):
            return {first}
        months = (written for title in self._titles for written in find_singles(title) if written.kind is Kind.MONTH)
        dated = ((month.year, month.first) for month in months if month.year and month.count == 1)
        return {year - self._later[month] for year, month in dated if year in YEARS and month in self._later}

    def _is_ahead(self, first: int, filled: Collection[int]) -> bool:
        days = (date(first + later, month, 1) for month, later in self._later.items() if month in filled)
        return any(day > self._today for day in days)


def settle_months(
    table: Table, titles: Sequence[str], today: date, answers: Answers
) -> tuple[FileMonth, list[Question]]:
    """Return the months of a table's columns, with the question for their years where two readings are left."""
    head = table.head
    places = {key: min(columns) for key, columns in head.columns.items() if key.startswith(MONTH)}
    keys = sorted(places, key=places.__getitem__)
    columns = MonthColumns({key: _read_heading(table, places[key]) for key in keys}, titles, today)
    filled = (key for key in keys if any(entry.cells.get(key, 0) not in ZEROS for entry in table.entries))
    years = columns.list_first_years({month for key in filled if (month := split_month(key)[1])})
    if len(years) < 2:
        return columns.settle(years[0] if years else None), []
    key = f"first_year:{years[0]}"  # so that the answer is not remembered for the file of another year
    if chosen := next((year for year in years if str(year) == answers.get(key)), None):
        return columns.settle(chosen), []
    text = gettext("The months “%(first)s” to “%(last)s” run over the turn of a year. Which years are meant?")
    text %= {"first": head.title(keys[0]), "last": head.title(keys[-1])}
    options = tuple((str(year), f"{year}–{year + 1}") for year in years)
    return columns.settle(years[0]), [Question(key, text, len(table.entries), options)]


def name_years(above: tuple[str, ...], said: FileMonth) -> tuple[str, ...]:
    """Return the lines above a table so that they name both its years: its export is then read the same on any day."""
    years = sorted(set(said.years.values()))
    if len(years) != 2 or _find_span([plain_word(line) for line in above]) == years[0]:
        return above
    return (*above, f"{years[0]}—{years[1]}年")


def _read_heading(table: Table, column: int) -> str:
    """Return the headings of a column from the top down, with a year that stands right above them."""
    row = table.head.first - 1
    merged = (area for area in table.sheet.merged if area.top == row and area.left <= column <= area.right)
    left = next((area.left for area in merged), column)
    above = "".join(map(readable_text, table.sheet.rows[row][left : left + 1])) if row >= 0 else ""
    written = match_whole(above)
    is_year = written and written.kind is Kind.YEAR and written.ambiguity is None
    return "|".join([above if is_year else "", *table.head.parts[column]])


def _find_span(titles: Sequence[str]) -> int | None:
    """Return the first of two years that a title joins: 2017年11月至2018年1月, 2017—2018年."""
    named = (written for title in titles for written in find_periods(title))
    return next((written.year for written in named if written.year in YEARS and len(written.years) == 2), None)


def _find_year(heading: str) -> int | None:
    """Return the year in a heading or in the one above it, if it names only one."""
    named = (written for written in find_singles(plain_word(heading)) if written.ambiguity is not Ambiguity.DURATION)
    years = {written.year for written in named if written.year in YEARS}
    return years.pop() if len(years) == 1 else None


def _find_later(months: Sequence[int]) -> dict[int, int]:
    """Return of each month how many years it lies after the earliest; nothing if they stay within one year."""
    if list(months) == sorted(months):
        return {}
    for order in (months, months[::-1]):
        turns = [after - before + 12 for before, after in pairwise(order) if after < before]
        if len(turns) == 1 and turns[0] <= LONGEST_STEP and order[-1] < order[0]:
            return {month: int(month < order[0]) for month in order}
    return {}
