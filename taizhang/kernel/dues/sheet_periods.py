"""Find the months that a heading, a title or a cell of a sheet of dues names, and give each month its year."""

import re
import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import accumulate, pairwise
from typing import Self

from taizhang.kernel.tables.values import in_digits

TO = "[-—–~至到]"
YEAR = re.compile(r"(?<!\d)(20\d\d)(?:年|[-./]\d|$)")
MONTHS = re.compile(
    rf"""(?<![\d.])(?:(?P<year>20\d\d)(?:年度?|[./-]))?(?:
        第?(?P<quarter>[1-4])(?:(?:季度)?{TO}第?(?P<last_quarter>[1-4]))?季度
        | (?P<half>[上下])半年 | (?P<whole>全年)
        | (?P<month>\d\d?)(?:(?:月份?)?(?:{TO}(?:(?P<last_year>20\d\d)[年./-])?
          |(?P<listed>(?:[、,](?:\d\d?月?[、,]){{0,24}})))
          (?P<last>\d\d?))?(?:月份?(?!\d)|$)
    )""",
    re.VERBOSE,
)
# The day on which a sheet was filled in or exported says nothing about the year or the months of its dues.
SIGNED_ON = re.compile(r"(?:日期|时间):.*|20\d\d(?:年\d{1,2}月\d{1,2}日|[./-]\d{1,2}[./-]\d{1,2})")
# Words beside some months by which they are only one end of a period, or lie in another year: 截至5月, 1月起, 去年12月.
QUALIFIED_BEFORE = re.compile(r"(?:前|截止到?|[至到]|\d[、,和及]|[去上明]年度?)$")
QUALIFIED_AFTER = re.compile(r"[至到起]|以?[前后]|以来|[、和及]\d")
SHORT_YEAR = re.compile(r"(?<!\d)(?=[12]\d年)")
NUMERALS = re.compile(r"[〇○零一二三四五六七八九十]{1,20}(?=[年月季至到、-])|元(?=月)")
LENGTHS = ((re.compile("半年"), 6), (re.compile("季"), 3), (re.compile("月"), 1), (re.compile(r"(?<!\d)年"), 12))
AHEAD = timedelta(days=92)  # months that begin later than this may be last year's, whatever the title says
LONGEST_WRAP = 6  # months of 11-2月; 5-3月 is rather a mistake


