"""The stored durations of test files, and the order that they give to a parallel run."""

from types import SimpleNamespace

import pytest

from tests.harness import durations
from tests.harness.durations import FileTimer, order_longest_first, read_durations, write_durations

FIRST = "tests/test_dev.py"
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
    ("is_recording", "exit_code", "seconds"),
    [(True, pytest.ExitCode.OK, 3.5), (True, pytest.ExitCode.TESTS_FAILED, 1.0), (False, pytest.ExitCode.OK, 1.0)],
)
def test_a_passing_run_records_its_own_files_on_request(tmp_path, monkeypatch, is_recording, exit_code, seconds):
    monkeypatch.setattr(durations, "DURATIONS", tmp_path / "durations.txt")
    write_durations({FIRST: 1.0, SECOND: 2.0, "tests/test_deleted.py": 9.0})
    timer = FileTimer()
    for test, duration in (("test_a", 3.0), ("test_b[x::y]@group", 0.5)):
        timer.pytest_runtest_logreport(SimpleNamespace(nodeid=f"{FIRST}::{test}", duration=duration))
    config = SimpleNamespace(option=SimpleNamespace(record_durations=is_recording))
    timer.pytest_sessionfinish(SimpleNamespace(config=config), exit_code)
    assert read_durations() == {FIRST: seconds, SECOND: 2.0}


def test_a_part_of_a_file_is_not_recorded_as_its_duration():
    option = SimpleNamespace(record_durations=True, keyword="", rows_of=None, deselect=None)
    with pytest.raises(pytest.UsageError, match="whole files"):
        durations.pytest_configure(SimpleNamespace(option=option, args=[f"{FIRST}::test_it"]))
