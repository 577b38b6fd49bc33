"""The stored durations of test files, and the order that they give to a parallel run."""

from types import SimpleNamespace

import pytest

from tests.support.plugins import durations
from tests.support.plugins.durations import (
    REFERENCE_PROBE,
    Cost,
    FileTimer,
    count_tests,
    order_longest_first,
    read_costs,
    write_costs,
)

FIRST = "tests/operation/test_bench.py"
SECOND = "tests/test_docs.py"


def make_item(file: str, group: str) -> SimpleNamespace:
    marker = SimpleNamespace(args=[group])
    return SimpleNamespace(nodeid=f"{file}::test_it@{group}", get_closest_marker=lambda _name: marker)


def test_groups_start_by_the_sum_of_their_files_and_a_divided_file_counts_in_shares():
    groups = [("new", "new"), ("matrix", "dues"), ("matrix", "exams"), ("a", "demo"), ("long", "long"), ("b", "demo")]
    items = [make_item(file, group) for file, group in groups]
    ordered = order_longest_first(items, {"matrix": 10, "a": 3, "long": 6, "b": 4})
    assert ordered == [items[place] for place in (3, 5, 4, 1, 2, 0)]


@pytest.mark.parametrize(
    ("is_recording", "has_failed", "exit_code", "is_recorded"),
    [
        (True, False, pytest.ExitCode.OK, True),
        (True, True, pytest.ExitCode.TESTS_FAILED, False),
        (True, False, pytest.ExitCode.INTERRUPTED, False),
        (False, False, pytest.ExitCode.OK, False),
    ],
)
def test_a_machine_of_twice_the_speed_records_twice_the_time_of_the_files_that_passed(
    tmp_path, monkeypatch, is_recording, has_failed, exit_code, is_recorded
):
    monkeypatch.setattr(durations, "DURATIONS", tmp_path / "durations.txt")
    write_costs({FIRST: Cost(1, 1), SECOND: Cost(2, 1), "tests/test_deleted.py": Cost(9, 1)})
    timer = FileTimer()
    for test, cost in (("test_a", 3.0), ("test_b[x::y]@group", 0.5)):
        report = SimpleNamespace(nodeid=f"{FIRST}::{test}", cost=cost, probes=[REFERENCE_PROBE / 2], failed=has_failed)
        timer.pytest_runtest_logreport(report)
    config = SimpleNamespace(option=SimpleNamespace(record_durations=is_recording))
    timer.pytest_sessionfinish(SimpleNamespace(config=config, shouldfail=False), exit_code)
    assert read_costs() == {FIRST: Cost(7, count_tests(FIRST)) if is_recorded else Cost(1, 1), SECOND: Cost(2, 1)}


def test_a_part_of_a_file_is_not_recorded_as_its_duration():
    option = SimpleNamespace(record_durations=True, keyword="", rows_of=None, deselect=None)
    with pytest.raises(pytest.UsageError, match="whole files"):
        durations.pytest_configure(SimpleNamespace(option=option, args=[f"{FIRST}::test_it"]))
