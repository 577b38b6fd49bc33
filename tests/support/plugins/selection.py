"""A pytest plugin that divides the test files into three parts. See docs/developing/testing.md.

The default run is every test file that is marked neither `slow` nor `release`.
"""

import re
from functools import cache
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
DEFAULT = "default"
REST = "rest"
RELEASE = "release"
PARTS_BY_MARK = {"slow": REST, "release": RELEASE}
# The mark is read from the text of a file, so that a run does not spend its time importing files that it leaves out.
FILE_MARKS = re.compile(r"^pytestmark = (\[\n.*?^\]|[^\n]*)", re.MULTILINE | re.DOTALL)


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("taizhang")
    group.addoption("--part", choices=(DEFAULT, REST, RELEASE), help="run only the test files of this part")
    group.addoption("--with-slow", action="append", default=[], metavar="PATH", help="leave out no file in this path")
    group.addoption("--no-repetitions", "--one-screen", action="store_true", help="skip the cases marked repetition")
    group.addoption("--rows-of", action="append", metavar="APP", help="run only this app's permission matrix rows")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Skip the files of other parts; None leaves the decision to pytest."""
    if collection_path.match("test_*.py") and not _is_chosen(collection_path, config):
        return True
    return None


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Remove the cases that the options exclude, and the files of other parts that the command line names."""
    selected = []
    deselected = []
    for item in items:
        is_selected = _is_chosen(item.path, config) and _is_of_chosen_app(item, config.option.rows_of)
        is_repetition = config.option.no_repetitions and item.get_closest_marker("repetition")
        (selected if is_selected and not is_repetition else deselected).append(item)
    items[:] = selected
    config.hook.pytest_deselected(items=deselected)


@cache
def find_part(path: Path) -> str:
    """Return the part that a test file belongs to."""
    marks = FILE_MARKS.search(path.read_text("utf-8"))
    names = re.findall(r"pytest\.mark\.(\w+)", marks[1]) if marks else []
    return next((PARTS_BY_MARK[name] for name in names if name in PARTS_BY_MARK), DEFAULT)


def list_test_files() -> list[Path]:
    return sorted((ROOT / "tests").rglob("test_*.py"))


def _is_chosen(path: Path, config: pytest.Config) -> bool:
    is_added = any(path.is_relative_to(ROOT / added) for added in config.option.with_slow)
    return is_added or config.option.part in (None, find_part(path))


def _is_of_chosen_app(item: pytest.Item, apps: list[str] | None) -> bool:
    marker = item.get_closest_marker("rows_of")
    return marker is None or apps is None or any(f"{marker.args[0]}.".startswith(f"{app}.") for app in apps)
