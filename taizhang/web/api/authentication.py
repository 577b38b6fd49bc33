"""Authenticate API requests by key or session, and check their permission, rate, size and media type."""

import time
from dataclasses import replace

from allauth.account.adapter import get_adapter
from django.conf import settings
from django.http import HttpRequest
from ninja.utils import check_csrf

from taizhang.core.actor import Channel
from taizhang.domain.access import policy
from taizhang.domain.access.actions.keys import find_key
from taizhang.domain.access.actions.networks import Entrance
from taizhang.domain.access.key_secrets import read_secret
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Permission
from taizhang.kernel.errors import N_, Refused
from taizhang.web.access.networks import check_network
from taizhang.web.api.endpoint import MEGABYTE, Endpoint, check_parameters
from taizhang.web.api.responses import read_tag_version
from taizhang.web.ui import clock
from taizhang.web.ui.http import count_recent
from taizhang.web.ui.pages import PageRequest, prepare_request, signed_in_account
from taizhang.web.ui.requests.problems import MEDIA, ApiError, api_error

MINUTE = 60  # seconds
# The most requests a minute for one key, or for one signed-in account. settings.API_PER_MINUTE overrides it.
PER_MINUTE = 600
MISSES = 20  # The most wrong keys a minute from one IP address. settings.API_MISSES overrides it.
CHALLENGE = {"WWW-Authenticate": 'Bearer realm="taizhang"'}


def authorize(request: HttpRequest, endpoint: Endpoint) -> PageRequest:
    """Authenticate and validate a request for the endpoint `endpoint`, and return it prepared for the view.

    Raise `ApiError` or `Refused` if it is not permitted or is malformed.
    """
    _refuse_size(request, endpoint)
    if endpoint.public:
        _refuse_form(request, endpoint)
        check_parameters(request, endpoint)
        return prepare_request(request, endpoint.gate)
    account = authenticate(request)
    admit(account, endpoint.permission)
    _refuse_form(request, endpoint)
    if not endpoint.reads and account.key is None and check_csrf(request) is not None:
        raise api_error(
            403,
            "api.csrf",
            N_("To make changes through a signed-in session, you must send the page token."),
            N_("Send it as X-CSRFToken, or use a key."),
        )
    check_parameters(request, endpoint)  # This must come before `prepare_request` drops invisible characters.
    ready = prepare_request(request, endpoint.gate)
    ready.decides = endpoint.decides
    seen = read_tag_version(request) if endpoint.decides else None
    ready.by = replace(ready.by, channel=Channel.API, seen=seen)
    return ready


def admit(account: Account, permission: Permission | None) -> None:
    """Count a request against its caller's rate. Raise `ApiError` above that, or if the caller lacks `permission`."""
    _limit_rate(account)
    if permission is not None and not policy.may(account, permission, on=clock.today()):
        raise _forbidden(account, permission)


def authenticate(request: HttpRequest) -> Account:
    """Return the account of the request's API key, or else of its session. Raise `ApiError` if neither is valid."""
    header = request.headers.get("Authorization", "")
    if header:
        return _of_key(request, header)
    account = signed_in_account(request)
    if account is None:
        raise ApiError(401, _nobody(), CHALLENGE)
    return account


def _of_key(request: HttpRequest, header: str) -> Account:
    secret = read_secret(header)
    key = find_key(secret, on=clock.today()) if secret else None
    if key is None or not key.account.is_active:
        _refuse_guessing(request)
        raise ApiError(401, _nobody(), CHALLENGE)
    if key.revoked_at is not None:
        raise ApiError(401, _ended(N_("The key “{name}” was revoked."), "api.key-revoked", key.name), CHALLENGE)
    if not key.opens(clock.today()):
        raise ApiError(401, _ended(N_("The key “{name}” has expired."), "api.key-expired", key.name), CHALLENGE)
    if refusal := check_network(request, key.account, Entrance.KEY):
        raise ApiError(403, refusal)
    request.user = key.account  # The authentication middleware does the same for a session.
    return key.account


