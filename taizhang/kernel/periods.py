"""Spans of days and the periods of the calendar, from week to year, with codes that sort."""

import re
from calendar import monthrange
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import MAXYEAR, MINYEAR, date, timedelta
from functools import cached_property, lru_cache, total_ordering

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.language import localize
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.text.characters import refuse_full_width

_NAMES = (
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
)
FIRST_YEAR = 1900
LAST_YEAR = 2999
_CODE = re.compile(r"([0-9]{4})(?:-(?:([HQ])([1-4])|([MW])([0-9]{2})))?")
Numbers = tuple[int, int]  # The numbers of the first and the last period of a run.
MONTHS_OF_KIND = {PeriodKind.YEAR: 12, PeriodKind.HALF: 6, PeriodKind.QUARTER: 3, PeriodKind.MONTH: 1}
_LETTERS = {"H": PeriodKind.HALF, "Q": PeriodKind.QUARTER, "M": PeriodKind.MONTH, "W": PeriodKind.WEEK}
_FORMS = {
    PeriodKind.YEAR: "",
    PeriodKind.HALF: "-H{:d}",
    PeriodKind.QUARTER: "-Q{:d}",
    PeriodKind.MONTH: "-M{:02d}",
    PeriodKind.WEEK: "-W{:02d}",
}


def month_name(month: int) -> str:
    """Return a month's English name, whatever the machine's locale."""
    return _NAMES[month - 1]


def days_in_month(year: int, month: int) -> int:
    return monthrange(year, month)[1]


def add_months(day: date, months: int) -> date:
    """Return the day so many months later (or earlier); a day the month lacks becomes its last day."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    if not MINYEAR <= year <= MAXYEAR:
        raise Refused(
            N_("{months} months from {day} is outside the calendar."),
            N_("Use a smaller number of months."),
            code="periods.out_of_calendar",
            months=months,
            day=day,
        )
    return date(year, month + 1, min(day.day, days_in_month(year, month + 1)))


def add_years(day: date, years: int) -> date:
    """Return the day so many years later (or earlier); 29 February becomes 28 February in a common year."""
    return add_months(day, 12 * years)


def full_years(since: date, on: date) -> int:
    """Return the full years from one day to another: an age; those born on 29 February age on 1 March."""
    return on.year - since.year - ((on.month, on.day) < (since.month, since.day))


@dataclass(frozen=True, order=True)
class Span:
    """The days from ``first`` to ``last``, both included; refused if they are in the wrong order."""

    first: date
    last: date

    def __post_init__(self) -> None:
        if self.last < self.first:
            raise Refused(
                N_("The end date {last} is before the start date {first}."),
                N_("Swap the two dates or correct one of them."),
                code="periods.backward_span",
                first=self.first,
                last=self.last,
            )

    @property
    def days(self) -> int:
        return (self.last - self.first).days + 1

    def __contains__(self, other: object) -> bool:
        if isinstance(other, Span):
            return self.first <= other.first and other.last <= self.last
        return isinstance(other, date) and self.first <= other <= self.last

    def __iter__(self) -> Iterator[date]:
        return (self.first + timedelta(days=number) for number in range(self.days))

    def overlaps(self, other: Span) -> bool:
        """Check whether this span and `other` share a day."""
        return self.first <= other.last and other.first <= self.last

    def intersection(self, other: Span) -> Span | None:
        """Return the days that this span shares with `other`, or None if there are none."""
        if not self.overlaps(other):
            return None
        return Span(max(self.first, other.first), min(self.last, other.last))


@total_ordering
@dataclass(frozen=True)
class Period:
    """A calendar week, month, quarter, half-year or year. Periods sort by first day, and longer ones first."""

    kind: PeriodKind
    year: int
    number: int = 1

    def __post_init__(self) -> None:
        if not FIRST_YEAR <= self.year <= LAST_YEAR:
            raise Refused(
                N_("The year {year} is outside {first} to {last}."),
                N_("Check the year."),
                code="periods.year",
                year=self.year,
                first=FIRST_YEAR,
                last=LAST_YEAR,
            )
        if not 1 <= self.number <= _count(self.kind, self.year):
            raise _not_a_period(str(self))

    @classmethod
    def parse(cls, text: str) -> Period:
        """Read a code such as 2018, 2018-H1, 2018-Q2, 2018-M05 or 2018-W20 (ISO 8601 week); refuse anything else."""
        refuse_full_width(text)
        match = _CODE.fullmatch(text)
        if match is None:
            raise _not_a_period(text)
        year = match[1]
        letter = match[2] or match[4]
        number = match[3] or match[5]
        return cls(_LETTERS[letter] if letter else PeriodKind.YEAR, int(year), int(number or 1))

    @classmethod
    @lru_cache(maxsize=4096)
    def containing(cls, day: date, kind: PeriodKind) -> Period:
        """Return the period of `kind` that contains `day`. A week belongs to its ISO year."""
        if kind is PeriodKind.WEEK:
            year, week, _weekday = day.isocalendar()
            return cls(kind, year, week)
        return cls(kind, day.year, (day.month - 1) // MONTHS_OF_KIND[kind] + 1)

    @classmethod
    def of_year(cls, year: int) -> Period:
        return cls(PeriodKind.YEAR, year)

    def __str__(self) -> str:
        return f"{self.year:04d}" + _FORMS[self.kind].format(self.number)

    def __lt__(self, other: Period) -> bool:
        return (self.first, -self.span.days) < (other.first, -other.span.days)

    @cached_property
    def span(self) -> Span:
        if self.kind is PeriodKind.WEEK:
            monday = date.fromisocalendar(self.year, self.number, 1)
            return Span(monday, monday + timedelta(days=6))
        length = MONTHS_OF_KIND[self.kind]
        last = self.number * length
        return Span(date(self.year, last - length + 1, 1), date(self.year, last, days_in_month(self.year, last)))

    @property
    def first(self) -> date:
        return self.span.first

    @property
    def last(self) -> date:
        return self.span.last

    @property
    def next(self) -> Period:
        """The following period of the same kind."""
        return Period.containing(self.last + timedelta(days=1), self.kind)

    @property
    def previous(self) -> Period:
        return Period.containing(self.first - timedelta(days=1), self.kind)

    def contains(self, other: date | Period) -> bool:
        """Return whether a day or another whole period lies in this one."""
        return (other.span if isinstance(other, Period) else other) in self.span

    def split(self, kind: PeriodKind) -> tuple[Period, ...]:
        """Split the period into periods of a shorter `kind`.

        A week belongs to the period of its Thursday (ISO 8601).
        """
        kinds = list(PeriodKind)
        if kinds.index(kind) < kinds.index(self.kind):
            raise Refused(
                N_("{period} cannot be split into longer periods."),
                N_("Choose a shorter kind of period."),
                code="periods.split",
                period=self,
            )
        if kind is PeriodKind.WEEK:
            return self._weeks()
        return _run(Period.containing(self.first, kind), Period.containing(self.last, kind))

    def _weeks(self) -> tuple[Period, ...]:
        monday_after = self.first + timedelta(days=3)
        monday_before = self.last - timedelta(days=3)
        return _run(Period.containing(monday_after, PeriodKind.WEEK), Period.containing(monday_before, PeriodKind.WEEK))

    def words(self, lang: str) -> str:
        """Return the period's name in the language `lang`, such as 2018年5月 or May 2018."""
        year = self.year
        number = self.number
        match self.kind:
            case PeriodKind.YEAR:
                return localize(lang, zh=f"{year}年", en=f"{year}")
            case PeriodKind.HALF:
                half, which = ("上半年", "First") if number == 1 else ("下半年", "Second")
                return localize(lang, zh=f"{year}年{half}", en=f"{which} half of {year}")
            case PeriodKind.QUARTER:
                return localize(lang, zh=f"{year}年第{number}季度", en=f"Q{number} {year}")
            case PeriodKind.MONTH:
                return localize(lang, zh=f"{year}年{number}月", en=f"{month_name(number)} {year}")
            case PeriodKind.WEEK:
                return localize(lang, zh=f"{year}年第{number}周", en=f"Week {number}, {year}")


