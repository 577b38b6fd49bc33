"""`./dev` finds a Python, a PostgreSQL and a Chromium wherever they are, and names all that is missing at once."""

import os
import sys
import tomllib
from pathlib import Path

import pytest

from taizhang.config.postgres import binaries
from tools.bundle import runtime
from tools.dev import chromium, interpreters, postgres, processes, start
from tools.dev.needs import list_needs

DNF = "sudo dnf install -y python3.14 postgresql-server postgresql-contrib chromium-headless"


def refuse(capsys, *words: str) -> str:
    assert start.main(list(words)) == 1
    return capsys.readouterr().err


def test_the_versions_and_folders_are_those_of_the_product_and_its_bundle():
    project = tomllib.loads((processes.ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    assert project["requires-python"] == f">={interpreters.VERSION}"
    assert {f"python={interpreters.VERSION}", f"postgresql={postgres.NEWEST}"} <= set(runtime.PACKAGES)
    assert postgres.OLDEST == binaries.OLDEST_POSTGRES
    assert postgres.SYSTEM_FOLDERS == binaries.SYSTEM_FOLDERS


@pytest.mark.parametrize(("minor", "fits"), [(13, False), (14, True), (15, False)])
def test_an_unfitting_python_gives_way_to_one_that_fits(minor, fits, machine, monkeypatch):
    shim = machine.add("shims/python3.14", "exit 127")  # of a version manager
    monkeypatch.setenv("PATH", f"{shim.parent}{os.pathsep}{os.environ['PATH']}")
    other = machine.add("python3.14")
    monkeypatch.setattr(sys, "version_info", (3, minor, 0))
    assert interpreters.find_python() == (Path(sys.executable) if fits else other)


@pytest.mark.parametrize(
    ("compiled", "exit_code", "gives_way"),
    [("'--enable-shared'", 0, True), ("'--enable-shared'", 1, False), ("'--enable-optimizations'", 0, False)],
)
def test_a_python_without_optimisation_gives_way_to_a_fitting_one_of_the_system(
    compiled, exit_code, gives_way, machine, monkeypatch
):
    other = machine.add("usr/bin/python3", f"exit {exit_code}")
    monkeypatch.setattr(interpreters.sysconfig, "get_config_var", lambda name: compiled)
    assert interpreters.find_python() == (other if gives_way else Path(sys.executable))


@pytest.mark.parametrize(("name", "variable"), [("micromamba", ""), ("conda", ""), ("opt/conda", "CONDA_EXE")])
def test_any_conda_client_installs_postgresql_once(name, variable, machine, monkeypatch):
    calls = machine.root / "calls"
    client = machine.add(name, f'echo "$@" >> {calls}')
    monkeypatch.setenv(variable or "UNUSED", str(client))
    postgres.get_server()
    machine.add(".venv/postgresql/conda-meta/postgresql-18.6-0.json")
    postgres.get_server()
    [call] = calls.read_text().splitlines()
    assert call.endswith(f"--channel conda-forge --prefix {postgres.VENV}/postgresql postgresql=18")


def test_a_conda_client_installs_a_python_where_none_fits(machine, monkeypatch):
    python = machine.root / ".cache/taizhang/python/bin/python"
    machine.add("mamba", f"PATH={os.defpath}; mkdir -p {python.parent}; cp {machine.add('other/python')} {python}")
    monkeypatch.setattr(sys, "version_info", (3, 15, 1))
    assert interpreters.get_python() == python


@pytest.mark.parametrize("program", ["postgres", "usr/lib/postgresql/15/bin/postgres", "usr/pgsql-15/bin/postgres"])
@pytest.mark.parametrize(("version", "fits"), [("14.9", False), ("15.0", True)])
def test_an_installed_postgresql_is_used_if_it_is_new_enough(program, version, fits, machine):
    machine.add(program, f"echo 'postgres (PostgreSQL) {version}'")
    assert postgres.describe_postgres().is_present() == fits


@pytest.mark.parametrize("name", ["chromium", "google-chrome", ".cache/ms-playwright/chromium-1/chrome-linux/chrome"])
def test_any_chromium_that_starts_is_found(name, machine, monkeypatch):
    machine.add("chromium-browser", "echo 'requires the chromium snap to be installed'; exit 1")
    assert chromium.find_chromium() is None
    program = machine.add(name)
    assert chromium.find_chromium() == str(program)
    monkeypatch.setenv("TAIZHANG_CHROMIUM", str(machine.add("opt/browser")))
    assert chromium.find_chromium() == str(machine.root / "opt/browser")


@pytest.mark.parametrize(
    ("manager", "release", "command"),
    [
        ("apt-get", "ID=debian", "sudo apt-get install -y postgresql chromium-headless-shell"),
        ("apt-get", 'ID=linuxmint\nID_LIKE="ubuntu debian"', "sudo apt-get install -y postgresql chromium-browser"),
        ("dnf", "ID=openEuler", DNF),
        ("zypper", "", "sudo zypper install -y python314 postgresql-server postgresql-contrib chromium"),
        ("pacman", "ID=arch", "sudo pacman -S --needed postgresql chromium"),
        ("emerge", "ID=gentoo", "No package of your distribution is known for: Python 3.14"),
    ],
)
def test_one_message_names_all_that_is_missing(manager, release, command, machine, monkeypatch, capsys):
    machine.add(manager)
    (machine.root / "os-release").write_text(release)
    monkeypatch.setattr(sys, "version_info", (3, 9, 2))
    monkeypatch.setenv("CI", "true")
    message = refuse(capsys, "test")
    assert message.startswith("Missing: Python 3.14 with venv, PostgreSQL 15 or later, Chromium")
    assert command in message
    assert [message.count(way) for way in ("micromamba", "TAIZHANG_PG_BIN", "TAIZHANG_CHROMIUM")] == [1, 1, 1]
    assert not postgres.VENV.exists()


def test_debian_is_told_its_package_of_venv(machine, monkeypatch, capsys):
    machine.add("apt-get")
    machine.add("usr/bin/python3", 'case "$2" in *ensurepip*) exit 1;; esac')
    monkeypatch.setattr(interpreters.importlib.util, "find_spec", lambda name: None)
    assert "sudo apt-get install -y python3-venv postgresql\n" in refuse(capsys, "run")


def test_root_on_debian_gets_what_is_missing_and_is_told_if_that_fails(machine, monkeypatch, capsys):
    calls = machine.root / "calls"
    machine.add("apt-get", f'echo "$@" >> {calls}')
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    assert ":  apt-get install -y postgresql\n" in refuse(capsys, "run")
    assert calls.read_text().endswith("--no-install-recommends postgresql\n")


@pytest.mark.parametrize(
    ("command", "ci", "is_needed"),
    [("test", "", False), ("test", "true", True), ("test --rest", "", True), ("test tests/kernel", "true", False)],
)
def test_only_the_default_run_outside_continuous_integration_may_lack_a_browser(command, ci, is_needed, monkeypatch):
    monkeypatch.setenv("CI", ci)
    assert ("Chromium" in [need.name for need in list_needs(command.split())]) == is_needed
