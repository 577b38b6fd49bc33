"""How `./dev` creates .venv and installs the locked libraries."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tools.dev import libraries, processes
from tools.dev.processes import ROOT


def test_an_interrupted_start_is_begun_again(monkeypatch: pytest.MonkeyPatch) -> None:
    """Whoever pressed Ctrl-C while .venv was made need not know that it must go."""
    done = []
    monkeypatch.setattr(processes, "call", lambda *command: done.append(command[1:3]) or 0)
    libraries.BIN.mkdir(parents=True)
    (libraries.BIN / "python").symlink_to(sys.executable)
    libraries.make_venv()
    (libraries.BIN / "pip").touch()
    libraries.make_venv()
    assert done == [("-m", "venv")]


def test_a_new_environment_gets_a_pip_of_its_own(monkeypatch) -> None:
    monkeypatch.setenv("PATH", os.defpath)
    libraries.make_venv()
    libraries.get_pip()
    said = subprocess.run([libraries.BIN / "pip", "--version"], capture_output=True, text=True, check=True).stdout
    assert f" from {libraries.VENV}" in said


def test_an_environment_of_another_python_is_made_anew(monkeypatch: pytest.MonkeyPatch) -> None:
    done = []
    monkeypatch.setattr(processes, "call", lambda *command: done.append(command[1:4]) or 0)
    libraries.BIN.mkdir(parents=True)
    (libraries.BIN / "python").symlink_to("/usr/bin/env")
    (libraries.BIN / "pip").touch()
    libraries.make_venv()
    assert done == [("-m", "venv", "--clear")]


def test_installs_nothing_when_the_stamp_is_right(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TAIZHANG_PG_BIN", "/nowhere")
    monkeypatch.setenv("TAIZHANG_HOME", str(libraries.VENV / "var"))
    libraries.VENV.mkdir()
    (libraries.VENV / "base.sha256").write_text(libraries.lock_state("base"))
    libraries.install("base")
    assert [path.name for path in libraries.VENV.iterdir()] == ["base.sha256"]


def test_a_changed_lock_is_noticed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "requirements").mkdir()
    monkeypatch.setattr(libraries, "ROOT", tmp_path)
    (tmp_path / "pyproject.toml").write_text("")
    (tmp_path / "requirements" / "base.txt").write_text("one==1\n")
    before = libraries.lock_state("base")
    (tmp_path / "requirements" / "base.txt").write_text("one==2\n")
    assert libraries.lock_state("base") != before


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


def test_two_pips_share_a_lock_and_leave_nothing_out(monkeypatch: pytest.MonkeyPatch) -> None:
    parts = []
    monkeypatch.setattr(libraries.shutil, "which", lambda name: None)
    monkeypatch.setattr(libraries, "pip", lambda *words: parts.append(Path(words[-1]).read_text()))
    libraries.VENV.mkdir()
    lock = ROOT / "requirements" / "base.txt"
    libraries.install_lock(lock)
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
def test_uv_installs_unless_it_fails_or_pip_has_a_mirror(settings, failing, programs, installed, monkeypatch):
    ran = []

    def capture(command: list) -> subprocess.CompletedProcess:
        ran.append(command[0].name)
        assert {"config", "--require-hashes", "-e"} & set(command)
        return subprocess.CompletedProcess(command, int(ran[-1] == failing), settings)

    monkeypatch.setattr(libraries.shutil, "which", lambda name: None)
    monkeypatch.setattr(processes, "capture", capture)
    assert (libraries.install_with_own_uv(ROOT / "requirements" / "base.txt"), ran) == (installed, programs)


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
def test_an_installed_uv_is_used_unless_only_pip_has_a_mirror(of_pip, variable, of_uv, program, monkeypatch):
    ran = set()
    settings = Path.home() / ".config" / "uv" / "uv.toml"
    settings.parent.mkdir(parents=True)
    settings.write_text(of_uv)
    libraries.VENV.mkdir()
    monkeypatch.setenv("UV_DEFAULT_INDEX", variable)
    monkeypatch.setattr(libraries.shutil, "which", lambda name: name)
    monkeypatch.setattr(libraries, "get_pip", lambda: None)
    monkeypatch.setattr(processes, "capture", lambda command: subprocess.CompletedProcess(command, 0, of_pip))
    monkeypatch.setattr(processes, "call", lambda *command, env: ran.add(Path(command[0]).name))
    libraries.get_libraries("base")
    assert ran == {program}
