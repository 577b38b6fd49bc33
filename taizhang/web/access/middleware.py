"""Middleware that lets users do nothing else until their account is theirs alone."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse

from taizhang.domain.access.second_factor import has_second_factor, needs_second_factor
from taizhang.web.ui import clock
from taizhang.web.ui.http import is_htmx
from taizhang.web.ui.pages import signed_in_account

OPEN_PATHS = ("/accounts/logout/", "/accounts/first-password/", "/language/", "/static/", "/help/")
OWN_ACCOUNT = "/accounts/"  # where the second factor is set up, after entering the password again


def require_secure_account(
    get_response: Callable[[HttpRequest], HttpResponse],
) -> Callable[[HttpRequest], HttpResponse]:
    """Redirect from a sign-in code to the choice of a password, and administrators to their second factor."""

    def answer(request: HttpRequest) -> HttpResponse:
        url = _find_missing_step(request)
        if not url:
            return get_response(request)
        return HttpResponse(headers={"HX-Redirect": url}) if is_htmx(request) else HttpResponseRedirect(url)

    return answer


def _find_missing_step(request: HttpRequest) -> str:
    """Return the address of what the user must do first; "" if there is nothing."""
    if request.session.session_key is None or request.path.startswith(OPEN_PATHS):
        return ""
    account = signed_in_account(request)
    if account is None:
        return ""
    if account.code_until is not None:
        return reverse("access_first_password")
    if request.path.startswith(OWN_ACCOUNT) or not needs_second_factor(account, clock.today()):
        return ""
    return "" if has_second_factor(account) else reverse("mfa_activate_totp")
