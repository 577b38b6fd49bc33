"""Measure the processor time of requests and actions in this process."""

from collections.abc import Callable
from typing import Any

from tools.bench.page_timer import empty_caches, fetch
from tools.bench.timing import read_processor_time


def measure(work: Callable[..., object], *arguments: Any, **keywords: Any) -> float:
    """Return the seconds that a call takes with the caches as they are."""
    before = read_processor_time()
    work(*arguments, **keywords)
    return read_processor_time() - before


def measure_cold(work: Callable[..., object], *arguments: Any, **keywords: Any) -> float:
    """Return the seconds that a call takes with empty caches."""
    empty_caches()
    return measure(work, *arguments, **keywords)


def measure_response(username: str, address: str) -> tuple[Any, float]:
    """Return the response to a request with empty caches, whatever its status, and its seconds."""
    empty_caches()
    before = read_processor_time()
    response = fetch(username, address)
    return response, read_processor_time() - before


def open_page(username: str, address: str) -> None:
    """Request an address, and fail unless it opens."""
    if (status := fetch(username, address).status_code) != 200:
        raise RuntimeError(f"{address} answered {status}.")