@dataclass(frozen=True, slots=True)
class Months:
    """Some months in a row; `year` is that of the first, if it is known."""

    first: int
    count: int = 1
    year: int | None = None

    @classmethod
    def parse(cls, code: str) -> Self | None:
        """Return the months that `code` wrote; None for any other text."""
        match = re.fullmatch(r"(20\d\d)-(0[1-9]|1[0-2])\+([1-9]|1\d|2[0-4])", code)
        return cls(int(match[2]), int(match[3]), int(match[1])) if match else None

    @property
    def code(self) -> str:
        """The first month and their number, as an answer: 2018-01+3."""
        return f"{self.year}-{self.first:02}+{self.count}"

    @property
    def days(self) -> list[date]:
        """The first day of each month; none while the year is unknown."""
        places = range(self.first - 1, self.first - 1 + self.count)
        return [date(self.year + place // 12, place % 12 + 1, 1) for place in places] if self.year else []

    def in_year(self, year: int | None) -> Self:
        """Return these months in a year, unless they have their own."""
        return type(self)(self.first, self.count, self.year or year)

    @property
    def numbers(self) -> set[int]:
        """The number of each month within its year."""
        return {(self.first - 1 + place) % 12 + 1 for place in range(self.count)}

    @property
    def wraps(self) -> bool:
        """Whether a new year begins among them."""
        return self.first + self.count - 1 > 12

    def covers(self, other: Self) -> bool:
        """Return whether other months are among these, as far as the years are known."""
        if self.year:
            return bool(other.year) and set(other.days) <= set(self.days)
        return other.numbers <= self.numbers


@dataclass(frozen=True, slots=True)
class TitleDates:
    """What the lines above a table and the name of its sheet say about time."""

    months: Months | None
    year: int | None  # if they name one only
    today: date

    def find_year(self, months: Months) -> int | None:
        """Return the year that the title gives to some months; one year does not tell the side of a New Year."""
        spanned = [day.year for day in self.months.days if day.month == months.first] if self.months else []
        if len(spanned) == 1:
            return spanned[0]
        is_clear = self.year and not months.wraps and date(self.year, months.first, 1) <= self.today + AHEAD
        return self.year if is_clear else None


def normalize(text: str) -> str:
    """Return a text without spaces, with the numbers of years and months in digits."""
    text = "".join(unicodedata.normalize("NFKC", text).split())
    text = re.sub(r"^(20\d\d)(\d\d)$", r"\1-\2", text)
    return SHORT_YEAR.sub("20", NUMERALS.sub(lambda match: in_digits(f"{match[0]}月")[:-1], text))


def split_months(text: str) -> tuple[Months | None, str]:
    """Return the months that a text names, and the rest of it: January and 应交 of 1月应交.

    The months are None unless they are all that the text says about time.
    """
    text = normalize(text)
    matches = [match for match in MONTHS.finditer(text) if not _is_bare_number(match)]
    if not matches:
        return None, text
    before, after = text[: matches[0].start()], text[matches[-1].end() :]
    is_whole = len(matches) == 1 and not QUALIFIED_BEFORE.search(before) and not QUALIFIED_AFTER.match(after)
    return _read_match(matches[0]) if is_whole else None, before + after


def names_months(text: str) -> bool:
    """Return whether a text speaks of months, clearly or not."""
    return split_months(text)[1] != normalize(text)


def _is_bare_number(match: re.Match[str]) -> bool:
    return bool(match["month"]) and not match["year"] and "月" not in match[0] and match[0] != match.string


def _read_match(match: re.Match[str]) -> Months | None:
    year = int(match["year"]) if match["year"] else None
    if match["month"]:
        return _read_range(match, year)
    if match["quarter"]:
        first, last = int(match["quarter"]), int(match["last_quarter"] or match["quarter"])
        return Months(3 * first - 2, 3 * (last - first + 1), year) if first <= last else None
    return Months(7 if match["half"] == "下" else 1, 12 if match["whole"] else 6, year)


def _read_range(match: re.Match[str], year: int | None) -> Months | None:
    first, last = int(match["month"]), int(match["last"] or match["month"])
    count = (last - first) % 12 + 1
    if match["last_year"] and year:
        count = (int(match["last_year"]) - year) * 12 + last - first + 1
    elif match["last_year"]:
        year = int(match["last_year"]) - (last < first)
    elif last < first and count > LONGEST_WRAP:
        return None
    has_gaps = match["listed"] and count != len(re.findall("[、,]", match["listed"])) + 1
    return (
        Months(first, count, year)
        if 1 <= first <= 12 and 1 <= last <= 12 and 0 < count <= 24 and not has_gaps
        else None
    )


def read_titles(lines: Iterable[str], today: date) -> TitleDates:
    """Return the months and the year that some lines name, unless the lines disagree."""
    texts = [SIGNED_ON.sub("", normalize(line)) for line in lines]
    years = {int(year) for text in texts for year in YEAR.findall(text)}
    year = min(years) if len(years) == 1 else None
    months = _find_narrowest([split_months(text)[0] for text in texts if not text.isdecimal() and names_months(text)])
    if months and months.year and not years <= {day.year for day in months.days}:
        months = None
    return TitleDates(months and months.in_year(None if months.wraps else year), year, today)


def _find_narrowest(named: Sequence[Months | None]) -> Months | None:
    """Return the months that lie within all the others: those of the sheet 2月 with the title 第一季度."""
    clear = [months for months in named if months]
    if not clear or len(clear) < len(named):
        return None
    narrowest = min(clear, key=lambda months: (months.count, not months.year))
    return narrowest if all(narrowest.numbers <= months.numbers for months in clear) else None


def find_length(heading: str) -> int | None:
    """Return for how many months an amount is, if its heading says so: 1 of 每月应交, 12 of 应交党费（全年）."""
    return next((length for pattern, length in LENGTHS if pattern.search(normalize(heading))), None)


def give_years(columns: Sequence[Months], title: TitleDates, answer: int | None) -> list[Months]:
    """Give the months of columns their years: from a neighbour, the title or the `answer`, which is about the first."""
    if not columns:
        return []
    new_years = [later.first + later.count <= earlier.first for earlier, later in pairwise(columns)]
    dated = [columns[0].in_year(_find_first_year(columns, list(accumulate(new_years, initial=0)), title) or answer)]
    for months, is_new_year in zip(columns[1:], new_years, strict=True):
        dated.append(months.in_year(dated[-1].year and dated[-1].year + is_new_year))
    return dated


def _find_first_year(columns: Sequence[Months], offsets: Sequence[int], title: TitleDates) -> int | None:
    """Return the year of the first column, if the other columns and the title agree on it."""
    starts = (months.year - offset for months, offset in zip(columns, offsets, strict=True) if months.year)
    if start := next(starts, None):
        return start if title.year is None or 0 <= title.year - start <= offsets[-1] else None
    is_spanned = title.months is not None and title.months.wraps
    return title.find_year(columns[0]) if is_spanned or not offsets[-1] else None
