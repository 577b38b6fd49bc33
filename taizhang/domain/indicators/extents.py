"""The viewer who asks for a number, and the extent (organisation and days) that the number covers."""

from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from django.utils.formats import date_format
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Permission
from taizhang.domain.access.visibility import Visibility
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period, Span

Days = Period | Span


@dataclass(frozen=True, slots=True)
class Viewer:
    """The user for whom numbers are calculated, with the rights of `today` and the data as known on the day `on`.

    The operator of a command has no account, and may see everything.
    """

    account: Account | None
    today: date
    on: date
    ignores_locks: bool = False  # Whether a locked period includes what was entered after its lock.

    def find_visibility(self, permission: Permission) -> Visibility:
        """Return the part of the tree in which the viewer has `permission` today."""
        return Visibility.of(self.account, self.today, permission)


@dataclass(frozen=True, slots=True)
class Extent:
    """The organisation subtree and the days that a statistic covers.

    Events, such as gatherings, are counted over `days`. Point-in-time counts, such as members, are taken on `day`.
    """

    path: str
    days: Days
    day: date  # The last of the days that has come. Ages and other states are taken from this day.
    on: date  # Rows count as they were known on this day, which is a `LockedDay` for a locked period.
    answers: dict[Hashable, Any] = field(default_factory=dict, compare=False, repr=False)
    locked_through: date | None = None  # The last day of the locked period that contains the days.

    def call_once[T](self, function: Callable[..., T], *arguments: Hashable) -> T:
        """Return `function(*arguments)`, cached across all extents of one calculation."""
        key = (function, *arguments)
        if key not in self.answers:
            self.answers[key] = function(*arguments)
        answer: T = self.answers[key]
        return answer


def to_period_or_span(span: Span) -> Days:
    """Return the calendar period that has exactly the days of `span`, or else `span` itself."""
    periods = (Period.containing(span.first, kind) for kind in PeriodKind)
    return next((period for period in periods if period.span == span), span)


def cut_days(days: Days, last: date) -> Days:
    """Return `days` cut off after `last`, or unchanged if `last` is not among them."""
    return to_period_or_span(Span(days.first, last)) if days.first <= last < days.last else days


def describe_days(days: Days) -> str:
    """Return the display text for a period, a single day or a range of days."""
    if isinstance(days, Period):
        return in_words(days)
    if days.first == days.last:
        return date_format(days.first)
    return gettext("{first} to {last}").format(first=date_format(days.first), last=date_format(days.last))
