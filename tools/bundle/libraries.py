"""Install Taizhang and the wheels of its lock file into the runtime."""

import os
import platform
import re
import shutil
import sys
import tomllib
from collections.abc import Iterator
from importlib.metadata import Distribution, PackageMetadata, distributions
from pathlib import Path
from tempfile import TemporaryDirectory

from tools.bundle.commands import run
from tools.bundle.components import Component
from tools.bundle.copyleft import describe_iconv, name_source_distribution, replace_libraries
from tools.bundle.runtime import GLIBC, STANDARD_LIBRARY

SITE_PACKAGES = STANDARD_LIBRARY / "site-packages"
INSTALLER = STANDARD_LIBRARY / "ensurepip"
OLDEST_MANYLINUX = 17  # The minor version of glibc in manylinux2014.
LICENCE_FILE = re.compile(r"licen[cs]e|copying|notice", re.IGNORECASE)
# The preferred label comes first.
SOURCE_LABELS = ("source", "source code", "repository", "code", "github", "homepage")
LONGEST_LICENCE_NAME = 100  # Some packages put the whole text into the field for the name.
# The libraries of these wheels search only their own folder and the system's, not the runtime's.
ISOLATED_WHEELS = ("pyarrow",)
SYSTEM_LIBRARIES = ("libstdc++.so.6", "libgcc_s.so.1")
PYTHON_2_MODULES = ("olefile/olefile2.py",)  # They are never imported, and cannot be compiled.
UNUSED_FILES = "pyarrow/*flight*"  # Arrow's network protocol, which would add 31 MB.
UNUSED_FOLDERS = ("django/contrib/admin*/locale", "django/contrib/gis", "numpy/**/tests")


def install_libraries(runtime: Path) -> list[Component]:
    """Install Taizhang and its dependencies into `runtime`, and return a `Component` for each installed package.

    The result also covers the third-party code that is included in lxml and in Taizhang itself.
    """
    target = runtime / SITE_PACKAGES
    _install(runtime, "--require-hashes", "--requirement", "requirements/base.txt")
    shutil.rmtree(target / "bin")  # These scripts name the folder of the build.
    with TemporaryDirectory() as folder:
        run(sys.executable, "-m", "hatchling", "build", "--target", "wheel", "--directory", folder)
        _install(runtime, "--no-index", *Path(folder).glob("*.whl"))
    shutil.rmtree(target / "bin")
    for unused in [path for pattern in UNUSED_FOLDERS for path in target.glob(pattern)]:
        shutil.rmtree(unused)
    for record in target.glob("*.dist-info/direct_url.json"):  # This file names the folder of the build too.
        record.unlink()
    shutil.rmtree(runtime / INSTALLER)
    for module in PYTHON_2_MODULES:
        (target / module).unlink()
    for file in target.glob(UNUSED_FILES):
        file.unlink()
    for wheel in ISOLATED_WHEELS:
        for name in SYSTEM_LIBRARIES:
            (target / wheel / name).symlink_to(os.path.relpath(runtime / "lib" / name, target / wheel))
    replace_libraries(target, runtime / "lib")
    wheels = [_describe_wheel(wheel) for wheel in distributions(path=[str(target)])]
    return [*wheels, describe_iconv(runtime / "bin" / "python", wheels), *_list_vendored(target / "taizhang")]


def compile_bytecode(runtime: Path) -> None:
    """Compile all Python modules in advance, because the account that runs the bundle may be unable to write to it.

    The bytecode is validated by a hash of its source, so it stays valid when copying the bundle changes file times.
    """
    run(
        *(runtime / "bin" / "python", "-I", "-B", "-m", "compileall", "-q", "-f", "-j", "0", "-s", runtime),
        *("--invalidation-mode", "checked-hash", runtime / STANDARD_LIBRARY),
    )


def _install(runtime: Path, *arguments: str | Path) -> None:
    """Run `pip install` with the runtime's Python, whose version decides which lines of the lock file apply.

    The runtime's own pip is used, because this machine's pip may be too old for that Python.
    """
    [wheel] = (runtime / INSTALLER).glob("_bundled/pip-*.whl")
    run(
        *(runtime / "bin" / "python", "-I", "-B", wheel / "pip", "install", "--quiet", "--no-deps"),
        *("--no-compile", "--only-binary", ":all:", "--target", runtime / SITE_PACKAGES),
        *(f"--platform={tag}" for tag in list_platform_tags(platform.machine())),
        *arguments,
    )


def list_platform_tags(machine: str) -> list[str]:
    """Return the wheel platform tags that the oldest supported glibc can run.

    All of them are listed, because pip does not infer older manylinux tags from a newer one.
    """
    newest = int(GLIBC.removeprefix("2."))
    tags = [f"manylinux_2_{minor}_{machine}" for minor in range(newest, OLDEST_MANYLINUX - 1, -1)]
    return [*tags, f"manylinux2014_{machine}"]


def _describe_wheel(wheel: Distribution) -> Component:
    files = [file for file in wheel.files or () if file.parts[0].endswith(".dist-info")]
    licences = {"/".join(file.parts[1:]): Path(file.locate()) for file in files}
    licence = _read_licence(wheel.metadata)
    return Component(
        name=wheel.name,
        version=wheel.version,
        licence=licence,
        origin="Taizhang" if wheel.name == "taizhang" else "PyPI",
        source=_read_source(wheel.metadata),
        licence_files={
            name.removeprefix("licenses/"): path for name, path in licences.items() if LICENCE_FILE.search(name)
        },
        exact_source=name_source_distribution(wheel.name, wheel.version) if "GPL" in licence else "",
    )


def _read_licence(metadata: PackageMetadata) -> str:
    """Return the name of a wheel's licence from License-Expression, else License, else its classifiers."""
    for name in (*metadata.get_all("License-Expression", []), *metadata.get_all("License", [])):
        if name and len(name) <= LONGEST_LICENCE_NAME and "\n" not in name:
            return str(name)
    classifiers = [line for line in metadata.get_all("Classifier", []) if line.startswith("License ::")]
    return "; ".join(line.split(" :: ")[-1] for line in classifiers)


def _read_source(metadata: PackageMetadata) -> str:
    lines = (line.partition(",") for line in metadata.get_all("Project-URL", []))
    addresses = {label.lower(): address.strip() for label, _comma, address in lines}
    preferred = [addresses[label] for label in SOURCE_LABELS if label in addresses]
    return str(next(iter([*preferred, *metadata.get_all("Home-page", []), *addresses.values()]), ""))


def _list_vendored(package: Path) -> Iterator[Component]:
    for record in package.rglob("VENDORED.toml"):
        files = {file["package"]: file for file in tomllib.loads(record.read_text("utf-8"))["file"]}
        for name, file in files.items():
            text = record.parent / file["licence_text"]
            source = str(record.relative_to(package.parent))  # It says where each file comes from.
            yield Component(name, file["version"], file["licence"], "Taizhang", source, {text.name: text})
