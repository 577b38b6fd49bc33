"""Find the read requests of the API and the exports, with rows of the stored district as their subjects."""

import re
from collections.abc import Iterator
from itertools import islice, product
from typing import Any
from uuid import UUID

from django.apps import apps
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.access.models import Account
from taizhang.domain.orgs.models import Person
from taizhang.domain.registers.models import Register
from taizhang.domain.reviews.models import Submission
from taizhang.web.api.openapi import EXPORT_PATH, describe_api
from tests.operation.releases.answers import Answer, Reader
from tests.support.site_routes import addresses

DISTRICT = "chenhaogui"
STREET = "liubaoyu"
BRANCH = "liuzhen"
OTHERS = ("xuzhijian", "shenjianting", "zhangjia", "wangzhiling")  # a member and the administrators
ARGUMENT = re.compile(r"\{(\w+)\}")
NO_ROW = UUID("01600000-0000-7000-8000-000000000000")
MAX_TRIES = 30
PATH_VALUES = {
    "code": ("410103001", "410103001001-01", "410103", "annual-targets", "erqi-2018", "quarter"),
    "ending": ("xlsx",),
    "figure": ("offices.units",),
    "number": ("1",),
    "version": ("1",),
    "institution": ("L05",),
    "kind": ("minutes",),
    "year": ("2018",),
    "period": ("2018-Q1",),
}
REQUIRED_VALUES = {"i": "members", "organization": "410103001"}
QUERY_VALUES = {
    "institution": "L05",
    "on": "2018-03-31",
    "organization": "410103001001-01",
    "period": "2018",
    "since": "2018-04-01",
    "until": "2018-02-28",
}
FURTHER = (
    "/api/v1/duties?organization=410103001001-01&period=2018",
    "/api/v1/indicators/table?i=dues.paid&i=members&by=sex",
    "/api/v1/indicators/table?i=members&by=communities",
    "/api/v1/indicators/table?table=duties",
    "/api/v1/indicators/table?table=members",
    "/api/v1/indicators/table?table=summary&period=2018-Q1",
    "/indicators/?table=summary&layout=lines&format=xlsx",
    "/indicators/?table=summary&layout=lines&period=2018-M04&format=xlsx",
    "/indicators/rows/?i=members&format=xlsx",
    "/ledger/?view=duties&period=2018&format=xlsx",
    "/ledger/?view=grid&month=5&format=xlsx",
)


def list_offers(export_routes: set[str]) -> dict[str, dict[str, Any]]:
    """List the address of each export and of each reading endpoint, with the type or the choices of each parameter."""
    offers: dict[str, dict[str, Any]] = {pattern: {} for pattern in _list_exports(export_routes)}
    for pattern, operations in describe_api()["paths"].items():
        if "get" in operations and pattern != EXPORT_PATH:
            parameters = [each for each in operations["get"].get("parameters", ()) if each["in"] == "query"]
            described = " ".join(sorted(map(_describe_parameter, parameters)))
            offers[pattern] = {"parameters": described} if described else {}
    return offers


def _describe_parameter(parameter: dict) -> str:
    schema = _get_schema(parameter)
    kind = "|".join(map(str, schema.get("enum", ()))) or schema.get("type", "")
    return f"{parameter['name']}{'!' if parameter.get('required') else ''}:{kind}"


def _get_schema(parameter: dict) -> dict:
    return parameter["schema"].get("anyOf", [parameter["schema"]])[0]


def find_answers(export_routes: set[str]) -> dict[str, Answer]:
    """Find the requests that are worth recording, and describe their answers."""
    reader = Reader()
    answers = {}
    for pattern, operations in describe_api()["paths"].items():
        if "get" in operations and pattern != EXPORT_PATH:
            answers.update(_ask_endpoint(reader, pattern, operations["get"].get("parameters", ())))
    for pattern in _list_exports(export_routes):
        tries = (_find_subject(reader, user, pattern) for user in (STREET, DISTRICT, BRANCH, *OTHERS))
        answers.update(islice(((request, answer) for request, answer in tries if "sheets" in answer), 1))
    requests = [f"{STREET} {address}" for address in FURTHER]
    for code in Register.objects.order_by("code").values_list("code", flat=True):
        requests += [f"{DISTRICT} /api/v1/registers/{code}/entries", f"{DISTRICT} /registers/{code}/?format=xlsx"]
    return answers | {request: reader.ask(request) for request in requests}


