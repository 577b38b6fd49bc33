"""Ask before a page changes anything about a locked period, and collect those periods for the answer of the API."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import cast

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import in_words
from taizhang.domain.duties.late_changes import Effect, listen_for_late_changes
from taizhang.kernel.periods import Period
from taizhang.web.ui.http import CAME_FROM, UNPROCESSABLE, find_origin
from taizhang.web.ui.pages import PageRequest, limit_caching, render_page

CONSENT = "corrects_locked"  # the input of a form whose user has been told
SENTENCES = {
    Effect.KEPT: _(
        "{periods} is locked. Later entries, reviews and withdrawals are kept, but change neither its "
        "duties, points and hours nor its results."
    ),
    Effect.BOOKED: _(
        "{periods} is locked, and its dues stay as they were. This change is booked on the first day after it."
    ),
    Effect.CORRECTED: _(
        "{periods} is locked. This change corrects its lists of members, which will say so. Scores and grades stay."
    ),
}


class UnconfirmedChange(Exception):
    """Rolls an action back until its user has read the sentence; it is no `Refused`, so that no view catches it."""


class LateChangeMiddleware:
    """Listens to the actions of every request."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        """Answer the request while listening."""
        with listen_for_late_changes(partial(_follow_change, cast(PageRequest, request))):
            return self.get_response(request)

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """Show the question, with a form that sends the same values again."""
        if not isinstance(exception, UnconfirmedChange):
            return None
        back = find_origin(request)
        sent = [(name, value) for name, values in request.POST.lists() for value in values]
        carried = [*sent, (CONSENT, "on"), (CAME_FROM, back)]
        context = {"sentence": str(exception), "carried": carried, "back": back}
        response = render_page(request, "errors/locked.html", context, status=UNPROCESSABLE)
        limit_caching(request, response)
        return response


def describe_effect(effect: Effect, periods: Sequence[Period]) -> str:
    """Say what becomes of a change to some locked periods."""
    return SENTENCES[effect].format(periods=gettext(", ").join(map(in_words, periods)))


def _follow_change(request: PageRequest, effect: Effect, periods: Sequence[Period]) -> None:
    if request.path.startswith("/api/"):
        request.locked_periods = list(dict.fromkeys([*getattr(request, "locked_periods", ()), *map(str, periods)]))
    elif effect is Effect.CONFIRMED or request.POST.get(CONSENT):
        return
    elif request.FILES:  # The question could not send a file again.
        messages.warning(request, describe_effect(effect, periods))
    else:
        raise UnconfirmedChange(describe_effect(effect, periods))
