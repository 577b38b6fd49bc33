"""Install programs from conda-forge, which needs no root."""

import os
import shutil
import sys
from pathlib import Path

from tools.dev import processes
from tools.dev.messages import say

CLIENTS = ("micromamba", "mamba", "conda")
CLIENT_VARIABLES = ("MAMBA_EXE", "CONDA_EXE")  # A client is often a function of the shell, which sets these.


def find_client() -> "str | None":
    """Return the path of an installed conda client, or None if there is none."""
    names = [*CLIENTS, *filter(None, map(os.environ.get, CLIENT_VARIABLES))]
    return next(filter(None, map(shutil.which, names)), None)


def has_package(folder: Path, package: str) -> bool:
    """Check whether `package` is completely installed in the conda environment `folder`."""
    return any((folder / "conda-meta").glob(f"{package}-[0-9]*.json"))


def install(folder: Path, package: str, version: object) -> bool:
    """Install a conda-forge package into its own `folder` unless it is there, and return whether it is there now."""
    if has_package(folder, package):
        return True
    client = find_client()
    if not client:
        return False
    say("Installing {names} ...", names=f"{package} {version}")
    shutil.rmtree(folder, ignore_errors=True)  # The clients refuse what an interrupted installation has left.
    options = ("--yes", "--quiet", "--override-channels", "--channel", "conda-forge")
    result = processes.capture([client, "create", *options, "--prefix", folder, f"{package}={version}"])
    if result.returncode:
        print(result.stdout, file=sys.stderr)
    return not result.returncode
