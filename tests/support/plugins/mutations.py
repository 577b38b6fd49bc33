"""`python -m tests.support.plugins.mutations [WORD]`: check that tests catch the mutations in tests/mutations.yaml.

Each mutation is applied to a temporary copy of the repository, and its test must fail there. WORD chooses the
mutations whose subject or file contains it.
"""

import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).resolve().parents[3]
COPIED_FOLDERS = ("development", "taizhang", "tests")


@dataclass(frozen=True)
class Mutation:
    """A small fault, as a replacement in one file, and a test that notices it."""

    subject: str
    fault: str
    file: str
    old: str
    new: str
    test: str


def load_mutations() -> list[Mutation]:
    return [Mutation(**entry) for entry in yaml.safe_load((ROOT / "tests" / "mutations.yaml").read_text("utf-8"))]


def main(words: list[str]) -> int:
    """Try the chosen mutations; return 1 if any of them goes unnoticed."""
    word = words[0] if words else ""
    mutations = [mutation for mutation in load_mutations() if word in f"{mutation.subject} {mutation.file}"]
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(folder)
        for name in COPIED_FOLDERS:
            shutil.copytree(ROOT / name, copy / name, ignore=shutil.ignore_patterns("__pycache__"))
        shutil.copy(ROOT / "pyproject.toml", copy)
        if run_tests([mutation.test for mutation in mutations], copy) != pytest.ExitCode.OK:
            print("No mutation is chosen, or their tests do not pass without any mutation.")
            return 1
        missed = [mutation for mutation in mutations if not try_mutation(mutation, copy)]
    print(f"The tests caught {len(mutations) - len(missed)} of {len(mutations)} mutations.")
    return int(bool(missed))


def try_mutation(mutation: Mutation, copy: Path) -> bool:
    """Run the test of a mutation on the mutated source; print and return whether it failed."""
    path = copy / mutation.file
    source = path.read_text("utf-8")
    path.write_text(source.replace(mutation.old, mutation.new), "utf-8")
    is_caught = run_tests([mutation.test], copy) == pytest.ExitCode.TESTS_FAILED
    path.write_text(source, "utf-8")
    print(f"{'caught' if is_caught else 'MISSED'}  {mutation.subject}: {mutation.fault}", flush=True)
    return is_caught


def run_tests(tests: list[str], copy: Path) -> int:
    """Run some tests, and return pytest's exit code."""
    if not tests:
        return pytest.ExitCode.NO_TESTS_COLLECTED
    command = [sys.executable, "-m", "pytest", "--exitfirst", "--tb=no", *tests]
    return subprocess.run(command, cwd=copy, check=False, capture_output=True).returncode


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
