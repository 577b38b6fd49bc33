"""A machine that has only the programs which a test puts on it."""

import os
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from unittest.mock import patch

import pytest

from tools.dev import chromium, interpreters, libraries, postgres, system, testing


@dataclass
class Machine:
    root: Path

    def add(self, name: str, script: str = "") -> Path:
        """Add a program, to the PATH unless its name has a folder."""
        program = self.root / (name if "/" in name else f"bin/{name}")
        program.parent.mkdir(parents=True, exist_ok=True)
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)
        return program


@pytest.fixture(autouse=True)
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Machine]:
    """The machine of a user who is not root, in an English locale."""
    venv = tmp_path / ".venv"
    for module in (libraries, postgres, testing):
        monkeypatch.setattr(module, "VENV", venv)
        monkeypatch.setattr(module, "BIN", venv / "bin")
    monkeypatch.setattr(libraries, "UV_SYSTEM_SETTINGS", tmp_path / "system.toml")
    monkeypatch.setattr(interpreters, "SYSTEM_PYTHON", tmp_path / "usr/bin/python3")
    monkeypatch.setattr(postgres, "SYSTEM", tmp_path / "usr")
    monkeypatch.setattr(system, "OS_RELEASE", tmp_path / "os-release")
    monkeypatch.setattr(chromium, "NAMES", [name for name in chromium.NAMES if "/" not in name])
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    variables = {"PATH": str(tmp_path / "bin"), "HOME": str(tmp_path), "LANG": "C.UTF-8"}
    kept = {name: value for name, value in os.environ.items() if name.startswith(("LD_", "PYTEST_"))}
    with patch.dict(os.environ, kept | variables, clear=True):
        yield Machine(tmp_path)
        monkeypatch.undo()  # Any later, it would put this machine's variables into the real environment.
