"""Find the slowest pages of a commit with empty caches, with as few requests as that takes."""

from collections.abc import Iterator, Mapping, Sequence
from statistics import median

from bench.district_folders import TIMES
from bench.measurements import Figure
from bench.page_timer import Page, Site

SIZES = ("the demo district", f"a district {TIMES} times as large")
TARGETS = (500, 2000)  # ms, for each of the sizes
SPEED_UPS = {"c56e496f": (None, 2)}  # the targets against an earlier commit
CANDIDATES = 30  # the slowest pages of the demo, which are opened in the large district
REPEATS = 3
LISTED = 8

Pages = Mapping[str, Page]
Times = dict[str, float]  # ms, by the name of a page


def measure(commits: Sequence[tuple[Site, Site]], pages: Sequence[Pages]) -> list[list[Times]]:
    """Time all pages of each commit in its demo district, and the slowest of them in its large one."""
    small, large = zip(*commits, strict=True)
    in_demo = time_slowest(small, pages)
    candidates = [
        {name: own[name] for name in _rank(times)[:CANDIDATES]} for own, times in zip(pages, in_demo, strict=True)
    ]
    return [list(sizes) for sizes in zip(in_demo, time_slowest(large, candidates), strict=True)]


def time_slowest(sites: Sequence[Site], pages: Sequence[Pages]) -> list[Times]:
    """Open each page once. Then repeat each site's slowest, until that is a page whose time is a median.

    A single visit may also have loaded code and templates, or read from the disk. The repetitions alternate between the
    sites, so that a slow phase of the machine meets them all.
    """
    times = [{name: site.ask("first", *own[name]) for name in own} for site, own in zip(sites, pages, strict=True)]
    repeated = set[tuple[int, str]]()
    while not repeated.issuperset(slowest := [(number, _rank(own)[0]) for number, own in enumerate(times)]):
        rounds = [
            [sites[number].ask("first", *pages[number][name]) for number, name in slowest] for _round in range(REPEATS)
        ]
        for (number, name), visits in zip(slowest, zip(*rounds, strict=True), strict=True):
            times[number][name] = median(visits)
        repeated.update(slowest)
    return times


def list_figures(ours: list[Times], commit: str, earlier: list[Times]) -> Iterator[Figure]:
    """Yield the slowest page of each size, and compare it with that of an earlier commit, which may be another."""
    for size, target, times in zip(SIZES, TARGETS, ours, strict=True):
        label = f"Slowest response with empty caches in {size}"
        yield Figure(label, max(times.values()), "ms", at_most=target, note=_describe(times))
    targets = SPEED_UPS.get(commit, (None, None))
    for size, target, times, theirs in zip(SIZES, targets, ours, earlier, strict=False):
        label = f"Speed-up of the slowest response with empty caches in {size} over commit {commit}"
        yield Figure(label, max(theirs.values()) / max(times.values()), "×", at_least=target, note=_describe(theirs))


def _rank(times: Times) -> list[str]:
    return sorted(times, key=lambda name: -times[name])


def _describe(times: Times) -> str:
    return ", ".join(f"{name} {times[name]:.0f}" for name in _rank(times)[:LISTED])
