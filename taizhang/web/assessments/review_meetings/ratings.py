"""Show on one page all that collects ratings for the assessment: review meetings, and the parts of modules."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from django.http import HttpResponseBase
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import StrPromise

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.web.additions import Act, ToDo
from taizhang.web.assessments.review_meetings import lists
from taizhang.web.assessments.review_meetings.lookups import VIEW
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.page_views import View
from taizhang.web.ui.pages import PageRequest, page, render_page

MOST_LINES = 6  # of a part; its list has the others


@dataclass(frozen=True, slots=True)
class RatingPart:
    """A card with the latest rows of one kind, and the whole list behind it."""

    label: StrPromise
    icon: str
    permission: Permission
    empty: StrPromise  # what the card says without rows
    list_latest: Callable[[PageRequest, int], Iterable[ToDo]]  # at most so many; `when` holds the state
    find_start: Callable[[PageRequest], Act | None]  # the form for a new one, if the user may use it
    list_view: View  # the page of its whole list


_parts = {
    lists.MEETINGS: RatingPart(
        _("Review meetings"),
        "people",
        VIEW,
        _("No review meetings have been called yet."),
        lists.list_latest_meetings,
        lists.find_start,
        page(VIEW)(lists.render_meetings),
    )
}


def register_rating_part(view: str, part: RatingPart) -> None:
    """Add a part, whose list opens with ?view=; a module calls this in its `extensions.py`."""
    _parts[view] = part


def get_list_views() -> dict[str, View]:
    """Return the lists of the parts, by their values of ?view=."""
    load_extensions()
    return {view: part.list_view for view, part in _parts.items()}


@page(VIEW)
def ratings(request: PageRequest) -> HttpResponseBase:
    """Show the latest rows of each part. A filter without a view is that of the meetings."""
    if request.GET.keys() - {"on", "view"}:
        return lists.render_meetings(request)
    load_extensions()
    permissions = policy.permissions(request.account, request.today)
    cards = [
        (view, part, list(part.list_latest(request, MOST_LINES)), part.find_start(request))
        for view, part in _parts.items()
        if part.permission in permissions
    ]
    context = {"cards": cards, "mine": lists.list_reports_to_write(request)}
    return render_page(request, "assessments/review_meetings/ratings.html", context)
