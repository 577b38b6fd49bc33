"""What each run of `./dev test` includes."""

import os
import shutil
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest

from tools.dev import commands as dev
from tools.dev import libraries, postgres, processes, testing
from tools.dev.messages import Stop
from tools.dev.processes import ROOT

# A word or variable of each command of a release run: the variables choose Spark and the oldest PostgreSQL.
PARTS = ["mypy", "ruff", "--part=default", "--part=rest", "--every-action", "PYTHONPATH", "TAIZHANG_PG_BIN"]


@pytest.fixture
def commands(machine, monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    """Record the commands of a test run instead of running them; one that contains the word `failing` fails."""
    record = SimpleNamespace(ran=[], failing=None)

    def call(*command: object, env: dict[str, str] | None = None) -> int:
        words = [Path(command[0]).name, *map(str, command[1:]), *(env or {})]
        record.ran.append(words)
        return int(record.failing in words)

    machine.add(".venv/oldest-postgresql/conda-meta/postgresql-15.1-0.json")
    monkeypatch.setattr(libraries, "get_spark", lambda: testing.VENV)
    monkeypatch.setattr(libraries, "install", lambda lock: None)
    monkeypatch.setattr(processes, "call", call)
    monkeypatch.setattr(processes, "capture", lambda command: subprocess.CompletedProcess(command, call(*command), ""))
    return record


@pytest.mark.parametrize(
    ("command", "parts"),
    [
        ("check", PARTS[:2]),
        ("test", PARTS[1:3]),
        ("test --rest", PARTS[3:4]),
        ("test --whole", PARTS[:4]),
        ("test --release", [*PARTS[:2], *PARTS[4:]]),
    ],
)
def test_a_run_does_all_its_parts_and_fails_when_one_does(command, parts, commands):
    name, *words = command.split()
    for commands.failing in (None, *PARTS):
        commands.ran.clear()
        assert dev.FUNCTIONS[name](words) == (commands.failing in parts)
        assert [part for part in PARTS if any(part in command for command in commands.ran)] == parts


@pytest.mark.parametrize("failing", ["nothing", "check", "test", "test --rest"])
def test_continuous_integration_runs_the_checks_and_both_parts_and_fails_if_one_does(failing, tmp_path):
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    (tmp_path / "dev").write_text(f'#!/bin/sh\necho "CI=$CI $*"\n[ "$*" != "{failing}" ]\n')
    (tmp_path / "dev").chmod(0o755)
    done = subprocess.run(
        [tmp_path / ".ci" / "run"], env={"PATH": os.defpath}, capture_output=True, text=True, check=False
    )
    ran = ["test"] if failing == "test" else ["test", "test --rest", "check"]
    assert done.stdout.splitlines() == [f"CI=true {words}" for words in ran]
    assert (done.returncode == 0) == (failing == "nothing")


@pytest.mark.parametrize("has_browser", [True, False])
def test_without_a_browser_the_default_run_passes_and_says_what_it_left_out(has_browser, machine, commands, capsys):
    if has_browser:
        machine.add("chromium")
    assert testing.test([]) == 0
    assert ("--without-browser" in commands.ran[-1]) != has_browser
    assert ("The browser tests were left out" in capsys.readouterr().out) != has_browser


def test_other_arguments_go_to_pytest(commands):
    assert testing.test(["tests/kernel", "-x"]) == 0
    assert commands.ran == [["pytest", "tests/kernel", "-x"]]


@pytest.mark.parametrize(("mode", "is_shortened"), [("--whole", True), ("--release", False)])
def test_only_a_release_run_includes_the_repetitions(mode, is_shortened, commands):
    testing.test([mode])
    assert any("--no-repetitions" in command for command in commands.ran) == is_shortened


def test_a_release_run_does_not_pass_without_the_oldest_postgresql():
    with pytest.raises(Stop, match="micromamba"):
        postgres.get_oldest_server()


def test_every_test_that_a_run_names_exists():
    names = (*testing.STORAGE_TESTS, testing.SPARK_TESTS, *testing.SMOKE_TESTS)
    assert [name for name in names if not (ROOT / name.partition("::")[0]).exists()] == []


@pytest.mark.parametrize(("cores", "count"), [(1, 1), (2, 2), (64, 4)])
def test_no_more_test_processes_run_than_there_are_cores(cores, count, commands, monkeypatch):
    monkeypatch.setattr(os, "sched_getaffinity", lambda process: set(range(cores)))
    testing.test([])
    assert f"--numprocesses={count}" in commands.ran[-1]


def test_an_upgrade_renews_every_lock_file(machine, commands):
    with pytest.raises(Stop, match="install uv"):
        dev.lock(["--upgrade"])
    machine.add("uv")
    assert dev.lock(["--upgrade"]) == 0
    written = {word for command in commands.ran for word in command if word.startswith("--output-file=")}
    assert written == {f"--output-file=requirements/{path.name}" for path in (ROOT / "requirements").iterdir()}
    assert all("--upgrade" in command for command in commands.ran)


def test_the_lowest_versions_are_tried_in_an_environment_of_their_own(machine, commands):
    place = machine.add(".venv/lowest/bin/pytest").parents[1]
    with pytest.raises(Stop, match="install uv"):
        testing.lowest([])
    machine.add("uv")
    assert testing.lowest([]) == 0
    _making, installing, running = commands.ran
    assert {"lowest-direct", str(place)} <= set(installing)
    assert {"pytest", "VIRTUAL_ENV", *testing.SMOKE_TESTS} <= set(running)
