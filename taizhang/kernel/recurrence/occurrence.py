"""The building blocks that turn a schedule into dated occurrences: frequencies, windows and offsets."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period, Span, add_months, add_years, days_in_month
from taizhang.kernel.workdays import Calendar

BOOKS_CLOSE = (3, 31)


class Every(StrEnum):
    """The frequency of a rhythm. The first five follow calendar periods, and the others follow a given day."""

    WEEK = "week"
    MONTH = "month"
    QUARTER = "quarter"
    HALF_YEAR = "half_year"
    YEAR = "year"
    TERM = "term"
    ANNIVERSARY = "anniversary"
    ONCE = "once"
    EVENT = "event"

    @property
    def kind(self) -> PeriodKind | None:
        """The kind of calendar period for this frequency, or None if it follows a given day instead."""
        return PeriodKind(self.value) if self.value in list(PeriodKind) else None


class WorkdayRule(StrEnum):
    """Whether a due day that falls on a day off stays, or moves to the next or previous working day."""

    NONE = "none"
    NEXT = "next"
    PREVIOUS = "previous"

    def applied(self, day: date, calendar: Calendar) -> date:
        """Return `day`, moved to the next or previous working day if this rule requires it."""
        if self is WorkdayRule.NEXT:
            return calendar.next_workday(day)
        if self is WorkdayRule.PREVIOUS:
            return calendar.previous_workday(day)
        return day


@dataclass(frozen=True)
class Window:
    """The calendar position of one occurrence of a recurring schedule, from which its dates are calculated.

    Offsets such as the deadline are counted from `day`, and `opens` is the default start. `span` and `warns` are set
    only if they cannot be derived from the offsets.
    """

    key: str
    day: date
    opens: date
    span: Span | None = None
    warns: date | None = None


def months_within(period: Period, months: tuple[int, ...]) -> tuple[int, ...]:
    """Return the numbers in `months` that lie in `period`, or all the period's months if `months` is empty."""
    period_months = range(period.first.month, period.last.month + 1)
    return tuple(month for month in period_months if not months or month in months)


def by_period(kind: PeriodKind, days: Span, months: tuple[int, ...], on_day: int | None) -> Iterator[Window]:
    """Yield a window for each period of `kind` that overlaps `days`, narrowed to `months` if any are given."""
    period = Period.containing(days.first, kind)
    while period.first <= days.last:
        span = _narrowed(period, months)
        if span is not None:
            day = _fixed(span.last, on_day) if on_day else span.last
            yield Window(str(period), day, span.first, span)
        period = period.next


def _narrowed(period: Period, months: tuple[int, ...]) -> Span | None:
    """Return the part of `period` that lies in `months`, or None if none does.

    For example, "generally in the fourth quarter" (支部工作条例 Art. 17) narrows a year to October to December.
    """
    if not months:
        return period.span
    selected = months_within(period, months)
    if not selected:
        return None
    last = date(period.year, selected[-1], days_in_month(period.year, selected[-1]))
    return Span(date(period.year, selected[0], 1), last)


def _fixed(last_of_month: date, on_day: int) -> date:
    """Return the day `on_day` of a month, or the month's last day if it is shorter."""
    return last_of_month.replace(day=min(on_day, last_of_month.day))


def by_term(elected_on: date, years: int, notice_months: int) -> Iterator[Window]:
    """Yield the single `Window` for a term of office, which runs from `notice_months` before its end to its end.

    Later terms are not yielded, because each begins with a new election. Terms last 3 or 5 years, with notice 6 months
    ahead (任期意见 2018).
    """
    day = add_years(elected_on, years)
    notice = add_months(day, -notice_months)
    yield Window(day.isoformat(), day, notice, Span(notice, day), warns=notice)


def by_anniversary(anchor: date, days: Span, reach: int) -> Iterator[Window]:
    """Yield a window for each anniversary of `anchor` that may lie within `reach` days of `days`."""
    margin = reach // 365 + 1
    first = max(1, days.first.year - margin - anchor.year)
    for years in range(first, days.last.year + margin - anchor.year + 1):
        day = add_years(anchor, years)
        yield Window(day.isoformat(), day, day)


def by_dates(days: Iterable[date]) -> Iterator[Window]:
    """Yield one window for each distinct day in `days` on which an event took place, in order."""
    for day in sorted(set(days)):
        yield Window(day.isoformat(), day, day)


def by_deadline(by: date) -> Iterator[Window]:
    """Yield the single window of a one-off deadline, which opens on 1 January of the deadline's year."""
    yield Window(by.isoformat(), by, date(by.year, 1, 1))


@dataclass(frozen=True)
class Occurrence:
    """One instance of a recurring requirement, with its dates.

    The dates are always in the order `starts_on`, `warn_on`, `due_on`, `grace_until`, `closes_on`. `key` is sortable,
    and unique within a rhythm. `span` has the days on which an activity counts for this occurrence.
    """

    key: str
    span: Span
    starts_on: date
    warn_on: date
    due_on: date
    grace_until: date
    closes_on: date


@dataclass(frozen=True, kw_only=True)
class Offsets:
    """The offsets, in days, from which the dates of an occurrence are calculated.

    `start` and `due` count from the day of its window, and are negative for earlier days. `warn` counts back from the
    due day, and `grace` and `close` count forward from it.

    Without `start`, an occurrence starts when its window opens. Without `close`, it stays open until 31 March of the
    year after its grace ends, when the annual assessment closes that year's books.
    """

    start: int | None = None
    warn: int = 0
    due: int = 0
    due_months: int = 0
    grace: int = 0
    close: int | None = None
    workday: WorkdayRule = WorkdayRule.NONE

    def reach(self) -> int:
        """Return a generous upper bound for how many days these offsets move a date from its window's day."""
        return max(abs(self.start or 0), abs(self.due) + 31 * self.due_months) + 31

    def occurrence(self, window: Window, calendar: Calendar) -> Occurrence:
        """Calculate all dates of an occurrence by applying these offsets to `window`."""
        due_on = self._due_on(window.day, calendar)
        starts_on = min(due_on, window.opens if self.start is None else window.day + timedelta(days=self.start))
        warn_on = window.warns or due_on - timedelta(days=self.warn)
        grace_until = due_on + timedelta(days=self.grace)
        return Occurrence(
            key=window.key,
            span=window.span or Span(min(starts_on, window.day), max(window.day, due_on)),
            starts_on=starts_on,
            warn_on=min(due_on, max(starts_on, warn_on)),
            due_on=due_on,
            grace_until=grace_until,
            closes_on=self._closes_on(due_on, grace_until),
        )

    def _due_on(self, day: date, calendar: Calendar) -> date:
        return self.workday.applied(add_months(day, self.due_months) + timedelta(days=self.due), calendar)

    def _closes_on(self, due_on: date, grace_until: date) -> date:
        if self.close is None:
            return date(grace_until.year + 1, *BOOKS_CLOSE)
        return due_on + timedelta(days=self.close)
