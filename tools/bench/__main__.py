"""Run the named benchmarks, or all of them: `./dev bench [OPTIONS] [NAME ...]`.

docs/developing/benchmarks.md lists the options.

The exit code is 1 if a benchmark fails or a result misses its target. A benchmark is a file in or below this folder
that has a docstring and a function `run() -> list[Figure]` (see `measurements.py`), and is named after that file. Each
benchmark runs in its own process, with Django set up in demo mode on 31 May 2018 and a temporary database that is
migrated and empty. Those in IN_THE_DEMO get a copy of the demo district instead.

To add a benchmark, add its file to the folder of its subject and its section to `report.py`, which generates RESULTS.md
from the output of `--json`.
"""

import ast
import json
import os
import platform
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from importlib import import_module
from pathlib import Path
from time import monotonic
from types import ModuleType
from typing import Any

FOLDER = Path(__file__).parent
ROOT = FOLDER.parents[1]
INSIDE = "--inside"
JSON = "--json"
MINUTES = "--minutes"  # the time in which the activity day is played
AGAINST = "--against"  # an earlier commit, which is measured in the same run
FEWEST_MINUTES = 3  # Any faster, the secretaries would reach the limit of sign-ins from one address.
IN_THE_DEMO = {
    "activity_day",
    "archives",
    "books",
    "concurrent_users",
    "to_do",
    "filling",
    "indicators",
    "reports",
    "scoring",
}


@dataclass
class Outcome:
    """What the benchmarks of one command have returned. There are results only with `--json`."""

    exit_code: int = 0
    seconds: dict[str, int] = field(default_factory=dict)
    results: dict[str, list[dict[str, Any]]] = field(default_factory=dict)


def main(words: list[str]) -> int:
    """Run each benchmark in a process of its own."""
    if words[:1] == [INSIDE]:
        return inside(words[1], as_json=JSON in words)
    try:
        names = read_names(export_options(words))
    except ValueError as error:
        print(error, file=sys.stderr)
        return 2
    if JSON in words:
        return record(names, shlex.join(["./dev", "bench", *words]))
    print(machine(), flush=True)
    return run_all(names).exit_code


def read_names(words: list[str]) -> list[str]:
    """Return the names of the benchmarks that are asked for, or else all."""
    names = [word.replace("-", "_") for word in words if word != JSON]
    known = benchmarks()
    if unknown := [name for name in names if name not in known]:
        raise ValueError(f"There is no benchmark {', '.join(unknown)}. There are: {', '.join(known)}.")
    return list(dict.fromkeys(names)) or known


def record(names: list[str], command: str) -> int:
    """Run benchmarks, and print their results in the format of tools/bench/results/."""
    outcome = run_all(names, JSON)
    run = {
        "day": f"{date.today()}",
        "machine": machine(),
        "command": command,
        "seconds": outcome.seconds,
        "total_seconds": sum(outcome.seconds.values()),
        "failed": [name for name in names if name not in outcome.results],
        "benchmarks": outcome.results,
    }
    print(json.dumps(run, ensure_ascii=False, indent=1))
    return outcome.exit_code


def run_all(names: list[str], *options: str) -> Outcome:
    """Run benchmarks in turn, also after one has failed or missed a target, and tell how long they took."""
    outcome = Outcome()
    progress = sys.stderr if JSON in options else sys.stdout
    for name in names:
        start = monotonic()
        code, output = alone(name, *options)
        outcome.seconds[name] = round(monotonic() - start)
        outcome.exit_code |= bool(code)
        with suppress(json.JSONDecodeError):  # A benchmark that fails prints no results.
            outcome.results[name] = json.loads(output)
        print(f"   {name} took {outcome.seconds[name]} s.", file=progress, flush=True)
    if len(names) > 1:
        minutes = sum(outcome.seconds.values()) / 60
        print(f"\nThe {len(names)} benchmarks took {minutes:.1f} minutes.", file=progress, flush=True)
    return outcome


def export_options(words: list[str]) -> list[str]:
    """Pass the options that have a value on to the benchmarks in the environment, and return the other words."""
    if MINUTES in words:
        minutes, words = take_option(MINUTES, words)
        if not minutes.isdecimal() or int(minutes) < FEWEST_MINUTES:
            raise ValueError(f"{MINUTES} needs a whole number of at least {FEWEST_MINUTES}.")
        os.environ["BENCH_MINUTES"] = minutes
    if AGAINST in words:
        commit, words = take_option(AGAINST, words)
        if not re.fullmatch("[0-9a-f]{7,40}", commit):
            raise ValueError(f"{AGAINST} needs the hash of a commit.")
        os.environ["BENCH_AGAINST"] = commit
    return words


