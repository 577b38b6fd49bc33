"""Check PDF files with veraPDF, the validator of the PDF Association, which is installed on first use."""

import fcntl
import json
import os
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

import pytest

FOLDER = Path.home() / ".cache" / "taizhang" / "verapdf"
FLAVOUR = "3b"


def find_violations(paths: Sequence[Path]) -> dict[str, list[str]]:
    """Return the clauses of PDF/A-3b that each file violates, by its name; valid files are left out."""
    programs = _install()
    environment = {**os.environ, "JAVACMD": str(programs / "java")}
    command = [programs / "verapdf", "--flavour", FLAVOUR, "--format", "json", *paths]
    output = subprocess.run(command, env=environment, capture_output=True, text=True, check=False).stdout
    jobs = json.loads(output)["report"]["jobs"]
    assert len(jobs) == len(paths)
    clauses = {Path(job["itemDetails"]["name"]).name: _list_clauses(job) for job in jobs}
    return {name: violated for name, violated in clauses.items() if violated}


def _list_clauses(job: dict) -> list[str]:
    if "validationResult" not in job:
        return ["unreadable"]
    (result,) = job["validationResult"]
    return [rule["clause"] for rule in result["details"]["ruleSummaries"]]


def _install() -> Path:
    """Return the folder of its programs. The lock makes other test processes wait for the installation."""
    FOLDER.parent.mkdir(parents=True, exist_ok=True)
    with FOLDER.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not any(FOLDER.glob("conda-meta/verapdf-*.json")):
            if not shutil.which("micromamba"):
                pytest.fail("This test needs micromamba, which installs veraPDF from conda-forge.", pytrace=False)
            subprocess.run(
                ["micromamba", "create", "-y", "-q", "-p", FOLDER, "-c", "conda-forge", "verapdf"], check=True
            )
    return FOLDER / "bin"
