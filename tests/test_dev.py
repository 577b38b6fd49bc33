"""`./dev`: what it says and what it refuses, without installing anything."""

import importlib.machinery
import importlib.util
import os
import subprocess
import sys
from pathlib import Path
from types import ModuleType, SimpleNamespace

import pytest

from bundle import runtime
from taizhang.config.postgres_binaries import OLDEST_POSTGRES

ROOT = Path(__file__).resolve().parents[1]
# A word or variable of each command of a release run: the variables choose Spark and the oldest PostgreSQL.
PARTS = ["mypy", "--part=default", "--part=rest", "--part=release", "PYTHONPATH", "TAIZHANG_PG_BIN"]


@pytest.fixture
def dev(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    """The file as a module, with its environment in a folder where there is none."""
    loader = importlib.machinery.SourceFileLoader("dev", str(ROOT / "dev"))
    module = importlib.util.module_from_spec(importlib.util.spec_from_loader("dev", loader))
    loader.exec_module(module)
    monkeypatch.setattr(module, "VENV", tmp_path / ".venv")
    monkeypatch.setattr(module, "BIN", tmp_path / ".venv" / "bin")
    monkeypatch.setattr(module, "UV_SYSTEM_SETTINGS", tmp_path / "system.toml")
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    for name in (*module.UV_INDEX_VARIABLES, "UV_CONFIG_FILE"):
        monkeypatch.delenv(name, raising=False)
    return module


@pytest.mark.parametrize(("words", "code"), [([], 0), (["--help"], 0), (["dance"], 2)])
def test_says_what_it_can_do(words: list[str], code: int) -> None:
    done = subprocess.run([sys.executable, ROOT / "dev", *words], capture_output=True, text=True)
    assert done.returncode == code
    for command in ("run", "test", "check", "fix", "seed", "bench", "bundle", "shell"):
        assert f"./dev {command}" in done.stdout


def test_the_oldest_postgresql_of_the_tests_is_the_oldest_supported_one(dev: ModuleType) -> None:
    assert dev.OLDEST_POSTGRES == OLDEST_POSTGRES


def test_the_tests_get_the_postgresql_that_the_bundle_ships(dev: ModuleType) -> None:
    assert f"postgresql={dev.NEWEST_POSTGRES}" in runtime.PACKAGES


def test_needs_nothing_but_the_standard_library() -> None:
    done = subprocess.run([sys.executable, "-I", "-S", ROOT / "dev"], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


def test_names_the_package_that_venv_needs(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(importlib.util, "find_spec", lambda name: None)
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    with pytest.raises(dev.Stop, match="sudo apt-get install -y python3-venv"):
        dev.make_venv()


def test_an_interrupted_start_is_begun_again(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    """Whoever pressed Ctrl-C while .venv was made need not know that it must go."""
    done = []
    monkeypatch.setattr(dev, "call", lambda *command: done.append(command[1:3]) or 0)
    dev.BIN.mkdir(parents=True)
    (dev.BIN / "python").symlink_to(sys.executable)
    dev.make_venv()
    (dev.BIN / "pip").touch()
    dev.make_venv()
    assert done == [("-m", "venv")]


def test_a_new_environment_gets_a_pip_of_its_own(dev: ModuleType) -> None:
    dev.make_venv()
    dev.get_pip()
    said = subprocess.run([dev.BIN / "pip", "--version"], capture_output=True, text=True, check=True).stdout
    assert f" from {dev.VENV}" in said


def test_an_environment_of_another_python_is_made_anew(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    done = []
    monkeypatch.setattr(dev, "call", lambda *command: done.append(command[1:4]) or 0)
    dev.BIN.mkdir(parents=True)
    (dev.BIN / "python").symlink_to("/usr/bin/env")
    (dev.BIN / "pip").touch()
    dev.make_venv()
    assert done == [("-m", "venv", "--clear")]


@pytest.mark.parametrize(
    ("compiled", "answer", "faster"),
    [
        ("'--enable-shared'", 0, True),
        ("'--enable-shared'", 1, False),  # too old, or without venv
        ("'--enable-optimizations'", 0, False),
    ],
)
def test_a_plainly_compiled_python_gives_way(
    compiled: str, answer: int, faster: bool, dev: ModuleType, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    other = tmp_path / "python3"
    other.write_text(f"#!/bin/sh\nexit {answer}\n")
    other.chmod(0o755)
    monkeypatch.setattr(dev, "DEBIAN_PYTHON", other)
    monkeypatch.setattr(dev.sysconfig, "get_config_var", lambda name: compiled)
    assert dev.faster_python() == (other if faster else None)


def test_names_the_line_that_gets_a_browser(dev: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    packages = {"chromium": str(tmp_path / "chromium"), "fonts-noto-cjk": __file__}
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    with pytest.raises(dev.Stop, match=r"Run:  sudo apt-get install -y chromium$"):
        dev.get_packages(packages)


def test_gets_postgresql_once_where_micromamba_is(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    done = []
    for name in ("TAIZHANG_DATABASE_URL", "TAIZHANG_PG_BIN"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr(dev.shutil, "which", lambda name: name)
    monkeypatch.setattr(dev, "call", lambda *command: done.append(command) or 0)
    dev.get_database()
    (dev.VENV / "postgresql" / "conda-meta").mkdir(parents=True)
    (dev.VENV / "postgresql" / "conda-meta" / "postgresql-18.6-0.json").touch()
    dev.get_database()
    assert [command[:2] for command in done] == [("micromamba", "create")]


def test_names_the_line_that_gets_postgresql(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("TAIZHANG_DATABASE_URL", "TAIZHANG_PG_BIN"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr(dev.shutil, "which", lambda name: None)
    monkeypatch.setattr(dev, "DEBIAN", dev.VENV)
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    with pytest.raises(dev.Stop, match=r"Run:  sudo apt-get install -y postgresql$"):
        dev.get_database()


def test_an_old_python_is_refused(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "version_info", (3, 10, 0))
    with pytest.raises(dev.Stop, match=r"Python 3\.11"):
        dev.make_venv()


def test_installs_nothing_when_the_stamp_is_right(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("PATH", "VIRTUAL_ENV", "TAIZHANG_HOME", "TAIZHANG_PG_BIN"):
        monkeypatch.setenv(name, os.environ.get(name) or "/nowhere")
    monkeypatch.setenv("TAIZHANG_HOME", str(dev.VENV / "var"))
    dev.VENV.mkdir()
    (dev.VENV / "base.sha256").write_text(dev.lock_state("base"))
    dev.install("base")
    assert [path.name for path in dev.VENV.iterdir()] == ["base.sha256"]


def test_a_changed_lock_is_noticed(dev: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "requirements").mkdir()
    monkeypatch.setattr(dev, "ROOT", tmp_path)
    (tmp_path / "pyproject.toml").write_text("")
    (tmp_path / "requirements" / "base.txt").write_text("one==1\n")
    before = dev.lock_state("base")
    (tmp_path / "requirements" / "base.txt").write_text("one==2\n")
    assert dev.lock_state("base") != before


def test_locks_pin_hashes_and_name_no_address() -> None:
    for lock in sorted((ROOT / "requirements").glob("*.txt")):
        lines = lock.read_text().splitlines()
        assert "://" not in lock.read_text(), lock
        assert not [line for line in lines if line.startswith("-")], lock
        packages = [number for number, line in enumerate(lines) if line[:1].isalnum()]
        assert packages and all("--hash=sha256:" in lines[number + 1] for number in packages), lock


def test_the_development_lock_agrees_with_the_base_lock() -> None:
    base, development = (pins(ROOT / "requirements" / name) for name in ("base.txt", "dev.txt"))
    assert base <= development


def pins(lock: Path) -> set[str]:
    return {line.split(" ")[0] for line in lock.read_text().splitlines() if line[:1].isalnum()}


def test_chosen_tests_want_no_program_beforehand(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    called = []
    monkeypatch.setattr(dev, "install", lambda lock: None)
    monkeypatch.setattr(dev, "DEFAULT_PACKAGES", {"an-office-suite": "/none"})
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    monkeypatch.setattr(dev, "call", lambda *command: called.append(command[1:]) or 0)
    assert dev.test(["tests/kernel"]) == 0
    assert called == [("tests/kernel",)]
    with pytest.raises(dev.Stop, match="an-office-suite"):
        dev.test([])


@pytest.fixture
def commands(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    """Record the commands of a test run instead of running them; one that contains the word `failing` fails."""
    record = SimpleNamespace(ran=[], failing=None)

    def call(*command: object, env: dict[str, str] | None = None) -> int:
        words = [Path(command[0]).name, *map(str, command[1:]), *(env or {})]
        record.ran.append(words)
        return int(record.failing in words)

    monkeypatch.setattr(dev, "get_conda_database", lambda folder, major: True)
    monkeypatch.setattr(dev, "get_spark", lambda: dev.VENV)
    monkeypatch.setattr(dev, "get_packages", lambda packages: None)
    monkeypatch.setattr(dev, "install", lambda lock: None)
    monkeypatch.setattr(dev, "call", call)
    monkeypatch.setattr(dev, "capture", lambda command: subprocess.CompletedProcess(command, call(*command), ""))
    return record


@pytest.mark.parametrize(
    ("words", "parts"),
    [([], PARTS[:2]), (["--rest"], PARTS[2:3]), (["--whole"], PARTS[:3]), (["--release"], PARTS)],
)
@pytest.mark.parametrize("failing", [None, *PARTS])
def test_a_run_does_all_its_parts_and_fails_when_one_does(words, parts, failing, dev: ModuleType, commands) -> None:
    commands.failing = failing
    assert dev.test(words) == (failing in parts)
    assert [part for part in PARTS if any(part in command for command in commands.ran)] == parts


@pytest.mark.parametrize(("mode", "is_shortened"), [("--whole", True), ("--release", False)])
def test_only_a_release_run_includes_the_repetitions(mode, is_shortened, dev, commands) -> None:
    dev.test([mode])
    [rest] = [command for command in commands.ran if "--part=rest" in command]
    assert ("--no-repetitions" in rest) == is_shortened


def test_a_release_run_does_not_pass_without_the_oldest_postgresql(dev: ModuleType, commands, monkeypatch) -> None:
    monkeypatch.setattr(dev, "get_conda_database", lambda folder, major: False)
    with pytest.raises(dev.Stop, match="micromamba"):
        dev.test(["--release"])


def test_every_test_that_the_script_names_exists(dev: ModuleType) -> None:
    assert [name for name in (*dev.STORAGE_TESTS, dev.SPARK_TESTS) if not (ROOT / name).exists()] == []


@pytest.mark.parametrize(("cores", "processes"), [(1, 1), (2, 2), (64, 4)])
def test_no_more_test_processes_run_than_there_are_cores(cores, processes, dev, commands, monkeypatch) -> None:
    monkeypatch.setattr(os, "sched_getaffinity", lambda process: set(range(cores)))
    dev.test([])
    assert f"--numprocesses={processes}" in commands.ran[-1]


def test_two_pips_share_a_lock_and_leave_nothing_out(dev: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    parts = []
    monkeypatch.setattr(dev.shutil, "which", lambda name: None)
    monkeypatch.setattr(dev, "pip", lambda *words: parts.append(Path(words[-1]).read_text()))
    dev.VENV.mkdir()
    lock = ROOT / "requirements" / "base.txt"
    dev.install_lock(lock)
    assert len(parts) == 2 and all(parts)
    assert sorted("".join(parts).splitlines()) == sorted(lock.read_text().splitlines())


@pytest.mark.parametrize(
    ("settings", "failing", "programs", "installed"),
    [
        ("", "", ["python", "python", "uv", "uv"], True),
        ("", "uv", ["python", "python", "uv"], False),
        ("global.index-url='a mirror'", "", ["python"], False),
    ],
)
def test_uv_installs_unless_it_fails_or_pip_has_a_mirror(settings, failing, programs, installed, dev, monkeypatch):
    ran = []

    def capture(command: list) -> subprocess.CompletedProcess:
        ran.append(command[0].name)
        assert {"config", "--require-hashes", "-e"} & set(command)
        return subprocess.CompletedProcess(command, int(ran[-1] == failing), settings)

    monkeypatch.setattr(dev.shutil, "which", lambda name: None)
    monkeypatch.setattr(dev, "capture", capture)
    assert (dev.install_with_own_uv(ROOT / "requirements" / "base.txt"), ran) == (installed, programs)


@pytest.mark.parametrize(
    ("of_pip", "variable", "of_uv", "program"),
    [
        ("", "", "", "uv"),
        ("global.index-url='a mirror'", "", "", "python"),
        (":env:.index-url='a mirror'", "", "native-tls = true\n# index-url = 'a mirror'", "python"),
        ("global.index-url='a mirror'", "a mirror", "", "uv"),
        ("global.index-url='a mirror'", "", "[[index]]\nurl = 'a mirror'", "uv"),
    ],
)
def test_an_installed_uv_is_used_unless_only_pip_has_a_mirror(of_pip, variable, of_uv, program, dev, monkeypatch):
    ran = set()
    settings = Path(os.environ["XDG_CONFIG_HOME"], "uv", "uv.toml")
    settings.parent.mkdir()
    settings.write_text(of_uv)
    dev.VENV.mkdir()
    monkeypatch.setenv("UV_DEFAULT_INDEX", variable)
    monkeypatch.setattr(dev.shutil, "which", lambda name: name)
    monkeypatch.setattr(dev, "get_pip", lambda: None)
    monkeypatch.setattr(dev, "capture", lambda command: subprocess.CompletedProcess(command, 0, of_pip))
    monkeypatch.setattr(dev, "call", lambda *command, env: ran.add(Path(command[0]).name))
    dev.get_libraries("base")
    assert ran == {program}


def test_the_lowest_versions_are_tried_in_an_environment_of_their_own(dev: ModuleType, monkeypatch: pytest.MonkeyPatch):
    called = []
    place = dev.VENV / "lowest"
    place.mkdir(parents=True)
    monkeypatch.setattr(dev, "install", lambda lock: None)
    monkeypatch.setattr(dev, "call", lambda *command, env=None: called.append(command) or 0)
    monkeypatch.setattr(dev.shutil, "which", lambda name: None)
    with pytest.raises(dev.Stop, match="install uv"):
        dev.lowest([])
    monkeypatch.setattr(dev.shutil, "which", lambda name: name)
    assert dev.lowest([]) == 0
    _making, installing, (pytest_program, *tests) = called
    assert {"lowest-direct", place} <= set(installing)
    assert pytest_program == place / "bin" / "pytest"
    assert [name for name in tests if not (ROOT / name.partition("::")[0]).exists()] == []
