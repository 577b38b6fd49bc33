"""The seconds that the test files of each run may take together. See docs/developing/testing.md."""

from collections.abc import Mapping

from tests.support.plugins.durations import Cost
from tests.support.plugins.selection import DEFAULT, RELEASE, REST

# Both are sums over all processes, in the scaled seconds of tests/durations.txt.
BUDGETS = {"the default run": (270, {DEFAULT}), "continuous integration": (6500, {DEFAULT, REST})}
RECORD = "Record their durations:  ./dev test --record-durations {files}"


def list_faults(parts: Mapping[str, str], counts: Mapping[str, int], costs: Mapping[str, Cost]) -> list[str]:
    """Describe the files whose new tests are not measured yet, and the runs that exceed their budgets.

    `parts` and `counts` give the part of each file, and how many test functions it has now.
    """
    files = [file for file, part in parts.items() if part != RELEASE]
    unmeasured = [file for file in files if file not in costs or counts[file] > costs[file].tests]
    faults = ["Some files have new tests. " + RECORD.format(files=" ".join(unmeasured))] if unmeasured else []
    for run, (budget, included) in BUDGETS.items():
        seconds = sum(cost.seconds for file, cost in costs.items() if parts.get(file) in included)
        if seconds > budget:
            faults.append(f"The tests of {run} take {seconds:.0f} s instead of at most {budget} s.")
    return faults
