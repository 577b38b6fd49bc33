"""Find out whether the static files in the data folder are complete and belong to this version."""

import hashlib
import json
from collections.abc import Iterator
from importlib.metadata import version
from pathlib import Path

from taizhang.config.installed_apps import PACKAGE

STAMP = "static.sha256"
MANIFEST = Path("static", "staticfiles.json")
ASSETS = PACKAGE / "web" / "ui" / "assets.py"  # It decides the content of the generated files.


def collected_static_state(folder: Path) -> str | None:
    """Return the hash of the static files that were last collected into the data folder.

    Return None if no hash is stored, and "" if some of the files are missing.
    """
    if not (folder / STAMP).exists():
        return None
    return (folder / STAMP).read_text() if _is_complete(folder / MANIFEST) else ""


def current_static_state() -> str:
    """Return a hash of our static files and the versions of libraries that add some.

    It does not depend on where or when Taizhang was installed. Otherwise each machine that starts would delete and
    collect the files that the others are serving.
    """
    digest = hashlib.sha256(version("Django").encode() + version("django-htmx").encode())
    for path in (ASSETS, *_list_sources()):
        digest.update(f"{path.relative_to(PACKAGE)}\n".encode() + path.read_bytes())
    return digest.hexdigest()


def _is_complete(manifest: Path) -> bool:
    try:
        names = json.loads(manifest.read_bytes())["paths"].values()
    except FileNotFoundError, KeyError, ValueError:
        return False
    return bool(names) and all((manifest.parent / name).exists() for name in names)


def _list_sources() -> Iterator[Path]:
    return (path for path in sorted(PACKAGE.glob("**/static/**/*")) if path.is_file())
