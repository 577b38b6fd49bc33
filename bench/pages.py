"""Measure every page in the demo district and in a district ten times as large, alternating between the two."""

import os
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass, field
from pathlib import Path
from statistics import median, quantiles
from time import monotonic

from bench import empty_caches
from bench.district_folders import TIMES, folders
from bench.earlier_commit import start_sites
from bench.empty_caches import SIZES
from bench.measurements import Figure
from bench.page_timer import PART, Page, Site

ROUNDS = 20
FEWEST = 3
PATIENCE = 240  # seconds of rounds
# ms, of the demo district and of the large one.
SOON = 150
SOON_LARGE = 400
OVERHEAD = 10  # ms: what takes less is all overhead, and ten times as much of it is no growth
# Seconds for all of THIRTY; visits of each.
PROCESSOR_TIME = 0.8
BEST_OF = 9
THIRTY = {  # what most people open, by post; the audit trail is refused to a secretary
    "district_office": "/ /ledger/?view=duties /ledger/?view=records /people/ /ledger/ /calendar/ /scores/ "
    "/organizations/ /overview/ /wall/ /indicators/?table=summary /reviews/ /points/ /findings/",
    "office": "/ /reviews/ /ledger/ /overview/ /ledger/?view=records /wall/",
    "secretary": "/ /ledger/ /ledger/?view=duties /ledger/?view=records /people/ /points/ /inbox/ /calendar/ "
    "/records/new/ /audit/",
}


@dataclass
class Seen:
    """One page of one district: what it is made of, and its visits in milliseconds."""

    look: dict[str, float]
    took: list[float] = field(default_factory=list)
    paces: list[float] = field(default_factory=list)  # of the machine itself beside each visit

    @property
    def p50(self) -> float:
        """The median, ms."""
        return median(self.took)

    @property
    def p95(self) -> float:
        """What nineteen of twenty visits stay below, ms."""
        return _late(self.took)

    def steady(self, best: float) -> float:
        """The same, had the machine kept its best pace at each visit."""
        return _late([took * best / pace for took, pace in zip(self.took, self.paces, strict=True)])


Sight = dict[str, tuple[Seen, Seen]]


def run() -> list[Figure]:
    """Time the pages with empty caches. Then, unless only that is wanted, time all of them again and again."""
    kept = Path(os.environ["TAIZHANG_KEPT"])
    commit = os.environ.get("BENCH_AGAINST", "")
    small, large = map(Site, folders(kept))
    with closing(small), closing(large):
        found: dict[str, Page] = small.ask("pages")
        if commit:
            ours, earlier = _measure_beside_earlier(kept, commit, (small, large), found)
        else:
            [ours] = empty_caches.measure([(small, large)], [found])
            earlier = []
        cold = list(empty_caches.list_figures(ours, commit, earlier))
        if os.environ.get("BENCH_COLD"):
            return cold
        whole = {name: page for name, page in found.items() if not page[1].startswith(PART)}
        seen = _visit_often(small, large, whole)
        return [*_each(seen), *_all(seen), *cold, measure_thirty(small), *_machine(seen)]


def _measure_beside_earlier(
    kept: Path, commit: str, ours: tuple[Site, Site], pages: dict[str, Page]
) -> list[list[empty_caches.Times]]:
    """Time our pages and those of an earlier commit, whose own timer finds them at their addresses."""
    small, large = start_sites(kept, commit)
    with closing(small), closing(large):
        return empty_caches.measure([ours, (small, large)], [pages, small.ask("pages")])


def _visit_often(small: Site, large: Site, found: dict[str, Page]) -> Sight:
    seen = {name: (Seen(small.ask("look", *page)), Seen(large.ask("look", *page))) for name, page in found.items()}
    for page in found.values():  # each look forgot what those before it had counted
        small.ask("visit", *page)
        large.ask("visit", *page)
    _rounds(small, large, found, seen)
    return seen


