"""Tell users and programs that the server is too busy, without the database and without losing what was typed."""

from contextlib import suppress
from dataclasses import dataclass

from django.core.exceptions import BadRequest, SuspiciousOperation
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.http.multipartparser import MultiPartParserError
from django.template.loader import render_to_string
from django.utils.cache import add_never_cache_headers
from django.utils.http import escape_leading_slashes

from taizhang.kernel.errors import N_, Refused
from taizhang.web.api.problems import problem_response
from taizhang.web.programme.schedules import is_demo_loading
from taizhang.web.ui.browsers import identify_browser
from taizhang.web.ui.errors import RETRY_AFTER, UNAVAILABLE
from taizhang.web.ui.http import CHUNK, SAFE, SECRET, is_htmx, refusal_sentence, wants_json
from taizhang.web.ui.middleware import MACHINES

SENTENCES = (N_("The server is busy, so this request was not carried out."), N_("Try again in a few seconds."))
CSRF_FIELD = "csrfmiddlewaretoken"
REFERRER_FIELD = "original_referrer"
CREDENTIAL_PATHS = ("/accounts/", "/setup/")  # Their forms take one-time codes, under ordinary names.


@dataclass(frozen=True, slots=True)
class RefusedForm:
    """What a page needs to submit a form again."""

    fields: list[tuple[str, str]]
    file_names: dict[str, list[str]]  # by field; a page cannot choose files for its user


def busy_response(request: HttpRequest) -> HttpResponse:
    """Return 503 with Retry-After, in the format in which the request was made."""
    if request.path_info.startswith(MACHINES):
        response = problem_response(UNAVAILABLE, Refused(*SENTENCES, code="api.busy"))
    elif wants_json(request) or is_htmx(request):
        response = _answer_script(request)
    else:
        response = _render_page(request)
    response.headers["Retry-After"] = RETRY_AFTER
    add_never_cache_headers(response)
    _discard_body(request)
    return response


def restore_referrer(request: HttpRequest) -> None:
    """Let a form that is submitted again lead back to the page on which it was filled in.

    Like the header that it replaces, the value is checked by the views that redirect to it.
    """
    if "HTTP_REFERER" in request.META and REFERRER_FIELD in request.POST:
        request.META["HTTP_REFERER"] = request.POST[REFERRER_FIELD]
        vars(request).pop("headers", None)  # It is a cached copy of META.


def _answer_script(request: HttpRequest) -> HttpResponse:
    refusal = Refused(*SENTENCES, code="web.busy")
    sentence = refusal_sentence(refusal)
    if wants_json(request):
        return JsonResponse({"refused": sentence, "code": refusal.code}, status=UNAVAILABLE)
    fragment = render_to_string("errors/fragment.html", {"sentence": sentence})
    return HttpResponse(fragment, status=UNAVAILABLE, headers={"HX-Retarget": ".tz-messages"})


def _render_page(request: HttpRequest) -> HttpResponse:
    context = {
        "address": escape_leading_slashes(request.get_full_path()),
        "browser": identify_browser(request),
        "is_demo_loading": is_demo_loading(),
        "is_read": request.method in SAFE,
        "form": _copy_form(request),
    }
    return HttpResponse(render_to_string("busy.html", context), status=UNAVAILABLE)


def _copy_form(request: HttpRequest) -> RefusedForm | None:
    """Return the submitted form, unless it cannot be read, holds a secret, or comes from another site.

    The CSRF token is copied and never issued, so a forged form fails the second time as it would have the first.
    """
    own_origin = f"{request.scheme}://{request.get_host()}"
    if request.path_info.startswith(CREDENTIAL_PATHS) or request.headers.get("Origin", own_origin) != own_origin:
        return None
    try:
        data = request.POST.copy()
    except (BadRequest, MultiPartParserError, OSError, SuspiciousOperation):
        return None
    if not data or any(word in name for name in data.keys() - {CSRF_FIELD} for word in SECRET):
        return None
    data.setdefault(REFERRER_FIELD, request.headers.get("Referer", ""))
    return RefusedForm(
        fields=[(name, value) for name, values in data.lists() for value in values],
        file_names={name: [str(upload) for upload in uploads] for name, uploads in request.FILES.lists()},
    )


def _discard_body(request: HttpRequest) -> None:
    """Read the rest of an upload; a client that is still sending would get a broken connection and no answer."""
    with suppress(OSError):
        while request.read(CHUNK):
            pass
