"""Each test file belongs to exactly one part, and its own text decides which."""

import re
import subprocess
import sys

import pytest

from tests.support.plugins.selection import DEFAULT, FILE_MARKS, RELEASE, REST, ROOT, find_part, list_test_files

pytestmark = pytest.mark.slow
MARK = "pytest.mark."
PLUGIN = """
import pathlib, tests.support.plugins.selection as selection
selection.ROOT = pathlib.Path(__file__).parent
pytest_plugins = ["tests.support.plugins.selection"]
"""
FILES = {
    "a/test_fast.py": "",
    "a/test_slow.py": f"pytestmark = {MARK}slow",
    "a/test_release.py": f"pytestmark = {MARK}release",
    "b/test_also_slow.py": f"pytestmark = {MARK}slow",
    "b/test_desk.py": f"pytestmark = [{MARK}slow, {MARK}repetition]",
    "b/test_rows.py": f"pytestmark = {MARK}rows_of('taizhang.modules.dues')",
}


@pytest.fixture
def collect(tmp_path, monkeypatch):
    """Return a function that names the files of a small suite which pytest collects with some arguments."""
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    (tmp_path / "conftest.py").write_text(PLUGIN)
    for name, marks in FILES.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(f"import pytest\n{marks}\ndef test_it(): ...\n")

    def run(arguments: str) -> set[str]:
        command = [sys.executable, "-m", "pytest", "--collect-only", "-q", "--disable-warnings", *arguments.split()]
        output = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True).stdout
        return set(re.findall(r"/test_(\w+)\.py::", output))

    return run


@pytest.mark.parametrize(
    ("arguments", "files"),
    [
        ("", "fast slow release also_slow desk rows"),
        ("--part=default", "fast rows"),
        ("--part=rest", "slow also_slow desk"),
        ("--part=rest --no-repetitions", "slow also_slow"),
        ("--part=release", "release"),
        ("--part=default a/test_fast.py a/test_slow.py", "fast"),
        ("--part=default --with-slow=a", "fast slow release rows"),
        ("--part=default --rows-of=taizhang.modules", "fast rows"),
        ("--part=default --rows-of=taizhang.mod", "fast"),
    ],
)
def test_the_options_choose_whole_files(collect, arguments, files):
    assert collect(arguments) == set(files.split())


@pytest.mark.parametrize(
    ("source", "part"),
    [
        (f"pytestmark = [{MARK}django_db, {MARK}slow]\n", REST),
        (f"pytestmark = [\n    {MARK}parametrize('screen', ['phone']),\n    {MARK}release,\n]\n", RELEASE),
        (f"pytestmark = {MARK}django_db\nOTHER = [\n    {MARK}slow,\n]\n", DEFAULT),
        (f"pytestmark = {MARK}slowly\n", DEFAULT),
    ],
)
def test_the_part_is_read_from_the_marks_of_the_file(tmp_path, source, part):
    path = tmp_path / "test_it.py"
    path.write_text(source)
    assert find_part(path) == part


def test_no_single_test_is_marked_for_a_part():
    """Such a mark would have no effect: mark the file, or move the test to a file that has the mark."""
    sources = {path: FILE_MARKS.sub("", path.read_text("utf-8")) for path in list_test_files()}
    assert [path for path, source in sources.items() if re.search(r"pytest\.mark\.(slow|release)\b", source)] == []
