"""Measure every page with empty caches on the last day of a district's fifth year."""

import os
from collections.abc import Iterator, Mapping
from contextlib import closing
from pathlib import Path

from tools.bench.district_folders import CLI, FIFTH_YEAR, copy_data, folders, run_python
from tools.bench.earlier_commit import install_with_district
from tools.bench.measurements import Figure
from tools.bench.page_timer import Site

REPEATED_PAGES = 10  # the slowest ones of the first pass
REPEATS = 2
SLOWEST_VISIT = 2000  # ms
SLOWEST = "Slowest page with empty caches in the fifth year"
NEW_REPORT = "reports:new (district_office)"
TARGETS = {"a2fd0ab0": 0.5}


def run() -> list[Figure]:
    """Time the pages. Beside an earlier commit, both read its district, of which this commit upgrades a copy."""
    kept = Path(os.environ["TAIZHANG_KEPT"])
    if not (commit := os.environ.get("BENCH_AGAINST")):
        [folder] = folders(kept, (FIFTH_YEAR,))
        return list(summarise(time_pages(Site(folder))))
    checkout, python = install_with_district(kept, commit, FIFTH_YEAR)
    original = checkout / "var" / FIFTH_YEAR
    ours = time_pages(Site(_upgrade_copy(original)))
    theirs = time_pages(Site(original, checkout, python))
    return [*summarise(ours), *compare(ours, theirs, commit)]


def time_pages(site: Site) -> dict[str, float]:
    """Return the milliseconds of each page of a site, and close it. Those of a slow page are the shortest of three."""
    with closing(site):
        pages = site.ask("pages")
        times = {name: site.ask("first", *page) for name, page in pages.items()}
        for name in [*_list_slowest_first(times)[:REPEATED_PAGES], NEW_REPORT] * REPEATS:
            times[name] = min(times[name], site.ask("first", *pages[name]))
    return times


def summarise(times: Mapping[str, float]) -> Iterator[Figure]:
    """Yield the slowest pages, and then the figure that has the target."""
    names = _list_slowest_first(times)
    for name in names[:REPEATED_PAGES]:
        yield Figure(name, times[name], "ms")
    yield Figure("Pages measured", len(names), "")
    yield Figure(SLOWEST, times[names[0]], "ms", at_most=SLOWEST_VISIT, note=names[0])


def compare(ours: Mapping[str, float], theirs: Mapping[str, float], commit: str) -> Iterator[Figure]:
    """Yield the ratios of the page for a new report and of the slowest page, which need not be the same one in both."""
    pairs = {
        "Page for a new report in the fifth year": (ours[NEW_REPORT], theirs[NEW_REPORT]),
        SLOWEST: (max(ours.values()), max(theirs.values())),
    }
    for label, (now, before) in pairs.items():
        note = f"{now:.0f} ms and {before:.0f} ms"
        what = f"{label}: ratio over commit {commit}"
        yield Figure(what, now / before, "×", TARGETS.get(commit), note=note)


def _list_slowest_first(times: Mapping[str, float]) -> list[str]:
    return sorted(times, key=lambda name: -times[name])


def _upgrade_copy(original: Path) -> Path:
    """Copy a district into the benchmark's temporary folder, and make it ready to serve this commit's pages."""
    folder = Path(os.environ["TAIZHANG_HOME"]) / original.name
    copy_data(original, folder)
    run_python(folder, *CLI, "migrate", "--quiet")
    run_python(folder, *CLI, "static")
    return folder
