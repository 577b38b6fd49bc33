"""`./dev test --quick`: run the tests of what differs from the main branch, whether committed or not.

A changed app runs all its tests, also the slow ones. An app that imports a changed file runs its tests of the default
run. Both run their rows of the permission matrix.
"""

import subprocess
import sys
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import grimp

ROOT = Path(__file__).resolve().parents[2]
MAIN_BRANCHES = ("main", "origin/main")
EVERYTHING = "tests"
MATRIX = "tests/everywhere/authorization"
WHOLE_MATRIX = f"{MATRIX}/test_whole_matrix.py"
ALL_APPS = "taizhang"
ENDPOINTS = "taizhang.web.api.endpoints"
# Every request passes through these, so a change to them runs all rows of the permission matrix.
GATEKEEPERS = (
    "taizhang/config/",
    "taizhang/domain/access/",
    "taizhang/web/api/",
    "taizhang/web/ui/",
    "tests/everywhere/authorization/",
)
# The tests of files that belong to no app, by the beginning of the file's path.
OTHERS = {
    ("dev", "tools/dev/"): ("tests/operation/dev",),
    ("pyproject.toml", "requirements/", "tests/conftest.py", "tests/settings.py", "tests/support/databases.py"): (
        EVERYTHING,
    ),
    ("tools/bench/",): ("tests/operation/test_bench.py",),
    ("taizhang/core/migrations/", "tests/releases/"): ("tests/operation/releases",),
    ("taizhang/locale/",): ("tests/web/languages",),
    ("taizhang/packs/",): (
        "tests/domain/duties",
        "tests/domain/assessments",
        "tests/domain/procedures",
        "tests/domain/registers",
    ),
}


@dataclass(frozen=True)
class Choice:
    """The tests for a change."""

    paths: list[str]
    paths_with_slow: list[str]
    matrix_apps: list[str]

    def list_arguments(self) -> list[str]:
        """Return the arguments with which pytest runs these tests."""
        matrix = [WHOLE_MATRIX] if self.matrix_apps else []
        slow = [f"--with-slow={path}" for path in (*self.paths_with_slow, *matrix)]
        rows = [f"--rows-of={app}" for app in self.matrix_apps]
        return ["--part=default", *slow, *rows, *self.paths]


def main() -> int:
    """Say which tests are chosen, run them, and return pytest's exit code."""
    changed = list_changed_files(ROOT)
    if changed is None:
        print("There is no branch main to compare with, so the tests of the default run are chosen.")
    choice = Choice([EVERYTHING], [], []) if changed is None else choose_tests(changed)
    if not choice.paths:
        print("No file with tests differs from the branch main. The default run is ./dev test")
        return 0
    print("Chosen tests:", *choice.paths, sep="\n  ", flush=True)
    command = [sys.executable, "-m", "pytest", *sys.argv[1:], *choice.list_arguments()]
    return subprocess.call(command, cwd=ROOT)


def list_changed_files(root: Path) -> list[str] | None:
    """List the files changed, added or removed since this branch left main; None if git cannot tell."""
    for branch in MAIN_BRANCHES:
        try:
            tracked = _git(root, "diff", "--name-only", "--no-renames", "-z", "--merge-base", branch, "--")
            return [*tracked, *_git(root, "ls-files", "--others", "--exclude-standard", "-z")]
        except subprocess.CalledProcessError, FileNotFoundError:
            continue
    return None


def choose_tests(changed: list[str]) -> Choice:
    """Choose the tests for some changed files, which are named by their paths in the repository."""
    sources = [name for name in changed if name.startswith("taizhang/")]
    importers = [importer for name in sources for importer in _find_importing_sources(name)]
    own_tests = {test for name in changed for test in _find_tests(name)}
    other_tests = {test for name in importers for test in _find_tests_named_after_app(Path(name))}
    apps = sorted({name_app(_name_module(name)) for name in [*sources, *importers]})
    if EVERYTHING in own_tests or any(map(_is_gatekeeper, changed)):
        apps = [ALL_APPS]
    matrix = {MATRIX} if apps else set()
    return Choice(_list_outermost(own_tests | other_tests | matrix), _list_outermost(own_tests - {EVERYTHING}), apps)


def name_app(module: str) -> str:
    """Return the app of a module or a view, such as taizhang.modules.dues. Each file of endpoints counts as an app."""
    depth = 5 if module.startswith(f"{ENDPOINTS}.") else 3
    return ".".join(module.split(".")[:depth])


def _is_gatekeeper(name: str) -> bool:
    return name.startswith(GATEKEEPERS) and not _name_module(name).startswith(ENDPOINTS)


def _name_module(name: str) -> str:
    return ".".join(Path(name).with_suffix("").parts).removesuffix(".__init__")


def _list_outermost(tests: Iterable[str]) -> list[str]:
    """Return the folders and files that exist and lie within none of the others."""
    existing = {test for test in tests if (ROOT / test).exists()}
    return sorted(test for test in existing if not any(test.startswith(f"{other}/") for other in existing))


def _find_tests(name: str) -> list[str]:
    path = Path(name)
    for beginnings, tests in OTHERS.items():
        if name.startswith(beginnings):
            return list(tests)
    if path.parts[0] == "taizhang":
        return _find_tests_named_after_app(path) or [*_find_tests_of_layer(path), *_find_importing_tests(path)]
    if path.parts[0] != "tests":
        return []
    if path.name.startswith("test_"):
        return [name]
    has_tests_beside = len(path.parts) > 2 and any((ROOT / path.parent).glob("test_*.py"))
    beside = [str(path.parent)] if has_tests_beside else []
    return [*beside, *_find_importing_tests(path)]


def _find_tests_named_after_app(path: Path) -> list[str]:
    """Find the tests named after a file's app, and those of a domain app's pages."""
    parts = [part for part in path.with_suffix("").parts[1:] if part != "templates"]
    layer = parts[0]
    app = parts[1] if len(parts) > 1 else ""
    layers = (layer, "web") if layer == "domain" else (layer,)
    candidates = [f"tests/{folder}/{name}" for folder in layers for name in (app, f"test_{app}.py")] if app else []
    return [candidate for candidate in candidates if (ROOT / candidate).exists()]


def _find_tests_of_layer(path: Path) -> list[str]:
    return [str(test.relative_to(ROOT)) for test in ROOT.glob(f"tests/{path.parts[1]}/test_*.py")]


def _find_importing_tests(path: Path) -> list[str]:
    package = ".".join(path.parent.parts)
    forms = (f"from {package}.{path.stem} import", f"from {package} import {path.stem}")
    return [name for name, text in _read_tests().items() if any(form in text for form in forms)]


def _find_importing_sources(name: str) -> list[str]:
    """Find the source files that import a file directly."""
    graph = _build_import_graph()
    module = _name_module(name)
    if not name.endswith(".py") or module not in graph.modules:
        return []
    return [f"{importer.replace('.', '/')}.py" for importer in graph.find_modules_that_directly_import(module)]


@cache
def _build_import_graph() -> grimp.ImportGraph:
    return grimp.build_graph("taizhang", cache_dir=None)


@cache
def _read_tests() -> dict[str, str]:
    return {str(test.relative_to(ROOT)): test.read_text("utf-8") for test in ROOT.glob("tests/**/test_*.py")}


def _git(root: Path, *words: str) -> list[str]:
    done = subprocess.run(["git", *words], cwd=root, check=True, capture_output=True, text=True)
    return [name for name in done.stdout.split("\0") if name]


if __name__ == "__main__":
    sys.exit(main())