def take_option(option: str, words: list[str]) -> tuple[str, list[str]]:
    """Return the value of an option, and the other words."""
    position = words.index(option)
    return "".join(words[position + 1 : position + 2]), words[:position] + words[position + 2 :]


def benchmarks() -> list[str]:
    """Return the names of the files in and below this folder that define `run`."""
    return sorted(path.stem for path in FOLDER.rglob("[!_]*.py") if _defines_run(path))


def _defines_run(path: Path) -> bool:
    statements = ast.parse(path.read_text("utf-8")).body
    return any(isinstance(statement, ast.FunctionDef) and statement.name == "run" for statement in statements)


def load_benchmark(name: str) -> ModuleType:
    """Import the file of a benchmark."""
    [path] = FOLDER.rglob(f"{name}.py")
    return import_module(".".join(path.relative_to(ROOT).with_suffix("").parts))


def alone(name: str, *more: str) -> tuple[int, str]:
    """Runs one benchmark over a data folder that is thrown away; answers its exit code, and its words where asked."""
    home = tempfile.mkdtemp(prefix="tz-bench-")
    kept = {key: value for key, value in os.environ.items() if key not in {"TAIZHANG_DATABASE_URL", "TAIZHANG_SCHEMA"}}
    stays = Path(os.environ.get("TAIZHANG_HOME") or ROOT / "var") / "bench"  # what takes minutes to make
    environment = {**kept, "TAIZHANG_HOME": home, "TAIZHANG_DEMO": "1", "TAIZHANG_TODAY": "2018-05-31"}
    environment["TAIZHANG_KEPT"] = str(stays.resolve())
    try:
        command = [sys.executable, "-m", "tools.bench", INSIDE, name, *more]
        said = subprocess.PIPE if more else None
        done = subprocess.run(command, cwd=ROOT, env=environment, stdout=said, text=True, check=False)
        return done.returncode, done.stdout or ""
    finally:
        shutil.rmtree(home, ignore_errors=True)


def inside(name: str, *, as_json: bool = False) -> int:
    """Prepares the database of this process's data folder, measures, and prints the figures."""
    from taizhang.config import cli
    from taizhang.config.data_folder import find_data_folder
    from taizhang.config.postgres.server import ensure_running
    from taizhang.core.app_hooks import run_all_hooks
    from taizhang.kernel.system.stack import call_with_room
    from tools.bench.district_folders import EMPTY, SMALL, copy_folder

    results = os.fdopen(os.dup(sys.stdout.fileno()), "w")
    if as_json:
        os.dup2(sys.stderr.fileno(), sys.stdout.fileno())  # All else that this process and its children print.
    copy_folder(Path(os.environ["TAIZHANG_KEPT"]), SMALL if name in IN_THE_DEMO else EMPTY, find_data_folder())
    ensure_running(find_data_folder())
    cli.prepare()
    run_all_hooks()  # A server loads this code before its first request, and `command_start` measures a command.
    module = load_benchmark(name)
    print(f"\n── {name}: {(module.__doc__ or '').splitlines()[0]}", flush=True)
    figures = call_with_room(module.run)  # as every command
    for figure in figures:
        print(figure, flush=True)
    if as_json:
        print(json.dumps([figure.values() for figure in figures]), file=results, flush=True)
    return int(any(figure.missed for figure in figures))


def machine() -> str:
    """On what it ran."""
    model = next(
        (line.partition(":")[2].strip() for line in _lines("/proc/cpuinfo") if line.startswith("model name")),
        platform.processor() or platform.machine(),
    )
    memory = next((int(line.split()[1]) / 2**20 for line in _lines("/proc/meminfo") if line.startswith("MemTotal")), 0)
    software = f"Python {platform.python_version()}, PostgreSQL {_postgresql()}"
    return f"{model}, {os.cpu_count()} cores, {memory:.0f} GB, {software}, load {os.getloadavg()[0]:.1f}"


def _postgresql() -> str:
    from taizhang.config.postgres.server import find_binaries

    return subprocess.run(
        [find_binaries() / "postgres", "-V"], capture_output=True, text=True, check=True
    ).stdout.split()[-1]


def _lines(file: str) -> list[str]:
    path = Path(file)
    return path.read_text().splitlines() if path.exists() else []


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
