"""Each test has one place, and what tests share is in a module of its own."""

import ast
import re

import pytest

from tests.support.sources import PACKAGE, ROOT, list_sources
from tools.syntax import list_nodes

TESTS = ROOT / "tests"
FOLDERS = ("taizhang", "tests", "tools")
OTHER_FOLDERS = {"everywhere", "journeys", "operation", "support", "releases"}
LOOSE_FILES = {"__init__.py", "conftest.py", "settings.py"}
NAMES_A_TEST = re.compile(r"test_(?<!def test_)")  # Only such a file needs to be parsed.


def imports_a_test_file(source: str) -> bool:
    if not NAMES_A_TEST.search(source):
        return False
    imports = [node for node in list_nodes(source) if isinstance(node, ast.Import | ast.ImportFrom)]
    names = [f"{getattr(node, 'module', '')}.{alias.name}" for node in imports for alias in node.names]
    return any(part.startswith("test_") for name in names for part in name.split("."))


@pytest.mark.parametrize(
    ("source", "is_found"),
    [
        ("from tests.web.test_pages import town", True),
        ("from tests.web import (\n    helpers,\n    test_pages,\n)", True),
        ("def town():\n    import tests.web.test_pages", True),
        ("from django.test.utils import setup_test_environment", False),
    ],
)
def test_an_import_of_a_test_file_is_found(source, is_found):
    assert imports_a_test_file(source) == is_found


def test_no_file_imports_from_a_test_file():
    paths = [path for folder in FOLDERS for path in list_sources(ROOT / folder, ".py")]
    importers = [str(path.relative_to(ROOT)) for path in paths if imports_a_test_file(path.read_text("utf-8"))]
    assert importers == [], "Move what they share into a helpers.py beside them, or into tests/support/."


def test_every_folder_of_tests_mirrors_the_package_or_is_one_of_the_few_others():
    layers = {path.parent.name for path in PACKAGE.glob("*/__init__.py")}
    files = [path for path in TESTS.glob("[!.]*/**/*.*") if "__pycache__" not in path.parts]
    folders = {path.relative_to(TESTS).parts[0] for path in files}
    assert folders - layers == OTHER_FOLDERS


def test_no_test_or_script_lies_directly_in_the_folder_of_tests():
    assert {path.name for path in TESTS.glob("[!.]*") if path.is_file()} == LOOSE_FILES
