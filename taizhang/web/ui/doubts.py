"""Ask the user to confirm input that an action finds unlikely, or collect these doubts for the API's response."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import cast

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase

from taizhang.core.actions import raise_after_checks
from taizhang.core.doubts import Doubt, build_token, listen_for_doubts
from taizhang.domain.duties.late_changes import Effect, LateChange
from taizhang.web.ui.http import CAME_FROM, UNPROCESSABLE, find_origin, refusal_sentence
from taizhang.web.ui.pages import PageRequest, limit_caching, render_page

# The names of the inputs that the confirmation page adds to the form.
CONSENT = "corrects_locked"  # The user has been told of a locked period; some forms say so themselves.
CONFIRMED = "confirmed_doubts"  # The tokens of the doubts that the user has confirmed.
CORRECTS = "corrects_doubts"  # The user wants to go back to the form and correct it.


class Unconfirmed(Exception):
    """Raised to roll back an action whose doubts the user has not confirmed yet.

    It is not a `Refused`, so that no view catches it.
    """

    def __init__(self, doubts: Sequence[Doubt]) -> None:
        super().__init__()
        self.doubts = doubts


class DoubtMiddleware:
    """Middleware that handles the doubts that actions report: pages ask for confirmation, and the API collects them."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        """Handle the request with the doubt listener for pages or for the API."""
        listener = _remember if request.path.startswith("/api/") else _ask
        with listen_for_doubts(partial(listener, cast(PageRequest, request))):
            return self.get_response(request)

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """Turn an `Unconfirmed` exception into a confirmation page, whose form submits the same values again."""
        if not isinstance(exception, Unconfirmed):
            return None
        back = find_origin(request)
        sent = [(name, value) for name, values in request.POST.lists() for value in values]
        is_about_values = exception.doubts[0].is_about_values
        tokens = " ".join(map(build_token, exception.doubts))
        context = {
            "sentences": list(dict.fromkeys(map(refusal_sentence, exception.doubts))),
            "is_about_values": is_about_values,
            "carried": [*sent, (CAME_FROM, back), *([] if is_about_values else [(CONSENT, "on")])],
            "confirmation": (CONFIRMED, tokens),
            "back": back,
        }
        response = render_page(request, "errors/doubts.html", context, status=UNPROCESSABLE)
        limit_caching(request, response)
        return response


def _remember(request: PageRequest, doubts: Sequence[Doubt]) -> None:
    request.doubts = [*getattr(request, "doubts", ()), *doubts]


def _ask(request: PageRequest, doubts: Sequence[Doubt]) -> None:
    unconfirmed = [doubt for doubt in doubts if not _is_confirmed(request, doubt)]
    if not unconfirmed:
        return
    if CORRECTS in request.POST:  # The view shows a refusal in its form, with all that was typed.
        raise unconfirmed[0]
    if not request.FILES:
        raise_after_checks(Unconfirmed(unconfirmed))
        return
    for doubt in unconfirmed:  # The confirmation page could not upload the file again, so only warn.
        messages.warning(request, refusal_sentence(doubt))


def _is_confirmed(request: PageRequest, doubt: Doubt) -> bool:
    if isinstance(doubt, LateChange):
        return doubt.effect is Effect.CONFIRMED or bool(request.POST.get(CONSENT))
    return build_token(doubt) in " ".join(request.POST.getlist(CONFIRMED)).split()
