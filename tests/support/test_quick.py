"""`./dev test --quick` chooses the tests of the apps that changed."""

import subprocess
from pathlib import Path

import pytest

from tests.support.quick import ALL_APPS, MATRIX, OTHERS, ROOT, choose_tests, list_changed_files

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("changed", "chosen"),
    [
        (["taizhang/domain/points/actions/post.py"], ["tests/domain/points", "tests/web/points"]),
        (["taizhang/web/points/views.py", "taizhang/web/templates/me/me.html"], ["tests/web/me", "tests/web/points"]),
        (["taizhang/modules/experts/templates/experts/list.html"], ["tests/modules/experts"]),
        (["tests/web/points/test_points.py", "taizhang/web/points/views.py"], ["tests/web/points"]),
        (["tests/operation/test_bench.py", "tests/test_removed.py", "LICENSE"], ["tests/operation/test_bench.py"]),
        (
            ["tests/support/plugins/selection.py", "dev"],
            ["tests/operation/dev", "tests/support/plugins"],
        ),
    ],
)
def test_a_change_chooses_all_tests_of_its_app(changed: list[str], chosen: list[str]) -> None:
    assert choose_tests(changed).paths_with_slow == chosen


def test_a_changed_module_chooses_its_own_rows_of_the_permission_matrix() -> None:
    arguments = choose_tests(["taizhang/modules/surveys/lookups.py"]).list_arguments()
    assert {MATRIX, "--rows-of=taizhang.modules.surveys", "--with-slow=tests/modules/surveys"} <= set(arguments)
    assert "--rows-of=taizhang.modules.dues" not in arguments


def test_a_changed_file_chooses_the_fast_tests_and_the_rows_of_the_apps_that_import_it() -> None:
    choice = choose_tests(["taizhang/kernel/voting/elections.py"])
    assert "tests/modules/elections" in set(choice.paths) - set(choice.paths_with_slow)
    assert "taizhang.modules.elections" in choice.matrix_apps


@pytest.mark.parametrize("changed", ["taizhang/domain/access/rights.py", "taizhang/web/ui/pages.py", "pyproject.toml"])
def test_a_change_that_concerns_every_request_chooses_the_whole_matrix(changed: str) -> None:
    assert choose_tests([changed]).matrix_apps == [ALL_APPS]


def test_a_change_of_the_dependencies_chooses_the_default_run() -> None:
    choice = choose_tests(["pyproject.toml"])
    assert (choice.paths, choice.paths_with_slow) == (["tests"], [])


def test_every_folder_of_the_source_has_tests() -> None:
    folders = [path.relative_to(ROOT) for path in ROOT.glob("taizhang/*/*/") if path.is_dir()]
    names = [f"{folder}/__init__.py" for folder in folders if folder.name != "__pycache__"]
    assert [name for name in names if not choose_tests([name]).paths_with_slow] == []
    assert [test for tests in OTHERS.values() for test in tests if not (ROOT / test).exists()] == []


def test_changes_are_those_of_this_branch_committed_or_not(tmp_path: Path) -> None:
    def git(*words: str) -> None:
        who = ("-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false")
        subprocess.run(["git", *who, *words], cwd=tmp_path, check=True, capture_output=True)

    def commit(*names: str) -> None:
        for name in names:
            (tmp_path / name).write_text(name)
        git("add", ".")
        git("commit", "--message", "Add files")

    git("init", "--initial-branch", "main")
    assert list_changed_files(tmp_path) is None
    commit("same", "edited")
    git("branch", "work")
    commit("later on main")
    git("switch", "work")
    commit("committed")
    (tmp_path / "edited").write_text("again")
    (tmp_path / "新的").touch()
    assert list_changed_files(tmp_path) == ["committed", "edited", "新的"]
