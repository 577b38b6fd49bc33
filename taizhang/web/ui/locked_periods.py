"""Show a locked period as it was known when it was locked, or say that it is shown with corrections."""

from collections.abc import Collection
from datetime import date

from django.http import HttpRequest

from taizhang.core.days import LockedDay, end_of_day
from taizhang.domain.duties.corrections import Aspect, describe_corrected_view, describe_correction, is_after_lock
from taizhang.domain.duties.seals import Seal, find_seal
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period, Span
from taizhang.web.ui.pages import PageRequest, find_highest_organization, find_organization


def find_shown_day(request: PageRequest, place: Placement | None, days: Period | Span | None) -> date:
    """Return the day of the page as it was known when a period was locked, unless the address names a later day."""
    seal = _find_seal(request, place, days) if place and days else None
    if seal is None:
        return request.on
    if request.GET.get("on") and is_after_lock(seal, request.on, request.today):
        request.ignores_locks = True
        request.lock_note = describe_corrected_view(seal)
        return request.on
    return seal.limit(request.on)


def show_as_locked(request: PageRequest, place: Placement | None, days: Period | Span | None) -> date | None:
    """Move the day of the page to that of the lock, and return it for duties/locked.html; None without a lock."""
    request.on = find_shown_day(request, place, days)
    return get_lock_day(request.on)


def get_lock_day(shown: date) -> date | None:
    """Return a day of `find_shown_day` if it is that of a lock."""
    return shown if isinstance(shown, LockedDay) and end_of_day(shown) == shown.cutoff else None


def mention_corrections(
    request: PageRequest, place: Placement | None, days: Period | Span, also: Collection[Aspect] = ()
) -> None:
    """Let a page that lists or counts the members of some days say so if they were corrected after the lock."""
    if place and not get_lock_note(request) and (seal := _find_seal(request, place, days)):
        request.lock_note = describe_correction(seal, place.path, also)


def mention_corrected_roster(request: PageRequest, code: str) -> None:
    """Do the same for all items of the members on the day of the page; without a code, of the user's whole scope."""
    if request.on < request.today:
        place = find_organization(request, code) if code else find_highest_organization(request)
        mention_corrections(request, place, Span(request.on, request.on), [Aspect.PARTICULARS, Aspect.NUMBERS])


def get_lock_note(request: HttpRequest) -> str:
    """Return what the page says about corrections, for its workbook."""
    return getattr(request, "lock_note", "")


def _find_seal(request: PageRequest, place: Placement, days: Period | Span) -> Seal | None:
    """Find the seal of some days. A year as of one of its days follows the first lock of that day."""
    last = min(days.last, request.on)
    if last >= request.today:
        return None
    return find_seal(place.path, days if request.on > days.last else Span(last, last))
