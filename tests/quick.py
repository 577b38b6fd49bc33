"""`./dev test --quick`: run the tests of what differs from the main branch, committed or not, without the slow ones."""

import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
MAIN_BRANCHES = ("main", "origin/main")
EVERYTHING = "tests"
NO_TESTS = 5  # pytest's exit code when all that were chosen are slow
# Files that belong to no app, by the beginning of their path.
OTHERS = {
    ("dev",): ("tests/test_dev.py",),
    ("pyproject.toml", "requirements/", "tests/conftest.py", "tests/settings.py", "tests/databases.py"): (EVERYTHING,),
    ("docs/", "README", "CONTRIBUTING", "SECURITY", "CHANGELOG"): ("tests/test_docs.py", "tests/test_wording.py"),
    ("bench/",): ("tests/test_bench.py",),
    ("tests/external_assumptions.yaml",): ("tests/test_external_assumptions.py",),
    ("taizhang/core/migrations/",): ("tests/releases",),
    ("taizhang/locale/",): ("tests/web/languages",),
    ("taizhang/packs/",): ("tests/domain/duties", "tests/domain/assessments", "tests/domain/registers"),
}


def main() -> int:
    """Say which tests are chosen and run them; return pytest's exit code."""
    changed = list_changed_files(ROOT)
    if changed is None:
        print("There is no branch main to compare with, so all tests run.")
    chosen = [EVERYTHING] if changed is None else choose_tests(changed, ROOT)
    if not chosen:
        print("No file with tests differs from the branch main. All tests: ./dev test")
        return 0
    print("Without those marked slow:", *chosen, sep="\n  ", flush=True)
    command = [sys.executable, "-m", "pytest", "-n", "2", "--dist", "loadgroup", "-m", "not slow", *chosen]
    code = subprocess.call(command, cwd=ROOT)
    return 0 if code == NO_TESTS else code


def list_changed_files(root: Path) -> list[str] | None:
    """List the files changed, added or removed since this branch left main; None if git cannot tell."""
    for branch in MAIN_BRANCHES:
        try:
            tracked = _git(root, "diff", "--name-only", "--no-renames", "-z", "--merge-base", branch, "--")
            return [*tracked, *_git(root, "ls-files", "--others", "--exclude-standard", "-z")]
        except (subprocess.CalledProcessError, FileNotFoundError):
            continue
    return None


def choose_tests(changed: Iterable[str], root: Path) -> list[str]:
    """Return the folders and files of tests for some files, none within another."""
    chosen = {test for name in changed for test in _find_tests(name, root) if (root / test).exists()}
    return sorted(test for test in chosen if not any(test.startswith(f"{other}/") for other in chosen))


def _find_tests(name: str, root: Path) -> list[str]:
    path = Path(name)
    for beginnings, tests in OTHERS.items():
        if name.startswith(beginnings):
            return list(tests)
    if path.parts[0] == "taizhang":
        return _find_tests_of_app(path, root)
    if path.parts[0] != "tests":
        return []
    if path.name.startswith("test_"):
        return [name]
    beside = [str(path.parent)] if len(path.parts) > 2 and path.parts[1] != "factories" else []
    return [*beside, *_find_importers(path, root)]


def _find_tests_of_app(path: Path, root: Path) -> list[str]:
    """Find the tests named after a file's app, those of a domain app's pages too; else those that import the file."""
    layer, app, *_rest = (*(part for part in path.with_suffix("").parts[1:] if part != "templates"), "")
    layers = (layer, "web") if layer == "domain" else (layer,)
    patterns = [f"tests/{each}/{name}" for each in layers for name in (app, f"test_{app}.py")] if app else []
    named = [pattern for pattern in patterns if (root / pattern).exists()]
    if named:
        return named
    shared = [str(test.relative_to(root)) for test in root.glob(f"tests/{layer}/test_*.py")]
    return [*shared, *_find_importers(path, root)]


def _find_importers(path: Path, root: Path) -> list[str]:
    """Find the test files that import a module."""
    package = ".".join(path.parent.parts)
    forms = (f"from {package}.{path.stem} import", f"from {package} import {path.stem}")
    tests = root.glob("tests/**/test_*.py")
    return [str(test.relative_to(root)) for test in tests if any(form in test.read_text("utf-8") for form in forms)]


def _git(root: Path, *words: str) -> list[str]:
    done = subprocess.run(["git", *words], cwd=root, check=True, capture_output=True, text=True)
    return [name for name in done.stdout.split("\0") if name]


if __name__ == "__main__":
    sys.exit(main())
