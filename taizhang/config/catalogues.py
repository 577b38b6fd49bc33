"""Compile the message catalogues with Babel, so that GNU gettext is not needed.

Translators write simplified Chinese only, in `taizhang/locale/`. Traditional Chinese is generated from it, message by
message, and never committed; values filled into a message stay as they are (see kernel/traditional.py). A module kept
outside this repository may have its own `locale` folder, which Django finds in any app.
"""

from pathlib import Path
from typing import TYPE_CHECKING

from taizhang.config.installed_apps import PACKAGE
from taizhang.kernel.system.atomic_files import replace_file

if TYPE_CHECKING:
    from babel.messages.catalog import Catalog, Message

WRITTEN = "zh_Hans"
GENERATED = "zh_Hant"


def compile_stale(folder: Path = PACKAGE) -> list[Path]:
    """Compile each .po file whose .mo files are missing or older, and return the paths of those .po files."""
    stale = [source for source in sources(folder) if not current(source)]
    for source in stale:
        _compile(source)
    return stale


def sources(folder: Path = PACKAGE) -> list[Path]:
    """Return the paths of the hand-written .po catalogues: the main one, and those of modules."""
    return _catalogues(folder, "*/LC_MESSAGES/*.po")


def list_compiled_catalogues(folder: Path = PACKAGE) -> list[Path]:
    """Return the paths of the compiled .mo catalogues for simplified Chinese.

    An installed Taizhang has no .po files (see hatch_build.py).
    """
    return _catalogues(folder, f"{WRITTEN}/LC_MESSAGES/*.mo")


def _catalogues(folder: Path, files: str) -> list[Path]:
    return [*folder.glob(f"locale/{files}"), *folder.glob(f"modules/*/locale/{files}")]


def targets(source: Path) -> list[Path]:
    """Return the paths of the .mo files that are built from the .po file `source`.

    A simplified Chinese catalogue also produces the .mo file for traditional Chinese.
    """
    mo_file = source.with_suffix(".mo")
    language = source.parents[1]
    if language.name != WRITTEN:
        return [mo_file]
    return [mo_file, language.with_name(GENERATED) / source.parent.name / mo_file.name]


def current(source: Path) -> bool:
    """Check that every file built from a catalogue exists and is not older than it."""
    source_mtime = source.stat().st_mtime
    return all(target.exists() and target.stat().st_mtime >= source_mtime for target in targets(source))


def _compile(source: Path) -> None:
    from babel.messages.pofile import read_po

    with source.open("rb") as file:
        catalogue = read_po(file, locale=source.parents[1].name, domain=source.stem, abort_invalid=True)
    mo_file, *others = targets(source)
    _write(catalogue, mo_file)
    for target in others:
        _write(_traditional(catalogue), target)


def _traditional(catalogue: Catalog) -> Catalog:
    """Return the catalogue converted to traditional characters."""
    from babel.messages.catalog import Catalog

    traditional = Catalog(locale=GENERATED, domain=catalogue.domain)
    for message in catalogue:
        if message.id:
            traditional.add(message.id, _converted(message), context=message.context)
    return traditional


def _converted(message: Message) -> str | tuple[str, ...]:
    from taizhang.kernel.language import traditional

    if isinstance(message.string, str):
        return traditional(message.string)
    return tuple(traditional(text) for text in message.string or ())


def _write(catalogue: Catalog, target: Path) -> None:
    from babel.messages.mofile import write_mo

    target.parent.mkdir(parents=True, exist_ok=True)
    with replace_file(target) as file:
        write_mo(file, catalogue)
