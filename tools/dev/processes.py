"""Run other programs in the project's folder."""

import os
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
VENV = ROOT / ".venv"
BIN = VENV / "bin"
NOT_STARTED = 127  # The exit code with which a shell reports a missing program.


def call(*command: "str | Path", env: "Mapping[str, str] | None" = None) -> int:
    """Run a command, and return its exit code."""
    return subprocess.call([str(word) for word in command], cwd=ROOT, env={**os.environ, **(env or {})})


def capture(command: "Sequence[str | Path]") -> "subprocess.CompletedProcess[str]":
    """Run a command, and capture its output. A program that cannot be started counts as failed."""
    words = [str(word) for word in command]
    try:
        return subprocess.run(
            words, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace"
        )
    except OSError as error:
        return subprocess.CompletedProcess(words, NOT_STARTED, f"{error}\n")


def become(command: "Sequence[str | Path]") -> int:
    """Replace this process with `command`, so that signals and the exit code are the command's own."""
    os.execv(command[0], [str(word) for word in command])