def _refuse_guessing(request: HttpRequest) -> None:
    """Count a wrong API key, and raise status 429 if its IP address has sent too many within a minute.

    Valid keys from that address keep working.
    """
    limit: int = getattr(settings, "API_MISSES", MISSES)
    if count_recent(f"api-miss-{get_adapter().get_client_ip(request)}", MINUTE) > limit:
        raise _too_often(
            api_error(
                429,
                "api.guessing",
                N_("More than {most} wrong keys were received from the same address within one minute."),
                N_("Wait {seconds} seconds, and check which key the program uses."),
                most=limit,
                seconds=MINUTE,
            ),
            MINUTE,
        )


def _too_often(error: ApiError, seconds: int) -> ApiError:
    error.headers["Retry-After"] = str(seconds)
    return error


def _nobody() -> Refused:
    return Refused(
        N_("You need a key here: Authorization: Bearer tz_…"),
        N_("Create one on the page of your program keys, or sign in."),
        code="api.key",
    )


def _ended(rule: str, code: str, name: str) -> Refused:
    return Refused(rule, N_("Create a new one on the page of your program keys."), code=code, name=name)


def _limit_rate(account: Account) -> None:
    """Count a request against the per-minute limit of its key or account, and raise status 429 above it.

    All processes share the counter.
    """
    limit: int = getattr(settings, "API_PER_MINUTE", PER_MINUTE)
    minute, second = divmod(int(time.time()), MINUTE)
    caller = f"key-{account.key.pk}" if account.key is not None else f"account-{account.pk}"
    if count_recent(f"api-{caller}-{minute}", MINUTE) > limit:
        error = api_error(
            429,
            "api.often",
            N_("There were more than {most} requests in one minute."),
            N_("Wait {seconds} seconds, and request more items at a time."),
            most=limit,
            seconds=MINUTE - second,
        )
        raise _too_often(error, MINUTE - second)


def _forbidden(account: Account, permission: Permission) -> ApiError:
    if account.key is not None:
        return api_error(
            403,
            "api.scope",
            N_("This key does not have the permission {permission}, or its owner's post does not include it."),
            N_("Create a key with the permission {permission}, or ask the security administrator for the post."),
            permission=permission.value,
        )
    return api_error(
        403,
        "access.post",
        N_("Your post does not include the permission {permission}."),
        N_("Ask the security administrator."),
        permission=permission.value,
    )


def _refuse_size(request: HttpRequest, endpoint: Endpoint) -> None:
    """Reject a request whose body exceeds the endpoint's limit or has no declared length, before reading it."""
    if "Transfer-Encoding" in request.headers:
        raise api_error(
            411,
            "api.length",
            N_("The request must state its length at the start."),
            N_("Send Content-Length. Do not use chunks of unknown length."),
        )
    try:
        size = int(request.META.get("CONTENT_LENGTH") or 0)
    except ValueError:
        size = 0
    if size > endpoint.largest:
        raise api_error(
            413,
            "api.too-large",
            N_("The request is larger than {limit} MB."),
            N_("Send less at a time. Save long texts as an evidence file."),
            limit=endpoint.largest // MEGABYTE,
        )


def _refuse_form(request: HttpRequest, endpoint: Endpoint) -> None:
    if not (request.accepts("application/json") or request.accepts(MEDIA)):
        raise api_error(406, "api.accept", N_("The API responds only in JSON."), N_("Accept application/json."))
    if not endpoint.reads and (request.content_type or "").lower() != endpoint.media:
        raise api_error(
            415,
            "api.content-type",
            N_("You must send {media} here."),
            N_("State this in Content-Type."),
            media=endpoint.media,
        )
    if (request.content_params or {}).get("charset", "utf-8").lower() not in ("utf-8", "utf8"):
        raise api_error(415, "api.content-type", N_("Send text in UTF-8."), N_("State this in Content-Type."))
