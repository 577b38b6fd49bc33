"""Name and summarise the visits of the large register, alike for Taizhang and for NocoDB."""

from collections.abc import Sequence
from statistics import median, quantiles

from tools.bench.measurements import Figure

VISITS = 20
API_ROWS = 60  # As many as a page of the list shows.
API_PAGE = "a page of the API"
FILTERED_API_PAGE = "a page of the API, filtered by step"


def label_visits(name: str, statistic: str) -> str:
    """Return the label of a result, by which those of the two products are paired."""
    return f"Response time with 100,000 entries: {name}, {statistic}"


def describe_visits(name: str, milliseconds: Sequence[float], at_most: float | None = None) -> list[Figure]:
    """Return the median and the p95 of a page's response times. `at_most` is the target of the p95."""
    return [
        Figure(label_visits(name, "median"), median(milliseconds), "ms", is_published=True),
        Figure(label_visits(name, "p95"), quantiles(milliseconds, n=20)[18], "ms", at_most=at_most, is_published=True),
    ]
