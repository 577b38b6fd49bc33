"""Middleware that applies the rules for accounts to every request of a session."""

from collections.abc import Callable

from django.contrib import messages
from django.contrib.auth import logout
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access.actions.networks import Entrance
from taizhang.domain.access.models import Account
from taizhang.domain.access.password_age import PasswordAge, find_password_age
from taizhang.domain.access.second_factor import has_second_factor, needs_second_factor
from taizhang.web.access.networks import check_network
from taizhang.web.access.receivers import BY_PASSWORD, METHOD
from taizhang.web.ui import clock
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.http import refusal_sentence
from taizhang.web.ui.pages import signed_in_account
from taizhang.web.ui.requests.problems import FORBIDDEN, problem_response
from taizhang.web.ui.requests.programs import is_from_program
from taizhang.web.ui.requests.sign_in_redirects import redirect_to_sign_in, redirect_to_sign_in_step

OPEN_PATHS = ("/accounts/logout/", "/accounts/first-password/", "/language/", "/static/", "/help/")
OWN_ACCOUNT = "/accounts/"  # The pages where the second factor is set up, after entering the password again.
WARNED = "password_warned_on"  # A session key.


def require_admin_network(
    get_response: Callable[[HttpRequest], HttpResponse],
) -> Callable[[HttpRequest], HttpResponse]:
    """Return middleware that signs out an administrator who is outside `settings.ADMIN_NETWORKS`.

    It does not matter where, or with which role, the session began.
    """

    def answer(request: HttpRequest) -> HttpResponse:
        account = signed_in_account(request) if request.session.session_key else None
        refusal = account and check_network(request, account, Entrance.SESSION)
        if not refusal:
            return get_response(request)
        logout(request)
        if is_from_program(request):
            return problem_response(FORBIDDEN, refusal)
        messages.error(request, refusal_sentence(refusal))
        return redirect_to_sign_in(request)

    return answer


def require_secure_account(
    get_response: Callable[[HttpRequest], HttpResponse],
) -> Callable[[HttpRequest], HttpResponse]:
    """Redirect to the choice of a password or to the set-up of a second factor, if the user needs one."""

    def answer(request: HttpRequest) -> HttpResponse:
        url = _find_missing_step(request)
        if not url:
            return get_response(request)
        return redirect_to_sign_in_step(request, url)

    return answer


def _find_age_in_session(request: HttpRequest, account: Account) -> PasswordAge | None:
    """Return the age of the password with which the session began.

    Return None if no limit applies, or the user signed in without a password.
    """
    if request.session.get(METHOD, BY_PASSWORD) != BY_PASSWORD:
        return None
    return find_password_age(account, clock.today())


def _warn_of_expiry(request: HttpRequest, age: PasswordAge) -> None:
    """Say that the password expires soon, once a day in each session."""
    if not age.expires_soon or request.session.get(WARNED) == age.on.isoformat():
        return
    request.session[WARNED] = age.on.isoformat()
    sentence = gettext("Your password is valid until %(day)s. Choose “Change password” in the menu under your name.")
    messages.warning(request, sentence % {"day": format_day(age.last_day)})


def _find_missing_step(request: HttpRequest) -> str:
    """Return the URL at which the user must first set a password or a second factor, or else ""."""
    if request.session.session_key is None or request.path.startswith(OPEN_PATHS):
        return ""
    account = signed_in_account(request)
    if account is None:
        return ""
    if account.code_until is not None:
        return reverse("access_first_password")
    return _find_password_step(request, account) or _find_second_factor_step(request, account)


def _find_password_step(request: HttpRequest, account: Account) -> str:
    """Return the URL for changing the password if it has expired, or else "".

    Also add a warning message if it expires soon.
    """
    age = _find_age_in_session(request, account)
    if age is None or request.path == (url := reverse("account_change_password")):
        return ""
    if age.is_expired:
        return url
    _warn_of_expiry(request, age)
    return ""


def _find_second_factor_step(request: HttpRequest, account: Account) -> str:
    if request.path.startswith(OWN_ACCOUNT) or not needs_second_factor(account, clock.today()):
        return ""
    return "" if has_second_factor(account) else reverse("mfa_activate_totp")
