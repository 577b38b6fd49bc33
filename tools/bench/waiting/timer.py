"""Serve one district in a separate process, and answer what `waits.py` asks about its processor times.

The Python of an earlier commit runs these files with its own `taizhang`. They must therefore import only what both
commits have, except for `office_work.py`.
"""

from collections.abc import Callable
from importlib import import_module
from typing import Any

from tools.bench.page_timer import list_usernames, serve
from tools.bench.routes import list_routes
from tools.bench.waiting.clock import measure_response


def crawl(*first_addresses: str) -> dict[str, Any]:
    """Time every route, and return the visits, the addresses that failed, and the routes that never answered."""
    from tools.bench.waiting.crawl import Crawl

    found = Crawl(list_routes())
    found.run(first_addresses)
    unreached = [route.address for route in found.list_unreached()]
    return {"visits": found.visits, "failures": found.failures, "unreached": unreached}


def time_address(username: str, address: str) -> float | None:
    """Return the seconds of a request with empty caches, or None if it is refused."""
    response, seconds = measure_response(username, address)
    return seconds if response.status_code == 200 else None


def play(scenario: str) -> dict[str, float]:
    """Return the seconds of each step of a scenario, such as "scenarios.begin_month". It can be played only once."""
    module, function = scenario.split(".")
    return dict(getattr(import_module(f"tools.bench.waiting.{module}"), function)())


def _load_verbs() -> list[Callable[..., Any]]:
    from django.conf import settings

    import_module("taizhang.config.wsgi")  # This loads the code and sets the garbage collector as in a web worker.
    settings.API_PER_MINUTE = 10**6
    list_usernames()
    return [crawl, time_address, play]


if __name__ == "__main__":
    serve(_load_verbs)
