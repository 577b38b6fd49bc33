"""The committed lists of slow test functions: those that the default run leaves out, and those that it needs."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
SLOW_LIST = ROOT / "tests" / "slow_tests.txt"
ESSENTIAL_LIST = ROOT / "tests" / "essential_tests.txt"
HEADER = "# Test functions that take too long for `./dev test`. docs/testing.md says how to update this list."
MOST_SECONDS_A_CASE = 0.05  # on average over the cases of a parametrised function
MOST_SECONDS_A_FUNCTION = 0.5
RETURN_FACTOR = 0.5  # A listed function must be this much faster than the limits, so that noise does not move it.


class SlowListRecorder:
    """A pytest plugin that updates the list for the tests of one run, if all of them pass."""

    def __init__(self, ignored_folders: tuple[str, ...]) -> None:
        self.ignored_folders = ignored_folders
        self.seconds: dict[str, list[float]] = defaultdict(list)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.when == "teardown" and not report.nodeid.startswith(self.ignored_folders):
            self.seconds[name_function(report.nodeid)].append(dict(report.user_properties)["own_seconds"])

    def pytest_sessionfinish(self, exitstatus: int) -> None:
        if exitstatus == pytest.ExitCode.OK:
            write_slow_list(update_slow_list(read_slow_list(), self.seconds))


def name_function(test_id: str) -> str:
    """Return the file and function of a test, without its parameters and its group."""
    return re.split(r"[\[@]", test_id, maxsplit=1)[0]


def read_slow_list() -> set[str]:
    return _read_list(SLOW_LIST)


@cache
def read_essential_list() -> set[str]:
    return _read_list(ESSENTIAL_LIST)


def write_slow_list(functions: set[str]) -> None:
    """Write the list, without the functions that are essential or no longer exist."""
    lines = sorted(filter(function_exists, functions - read_essential_list()))
    SLOW_LIST.write_text("\n".join([HEADER, *lines, ""]), "utf-8")


def update_slow_list(listed: set[str], seconds: Mapping[str, Sequence[float]]) -> set[str]:
    """Return the list after a run. `seconds` has the time of each case of each function that ran."""
    loads = {function: _calculate_load(cases) for function, cases in seconds.items()}
    slow = {function for function, load in loads.items() if load > 1}
    fast = {function for function, load in loads.items() if load < RETURN_FACTOR}
    return (listed | slow) - fast


def function_exists(function: str) -> bool:
    """Tell whether a name such as tests/test_dev.py::test_help is defined."""
    file, *_classes, name = function.split("::")
    return f"def {name}(" in _read_source(file)


def _read_list(path: Path) -> set[str]:
    return {line for line in path.read_text("utf-8").splitlines() if line and not line.startswith("#")}


def _calculate_load(cases: Sequence[float]) -> float:
    """Return the time of a function as a multiple of the limit that it comes closest to."""
    return max(sum(cases) / len(cases) / MOST_SECONDS_A_CASE, sum(cases) / MOST_SECONDS_A_FUNCTION)


@cache
def _read_source(file: str) -> str:
    path = ROOT / file
    return path.read_text("utf-8") if path.exists() else ""