def _list_exports(routes: set[str]) -> Iterator[str]:
    for route in addresses():
        if route.name in routes and "GET" in route.gate.methods:
            yield _add_filter("/" + re.sub(r"<\w+:(\w+)>", r"{\1}", route.pattern), "format", "xlsx")


def _ask_endpoint(reader: Reader, pattern: str, parameters: list[dict]) -> dict[str, Answer]:
    """Ask as each level, and then with each filter as the lowest level that gets rows."""
    filters = {parameter["name"]: parameter for parameter in parameters if parameter["in"] == "query"}
    for name, parameter in filters.items():
        if name == "limit":
            pattern = _add_filter(pattern, name, parameter["schema"]["maximum"])
        elif parameter.get("required"):
            pattern = _add_filter(pattern, name, REQUIRED_VALUES[name])
    answers = dict(_find_subject(reader, user, pattern) for user in (BRANCH, STREET, DISTRICT))
    lowest = next((request for request, answer in answers.items() if _count_rows(answer) > 1), None)
    for name, parameter in filters.items() if lowest else ():
        for value in _list_filter_values(parameter):
            request = _add_filter(lowest, name, value)
            answers[request] = reader.ask(request)
    return answers


def _add_filter(address: str, name: str, value: object) -> str:
    return f"{address}{'&' if '?' in address else '?'}{name}={value}"


def _list_filter_values(parameter: dict) -> list[str]:
    name = parameter["name"]
    schema = _get_schema(parameter)
    if parameter.get("required") or name == "sort":
        return []
    if name in QUERY_VALUES:
        return [QUERY_VALUES[name]]
    values = ["true"] if schema.get("type") == "boolean" else [value for value in schema.get("enum", ()) if value]
    return values if name in ("state", "counted") else values[:1]


def _find_subject(reader: Reader, user: str, pattern: str) -> tuple[str, Answer]:
    """Fill in the arguments of an address, preferring a subject that the user may read and that has rows."""
    names = ARGUMENT.findall(pattern)
    choices = [PATH_VALUES.get(name) or _list_keys(reader, user, pattern) for name in names]
    answers = {}
    for values in islice(product(*choices), MAX_TRIES):
        request = f"{user} {pattern.format(**dict(zip(names, values, strict=True)))}"
        answers[request] = reader.ask(request)
        if sum(answer["status"] == 200 for answer in answers.values()) == 3:
            break
    return max(answers.items(), key=lambda item: (item[1]["status"] == 200, _count_rows(item[1])))


def _list_keys(reader: Reader, user: str, pattern: str) -> list[UUID]:
    """List identifiers of the table in which an address looks for its subject."""
    if "/submissions/" in pattern:
        return list(Submission.objects.filter(state="submitted").order_by("pk").values_list("pk", flat=True))
    if "/merge/" in pattern:
        return list(Person.objects.filter(account__isnull=True).order_by("-pk").values_list("pk", flat=True)[:6])
    if "/people/" in pattern:
        return list(Account.objects.filter(demo=True).order_by("username").values_list("person", flat=True))
    connection.queries_log.clear()
    with CaptureQueriesContext(connection) as queries:
        reader.ask(f"{user} {ARGUMENT.sub(lambda match: PATH_VALUES.get(match[1], [str(NO_ROW)])[0], pattern)}")
    sql = " ".join(query["sql"] for query in queries).replace("-", "")
    tables = re.findall(rf'"(\w+)"\."\w+" (?:=|IN) \(*\'{NO_ROW.hex}', sql)
    models = [model for model in apps.get_models() if model._meta.db_table in tables]
    keys = [key for model in models for key in model._base_manager.order_by("pk").values_list("pk", flat=True)]
    return keys[:: len(keys) // MAX_TRIES + 1] or [NO_ROW]


def _count_rows(answer: Answer) -> int:
    return sum(value for key, value in answer.items() if key.startswith("rows"))
