"""The default run and the rest are together all tests, and committed files alone decide which is which."""

from types import SimpleNamespace

import pytest

from tests.harness import selection
from tests.harness.slow_list import (
    MOST_SECONDS_A_CASE,
    MOST_SECONDS_A_FUNCTION,
    function_exists,
    name_function,
    read_essential_list,
    update_slow_list,
)

LISTED = "tests/web/test_a.py::test_listed"


def make_item(test_id: str, *marks: str, fixtures: tuple[str, ...] = ()) -> SimpleNamespace:
    markers = {mark.partition(":")[0]: SimpleNamespace(args=[mark.partition(":")[2]]) for mark in marks}
    return SimpleNamespace(nodeid=test_id, fixturenames=fixtures, get_closest_marker=markers.get)


DEFAULT = [
    make_item("tests/web/test_a.py::test_new"),
    make_item(f"{LISTED}[newest]", "essential"),
    make_item("tests/modules/dues/test_a.py::test_listed"),
    make_item("tests/authorization/test_matrix.py::test_rows[dues]", "rows_of:taizhang.modules.dues"),
    make_item("tests/domain/test_a.py::test_needed[1]", "slow"),
    make_item("tests/browser/test_a.py::test_chosen", "essential", fixtures=("browser",)),
]
REST = [
    make_item(f"{LISTED}[older]@group"),
    make_item("tests/domain/test_a.py::test_marked", "slow"),
    make_item("tests/modules/dues/test_a.py::test_in_a_browser", fixtures=("browser",)),
]


@pytest.fixture
def select(monkeypatch):
    """Return a function that gives the tests which some options choose, and pytest's configuration afterwards."""
    monkeypatch.setattr(selection, "read_slow_list", lambda: {LISTED, "tests/modules/dues/test_a.py::test_listed"})
    monkeypatch.setattr(selection, "read_essential_list", lambda: {"tests/domain/test_a.py::test_needed"})

    def choose(**options):
        option = SimpleNamespace(**{"part": None, "with_slow": [], "rows_of": None, **options})
        config = SimpleNamespace(option=option, stash={}, hook=SimpleNamespace(pytest_deselected=lambda items: None))
        items = [*DEFAULT, *REST]
        selection.pytest_collection_modifyitems(config, items)
        return items, config

    return choose


@pytest.mark.parametrize(("part", "items"), [("default", DEFAULT), ("rest", REST), (None, DEFAULT + REST)])
def test_each_test_is_in_exactly_one_part(select, part, items):
    assert select(part=part)[0] == items


def test_the_default_run_says_how_many_tests_it_left_out_and_how_to_run_them(select, capsys):
    selection.pytest_unconfigure(select(part="default")[1])
    assert "left out 3 tests. Run them with ./dev test --rest" in capsys.readouterr().out


def test_the_slow_tests_of_one_folder_can_be_added(select):
    assert select(part="default", with_slow=["tests/domain"])[0] == [*DEFAULT, REST[1]]


@pytest.mark.parametrize(
    ("app", "runs"), [("taizhang.modules.dues", True), ("taizhang", True), ("taizhang.mod", False)]
)
def test_the_rows_of_one_app_can_be_chosen(select, app, runs):
    assert (DEFAULT[3] in select(rows_of=[app])[0]) is runs


def test_every_essential_test_exists():
    assert [function for function in read_essential_list() if not function_exists(function)] == []


def test_a_function_is_named_without_its_parameters():
    assert name_function("tests/test_a.py::test_b[x@y-[1]]@tests/test_a.py") == "tests/test_a.py::test_b"


def test_the_list_gains_slow_functions_and_loses_only_clearly_fast_ones():
    near = MOST_SECONDS_A_CASE * 0.9
    seconds = {
        "slow": [MOST_SECONDS_A_CASE * 1.1],
        "many cases": [MOST_SECONDS_A_FUNCTION / 99] * 100,
        "near the limit": [near],
        "listed and near the limit": [near],
        "listed and fast": [MOST_SECONDS_A_CASE * 0.4],
    }
    listed = {"listed and near the limit", "listed and fast", "listed and not run"}
    assert update_slow_list(listed, seconds) == {
        "slow",
        "many cases",
        "listed and near the limit",
        "listed and not run",
    }
