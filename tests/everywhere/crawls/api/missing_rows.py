"""A valid request about an identifier that nobody ever made is answered with 404."""

from collections.abc import Iterator

from tests.everywhere.crawls.api.crawl import Exchange
from tests.web.api.programs import new, problem


def check_missing_rows(exchanges: list[Exchange]) -> Iterator[str]:
    concerned = [exchange for exchange in exchanges if "{uuid:key}" in exchange.call.path]
    assert len(concerned) > 100
    for exchange in concerned:
        response = exchange.repeat(exchange.key, key=new())
        if response.status_code == 404:
            problem(response)
        else:
            yield f"{exchange.call.name} answers {response.status_code} about a row that does not exist"
