"""A parallel run starts the long files first, and reports its time by folder."""

from types import SimpleNamespace

from tests.support.plugins import durations
from tests.support.sources import ROOT


def test_long_files_start_first_and_the_others_keep_their_order():
    names = ["tests/web/test_b.py::it", "tests/core/test_a.py::it", "tests/journeys/simulation/test_c.py::it"]
    items = [SimpleNamespace(nodeid=name) for name in names]
    durations.pytest_collection_modifyitems(SimpleNamespace(workerinput={}), items)
    assert [item.nodeid for item in items] == [names[2], names[0], names[1]]
    assert [beginning for beginning in durations.LONG_FILES if not list(ROOT.glob(f"{beginning}*"))] == []


def test_the_time_of_a_run_is_added_up_by_folder():
    timer = durations.Timer()
    for file, seconds in [("web/dues/test_a", 2), ("web/test_b", 3), ("journeys/browser/test_c", 7)]:
        timer.pytest_runtest_logreport(SimpleNamespace(nodeid=f"tests/{file}.py::it", duration=seconds))
    lines = []
    timer.pytest_terminal_summary(SimpleNamespace(section=lambda title: lines.clear(), line=lines.append))
    assert [line.split() for line in lines] == [["7", "tests/journeys/browser"], ["5", "tests/web"], ["12", "all"]]
