"""A pytest plugin that divides the tests into the default run and the rest. See docs/testing.md."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.harness.repeatable import shared_data
from tests.harness.slow_list import SlowListRecorder, name_function, read_essential_list, read_slow_list

# The permission matrix, the modules' tests, and the checks of the repository itself.
UNTIMED = ("tests/authorization/", "tests/modules/", "tests/harness/", "tests/test_")
LEFT_OUT = pytest.StashKey[int]()
SECONDS = pytest.StashKey[float]()


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("taizhang")
    group.addoption("--part", choices=("default", "rest"), help="run the default run's tests, or those it leaves out")
    group.addoption("--with-slow", action="append", default=[], metavar="PATH", help="leave out no test in this path")
    group.addoption("--rows-of", action="append", metavar="APP", help="run only this app's permission matrix rows")
    group.addoption("--record-slow", action="store_true", help="update tests/slow_tests.txt from this run's times")


def pytest_configure(config: pytest.Config) -> None:
    if config.option.record_slow and not hasattr(config, "workerinput"):
        config.pluginmanager.register(SlowListRecorder(UNTIMED))


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Remove the tests that the options do not ask for."""
    slow_functions = read_slow_list()
    selected, deselected = [], []
    for item in items:
        is_selected = _is_in_part(item, config, slow_functions) and _is_of_chosen_app(item, config.option.rows_of)
        (selected if is_selected else deselected).append(item)
    items[:] = selected
    config.hook.pytest_deselected(items=deselected)
    config.stash[LEFT_OUT] = len(deselected)
    if hasattr(config, "workeroutput"):
        config.workeroutput["left_out"] = len(deselected)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo) -> Iterator[pytest.TestReport]:
    """Tell the recorder how long a test took, without the shared data that it happened to build."""
    item.stash[SECONDS] = item.stash.get(SECONDS, 0.0) + call.duration
    if call.when == "teardown":
        item.user_properties.append(("own_seconds", item.stash[SECONDS] - shared_data.take_seconds()))
    return (yield)


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: Any) -> None:
    """Learn the count from a worker: in a parallel run, the process that reports collects no tests."""
    if "left_out" in getattr(node, "workeroutput", {}):
        node.config.stash[LEFT_OUT] = node.workeroutput["left_out"]


def pytest_unconfigure(config: pytest.Config) -> None:
    """End a default run by saying how many tests it left out and how to run them."""
    left_out = config.stash.get(LEFT_OUT, 0)
    if config.option.part == "default" and left_out and not hasattr(config, "workerinput"):
        print(f"This run left out {left_out:,} tests. Run them with ./dev test --rest, or all with ./dev test --whole.")


def is_in_default_run(item: pytest.Item, slow_functions: set[str]) -> bool:
    """Tell whether `./dev test` runs a test. The answer depends on committed files only."""
    function = name_function(item.nodeid)
    if item.get_closest_marker("essential") or function in read_essential_list():
        return True
    if "browser" in item.fixturenames or item.get_closest_marker("browser") or item.get_closest_marker("slow"):
        return False
    return function.startswith(UNTIMED) or function not in slow_functions


def _is_in_part(item: pytest.Item, config: pytest.Config, slow_functions: set[str]) -> bool:
    path = Path(item.nodeid.partition("::")[0])
    if config.option.part is None or any(map(path.is_relative_to, config.option.with_slow)):
        return True
    return is_in_default_run(item, slow_functions) == (config.option.part == "default")


def _is_of_chosen_app(item: pytest.Item, apps: list[str] | None) -> bool:
    marker = item.get_closest_marker("rows_of")
    return marker is None or apps is None or any(f"{marker.args[0]}.".startswith(f"{app}.") for app in apps)
