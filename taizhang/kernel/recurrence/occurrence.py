"""Occurrences of a rhythm: how often, in which windows of the calendar, with which offsets."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period, Span, add_months, add_years, days_in_month
from taizhang.kernel.workdays import Calendar

BOOKS_CLOSE = (3, 31)


class Every(StrEnum):
    """The kinds of rhythm; the first five follow the periods of the calendar, the others a given day."""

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
    def kind(self) -> Kind | None:
        """The kind of period this rhythm follows, or None when it follows a given day."""
        return Kind(self.value) if self.value in list(Kind) else None


class WorkdayRule(StrEnum):
    """What happens to a due date on a day off."""

    NONE = "none"
    NEXT = "next"
    PREVIOUS = "previous"

    def applied(self, day: date, calendar: Calendar) -> date:
        """Return the day, or the nearest working day after or before it."""
        if self is WorkdayRule.NEXT:
            return calendar.next_workday(day)
        if self is WorkdayRule.PREVIOUS:
            return calendar.previous_workday(day)
        return day


@dataclass(frozen=True)
class Window:
    """Where an occurrence falls: its day, the day it opens, and its span where that does not follow from offsets."""

    key: str
    day: date
    opens: date
    span: Span | None = None
    warns: date | None = None


def months_within(period: Period, months: tuple[int, ...]) -> tuple[int, ...]:
    """Return the named months that lie in a period; all of its months if none is named."""
    period_months = range(period.first.month, period.last.month + 1)
    return tuple(month for month in period_months if not months or month in months)


def by_period(kind: Kind, asked: Span, months: tuple[int, ...], on_day: int | None) -> Iterator[Window]:
    """Yield a window for each period that touches the given days, narrowed to its named months, if it has any."""
    period = Period.containing(asked.first, kind)
    while period.first <= asked.last:
        span = _narrowed(period, months)
        if span is not None:
            day = _fixed(span.last, on_day) if on_day else span.last
            yield Window(str(period), day, span.first, span)
        period = period.next


def _narrowed(period: Period, months: tuple[int, ...]) -> Span | None:
    """ "Generally in the fourth quarter" (支部工作条例 Art. 17) narrows a year to October to December."""
    if not months:
        return period.span
    selected = months_within(period, months)
    if not selected:
        return None
    last = date(period.year, selected[-1], days_in_month(period.year, selected[-1]))
    return Span(date(period.year, selected[0], 1), last)


def _fixed(last_of_month: date, on_day: int) -> date:
    """Return a month's fixed day; if it lacks that, its last."""
    return last_of_month.replace(day=min(on_day, last_of_month.day))


def by_term(elected_on: date, years: int, notice_months: int) -> Iterator[Window]:
    """Yield a term of office's end and the notice before (任期意见 2018: 3 or 5 years; notice 6 months ahead).

    One window only: the next term begins with the next election.
    """
    day = add_years(elected_on, years)
    notice = add_months(day, -notice_months)
    yield Window(day.isoformat(), day, notice, Span(notice, day), warns=notice)


def by_anniversary(anchor: date, asked: Span, reach: int) -> Iterator[Window]:
    """Yield the anniversaries of a day, from the first year on, within ``reach`` days of the given ones."""
    margin = reach // 365 + 1
    first = max(1, asked.first.year - margin - anchor.year)
    for years in range(first, asked.last.year + margin - anchor.year + 1):
        day = add_years(anchor, years)
        yield Window(day.isoformat(), day, day)


def by_dates(days: Iterable[date]) -> Iterator[Window]:
    """Yield a window for each different day of an event."""
    for day in sorted(set(days)):
        yield Window(day.isoformat(), day, day)


def by_deadline(by: date) -> Iterator[Window]:
    """Yield one window, open from the start of the deadline's year."""
    yield Window(by.isoformat(), by, date(by.year, 1, 1))


@dataclass(frozen=True)
class Occurrence:
    """One time that something is due: always starts <= warns <= due <= end of grace <= closes.

    ``key`` is unique within a rhythm and sorts; ``span`` holds the days on which doing it counts for this occurrence.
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
    """Offsets in days. ``start`` and ``due`` count from the occurrence's day (negative: before it), ``warn`` back from
    the due day, ``grace`` and ``close`` on from the due day.

    Without ``start`` an occurrence starts with its window. Without ``close`` it stays open to 31 March of the year
    after its grace ends, when the books of the year are closed with its annual assessment.
    """

    start: int | None = None
    warn: int = 0
    due: int = 0
    due_months: int = 0
    grace: int = 0
    close: int | None = None
    workday: WorkdayRule = WorkdayRule.NONE

    def reach(self) -> int:
        """Return the most days between an occurrence's window and its day, rounded up generously."""
        return max(abs(self.start or 0), abs(self.due) + 31 * self.due_months) + 31

    def occurrence(self, window: Window, calendar: Calendar) -> Occurrence:
        """Date an occurrence from its window."""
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
