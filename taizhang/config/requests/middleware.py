"""Middleware for every request: trusted proxies, TLS for the API, time limits, CSP and the health check."""

import logging
import sys
from collections.abc import Callable
from ipaddress import IPv6Address, ip_address

from django.conf import settings
from django.db import Error, connection
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.template.loader import render_to_string
from django.utils import translation

from taizhang.core.time_limits import TimeLimitExceeded, extend_time_limit, time_limit
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.system.stack import call_with_room
from taizhang.web.access.networks import UNNAMED_PROXY
from taizhang.web.ui.http import SAFE
from taizhang.web.ui.requests.errors import server_error
from taizhang.web.ui.requests.problems import failure_problem, problem_response
from taizhang.web.ui.requests.programs import is_from_program

FORWARDED = "HTTP_X_FORWARDED_"
HEALTH_QUERY = "SELECT FROM django_session LIMIT 0"  # This also fails if the schema, or the right to read it, is gone.
HEALTH_PAGE = "400.html"  # This template has the frame and static files of all pages, and needs no request.
log = logging.getLogger("django.request")
Handler = Callable[[HttpRequest], HttpResponse]

# Inline style stays allowed: charts and progress bars set widths and positions on elements.
POLICY = "; ".join(
    (
        "default-src 'self'",
        "style-src 'self' 'unsafe-inline'",
        "img-src 'self' data: blob:",
        "object-src 'none'",
        "base-uri 'none'",
        "form-action 'self'",
        "frame-ancestors 'none'",
    )
)


def make_room_on_stack(get_response: Handler) -> Handler:
    """Middleware that reserves room on the interpreter's stack, so that requests spend no time resizing it."""
    return lambda request: call_with_room(get_response, request)


def trust_only_proxies(get_response: Handler) -> Handler:
    """Middleware that drops the `X-Forwarded-*` headers of requests that do not come from `settings.PROXIES`."""

    def answer(request: HttpRequest) -> HttpResponse:
        if not _is_proxy(request.META.get("REMOTE_ADDR", "")):
            for name in [name for name in request.META if name.startswith(FORWARDED)]:
                del request.META[name]
                request.META[UNNAMED_PROXY] = "1"
        return get_response(request)

    return answer


def _is_proxy(text: str) -> bool:
    try:
        address = ip_address(text)
    except ValueError:
        return False
    if isinstance(address, IPv6Address):
        address = address.ipv4_mapped or address  # A server that listens on :: sees IPv4 addresses in this mapped form.
    return any(address in network for network in settings.PROXIES)


def refuse_plain_api_calls(get_response: Handler) -> Handler:
    """Middleware that refuses the requests of programs over plain HTTP.

    They are not redirected, because a client would follow the redirect and keep sending its key unencrypted.
    """

    def answer(request: HttpRequest) -> HttpResponse:
        if not settings.SECURE_SSL_REDIRECT or request.is_secure() or not is_from_program(request):
            return get_response(request)
        refusal = Refused(
            N_("The API can only be called over HTTPS."),
            N_("Change the address to https://. If you sent a key, others may have read it: revoke it."),
            code="api.https",
        )
        with translation.override(translation.get_language_from_request(request)):
            return problem_response(403, refusal)

    return answer


def limit_time(get_response: Handler) -> Handler:
    """Middleware that ends a request after `settings.REQUEST_SECONDS`. Requests that write get more time."""

    def answer(request: HttpRequest) -> HttpResponse:
        try:
            with time_limit(settings.REQUEST_SECONDS):
                if request.method not in SAFE:
                    extend_time_limit()
                return get_response(request)
        except TimeLimitExceeded:
            log.exception("Out of time: %r", request.path)
            return answer_failure(request)

    return answer


def answer_failure(request: HttpRequest) -> HttpResponse:
    """Return the error response for the exception being handled: JSON problem details for a program, else a page."""
    failure = sys.exc_info()[1]
    if failure is None or not is_from_program(request):
        return server_error(request)
    with translation.override(translation.get_language_from_request(request)):
        return failure_problem(failure)


def content_security_policy(get_response: Handler) -> Handler:
    """Middleware that adds the Content-Security-Policy header to every response that has none."""

    def answer(request: HttpRequest) -> HttpResponse:
        response = get_response(request)
        response.headers.setdefault("Content-Security-Policy", POLICY)
        return response

    return answer


def healthz(request: HttpRequest) -> JsonResponse:
    """Return 200 if the database responds and a page can be rendered, else 503. No other details are revealed."""
    try:
        with connection.cursor() as cursor:
            cursor.execute(HEALTH_QUERY)
    except Error:
        return JsonResponse({"database": "down"}, status=503)
    try:
        render_to_string(HEALTH_PAGE)
    except Exception:
        log.exception("The health check cannot render a page.")
        return JsonResponse({"database": "ok", "pages": "down"}, status=503)
    return JsonResponse({"database": "ok"})


def answer_health_check(get_response: Handler) -> Handler:
    """Middleware that answers /healthz before the host is validated, because load balancers call by IP address."""

    def answer(request: HttpRequest) -> HttpResponse:
        return healthz(request) if request.path_info == "/healthz" else get_response(request)

    return answer
