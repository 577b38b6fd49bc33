"""The `Rhythm` class, a recurring schedule that yields dated occurrences."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from taizhang.kernel.periods import Period, Span
from taizhang.kernel.recurrence.explanation import explain, how_often
from taizhang.kernel.recurrence.occurrence import (
    Every,
    Occurrence,
    Offsets,
    Window,
    by_anniversary,
    by_dates,
    by_deadline,
    by_period,
    by_term,
)
from taizhang.kernel.recurrence.parser import parse_offsets, parse_rhythm, require_consistent
from taizhang.kernel.recurrence.parts import RhythmParts
from taizhang.kernel.workdays import Calendar


@dataclass(frozen=True, kw_only=True)
class Rhythm(RhythmParts):
    """A validated recurring schedule of a requirement, such as "once a month, on the 16th"."""

    def __post_init__(self) -> None:
        require_consistent(self)

    @classmethod
    def parse(cls, mapping: Mapping[str, object]) -> Rhythm:
        """Parse a rhythm from its mapping in a rule pack. Unknown or missing keys and invalid values are refused."""
        return cls(**parse_rhythm(mapping), offsets=Offsets(**parse_offsets(mapping)))

    def occurrences(
        self, period: Period | Span, *, calendar: Calendar, anchor: date | None = None, events: Sequence[date] = ()
    ) -> tuple[Occurrence, ...]:
        """Return this rhythm's occurrences that overlap `period`, in order.

        `anchor` is the day from which a term of office or an anniversary counts. Without it they have no occurrences,
        because an unknown day is not a missed one.
        """
        span = period.span if isinstance(period, Period) else period
        dated = (self.offsets.occurrence(window, calendar) for window in self._windows(span, anchor, events))
        return tuple(occurrence for occurrence in dated if occurrence.span.overlaps(span))

    def words(self, lang: str) -> str:
        """Describe the whole rhythm in one line in `lang`, such as 每月一次，固定在16日；到期前3天提醒."""
        return explain(self, lang)

    def often(self, lang: str) -> str:
        """Describe only the rhythm's frequency in `lang`, such as "Once a month" or 每月一次."""
        return how_often(self, lang)

    def _windows(self, span: Span, anchor: date | None, events: Sequence[date]) -> Iterable[Window]:
        kind = self.every.kind
        if kind is not None:
            return by_period(kind, span, self.months, self.on_day)
        if self.by is not None:
            return by_deadline(self.by)
        if self.every is Every.EVENT:
            return by_dates(events)
        if anchor is None or self.follows_term:
            return ()
        if self.every is Every.TERM:
            return by_term(anchor, self.years, self.notice_months)
        return by_anniversary(anchor, span, self.offsets.reach())
