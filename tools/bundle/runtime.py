"""Install Python and PostgreSQL from conda-forge so that they run in any folder without being changed."""

import json
import re
import shutil
from dataclasses import replace
from pathlib import Path
from typing import Any

import yaml

from taizhang.kernel.bundle import TIME_ZONE_LINK
from tools.bundle.commands import BuildError, run
from tools.bundle.components import Component, list_files

GLIBC = "2.28"
PYTHON = "3.14"
PACKAGES = (f"python={PYTHON}", "postgresql=18", "libstdcxx", "keyutils", "libxcrypt1", "ca-certificates", "tzdata")
STANDARD_LIBRARY = Path("lib", f"python{PYTHON}")
# The programs find their libraries and data relative to themselves. Their few absolute paths get this prefix instead
# of the temporary folder of the build, which any account of the target could create.
PREFIX = "/opt/taizhang/runtime"
SERVER_PROGRAMS = ("postgres", "initdb")
TIME_ZONE_PATH = re.compile(rb"/[\w./-]+/share/zoneinfo\0")
# `taizhang shell` puts these on the PATH, where other programs of the packages would hide those of the system.
PROGRAMS = (
    *("python", "python3", f"python{PYTHON}", "postgres", "initdb", "psql", "pg_*"),
    *("createdb", "createuser", "dropdb", "dropuser", "reindexdb", "vacuumdb"),
)
UNUSED = (
    *("conda-meta", "etc", "include", "man", "sbin", "compiler_compat", "*-conda*-linux-gnu"),
    *(
        "share/doc",
        "share/licenses",
        "share/gtk-doc",
        "share/info",
        "share/locale",
        "share/man",
        "share/terminfo",
        "lib/terminfo",
    ),
    *("lib/*.a", "lib/cmake", "lib/pkgconfig", "lib/pgxs", "lib/bitcode", "lib/libpython*"),
    *("lib/libtcl*", "lib/libtk*", "lib/tcl*", "lib/tk*", "lib/itcl*", "lib/tdbc*", "lib/thread*", "lib/sqlite3*"),
    *(f"{STANDARD_LIBRARY}/{name}" for name in ("config-*", "idlelib", "test", "tkinter")),
    *(f"{STANDARD_LIBRARY}/{name}" for name in ("turtle*", "lib-dynload/_tkinter*", "site-packages/*")),
    "**/__pycache__",
)

Record = dict[str, Any]  # The entry of an installed package in conda-meta.


def install_runtime(runtime: Path) -> list[Component]:
    """Install Python and PostgreSQL into `runtime`, remove unused files, and return the remaining components."""
    run(
        *("micromamba", "create", "--yes", "--quiet", "--no-pyc", "--prefix", runtime, "--relocate-prefix", PREFIX),
        *("--override-channels", "--channel", "conda-forge", *PACKAGES),
        CONDA_OVERRIDE_GLIBC=GLIBC,
    )
    records = [json.loads(path.read_text("utf-8")) for path in runtime.glob("conda-meta/*.json")]
    _remove_unused(runtime)
    [postgresql] = (record for record in records if record["name"] == "postgresql")
    for name in SERVER_PROGRAMS:
        _install_relocatable(Path(postgresql["extracted_package_dir"], "bin", name), runtime / "bin" / name)
    return [_describe_package(record) for record in records if _has_files(record, runtime)]


def _remove_unused(runtime: Path) -> None:
    programs = {path for pattern in PROGRAMS for path in runtime.glob(f"bin/{pattern}")}
    unused = {path for pattern in ("bin/*", *UNUSED) for path in runtime.glob(pattern)} - programs
    for path in sorted(unused):
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)


def _install_relocatable(original: Path, program: Path) -> None:
    """Install a PostgreSQL executable, changing only its time zone path to a relative one.

    The executable finds its other files relative to its own location. That works only while the installation prefix
    inside it keeps the length that it was compiled with.
    """
    relative = f"../{TIME_ZONE_LINK}".encode()
    content, count = TIME_ZONE_PATH.subn(lambda path: relative.ljust(len(path[0]), b"\0"), original.read_bytes())
    if not count:
        raise BuildError(f"{original} contains no path of time zones, so the bundle cannot supply them.")
    program.unlink()  # It may be a hard link into micromamba's cache.
    program.write_bytes(content)
    program.chmod(0o755)


def _has_files(record: Record, runtime: Path) -> bool:
    return any((runtime / name).is_file() for name in record["files"])


def _describe_package(record: Record) -> Component:
    folder = Path(record["extracted_package_dir"])
    about = json.loads((folder / "info" / "about.json").read_text("utf-8"))
    recipe = folder / "info" / "recipe"
    component = Component(
        name=record["name"],
        version=record["version"],
        licence=record["license"],
        origin="conda-forge",
        source=about.get("dev_url") or about.get("home") or about.get("extra", {}).get("remote_url", ""),
        licence_files=list_files(folder / "info" / "licenses") | list_files(folder / "share" / "licenses"),
    )
    if "GPL" not in component.licence:
        return component
    # The patches and the build scripts are a part of the corresponding source.
    files = {f"recipe/{name}": path for name, path in list_files(recipe).items()}
    return replace(component, licence_files={**component.licence_files, **files}, exact_source=read_source(recipe))


def read_source(recipe: Path) -> str:
    """Return the URL of the first source archive in a package's conda-build or rattler-build recipe."""
    rendered = recipe / "rendered_recipe.yaml"
    content = yaml.safe_load((rendered if rendered.exists() else recipe / "meta.yaml").read_text("utf-8"))
    source = _get_first(content.get("recipe", content).get("source") or {})
    if "url" not in source:
        raise BuildError(f"The recipe in {recipe} names no archive of its source.")
    return str(_get_first(source["url"]))


def _get_first(value: Any) -> Any:
    return value[0] if isinstance(value, list) else value
