"""Working-day arithmetic over a given calendar of holidays and make-up working days."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.periods import Span

_SATURDAY = 5


@dataclass(frozen=True)
class Calendar:
    """The working days: Monday to Friday except holidays, plus the weekend days that make up for them (调休)."""

    holidays: frozenset[date] = frozenset()
    makeup_workdays: frozenset[date] = frozenset()

    def __post_init__(self) -> None:
        both = self.holidays & self.makeup_workdays
        if both:
            raise Refused(
                N_("{day} cannot be both a holiday and a make-up working day."),
                N_("Remove it from one of the two lists."),
                code="workdays.contradiction",
                day=min(both),
            )

    @classmethod
    def plain(cls) -> Calendar:
        """Return a calendar in which every Monday to Friday is a working day."""
        return cls()

    def is_workday(self, day: date) -> bool:
        return day in self.makeup_workdays or (day.weekday() < _SATURDAY and day not in self.holidays)

    def next_workday(self, day: date) -> date:
        """Return the day itself if it is a working day, else the next one."""
        return next(self._from(day, 1))

    def previous_workday(self, day: date) -> date:
        """Return the day itself if it is a working day, else the last one before it."""
        return next(self._from(day, -1))

    def add_workdays(self, day: date, count: int) -> date:
        """Return the `count`-th working day after `day`, or before it if `count` is negative.

        Zero gives `day` itself if it is a working day, and otherwise the next working day.
        """
        if count == 0:
            return self.next_workday(day)
        step = 1 if count > 0 else -1
        days = self._from(day + timedelta(days=step), step)
        for _passed in range(abs(count) - 1):
            next(days)
        return next(days)

    def count(self, span: Span) -> int:
        return sum(self.is_workday(day) for day in span)

    def _from(self, day: date, step: int) -> Iterator[date]:
        while True:
            if self.is_workday(day):
                yield day
            day += timedelta(days=step)
