"""Create .venv, and install the locked libraries into it."""

import hashlib
import os
import re
import shutil
import sys
import sysconfig
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tools.dev import postgres, processes
from tools.dev.messages import Stop, say, translate
from tools.dev.processes import BIN, ROOT, VENV

LARGE = ("babel", "cryptography", "django=", "lxml", "numpy", "pillow", "playwright", "pyarrow", "typst")
INSTALL_PROJECT = ("install", "--no-deps", "--no-build-isolation", "-e", str(ROOT))
OWN_INDEX = re.compile(r"\.(index-url|no-index|proxy)=")  # This matches the output of "pip config list".
UV_INDEX_VARIABLES = ("UV_DEFAULT_INDEX", "UV_INDEX", "UV_INDEX_URL")
# This matches the content of a uv.toml.
UV_INDEX = re.compile(r"^\s*(\[\[index]]|(index|index-url|no-index)\s*=)", re.MULTILINE)
LOCKS = {  # The sources of each lock file. Spark's follows the one by which it is constrained.
    "base": "pyproject.toml --group build",
    "dev": "pyproject.toml --group dev",
    "installer": "--group installer",
    "spark": "--group spark -c requirements/dev.txt --no-emit-package numpy --no-emit-package pyarrow",
}
LOCK_OPTIONS = ("--quiet", "--universal", "--generate-hashes", "--no-header", "--no-annotate")
UV_SYSTEM_SETTINGS = Path("/etc/uv/uv.toml")


def install(lock: str) -> None:
    """Install the libraries of requirements/<lock>.txt and a PostgreSQL, unless they are installed already."""
    os.environ.setdefault("TAIZHANG_HOME", str(ROOT / "var"))
    os.environ["PATH"] = f"{BIN}{os.pathsep}{os.environ['PATH']}"
    os.environ["VIRTUAL_ENV"] = str(VENV)
    if has_libraries(lock):
        postgres.get_server()
    else:
        make_venv()
        with ThreadPoolExecutor() as pool:
            database = pool.submit(postgres.get_server)
            start = time.monotonic()
            get_libraries(lock)
            say("The libraries were installed in {seconds:.1f} s.", seconds=time.monotonic() - start)
            database.result()
    postgres.get_server_of_data()


def cache_bytecode() -> None:
    """Replace PYTHONDONTWRITEBYTECODE, if it is set, with a bytecode cache in .venv. This saves seconds per process."""
    if os.environ.pop("PYTHONDONTWRITEBYTECODE", None):
        os.environ.setdefault("PYTHONPYCACHEPREFIX", str(VENV / "bytecode"))


def has_libraries(lock: str) -> bool:
    """Check whether .venv already has the libraries of requirements/<lock>.txt."""
    stamp = VENV / f"{lock}.sha256"
    return stamp.exists() and stamp.read_text() == lock_state(lock)


def get_libraries(lock: str) -> None:
    """Install the libraries of requirements/<lock>.txt and the project into .venv."""
    for file in VENV.glob("*.sha256"):
        file.unlink()
    say("Installing the libraries into .venv ...")
    get_pip()
    locked = ROOT / "requirements" / f"{lock}.txt"
    if not install_with_own_uv(locked):
        install_lock(locked)
        pip(*INSTALL_PROJECT)
    if lock == "dev":  # The dev lock includes all of base.
        (VENV / "base.sha256").write_text(lock_state("base"))
    (VENV / f"{lock}.sha256").write_text(lock_state(lock))


def install_with_own_uv(lock: Path) -> bool:
    """Install `lock` and the project with a downloaded uv, which is faster than pip, and return whether that worked."""
    own_pip: list[str | Path] = [BIN / "python", "-m", "pip"]
    if shutil.which("uv") or needs_pip():
        return False
    folder = VENV / "installer"
    words = ("install", "--no-compile", "--no-deps", "--require-hashes", "-r")
    commands: list[list[str | Path]] = [
        [*own_pip, *words, ROOT / "requirements" / "installer.txt", "--upgrade", "--target", folder],
        [folder / "bin" / "uv", "pip", *words, lock],
        [folder / "bin" / "uv", "pip", *INSTALL_PROJECT],
    ]
    return all(processes.capture(command).returncode == 0 for command in commands)