def _count(kind: PeriodKind, year: int) -> int:
    """Count the periods of a kind in a year; 28 December always lies in the last ISO week."""
    return date(year, 12, 28).isocalendar().week if kind is PeriodKind.WEEK else 12 // MONTHS_OF_KIND[kind]


def _run(first: Period, last: Period) -> tuple[Period, ...]:
    periods = [first]
    while periods[-1] < last:
        periods.append(periods[-1].next)
    return tuple(periods)


def _not_a_period(text: str) -> Refused:
    return Refused(
        N_("“{text}” is not a valid period."),
        N_(
            "Write a year as 2018, a half-year as 2018-H1, a quarter as 2018-Q2, a month as 2018-M05 or a week "
            "as 2018-W20."
        ),
        code="periods.unreadable",
        text=text,
    )


def join_periods(periods: Iterable[Period], lang: str, year: int) -> str:
    """Format `periods` as a sorted list in which consecutive ones form a range, such as 1–3月、5月.

    Years are named unless all the periods lie in `year`.
    """
    runs: list[tuple[Period, Period]] = []
    for period in sorted(set(periods)):
        follows = runs and runs[-1][1].kind is period.kind and runs[-1][1].next == period
        if follows and runs[-1][0].year == period.year:
            runs[-1] = (runs[-1][0], period)
        else:
            runs.append((period, period))
    names_years = any(first.year != year for first, _last in runs)
    return localize(lang, zh="、", en=", ").join(_join_run(first, last, lang, names_years) for first, last in runs)


def _join_run(first: Period, last: Period, lang: str, names_year: bool) -> str:
    if first.kind not in (PeriodKind.MONTH, PeriodKind.QUARTER):
        return first.words(lang) if first == last else f"{first.words(lang)}–{last.words(lang)}"
    run = (first.number, last.number)
    text = _months(run, lang) if first.kind is PeriodKind.MONTH else _quarters(run, lang)
    return localize(lang, zh=f"{first.year}年{text}", en=f"{text} {first.year}") if names_year else text


def _months(run: Numbers, lang: str) -> str:
    first, last = run
    if first == last:
        return localize(lang, zh=f"{first}月", en=month_name(first))
    return localize(lang, zh=f"{first}–{last}月", en=f"{month_name(first)}–{month_name(last)}")


def _quarters(run: Numbers, lang: str) -> str:
    first, last = run
    if first == last:
        return localize(lang, zh=f"第{first}季度", en=f"Q{first}")
    return localize(lang, zh=f"第{first}–{last}季度", en=f"Q{first}–Q{last}")
