"""Show the duties of a locked period as they were known when it was locked."""

from datetime import date

from taizhang.domain.assessments.lock_days import find_known_day
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period, Span
from taizhang.web.ui.pages import PageRequest


def find_shown_day(request: PageRequest, place: Placement | None, days: Period | Span | None) -> date:
    """Return the day on which a period was locked, unless the address names a day; else the day of the page."""
    if place is None or days is None or request.GET.get("on"):
        return request.on
    return find_known_day(place.path, days, request.on)


def show_as_locked(request: PageRequest, place: Placement | None, days: Period | Span | None) -> date | None:
    """Move the day of the page to that of the lock, and return it for duties/locked.html; None without a lock."""
    day = find_shown_day(request, place, days)
    if day == request.on:
        return None
    request.on = day
    return day