def needs_pip() -> bool:
    """Check whether pip must be used instead of uv, because only pip is configured with a mirror or proxy."""
    user_settings = Path(os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config", "uv", "uv.toml")
    named = os.environ.get("UV_CONFIG_FILE")
    files = [Path(named)] if named else [user_settings, UV_SYSTEM_SETTINGS]
    is_in_file = any(file.is_file() and UV_INDEX.search(file.read_text("utf-8")) for file in files)
    if is_in_file or any(map(os.environ.get, UV_INDEX_VARIABLES)):
        return False
    return bool(OWN_INDEX.search(processes.capture([BIN / "python", "-m", "pip", "config", "list"]).stdout))


def find_uv() -> str | None:
    """Return the installed uv, unless pip must be used."""
    uv = shutil.which("uv")
    return uv if uv and not needs_pip() else None


def install_lock(lock: Path) -> None:
    """Install the packages of a lock file. Without uv, two pip processes share the work, since each uses one core."""
    parts = [lock]
    if not find_uv():
        packages = re.split(r"^(?=\w)", lock.read_text(), flags=re.MULTILINE)
        large = [package for package in packages if package.startswith(LARGE)]
        parts = [VENV / "large.txt", VENV / "small.txt"]
        parts[0].write_text("".join(large))
        parts[1].write_text("".join(package for package in packages if package not in large))
    words = ("install", "--no-compile", "--no-deps", "--require-hashes", "-r")
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda part: pip(*words, str(part)), parts))


def lock_state(lock: str) -> str:
    """Return a hash of the lock file, pyproject.toml, the Python version and the project's path.

    If the hash changes, the libraries must be installed again.
    """
    digest = hashlib.sha256(f"{sys.version}\n{ROOT}\n".encode())
    for name in (f"requirements/{lock}.txt", "pyproject.toml"):
        digest.update((ROOT / name).read_bytes())
    return digest.hexdigest()


def make_venv() -> None:
    """Create .venv, unless a complete one already exists for the running interpreter."""
    same = (BIN / "python").resolve() == Path(sys.executable).resolve()
    if same and (BIN / "pip").exists():  # pip is installed last, so without it the creation was interrupted.
        return
    if processes.call(sys.executable, "-m", "venv", "--clear", "--without-pip", VENV):
        raise Stop(translate("Python could not create .venv; the lines above say why."))


def get_pip() -> None:
    """Install pip into .venv. This is separate from `make_venv`, so that PostgreSQL can be fetched meanwhile."""
    if (BIN / "pip").exists():
        return
    if wheel := find_pip_wheel():
        unpack_pip(wheel)
    elif processes.call(BIN / "python", "-Im", "ensurepip", "--default-pip"):
        raise Stop(translate("Python could not create .venv; the lines above say why."))


def find_site_packages() -> Path:
    """Return the folder of the libraries in .venv."""
    return Path(sysconfig.get_path("purelib", "venv", {"base": VENV}))


def find_pip_wheel() -> Path | None:
    """Return the pip wheel that ensurepip would install, preferring the Linux distribution's wheel to Python's own."""
    folders = [sysconfig.get_config_var("WHEEL_PKG_DIR"), Path(sysconfig.get_path("stdlib"), "ensurepip", "_bundled")]
    wheels = (max(Path(folder).glob("pip-*.whl"), default=None) for folder in folders if folder)
    return next(filter(None, wheels), None)


def unpack_pip(wheel: Path) -> None:
    """Install pip into .venv by unpacking its wheel.

    This takes a third of the time of ensurepip, which compiles all of pip and setuptools.
    """
    shutil.unpack_archive(wheel, find_site_packages(), "zip")
    # With -I, pip stores the bytecode that it needs.
    processes.capture([BIN / "python", "-Im", "pip", "install", "--help"])
    (BIN / "pip").write_text('#!/bin/sh\nexec "$(dirname "$0")/python" -m pip "$@"\n')
    (BIN / "pip").chmod(0o755)


def pip(*words: str) -> None:
    """Run a pip command, with uv if that can be used. Raise `Stop` if it fails."""
    uv = find_uv()
    quiet = [uv, "pip", words[0], "-q"] if uv else [BIN / "python", "-m", "pip", words[0], "-q"]
    if processes.call(*quiet, *words[1:], env={"PIP_DISABLE_PIP_VERSION_CHECK": "1"}):
        raise Stop(translate("The libraries could not be installed; the lines above say why."))


def write_locks(options: list[str]) -> int:
    """Write the lock files in requirements/ with uv, which gets `options` too, and return its exit code."""
    uv = shutil.which("uv")
    if not uv:
        raise Stop(translate("Only uv can write the lock files. Install it, for example:  pipx install uv"))
    for name, sources in LOCKS.items():
        output = f"--output-file=requirements/{name}.txt"
        if failure := processes.call(uv, "pip", "compile", *sources.split(), *LOCK_OPTIONS, output, *options):
            return failure
    return 0


def get_spark() -> Path:
    """Install PySpark into a folder of its own, so that no other test finds it, and return that folder."""
    folder = VENV / "spark"
    stamp = folder / "spark.sha256"
    if not stamp.exists() or stamp.read_text() != lock_state("spark"):
        say("Installing {names} ...", names="PySpark")
        shutil.rmtree(folder, ignore_errors=True)
        pip("install", "--target", str(folder), "--no-deps", "--require-hashes", "-r", "requirements/spark.txt")
        stamp.write_text(lock_state("spark"))
    return folder
