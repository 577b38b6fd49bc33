"""Run the checks of the source, several at a time."""

import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tools.dev import processes
from tools.dev.messages import N_, translate
from tools.dev.processes import BIN, ROOT
from tools.dev.system import join_names

Commands = dict[str, list[str | Path]]

MOST_PROCESSES = 4  # Each test process opens several connections to one PostgreSQL server.
STYLE_CHECKS: Commands = {
    N_("style"): [BIN / "ruff", "check", "."],
    N_("format"): [BIN / "ruff", "format", "--check", "-q", "."],
}


def list_checks() -> Commands:
    """Return the command of each source check, keyed by its name. The two slowest checks come first."""
    templates = sorted(path for path in (ROOT / "taizhang").glob("**/templates") if any(path.rglob("*.html")))
    return {
        N_("types"): [BIN / "mypy"],
        N_("conventions"): [BIN / "pytest", "-q", "tools/checks"],
        **STYLE_CHECKS,
        N_("layers"): [BIN / "lint-imports", "--no-cache", "--no-logo"],
        N_("templates"): [BIN / "djlint", "--lint", "--quiet", *templates],
        N_("migrations"): [BIN / "taizhang", "django", "makemigrations", "--check", "--dry-run"],
    }


def count_cores() -> int:
    """Count the cores that this process may use, up to MOST_PROCESSES."""
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    return min(cores or 1, MOST_PROCESSES)


def run_side_by_side(commands: Commands) -> list[str]:
    """Run the commands in parallel, print their output, and return the names of those that failed."""
    failed = []
    with ThreadPoolExecutor(count_cores()) as pool:
        for name, result in zip(commands, pool.map(processes.capture, commands.values()), strict=True):
            print(f"── {translate(name)}", result.stdout, sep="\n", end="", flush=True)
            if result.returncode:
                failed.append(name)
    return failed


def report_failures(failed: list[str]) -> int:
    """Print the names of the failed checks, and return the exit code."""
    if failed:
        print(translate("Failed: {names}.", names=join_names(map(translate, failed))), file=sys.stderr)
    return int(bool(failed))
