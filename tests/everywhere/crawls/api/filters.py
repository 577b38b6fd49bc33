"""Every filter that the description offers reaches the database or is refused, and an empty one is no filter."""

from collections.abc import Iterator
from functools import cache

from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.web.api.endpoint import PARTS, list_parameters
from tests.everywhere.crawls.api.crawl import Exchange
from tests.web.api.programs import Program, new

THEN = "2018-05-02"
# All duties of this month are due by today, its last day, so the limit shows only in a longer period.
ASKED_WITH = {("duties", "counted"): {"period": "2018"}}
# Two equal requests to these send different queries, so the check cannot tell whether their filters have an effect.
NEVER_THE_SAME_QUERIES = ("bank_questions", "exam_paper", "exam_roll")
SAMPLES = {
    "boolean": "true",
    "integer": "2017",
    "date": THEN,
    "uuid": new(),
    "date-time": "2018-05-02T02:00:00Z",
}


def check_filters(exchanges: list[Exchange]) -> Iterator[str]:
    for exchange in exchanges:
        call = exchange.call
        if call.reads and (call.asks is not None or call.more):
            yield from (f"{call.name} {fault}" for fault in _list_faults(exchange))


def _list_faults(exchange: Exchange) -> Iterator[str]:
    program = Program(exchange.key)
    given = dict(exchange.case.query)
    parameters = list_parameters(exchange.call)

    @cache
    def ask(address: str) -> tuple[bytes, set[str]]:
        with CaptureQueriesContext(connection) as queries:
            response = program.get(address)
        assert response.status_code not in (401, 429), address  # These would count as an effect of any filter.
        return response.content, {query["sql"] for query in queries.captured_queries}

    def has_effect(without: dict, added: dict) -> bool:
        before, earlier_queries = ask(exchange.build_address(without))
        after, queries = ask(exchange.build_address(added | without))
        return after != before or not queries <= earlier_queries

    empty = dict.fromkeys(parameters, "")
    if exchange.call.name in NEVER_THE_SAME_QUERIES:
        is_ignored = ask(exchange.build_address(empty | given))[0] == ask(exchange.build_address(given))[0]
    else:
        is_ignored = not has_effect(given, empty)
    if not is_ignored:
        yield "does not ignore empty filters"
    for name in parameters.keys() - {*PARTS, "on"}:
        others = {key: value for key, value in given.items() if key != name}
        if not has_effect(others | ASKED_WITH.get((exchange.call.path, name), {}), {name: _sample(parameters[name])}):
            yield f"ignores the filter {name}"


def _sample(schema: dict) -> str:
    """Return a value that a parameter accepts."""
    if "enum" in schema:
        return schema["enum"][-1]
    if schema["type"] == "array":
        return _sample(schema["items"])
    if "(M(" in schema.get("pattern", ""):
        return "2018-M04"
    return SAMPLES.get(schema.get("format", schema["type"]), "HJ1")
