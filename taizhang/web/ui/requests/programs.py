"""Tell the requests of programs, which get problem details, from those of browsers, which get pages.

`web/api/exports.py` decides what a key opens outside the API.
"""

from django.http import HttpRequest

from taizhang.domain.access.key_secrets import read_secret
from taizhang.kernel.errors import N_, Refused

API_PATH = "/api/"


def carries_key(request: HttpRequest) -> bool:
    """Check whether a request has an API key, valid or not."""
    return bool(read_secret(request.META.get("HTTP_AUTHORIZATION", "")))


def is_from_program(request: HttpRequest) -> bool:
    """Check whether a request is for the API, or has an API key."""
    return request.path_info.startswith(API_PATH) or carries_key(request)


def no_export_error() -> Refused:
    """Build the refusal for a request with an API key whose address is neither in the API nor an export."""
    return Refused(
        N_("A key opens only the API and the workbooks of organisations' lists."),
        N_("Add format=xlsx to the address of a list, or see /api/v1/openapi.json."),
        code="api.unknown",
    )
