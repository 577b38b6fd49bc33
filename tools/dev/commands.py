"""The commands of `./dev`. Each takes the remaining command-line arguments, and returns its exit code."""

import os
import subprocess
import sys
from collections.abc import Callable
from contextlib import redirect_stdout

from tools.dev import checks, libraries, processes, testing
from tools.dev.processes import BIN, ROOT


def run(words: list[str]) -> int:
    """Install the libraries if needed, then replace this process with `taizhang serve`."""
    is_first = not libraries.has_libraries("base")
    libraries.install("base")
    libraries.cache_bytecode()
    if is_first:
        start_compiling()
    return processes.become([BIN / "taizhang", "serve", *words])


def start_compiling() -> None:
    """Start compiling the modules of Taizhang and Django in the background while the server creates its database.

    This uses a core that would be idle. Otherwise the next two processes of the start-up would each compile the same
    files.
    """
    django = libraries.find_site_packages() / "django"
    folders = [ROOT / "taizhang", *(django / name for name in ("db/models", "db/migrations", "forms", "template"))]
    quiet = subprocess.DEVNULL
    subprocess.Popen([BIN / "python", "-m", "compileall", *folders], stdout=quiet, stderr=quiet)


def seed(words: list[str]) -> int:
    """Load the demo district again."""
    libraries.install("base")
    libraries.cache_bytecode()
    failure = processes.call(BIN / "taizhang", "migrate", "--quiet")
    return failure or processes.become([BIN / "taizhang", "seed", "--again", *words])


def bench(words: list[str]) -> int:
    """Run the benchmarks."""
    with redirect_stdout(sys.stderr):  # With --json, the standard output holds only the results.
        libraries.install("dev")
    libraries.cache_bytecode()
    return processes.call(BIN / "python", "-m", "tools.bench", *words)


def simulate(words: list[str]) -> int:
    """Run the simulation with new random seeds. See docs/developing/simulation.md."""
    os.environ.setdefault("PYTHONHASHSEED", "0")  # A seed then takes the same course as in the tests.
    libraries.install("dev")
    libraries.cache_bytecode()
    failure = processes.call(BIN / "taizhang", "catalogues")
    return failure or processes.call(BIN / "python", "-m", "tests.journeys.simulation", *words)


def soak(words: list[str]) -> int:
    """Run the soak test of an installation on several machines. See docs/developing/special-tests.md."""
    libraries.install("dev")
    libraries.cache_bytecode()
    failure = processes.call(BIN / "taizhang", "catalogues")
    return failure or processes.become([BIN / "python", "-m", "tests.operation.soak", *words])


def bundle(words: list[str]) -> int:
    """Build the archive for servers without internet access."""
    libraries.install("base")
    return processes.call(BIN / "python", "-m", "tools.bundle", *words)


def shell(words: list[str]) -> int:
    """Run the command `words`, by default the user's shell, with the database running."""
    libraries.install("base")
    return processes.become([BIN / "taizhang", "shell", *(words or [os.environ.get("SHELL", "/bin/sh")])])


def fix(words: list[str]) -> int:
    """Fix the style, and update the catalogue of messages and the schema file."""
    libraries.install("dev")
    style = processes.call(BIN / "ruff", "check", "--fix", "-q", ".") or processes.call(BIN / "ruff", "format", ".")
    messages = style or processes.call(BIN / "python", "-m", "tools.generate.update_messages")
    return messages or processes.call(BIN / "python", "-m", "tools.generate.update_schema")


def lock(words: list[str]) -> int:
    """Write the lock files again. With --upgrade, they get the newest versions that pyproject.toml allows."""
    return libraries.write_locks(words)


def check(words: list[str]) -> int:
    """Run all checks, and return 1 if any of them failed."""
    libraries.install("dev")
    libraries.cache_bytecode()
    processes.call(BIN / "taizhang", "catalogues")
    return checks.report_failures(checks.run_side_by_side(checks.list_checks()))


FUNCTIONS: dict[str, Callable[[list[str]], int]] = {
    command.__name__: command
    for command in (run, testing.test, check, fix, lock, testing.lowest, seed, bench, simulate, soak, bundle, shell)
}
