"""Measure two optimisations as ratios within one run: the room on the stack, and the check of a wrong pack file."""

import resource
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time

from bench.measurements import Figure
from bench.timing import middle
from taizhang.domain.duties.packfile.pack import check_pack_file
from taizhang.kernel.stack import call_with_room

RECURSIONS = 500
DEPTH = 600  # calls, whose frames fill several of the interpreter's 16 kB chunks
MANY_KEYS = 30_000
FEW_KEYS = 3_000
ROUNDS = 3


def run() -> list[Figure]:
    """Measure both optimisations."""
    return [*measure_stack(), *measure_pack_check()]


def measure_stack() -> list[Figure]:
    """Count the page faults of deep calls with and without `call_with_room`."""
    with ThreadPoolExecutor(1) as thread:  # a new thread has a new stack, whereas `run` has room already
        without_room = thread.submit(_count_page_faults).result()
        with_room = thread.submit(call_with_room, _count_page_faults).result()
    ratio = with_room / max(without_room, 1)
    return [
        Figure("Page faults of deep calls with call_with_room", with_room, ""),
        Figure("Baseline: page faults of deep calls without call_with_room", without_room, ""),
        Figure("Page faults of deep calls with call_with_room, relative to calls without it", ratio, "×", at_most=0.1),
    ]


def measure_pack_check() -> list[Figure]:
    """Time the check of a YAML file that is no rule pack, at two sizes in alternating rounds."""
    few_seconds: list[float] = []
    many_seconds: list[float] = []
    for _round in range(ROUNDS):
        few_seconds.append(_time_pack_check(FEW_KEYS))
        many_seconds.append(_time_pack_check(MANY_KEYS))
    ratio = middle(many_seconds) / middle(few_seconds)
    label = f"Processor time to reject a pack file with {MANY_KEYS:,} unknown keys"
    return [
        Figure(label, middle(many_seconds), "s"),
        Figure(f"{label}, relative to {FEW_KEYS:,} keys", ratio, "×", at_most=10),
    ]


def _count_page_faults() -> int:
    """Return the number of minor page faults of this process during a loop of deep recursions."""

    def descend(depth: int) -> int:
        return depth and descend(depth - 1)

    before = resource.getrusage(resource.RUSAGE_SELF).ru_minflt
    for _recursion in range(RECURSIONS):
        descend(DEPTH)
    return resource.getrusage(resource.RUSAGE_SELF).ru_minflt - before


def _time_pack_check(keys: int) -> float:
    """Return the processor seconds in which a file with this many unknown keys is rejected."""
    with TemporaryDirectory() as folder:
        path = Path(folder) / "settings.yaml"
        path.write_text("".join(f"option_{number}: 1\n" for number in range(keys)), "utf-8")
        start = process_time()
        problems = check_pack_file(path)
        seconds = process_time() - start
    if problems[-1].code != "pack.more":
        raise RuntimeError(f"The file was rejected for another reason: {problems[-1]}")
    return seconds
