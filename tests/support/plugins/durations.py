"""A pytest plugin that records what each test file costs, and starts the longest work first.

The durations never decide whether a test runs. test_budget.py checks their sums.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from pathlib import Path
from statistics import median
from time import perf_counter, thread_time
from typing import NamedTuple

import pytest

ROOT = Path(__file__).resolve().parents[3]
DURATIONS = ROOT / "tests" / "durations.txt"
HEADER = "# The seconds and the test functions of each file. See docs/developing/testing.md."
TEST_FUNCTION = re.compile(r"^ *def test_", re.MULTILINE)
SLOWEST_SHOWN = 10
REFERENCE_PROBE = 0.005  # Durations are scaled to a machine on which `time_probe` takes so many seconds.
PROBE_EVERY = 1  # seconds

SESSION_SETUP = pytest.StashKey[float]()
LAST_PROBE = pytest.StashKey[float]()


class Cost(NamedTuple):
    """The scaled seconds of a file, and how many test functions it had when they were measured."""

    seconds: float
    tests: int


class FileTimer:
    """Adds up the time of each file, in the process that reports."""

    def __init__(self) -> None:
        self.seconds: Counter[str] = Counter()
        self.probes: list[float] = []
        self.incomplete: set[str] = set()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        file = name_file(report.nodeid)
        self.seconds[file] += getattr(report, "cost", 0)  # The report of a crashed process has none.
        self.probes += getattr(report, "probes", ())
        if report.failed:
            self.incomplete.add(file)

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
        if config.option.part and len(self.seconds) > SLOWEST_SHOWN:
            terminalreporter.section("slowest test files")
            for file, seconds in self.seconds.most_common(SLOWEST_SHOWN):
                terminalreporter.line(f"{seconds:7.1f}  {file}")

    def pytest_sessionfinish(self, session: pytest.Session, exitstatus: int) -> None:
        has_finished = exitstatus in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED) and not session.shouldfail
        if session.config.option.record_durations and has_finished and self.probes:
            speed = REFERENCE_PROBE / median(self.probes)
            files = self.seconds.keys() - self.incomplete
            write_costs(read_costs() | {file: Cost(self.seconds[file] * speed, count_tests(file)) for file in files})


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.getgroup("taizhang").addoption(
        "--record-durations",
        "--record-slow",
        action="store_true",
        help="update tests/durations.txt for the files of this run whose tests pass",
    )


def pytest_configure(config: pytest.Config) -> None:
    option = config.option
    choices = ("keyword", "markexpr", "rows_of", "deselect", "lf", "without_browser")
    chooses_tests = any(getattr(option, choice, None) for choice in choices) or "::" in " ".join(config.args)
    if option.record_durations and chooses_tests:
        raise pytest.UsageError("Durations are recorded for whole files. Name files or folders, not single tests.")
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(FileTimer())


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(fixturedef: pytest.FixtureDef, request: pytest.FixtureRequest) -> Iterator[object]:
    """Note the time in which the database or the browser starts, which is not the cost of the first test."""
    start = perf_counter()
    result = yield
    if fixturedef.scope == "session":
        request.config.stash[SESSION_SETUP] = request.config.stash.get(SESSION_SETUP, 0) + perf_counter() - start
    return result


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Iterator[pytest.TestReport]:
    """Add what a test costs continuous integration to its report, and now and then the speed of this machine."""
    report = yield
    stash = item.config.stash
    is_counted = not item.get_closest_marker("repetition")
    report.cost = max(report.duration - stash.get(SESSION_SETUP, 0), 0) if is_counted else 0
    stash[SESSION_SETUP] = 0
    if item.config.option.record_durations and perf_counter() - stash.get(LAST_PROBE, 0) > PROBE_EVERY:
        report.probes = [min(time_probe(), time_probe())]
        stash[LAST_PROBE] = perf_counter()
    return report


def time_probe() -> float:
    """Time some fixed work, so that a faster machine does not make the tests look cheaper."""
    start = thread_time()
    rows = [{"name": f"row {number}", "keys": [number % 97, str(number)]} for number in range(3000)]
    sorted(rows, key=lambda row: (row["keys"][0], row["name"].upper()))
    return thread_time() - start


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Start long groups first in a parallel run; one that began last would leave the other cores idle."""
    if hasattr(config, "workerinput"):
        items[:] = order_longest_first(items, {file: cost.seconds for file, cost in read_costs().items()})


def order_longest_first(items: list[pytest.Item], durations: Mapping[str, float]) -> list[pytest.Item]:
    """Order the groups that pytest-xdist hands to its processes; the tests of a group stay in their order."""
    counts = Counter(name_file(item.nodeid) for item in items)
    groups: dict[str, list[pytest.Item]] = defaultdict(list)
    for item in items:
        groups[item.get_closest_marker("xdist_group").args[0]].append(item)

    def estimate_seconds(group: list[pytest.Item]) -> float:
        files = [name_file(item.nodeid) for item in group]
        return sum(durations.get(file, 0) / counts[file] for file in files)

    return [item for group in sorted(groups.values(), key=estimate_seconds, reverse=True) for item in group]


def name_file(test_id: str) -> str:
    return test_id.partition("::")[0]


def count_tests(file: str) -> int:
    return len(TEST_FUNCTION.findall((ROOT / file).read_text("utf-8")))


def read_costs() -> dict[str, Cost]:
    lines = [line.split() for line in DURATIONS.read_text("utf-8").splitlines() if line != HEADER]
    return {file: Cost(float(seconds), int(tests)) for seconds, tests, file in lines}


def write_costs(costs: Mapping[str, Cost]) -> None:
    """Write the costs of the files that still exist, sorted by name so that changes can be compared."""
    existing = sorted(file for file in costs if (ROOT / file).exists())
    lines = [f"{costs[file].seconds:7.2f} {costs[file].tests:3}  {file}" for file in existing]
    DURATIONS.write_text("\n".join([HEADER, *lines, ""]), "utf-8")
