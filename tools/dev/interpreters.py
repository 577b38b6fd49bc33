"""Find a Python for which all locked libraries have wheels."""

import importlib.util
import os
import shutil
import sys
import sysconfig
from collections.abc import Iterator
from pathlib import Path

from tools.dev import conda, processes
from tools.dev.messages import N_, translate
from tools.dev.system import APT_FAMILIES, Program

VERSION = (processes.ROOT / ".python-version").read_text().strip()
VERSION_INFO = tuple(map(int, VERSION.split(".")))
SYSTEM_PYTHON = Path("/usr/bin/python3")
VERSION_CHECK = f"import sys; sys.exit(sys.version_info[:2] != {VERSION_INFO})"
WITHOUT_ROOT = N_("Without root: install micromamba, mamba or conda. ./dev then gets Python and PostgreSQL by itself.")


def describe_python() -> Program:
    """Return the `Program` that describes how to detect and install a supported Python.

    Debian and Ubuntu package only one version, and its venv module separately.
    """
    packages = {"fedora": f"python{VERSION}", "suse": "python" + VERSION.replace(".", "")}
    if not processes.capture([SYSTEM_PYTHON, "-c", VERSION_CHECK]).returncode:
        packages.update(dict.fromkeys(APT_FAMILIES, "python3-venv"))
    name = translate("Python {version} with venv", version=VERSION)
    return Program(name, lambda: bool(conda.find_client() or find_python()), packages, [WITHOUT_ROOT])


def get_python() -> "Path | None":
    """Return the path of a supported Python, installing one with conda if needed. Return None if that fails."""
    python = find_python()
    if python is None and conda.install(_locate_own_folder(), "python", VERSION):
        return find_python()
    return python


def find_python() -> "Path | None":
    """Return the path of a supported Python, or None.

    The running interpreter is preferred. If it was compiled without optimisation, the system's Python is used instead,
    provided that it is supported.
    """
    if not (sys.version_info[:2] == VERSION_INFO and importlib.util.find_spec("ensurepip")):
        return next(filter(_fits, _list_installed()), None)
    if not _is_optimised() and _fits(SYSTEM_PYTHON):
        return SYSTEM_PYTHON
    return Path(sys.executable)


def _is_optimised() -> bool:
    # Debian's Python does not record that it is optimised.
    is_of_system = Path(sys.executable).resolve().parent == SYSTEM_PYTHON.parent
    return is_of_system or "--enable-optimizations" in str(sysconfig.get_config_var("CONFIG_ARGS"))


def _fits(python: Path) -> bool:
    return not processes.capture([python, "-c", f"import ensurepip; {VERSION_CHECK}"]).returncode


def _list_installed() -> "Iterator[Path]":
    yield SYSTEM_PYTHON
    folders = os.get_exec_path()  # The first may be the shim of a version manager, which does not start.
    yield from map(Path, filter(None, (shutil.which(f"python{VERSION}", path=folder) for folder in folders)))
    yield _locate_own_folder() / "bin" / "python"


def _locate_own_folder() -> Path:
    """Return the folder into which conda installs Python. It is outside .venv, because that Python creates .venv."""
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "taizhang", "python")
