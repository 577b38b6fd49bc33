"""Put random faults into some folders of the product, and report which of them the given tests catch."""

import argparse
import random
import sys
from collections import Counter
from pathlib import Path

import pytest

from tests.support.mutations.faults import Fault, list_faults
from tests.support.mutations.switches import Switches
from tests.support.mutations.trial import Trial
from tests.support.plugins.repeatable import shared_data
from tests.support.sources import ROOT, list_sources


def main(words: list[str]) -> int:
    """Run a trial; return 1 if a test fails without any fault."""
    parser = argparse.ArgumentParser(prog="python -m tests.support.mutations", description=__doc__)
    parser.add_argument("--source", action="append", required=True, type=Path, help="a folder of the product")
    parser.add_argument("--count", type=int, default=50, help="the number of faults to draw")
    parser.add_argument("--seed", type=int, default=0, help="another seed draws other faults")
    parser.add_argument("--kind", help="draw only faults of this kind, such as 'dropped filter'")
    options, pytest_arguments = parser.parse_known_args(words)

    faults = draw_faults(options.source, options.count, options.seed, options.kind)
    # Scenarios are built without faults, because later tests get copies of their rows.
    switches = Switches(faults, is_paused=lambda: shared_data.is_building)
    switches.install()
    trial = Trial(switches)
    status = pytest.main(
        ["-q", "--tb=no", "--disable-warnings", "--no-repetitions", *pytest_arguments], plugins=[trial]
    )
    if status not in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED):
        return status
    print_report(faults, trial)
    return int(bool(trial.broken_tests))


def draw_faults(folders: list[Path], count: int, seed: int, kind: str | None) -> list[Fault]:
    files = [file for folder in folders for file in list_sources(folder.resolve(), ".py", ".html")]
    possible = [fault for file in files for fault in list_faults(file) if kind in (None, fault.kind)]
    return sorted(random.Random(seed).sample(possible, min(count, len(possible))))


def print_report(faults: list[Fault], trial: Trial) -> None:
    reached = [fault for fault in faults if fault in trial.caught or trial.survivals[fault]]
    for fault in faults:
        outcome = "caught" if fault in trial.caught else "MISSED" if fault in reached else "not reached"
        print(f"{outcome:11}  {fault.file.relative_to(ROOT)}:{fault.line}  {fault.kind}  {fault.detail[:80]}")
    caught_by_kind = Counter(fault.kind for fault in trial.caught)
    for kind, count in sorted(Counter(fault.kind for fault in reached).items()):
        print(f"{kind}: {caught_by_kind[kind]} of {count}")
    print(f"The tests reached {len(reached)} of {len(faults)} faults, and caught {len(trial.caught)}.")
    for test in trial.broken_tests:
        print(f"This test fails without any fault: {test}")


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
