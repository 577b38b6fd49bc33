"""Assemble the contents of the offline bundle in a temporary folder, and pack that folder into an archive."""

import platform
import shutil
import sys
import tomllib
from pathlib import Path
from tempfile import TemporaryDirectory

from taizhang.kernel.bundle import MARK, RUNTIME
from tools.bundle import debian
from tools.bundle.archive import pack, write_checksums
from tools.bundle.commands import REPOSITORY
from tools.bundle.components import LICENCES, write_components
from tools.bundle.libraries import compile_bytecode, install_libraries
from tools.bundle.runtime import GLIBC, install_runtime

LAUNCHER = Path(__file__).with_name("launcher.sh")
DOCUMENTS = ("README*.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md", "LICENSE", "NOTICE")
RESULTS = "tools/bench/RESULTS.md"  # The documents link to it.
FOLDERS = ("deploy", "docs", "taizhang/packs")
TESTED_MACHINE = "x86_64"


def build_bundle(output: Path, *, compression: int) -> Path:
    """Build the archive in the folder `output`, and return its path."""
    debian.require_packages()
    version = tomllib.loads((REPOSITORY / "pyproject.toml").read_text("utf-8"))["project"]["version"]
    machine = platform.machine()
    if machine != TESTED_MACHINE:
        _print_message(f"The bundle has been tested only on {TESTED_MACHINE}, not on {machine}.")
    archive = output / f"taizhang-{version}-linux-{machine}.tar.gz"
    output.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="taizhang-bundle-") as folder:
        top = Path(folder, f"taizhang-{version}")
        _install_components(top)
        copy_documents(top)
        write_launcher(top, machine)
        (top / MARK).write_text(f"{version}\n", "utf-8")
        _print_message("Packing the archive …")
        write_checksums(top)
        pack(top, archive, compression=compression)
    return archive


def write_launcher(top: Path, machine: str) -> None:
    """Write the bundle's `taizhang` launcher script, and link it into the runtime's `bin` for `taizhang shell`."""
    launcher = top / "taizhang"
    launcher.write_text(LAUNCHER.read_text("utf-8").replace("@MACHINE@", machine).replace("@GLIBC@", GLIBC), "utf-8")
    launcher.chmod(0o755)
    (top / RUNTIME / "bin" / launcher.name).symlink_to(Path("..", "..", launcher.name))


def copy_documents(top: Path) -> None:
    """Copy the documentation, the deployment files and the data files of `taizhang/packs` into the bundle at `top`."""
    for pattern in DOCUMENTS:
        for document in REPOSITORY.glob(pattern):
            shutil.copy(document, top)
    for name in FOLDERS:
        source = REPOSITORY / name
        shutil.copytree(source, top / source.name, ignore=shutil.ignore_patterns("__*__*"))
    (top / RESULTS).parent.mkdir(parents=True)
    shutil.copy(REPOSITORY / RESULTS, top / RESULTS)


def _install_components(top: Path) -> None:
    _print_message("Installing Python and PostgreSQL …")
    components = install_runtime(top / RUNTIME)
    _print_message("Installing the libraries …")
    components += install_libraries(top / RUNTIME)
    components += debian.copy_fonts(top)
    components += debian.copy_locale(top)
    write_components(top, components)
    debian.copy_common_licences(top / LICENCES)
    _print_message("Compiling the bytecode …")
    compile_bytecode(top / RUNTIME)


def _print_message(message: str) -> None:
    print(message, file=sys.stderr, flush=True)
