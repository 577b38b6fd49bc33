"""Every endpoint answers a valid request as its OpenAPI description says."""

from collections.abc import Iterator

from schemathesis.core.failures import FailureGroup

from tests.everywhere.crawls.api.crawl import Exchange
from tests.web.api.openapi_schema_helpers import ALL


def check_description(exchanges: list[Exchange]) -> Iterator[str]:
    for exchange in exchanges:
        name = exchange.call.name
        response = exchange.response
        if response.status_code not in (200, 201):
            yield f"{name} answers {response.status_code}: {response.text}"
        elif not response.json().get("items", True):
            yield f"{name} lists nothing; add a row in tests/web/api/everything.py"
        try:
            exchange.case.validate_response(response, checks=ALL)
        except FailureGroup as failures:
            yield from (f"{name}: {failure}" for failure in failures.exceptions)
