"""Measure the processor time of the ledger and the home pages in the demo district, the database's included."""

import os
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing
from itertools import product
from pathlib import Path

from bench.district_folders import SMALL, folders
from bench.earlier_commit import start_demo_site
from bench.measurements import Figure
from bench.page_timer import COLD, Site

ROUNDS = 9
POSTS = ("district_office", "office", "secretary")
PAGES = {"the home pages": "/", "the ledger's grid": "/ledger/", "the ledger's duties": "/ledger/?view=duties"}
CACHES = {COLD: "after a change", "warm": "with cached counts"}


def run() -> list[Figure]:
    """Open each page from each post, in turn with an earlier commit if one is given."""
    kept = Path(os.environ["TAIZHANG_KEPT"])
    commit = os.environ.get("BENCH_AGAINST", "")
    [folder] = folders(kept, (SMALL,))
    with ExitStack() as stack:
        ours = stack.enter_context(closing(Site(folder)))
        earlier = [stack.enter_context(closing(start_demo_site(kept, commit)))] if commit else []
        return list(measure([ours, *earlier], commit))


def measure(sites: Sequence[Site], commit: str) -> Iterator[Figure]:
    """Add up the times of the three posts for each page, together with the parts that it fetches."""
    for (name, address), (caches, when) in product(PAGES.items(), CACHES.items()):
        times = {post: _find_best(sites, post, address, caches) for post in POSTS}
        ours, *earlier = map(sum, zip(*times.values(), strict=True))
        note = "; ".join(f"{post} {' against '.join(f'{ms:.0f}' for ms in best)} ms" for post, best in times.items())
        label = f"Processor time of {name} {when}"
        yield Figure(label, ours, "ms", note=note)
        for theirs in earlier:
            yield Figure(f"{label}: ratio over commit {commit}", ours / theirs, "×", at_most=1)


def _find_best(sites: Sequence[Site], post: str, address: str, caches: str) -> list[float]:
    rounds = [[site.ask("whole_cost", post, address, caches) for site in sites] for _round in range(ROUNDS)]
    return [1000 * min(seconds) for seconds in zip(*rounds, strict=True)]
