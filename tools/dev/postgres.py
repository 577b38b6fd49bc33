"""Find or install a PostgreSQL server."""

import os
import re
import shutil
from pathlib import Path

from tools.dev import conda, processes, system
from tools.dev.interpreters import WITHOUT_ROOT
from tools.dev.messages import N_, Stop, translate
from tools.dev.processes import BIN, VENV

OLDEST = 15
NEWEST = 18  # The bundle ships this version, so the tests run on it.
SYSTEM = Path("/usr")
# The product searches the same folders.
SYSTEM_FOLDERS = ("lib/postgresql/*/bin", "pgsql-*/bin", "lib/postgresql[0-9]*/bin")
PACKAGES = {
    "debian": "postgresql",
    "ubuntu": "postgresql",
    "fedora": "postgresql-server postgresql-contrib",
    "suse": "postgresql-server postgresql-contrib",
    "arch": "postgresql",
}
ELSEWHERE = N_("If PostgreSQL is installed elsewhere, set TAIZHANG_PG_BIN to the folder of its programs.")


def describe_postgres() -> system.Program:
    """Return the `Program` that describes how to detect and install PostgreSQL, or a conda client that installs it."""
    name = translate("PostgreSQL {version} or later", version=OLDEST)
    return system.Program(name, _is_available, PACKAGES, (WITHOUT_ROOT, ELSEWHERE))


def get_server() -> None:
    """Install PostgreSQL from conda-forge, in the version that the offline bundle uses, unless one is configured.

    If that fails, require a PostgreSQL that is installed on the machine.
    """
    if not _is_configured() and not conda.install(VENV / "postgresql", "postgresql", NEWEST):
        system.require([describe_postgres()._replace(is_present=_is_installed)])


def get_oldest_server() -> Path:
    """Get the oldest supported PostgreSQL for the tests, and return the folder of its programs."""
    folder = VENV / "oldest-postgresql"
    if not conda.install(folder, "postgresql", OLDEST):
        message = N_("The tests of a release need micromamba, mamba or conda, to install PostgreSQL {version}.")
        raise Stop(translate(message, version=OLDEST))
    return folder / "bin"


def get_server_of_data() -> None:
    """Try to install the PostgreSQL version that created the database in the data folder."""
    mark = Path(os.environ["TAIZHANG_HOME"]) / "pg" / "PG_VERSION"
    if os.environ.get("TAIZHANG_DATABASE_URL") or not mark.exists():
        return
    major = int(mark.read_text())
    package = f"postgresql-{major}"
    if any(VENV.glob(f"postgresql*/conda-meta/{package}.*.json")) or _is_found_by_product(major):
        return
    if conda.install(VENV / package, "postgresql", major):
        return
    if "Filename:" in processes.capture(["apt-cache", "show", package]).stdout:
        system.require(system.describe_debian_packages({package: f"/usr/lib/postgresql/{major}/bin/initdb"}))


def _is_found_by_product(major: int) -> bool:
    search = f"from taizhang.config.postgres.binaries import find_binaries; find_binaries({major})"
    return not processes.capture([BIN / "python", "-c", search]).returncode


def _is_available() -> bool:
    has_own = conda.has_package(VENV / "postgresql", "postgresql")
    return _is_configured() or has_own or bool(conda.find_client()) or _is_installed()


def _is_configured() -> bool:
    return bool(os.environ.get("TAIZHANG_DATABASE_URL") or os.environ.get("TAIZHANG_PG_BIN"))


def _is_installed() -> bool:
    servers = [server for folder in SYSTEM_FOLDERS for server in SYSTEM.glob(f"{folder}/postgres")]
    return any(_read_version(server) >= OLDEST for server in (*servers, shutil.which("postgres")) if server)


def _read_version(server: "str | Path") -> int:
    number = re.search(r"\) (\d+)", processes.capture([server, "-V"]).stdout)
    return int(number[1]) if number else 0
