"""Answer requests with "server busy", without using the database or losing submitted form data."""

from contextlib import suppress

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.cache import add_never_cache_headers

from taizhang.kernel.errors import N_, Refused
from taizhang.web.programme.schedules import is_demo_loading
from taizhang.web.ui.http import CHUNK, SAFE, is_htmx, refusal_sentence, wants_json
from taizhang.web.ui.requests.errors import RETRY_AFTER, UNAVAILABLE
from taizhang.web.ui.requests.failure_page import Failure, alert_response, failure_response
from taizhang.web.ui.requests.problems import problem_response
from taizhang.web.ui.requests.programs import is_from_program
from taizhang.web.ui.submissions.kept_forms import keep_form

SENTENCES = (N_("The server is busy, so this request was not carried out."), N_("Try again in a few seconds."))
TITLE = N_("The server is busy")
READ_REMEDY = N_(
    "This page cannot be opened at the moment. If you have just submitted something, the server has received it. "
    "Wait a few seconds, then open the page again."
)
WRITE_REMEDY = N_("Your form has not been submitted yet. Wait a few seconds, then submit it again.")
DEMO_NOTE = N_("The demo is still loading visits, results, reports and registers, which slows the server down.")


def busy_response(request: HttpRequest) -> HttpResponse:
    """Return a 503 response with Retry-After, in the format that suits the request: API, script or page."""
    if is_from_program(request):
        response = problem_response(UNAVAILABLE, Refused(*SENTENCES, code="api.busy"))
    elif wants_json(request) or is_htmx(request):
        response = _answer_script(request)
    else:
        response = _render_page(request)
    response.headers["Retry-After"] = RETRY_AFTER
    add_never_cache_headers(response)
    _discard_body(request)
    return response


def _answer_script(request: HttpRequest) -> HttpResponse:
    refusal = Refused(*SENTENCES, code="web.busy")
    sentence = refusal_sentence(refusal)
    if wants_json(request):
        return JsonResponse({"refused": sentence, "code": refusal.code}, status=UNAVAILABLE)
    return alert_response(sentence, UNAVAILABLE)


def _render_page(request: HttpRequest) -> HttpResponse:
    remedy = READ_REMEDY if request.method in SAFE else WRITE_REMEDY
    failure = Failure(UNAVAILABLE, TITLE, remedy, note=DEMO_NOTE if is_demo_loading() else "")
    return failure_response(request, failure, keep_form(request))


def _discard_body(request: HttpRequest) -> None:
    """Read and discard the rest of the request body.

    Otherwise a client that is still uploading would get a broken connection instead of the response.
    """
    with suppress(OSError):
        while request.read(CHUNK):
            pass
