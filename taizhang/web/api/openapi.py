"""Bind all endpoints to django-ninja, and describe them in OpenAPI 3.1."""

from collections.abc import Iterable
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any

from django.apps import apps
from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.utils.module_loading import autodiscover_modules
from django.utils.translation import gettext
from ninja import NinjaAPI
from ninja.errors import HttpError, ValidationError

from taizhang.core.safeguards.unanswered import Unanswered
from taizhang.domain.access.roles import Permission
from taizhang.kernel.errors import N_, Refused
from taizhang.web.api.endpoint import ENDPOINTS, PERMISSIONS, Endpoint, describe_parameters
from taizhang.web.api.schemas import StrictParser
from taizhang.web.ui.lists.exports import XLSX_TYPE
from taizhang.web.ui.requests import problems
from taizhang.web.ui.requests.problems import ACCEPT, MEDIA, TITLES, ApiError, FieldProblem, Problem, describe_faults

FOLDER = Path(__file__).parent / "endpoints"
TEXT = """This API offers the same actions and permissions as the pages. Every count links to the rows that it counts.

* Create an API key on your page of keys, and send it as `Authorization: Bearer tz_…`. A key never allows more than its
  owner may do at that moment. A session on the same site can read too, and needs the CSRF token to make changes.
* Every change carries an ID that the client generates (UUID version 7), so sending it twice is harmless. A change to
  an existing item must name the version that it is based on, by sending its ETag as `If-Match`.
* Every refusal is a problem (RFC 9457) with a `code` that does not change with the language.
* A register with personal details also needs the permission `people.reveal`. Without it, the response is 403
  `registers.sealed`. Each time its entries are read, the audit trail records that with the name of the key.
* The response to a change that concerns locked periods also has `locked_periods`, such as `["2026"]`. A response that
  shows a locked period with later corrections has the header `Corrected-After-Lock`.
* Where a page would ask before saving, for example about joining the Party as a child or about a locked period, nothing
  is stored. The response is 422 `api.unanswered`, and its `errors` have the code and sentence of each question. To
  store the change, send it again with the query parameter `accept` once for each code.
* If all or part of an accepted change takes effect only after a second person or an office has approved it, the
  response has a sentence in `warnings`, and `api.waiting` in `warning_codes`. So does the response to a repetition of
  that request.
* Lists are paginated. Follow `next` and `previous`, which are also in the `Link` header.
"""
ALWAYS = (400, 401, 403, 404, 405, 406, 422, 429)
OF_CHANGES = (409, 411, 413, 415)
OF_VERSIONS = (412, 428)
OF_EXPORTS = (401, 403, 404, 422, 429)
EXPORT_PATH = "/{page}/"
SECURITY = {
    "key": {"type": "http", "scheme": "bearer", "description": "An API key, created on the user's page of keys"},
    "session": {"type": "apiKey", "in": "cookie", "name": settings.SESSION_COOKIE_NAME},
}
JSON = "application/json"
FILE = {"schema": {"type": "string", "format": "binary"}}
SCHEMAS = "#/components/schemas/"


@cache
def load_endpoints() -> None:
    """Import the endpoints of all apps, which add themselves to `ENDPOINTS`.

    This decides the order of the API's description: the core's files by name, and then the modules. A module whose
    `AppConfig` sets `has_core_endpoints` is sorted among the core's files, by its label.
    """
    core = {path.stem: f"taizhang.web.api.endpoints.{path.stem}" for path in FOLDER.glob("[a-z]*.py")}
    for app in apps.get_app_configs():
        if getattr(app, "has_core_endpoints", False):
            core[app.label] = f"{app.name}.endpoints"
    for name in sorted(core):
        import_module(core[name])
    autodiscover_modules("endpoints")


@cache
def load_api() -> NinjaAPI:
    """Build the django-ninja API with all endpoints. This happens on first use, because no page needs it."""
    api = NinjaAPI(
        title="Taizhang",
        version="1",
        openapi_url=None,
        docs_url=None,
        urls_namespace="api",
        parser=StrictParser(),
    )
    load_endpoints()
    for endpoint in ENDPOINTS:
        api.default_router.add_api_operation(
            "/" + endpoint.path,
            [endpoint.method],
            endpoint.run,  # type: ignore[arg-type]
            response={200: endpoint.answers},
            operation_id=endpoint.name,
            url_name=endpoint.name,
            summary=_summary(endpoint),
            tags=[endpoint.path.partition("/")[0]],
        )
    api.add_exception_handler(Refused, _answer_refusal)
    api.add_exception_handler(Unanswered, _answer_doubts)
    api.add_exception_handler(ApiError, _answer_error)
    api.add_exception_handler(ValidationError, _invalid)
    api.add_exception_handler(HttpError, _answer_unreadable_body)
    api.add_exception_handler(Exception, _raise_failure)
    return api


def offered_permissions() -> list[Permission]:
    """List the permissions that an API key may carry: those that endpoints require, and `people.reveal`."""
    return [
        permission for permission in Permission if permission in PERMISSIONS or permission is Permission.PEOPLE_REVEAL
    ]


def _summary(endpoint: Endpoint) -> str:
    return ((endpoint.view.__doc__ if endpoint.view else "") or "").strip().partition("\n")[0]


def _answer_refusal(request: HttpRequest, refusal: Any) -> HttpResponse:
    """Convert a `Refused` exception to a problem response."""
    return problems.refusal_problem(refusal)


def _answer_doubts(request: HttpRequest, unanswered: Any) -> HttpResponse:
    """Convert an `Unanswered` exception to a problem response that asks its questions."""
    return problems.unanswered_problem(unanswered.doubts, request.GET.getlist(ACCEPT))