def measure_thirty(site: Site) -> Figure:
    """The processor time of the thirty pages, each at its best: unlike seconds it is steady on a busy machine."""
    pages = [(post, address) for post, addresses in THIRTY.items() for address in addresses.split()]
    rounds = [[site.ask("cost", *page) for page in pages] for _round in range(BEST_OF)]
    best = dict(zip(pages, map(min, zip(*rounds, strict=True)), strict=True))
    post, address = max(best, key=lambda page: best[page])
    note = f"most: {address} ({post}), {1000 * best[post, address]:.0f} ms"
    return Figure(
        "Total processor time of 30 common pages, each at its best of nine requests, without the database",
        sum(best.values()),
        "s",
        at_most=PROCESSOR_TIME,
        note=note,
    )


def _rounds(small: Site, large: Site, found: dict[str, Page], seen: Sight) -> None:
    """Neighbouring visits meet the same load of the machine."""
    end = monotonic() + PATIENCE
    for number in range(ROUNDS):
        if number >= FEWEST and monotonic() > end:
            break
        for name, page in found.items():
            for site, one in zip((small, large), seen[name], strict=True):
                one.took.append(site.ask("visit", *page))
                one.paces.append(site.ask("pace"))


def _late(taken: list[float]) -> float:
    """What nineteen of twenty stay below."""
    return quantiles(taken, n=20, method="inclusive")[-1]


def _machine(seen: Sight) -> Iterator[Figure]:
    """How much slower than at its best the machine itself was, by neighbours or heat, and what that did to pages."""
    paces = [pace for both in seen.values() for one in both for pace in one.paces]
    best = min(paces)
    late = _late(paces)
    note = f"the same work each time took {best:.1f} ms, half of the time over {median(paces):.1f}"
    yield Figure(
        "Noise of the machine: p95 time of a fixed task, relative to its best time", late / best, "×", note=note
    )
    slow = [name for name, (one, _ten) in seen.items() if one.steady(best) > SOON]
    yield Figure(
        f"Pages with a p95 over {SOON} ms after correcting for that noise", len(slow), "", note=", ".join(slow)
    )


def _each(seen: Sight) -> Iterator[Figure]:
    """One line a page, the slowest first: its p95 at the demo's size; beside it the rest."""
    for name, (one, ten) in sorted(seen.items(), key=lambda pair: -pair[1][0].p95):
        said = (
            f"least {min(one.took):.0f}, p50 {one.p50:.0f}",
            f"×{TIMES}: least {min(ten.took):.0f}, p50 {ten.p50:.0f}, p95 {ten.p95:.0f}, {_growth(one, ten):.1f}×",
            f"queries {one.look['queries']}/{ten.look['queries']}",
            f"KB {one.look['size']:.0f}/{ten.look['size']:.0f}",
        )
        yield Figure(name, one.p95, "ms", note="; ".join(said))


def _growth(one: Seen, ten: Seen) -> float:
    """How many times as long a page takes; the median, since a busy moment of the machine is nobody's."""
    return max(ten.p50, OVERHEAD) / max(one.p50, OVERHEAD)


def _all(seen: Sight) -> Iterator[Figure]:
    """Return what is promised of all together."""
    most = {name: max(one.look["queries"] for one in both) for name, both in seen.items()}
    more = [name for name, (one, ten) in seen.items() if ten.look["queries"] > one.look["queries"]]
    absent = [name for name, both in seen.items() if not all(one.look["there"] for one in both)]
    yield Figure("Pages measured", len(seen), "")
    for number, (size, limit) in enumerate(zip(SIZES, (SOON, SOON_LARGE), strict=True)):
        late = {name: both[number].p95 for name, both in seen.items()}
        slowest = max(late, key=lambda name: late[name])
        slow = [name for name in late if late[name] > limit]
        yield Figure(
            f"Response time of the slowest page in {size}, p95",
            late[slowest],
            "ms",
            at_most=limit,
            note=", ".join(slow or [slowest]),
        )
    dearest = max(most, key=lambda name: most[name])
    yield Figure("Highest number of SQL queries of any page", most[dearest], "", note=dearest)
    yield Figure(
        "Pages that run more SQL queries in the large district than in the demo district",
        len(more),
        "",
        at_most=0,
        note=", ".join(more),
    )
    yield Figure("Pages that could not be opened in both districts", len(absent), "", at_most=0, note=", ".join(absent))
