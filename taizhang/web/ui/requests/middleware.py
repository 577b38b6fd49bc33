"""Middleware that signs out inactive users, and everyone after a working day (GB/T 22239-2019, 8.1.4.1 b)."""

import time
from collections.abc import Callable
from contextlib import suppress
from urllib.parse import urlsplit

from django.conf import settings
from django.contrib import messages
from django.contrib.auth import get_user, logout
from django.contrib.auth.models import AnonymousUser
from django.contrib.sessions.backends.base import SessionBase
from django.http import HttpRequest, HttpResponse
from django.urls import Resolver404, resolve
from django.utils.translation import gettext, ngettext

from taizhang.web.ui.anonymous_paths import ANONYMOUS_PATHS
from taizhang.web.ui.http import is_htmx
from taizhang.web.ui.pages import signed_in_account
from taizhang.web.ui.requests.programs import is_from_program
from taizhang.web.ui.requests.sign_in_redirects import redirect_to_sign_in

# The session keys for the times of the last activity and of signing in.
SEEN = "seen"
STARTED = "started"
WALL = "wall"  # The wall screen refreshes itself and shows no personal data, so it may run unattended.
WALL_SECONDS = 24 * 3600  # How long the wall screen may keep refreshing after the session has otherwise ended.
REFRESHED = "refreshed"  # The session key for the time of the wall screen's last refresh.
REFRESH_GRAIN = 3600  # seconds
# Pages that refresh themselves, whose htmx requests do not count as activity.
BY_TIMER = (WALL, "reviewing:meeting", "reviewing:screen")
GRAIN = 60  # The last activity is stored to this many seconds, so that not every request writes the session.


def sign_out_idle(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    """Middleware that ends a session after settings.IDLE_SECONDS without activity, or SESSION_COOKIE_AGE in all."""

    def answer(request: HttpRequest) -> HttpResponse:
        if request.session.session_key is None:
            return get_response(request)
        request.user = get_user(request)  # Django's lazy object would slow down each use of the account.
        if signed_in_account(request) is None:
            return get_response(request)
        now = int(time.time())
        timer = _find_timer(request)
        reason = _explain_end(request.session, now, is_wall=timer == WALL)
        if request.path_info.startswith(ANONYMOUS_PATHS):
            # Writing or ending the session now would tell who voted or complained. The next page ends it if it is over.
            if reason:
                request.user = AnonymousUser()
            response = get_response(request)
            request.session.modified = False
            return response
        if reason:
            logout(request)
            if is_from_program(request):  # The API has its own response for callers who are not signed in.
                return get_response(request)
            messages.info(request, reason)
            return redirect_to_sign_in(request)
        if not _comes_from_anonymous_page(request):
            _note_request(request.session, now, timer)
        return get_response(request)

    return answer


def _comes_from_anonymous_page(request: HttpRequest) -> bool:
    """Check whether the request comes from a page for anonymous votes or complaints.

    The time of such a request would reveal who has just voted or complained.
    """
    with suppress(ValueError):
        return urlsplit(request.headers.get("Referer", "")).path.startswith(ANONYMOUS_PATHS)
    return False


def _note_request(session: SessionBase, now: int, timer: str) -> None:
    """Store the time of the user's last activity in the session.

    An automatic refresh of the wall screen does not count as activity, but does keep the stored session from expiring.
    """
    if not timer and now - session.get(SEEN, 0) >= GRAIN:
        session[SEEN] = now
        session.setdefault(STARTED, now)
    elif timer == WALL and now - max(session.get(SEEN, 0), session.get(REFRESHED, 0)) >= REFRESH_GRAIN:
        session[REFRESHED] = now
        session.setdefault(STARTED, now)


def _find_timer(request: HttpRequest) -> str:
    """Return the view's name if the request is a page's automatic refresh, or "" if the user made it."""
    if request.method != "GET" or not is_htmx(request):
        return ""
    try:
        name = resolve(request.path_info).view_name
    except Resolver404:
        return ""
    return name if name in BY_TIMER else ""


def _explain_end(session: SessionBase, now: int, *, is_wall: bool) -> str:
    """Return the message that says why the session has expired, or "" if it has not."""
    longest = settings.SESSION_COOKIE_AGE + (WALL_SECONDS if is_wall else 0)
    if now - session.get(STARTED, now) > longest:
        sentence = gettext("You were signed out %(hours)s hours after signing in.")
        return sentence % {"hours": longest // 3600}
    if not is_wall and now - session.get(SEEN, now) > settings.IDLE_SECONDS:
        return _sentence(settings.IDLE_SECONDS // 60)
    return ""


def _sentence(minutes: int) -> str:
    return ngettext(
        "You were signed out after %(minutes)s minute without activity.",
        "You were signed out after %(minutes)s minutes without activity.",
        minutes,
    ) % {"minutes": minutes}
