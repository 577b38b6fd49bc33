"""A pytest plugin that stores the duration of each test file, and starts the longest work first.

The durations never decide whether a test runs.
"""

from collections import Counter, defaultdict
from collections.abc import Mapping
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
DURATIONS = ROOT / "tests" / "durations.txt"
HEADER = "# The seconds that each test file takes, with its fixtures. See docs/developing/testing.md."
SLOWEST_SHOWN = 10


class FileTimer:
    """Adds up the time of each file, in the process that reports."""

    def __init__(self) -> None:
        self.seconds: Counter[str] = Counter()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self.seconds[name_file(report.nodeid)] += report.duration

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
        if config.option.part and len(self.seconds) > SLOWEST_SHOWN:
            terminalreporter.section("slowest test files")
            for file, seconds in self.seconds.most_common(SLOWEST_SHOWN):
                terminalreporter.line(format_line(file, seconds))

    def pytest_sessionfinish(self, session: pytest.Session, exitstatus: int) -> None:
        if session.config.option.record_durations and exitstatus == pytest.ExitCode.OK:
            write_durations(read_durations() | self.seconds)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.getgroup("taizhang").addoption(
        "--record-durations",
        "--record-slow",
        action="store_true",
        help="update tests/durations.txt for the files of this run, if all tests pass",
    )


def pytest_configure(config: pytest.Config) -> None:
    option = config.option
    chooses_tests = option.keyword or option.rows_of or option.deselect or any("::" in word for word in config.args)
    if option.record_durations and chooses_tests:
        raise pytest.UsageError("Durations are recorded for whole files. Name files or folders, not single tests.")
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(FileTimer())


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Start long groups first in a parallel run; one that began last would leave the other cores idle."""
    if hasattr(config, "workerinput"):
        items[:] = order_longest_first(items, read_durations())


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


def format_line(file: str, seconds: float) -> str:
    return f"{seconds:7.1f}  {file}"


def read_durations() -> dict[str, float]:
    lines = [line.split() for line in DURATIONS.read_text("utf-8").splitlines() if line != HEADER]
    return {file: float(seconds) for seconds, file in lines}


def write_durations(durations: Mapping[str, float]) -> None:
    """Write the durations of the files that still exist, sorted by name so that changes can be compared."""
    lines = [format_line(file, seconds) for file, seconds in sorted(durations.items()) if (ROOT / file).exists()]
    DURATIONS.write_text("\n".join([HEADER, *lines, ""]), "utf-8")