def _answer_error(request: HttpRequest, error: Any) -> HttpResponse:
    """Convert an `ApiError` to a problem response with its own status."""
    return problems.error_problem(error)


def _invalid(request: HttpRequest, error: Any) -> HttpResponse:
    """Convert a validation error to a 422 problem response that lists the faulty fields."""
    refusal = Refused(
        N_("The request does not have the required structure."),
        N_("See the fields below and the API documentation."),
        code="api.shape",
    )
    return problems.problem_response(422, refusal, describe_faults(error.errors, gettext))


def _raise_failure(request: HttpRequest, failure: Any) -> HttpResponse:
    """Re-raise an unexpected exception, so that the view in `routes.py` logs and reports it."""
    raise failure


def _answer_unreadable_body(request: HttpRequest, error: Any) -> HttpResponse:
    """Convert the refusal of a body that is not valid JSON to a 400 problem response. Re-raise other errors."""
    cause = error.__cause__
    if isinstance(cause, Refused):
        return problems.problem_response(400, cause)
    raise error


@cache
def describe_api() -> dict[str, Any]:
    """Build the OpenAPI document of the whole API, which is the same for every user."""
    schema: dict[str, Any] = dict(load_api().get_openapi_schema(path_prefix="/api/v1/"))
    schema["info"]["description"] = TEXT
    schema["info"]["license"] = {"name": "Apache-2.0", "identifier": "Apache-2.0"}
    schema["components"]["securitySchemes"] = SECURITY
    schema["components"]["responses"] = {str(status): _refusal(status) for status in TITLES if status != 500}
    schema["components"]["schemas"] |= _problem_schemas()
    schema["security"] = [{"key": []}, {"session": []}]
    by_name = {endpoint.name: endpoint for endpoint in ENDPOINTS}
    for methods in schema["paths"].values():
        for operation in methods.values():
            _complete(operation, by_name[operation["operationId"]])
    schema["paths"][EXPORT_PATH] = {"get": _describe_export()}
    return schema


def _complete(operation: dict[str, Any], endpoint: Endpoint) -> None:
    """Add to an OpenAPI `operation` the parameters, headers and responses that django-ninja does not know of."""
    operation["parameters"] = [*operation.get("parameters", []), *describe_parameters(endpoint), *_headers(endpoint)]
    operation["description"] = _text(endpoint)
    if endpoint.public:
        operation["security"] = []
    if endpoint.media != JSON:
        operation["requestBody"] = {"required": True, "content": {endpoint.media: FILE}}
    success: dict[str, Any] = operation["responses"].pop(200)
    success["headers"] = {"ETag": {"schema": {"type": "string"}, "description": "The version of this response"}}
    responses: dict[str, Any] = {"200": success}
    if endpoint.reads:
        responses["304"] = {"description": "The client already has this version."}
    elif endpoint.method == "POST":
        responses["201"] = success
    statuses = (*ALWAYS, *(() if endpoint.reads else OF_CHANGES), *(OF_VERSIONS if endpoint.matched else ()))
    responses |= _refer_to_refusals(statuses)
    operation["responses"] = dict(sorted(responses.items()))


def _headers(endpoint: Endpoint) -> list[dict[str, Any]]:
    if not endpoint.matched:
        return []
    text = "The ETag of the version to change"
    return [{"name": "If-Match", "in": "header", "required": True, "schema": {"type": "string"}, "description": text}]


def _describe_export() -> dict[str, Any]:
    """Describe the operation that downloads a list. Its addresses are those of pages, which `exports.py` opens."""
    text = {"type": "string"}
    address = {"description": "The path of the list's page, such as people or ledger", "schema": text}
    filters = {
        "description": "The query of that page, such as view=duties and period=2018",
        "schema": {"type": "object", "additionalProperties": text},
    }
    # Generators of clients recognise a file only by the generic type.
    workbook = {"description": "The workbook", "content": {XLSX_TYPE: FILE, "application/octet-stream": FILE}}
    return {
        "operationId": "export",
        "summary": "Download a list as a workbook.",
        "description": "Needs the permission of the list's page, which a response with status 403 names.",
        "tags": ["exports"],
        "security": [{"key": []}],
        "parameters": [
            {"name": "page", "in": "path", "required": True, **address},
            {"name": "format", "in": "query", "required": True, "schema": {**text, "enum": ["xlsx"]}},
            {"name": "filters", "in": "query", "style": "form", "explode": True, **filters},
        ],
        "responses": {"200": workbook, **_refer_to_refusals(OF_EXPORTS)},
    }


def _refer_to_refusals(statuses: Iterable[int]) -> dict[str, Any]:
    return {str(status): {"$ref": f"#/components/responses/{status}"} for status in statuses}


def _text(endpoint: Endpoint) -> str:
    """Return an endpoint's OpenAPI description: its view's docstring, and the permission that it needs."""
    text = ((endpoint.view.__doc__ if endpoint.view else "") or "").strip()
    access = "Open to everybody." if endpoint.public else "Needs a key or a session."
    needed = f"Needs the permission `{endpoint.permission.value}`." if endpoint.permission else access
    return f"{text}\n\n{needed}"


def _refusal(status: int) -> dict[str, Any]:
    return {"description": TITLES[status], "content": {MEDIA: {"schema": {"$ref": f"{SCHEMAS}Problem"}}}}


def _problem_schemas() -> dict[str, Any]:
    template = SCHEMAS + "{model}"
    problem = Problem.model_json_schema(ref_template=template, mode="serialization")
    problem.pop("$defs", None)
    return {
        "Problem": problem,
        "FieldProblem": FieldProblem.model_json_schema(ref_template=template, mode="serialization"),
    }
