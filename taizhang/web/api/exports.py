"""Let an API key download the workbooks of pages, and give it problem details in place of everything else.

The page's own view writes the workbook, so the scope, the masking and the audit trail are those of a person. `policy`
narrows that person's permissions to the key's.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from urllib.parse import urlsplit

from django.http import Http404, HttpRequest, HttpResponseBase, QueryDict
from django.http.response import HttpResponseRedirectBase
from django.utils.cache import patch_vary_headers

from taizhang.kernel.errors import Refused
from taizhang.web.api.authentication import admit, authenticate
from taizhang.web.ui.http import SAFE
from taizhang.web.ui.lists.exports import XLSX_TYPE
from taizhang.web.ui.page_views import View, choose_view
from taizhang.web.ui.pages import PAGES, Gate, signed_in_account
from taizhang.web.ui.requests.problems import MEDIA, ApiError, error_problem, refusal_problem
from taizhang.web.ui.requests.programs import API_PATH, carries_key, no_export_error


class KeyMiddleware:
    """Middleware that keeps pages, and redirects to signing in, from every request that has an API key."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        """Handle a request with a key as if it had no session, and replace a response that is not for a program."""
        if not carries_key(request):
            return self.get_response(request)
        with _without_session(request):
            response = self.get_response(request)
            if _is_outside_api(request) and not _is_for_program(request, response):
                response = refusal_problem(no_export_error())
        patch_vary_headers(response, ["Authorization"])
        return response

    def process_view(self, request: HttpRequest, view: View, *_arguments: object) -> HttpResponseBase | None:
        """Authorise a key for an export, or refuse it before the view runs.

        A page that needs no permission is about its user, and so is closed to keys. A public file, such as a calendar
        feed, is served as it is to anybody.
        """
        if not _is_outside_api(request):
            return None
        gate = _find_gate(request, view)
        is_reading = request.method in SAFE
        if is_reading and gate.public:
            return None
        try:
            admit(authenticate(request), gate.permission)
        except ApiError as error:
            return error_problem(error)
        if is_reading and gate.permission and _names_workbook(request.get_full_path()):
            return None
        return refusal_problem(no_export_error())

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponseBase | None:
        """Convert the refusal of an export to problem details."""
        if not _is_outside_api(request):
            return None
        if isinstance(exception, Http404):
            return refusal_problem(no_export_error())
        return refusal_problem(exception) if isinstance(exception, Refused) else None


@contextmanager
def _without_session(request: HttpRequest) -> Iterator[None]:
    """Give a request an empty session that is never stored. A cookie then neither widens a key nor holds it up."""
    session = request.session
    request.session = type(session)()
    try:
        yield
    finally:
        request.session = session


def _is_outside_api(request: HttpRequest) -> bool:
    """Check whether a request has a key, and an address outside the API."""
    return carries_key(request) and not request.path_info.startswith(API_PATH)


def _find_gate(request: HttpRequest, view: View) -> Gate:
    """Return the access rule of the view that will answer. The views of libraries have no permission."""
    chosen = choose_view(request, view)
    return PAGES.get(f"{chosen.__module__}.{chosen.__qualname__}", Gate())


def _names_workbook(address: str) -> bool:
    parts = urlsplit(address)
    return parts.path.endswith(".xlsx") or QueryDict(parts.query).get("format") == "xlsx"


def _is_for_program(request: HttpRequest, response: HttpResponseBase) -> bool:
    """Check whether a response is a workbook, a redirect to one, problem details or a public file."""
    if isinstance(response, HttpResponseRedirectBase):
        return _names_workbook(response.url)
    media_type = response.get("Content-Type", "").partition(";")[0]
    return media_type in (XLSX_TYPE, MEDIA) if signed_in_account(request) else media_type != "text/html"
