"""Find the slowest page of the demo district, and that of a district ten times as large."""

import os
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing
from pathlib import Path
from statistics import median, quantiles
from typing import NamedTuple

from tools.bench.district_folders import TIMES, folders
from tools.bench.measurements import Figure
from tools.bench.page_timer import PART, Page, Site

TARGET = 1000  # ms, in the demo district
CANDIDATES = 15  # the slowest pages of the demo in each state of the caches, which are opened in the large district
COLD_VISITS = 3
CACHED_VISITS = 20
LISTED = 8
REFUSED_WHEN_LARGE = "reports:new_table (district_office)"  # The table would have more numbers than a report may hold.

Pages = Mapping[str, Page]
Times = dict[str, float]  # ms, by the name of a page


class Measurement(NamedTuple):
    """The times of a district's pages in both states of the caches."""

    cold: Times
    cached: Times  # without the parts that a page fetches later


def run() -> list[Figure]:
    """Open every page of the demo, and then its slowest pages in the large district."""
    small_folder, large_folder = folders(Path(os.environ["TAIZHANG_KEPT"]))
    with closing(Site(small_folder)) as site:
        pages: Pages = site.ask("pages")
        small = measure(site, pages)
    candidates = {name: pages[name] for times in small for name in _rank(times)[:CANDIDATES]}
    candidates.pop(REFUSED_WHEN_LARGE, None)
    with closing(Site(large_folder)) as site:
        large = measure(site, candidates)
    return [
        Figure("Pages measured", len(pages), ""),
        *list_figures(small, "the demo district", TARGET),
        *list_figures(large, f"a district {TIMES} times as large", None),
    ]


def measure(site: Site, pages: Pages) -> Measurement:
    """Open each page with empty caches and then with its counts cached, and repeat only the slowest."""
    cold: Times = {}
    cached: Times = {}
    for name, (username, address) in pages.items():
        cold[name] = site.ask("first", username, address)
        if not address.startswith(PART):
            cached[name] = site.ask("visit", username, address)
    _repeat_slowest(cold, lambda name: _time_cold(site, pages[name]))
    _repeat_slowest(cached, lambda name: _time_cached(site, pages[name]))
    return Measurement(cold, cached)


def list_figures(measurement: Measurement, district: str, target: float | None) -> Iterator[Figure]:
    """Yield the slowest time in each state of the caches; its note names the slowest pages."""
    for label, times in (
        (f"Response time of the slowest page in {district}, p95", measurement.cached),
        (f"Slowest response with empty caches in {district}", measurement.cold),
    ):
        note = ", ".join(f"{name} {times[name]:.0f}" for name in _rank(times)[:LISTED])
        yield Figure(label, max(times.values()), "ms", at_most=target, note=note, is_published=True)


def _repeat_slowest(times: Times, repeat: Callable[[str], float]) -> None:
    """Replace the slowest time by that of several visits, until the slowest is such a time.

    A single visit may also have loaded code and templates, or read from the disk.
    """
    repeated = set[str]()
    while times and (slowest := _rank(times)[0]) not in repeated:
        times[slowest] = repeat(slowest)
        repeated.add(slowest)


def _time_cold(site: Site, page: Page) -> float:
    return float(median(site.ask("first", *page) for _visit in range(COLD_VISITS)))


def _time_cached(site: Site, page: Page) -> float:
    site.ask("user_cost", *page)  # This caches the counts, and fails unless the page opens.
    visits: list[float] = [site.ask("visit", *page) for _visit in range(CACHED_VISITS)]
    return quantiles(visits, n=20, method="inclusive")[-1]


def _rank(times: Times) -> list[str]:
    return sorted(times, key=lambda name: -times[name])
