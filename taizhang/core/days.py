"""The end of a local day, and days that are cut off at the moment of a lock.

Comparing a timestamp with `end_of_day` is many times faster than `__date`, which converts each row.
"""

from datetime import date, datetime, time, timedelta
from typing import Any

from django.utils import timezone


class LockedDay(date):
    """A date with a `cutoff`: data that was entered from that moment on does not count.

    It gives the figures as they were known when a period was locked, or when results were published in a circular. It
    can be passed to any query that takes a date, and sorts like that date. It does not equal the plain date, so that no
    cache confuses the two. Arithmetic on it returns plain dates.
    """

    cutoff: datetime

    def __new__(cls, year: int, month: int, day: int, cutoff: datetime | None = None) -> Any:
        """Create a `LockedDay`, or a plain `date` if there is no `cutoff`, as in date arithmetic."""
        if cutoff is None:
            return date(year, month, day)
        locked = super().__new__(cls, year, month, day)
        locked.cutoff = cutoff
        return locked

    def __eq__(self, other: object) -> bool:
        return isinstance(other, LockedDay) and self._parts == other._parts

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:
        return hash(self._parts)

    def __repr__(self) -> str:
        return f"LockedDay{self._parts}"

    def __reduce__(self) -> tuple[Any, ...]:
        return LockedDay, self._parts

    def replace(self, *args: Any, **parts: Any) -> Any:
        """Return a plain `date` with the given parts replaced, because another day has no cutoff."""
        return date(self.year, self.month, self.day).replace(*args, **parts)

    @property
    def _parts(self) -> tuple[int, int, int, datetime]:
        return self.year, self.month, self.day, self.cutoff


def cut_off_after(moment: datetime) -> LockedDay:
    """Return the local date of `moment` as a `LockedDay` that ignores data entered after `moment`."""
    day = timezone.localdate(moment)
    locked_day: LockedDay = LockedDay(day.year, day.month, day.day, moment + timedelta.resolution)
    return locked_day


def keep_cutoff(day: date, known_on: date) -> date:
    """Return `day` as a `LockedDay` with the cutoff of `known_on`, so that it ignores the same late data.

    If `known_on` is a plain date, return `day` unchanged.
    """
    return LockedDay(day.year, day.month, day.day, known_on.cutoff) if isinstance(known_on, LockedDay) else day


def end_of_day(on: date) -> datetime:
    """Return the local midnight that ends the day `on`, or the cutoff of a `LockedDay` if that is earlier."""
    end = timezone.make_aware(datetime.combine(on + timedelta(days=1), time.min))
    return min(end, on.cutoff) if isinstance(on, LockedDay) else end
