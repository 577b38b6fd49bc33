"""Say in the properties of a workbook which list of this system it is, and read that again."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

from taizhang.kernel.file_formats.archives import ArchiveError, open_archive
from taizhang.kernel.tables.limits import MOST_UNPACKED

PART = "docProps/custom.xml"  # where a workbook keeps the properties that programs give it
PREFIX = "taizhang."
LARGEST = 100_000  # bytes of that part, unpacked
LONGEST = 255  # characters of a property


@dataclass(frozen=True, slots=True)
class Origin:
    """A list that was exported: its name, the page that changes its facts, and the import that takes it back."""

    name: str
    page: str = ""
    taken_by: str = ""  # the kind of import; empty for a list that none takes

    def mark(self, book: Any) -> None:
        """Write it into a workbook of XlsxWriter."""
        for key, value in asdict(self).items():
            if value:
                book.set_custom_property(f"{PREFIX}{key}", value[:LONGEST])


def read_origin(path: Path) -> Origin | None:
    """Return which list a workbook is; None for any other file."""
    try:
        with open_archive(path, most=MOST_UNPACKED) as packed:
            if PART not in packed.sizes or packed.sizes[PART] > LARGEST:
                return None
            tree = ElementTree.fromstring(packed.read(PART))  # noqa: S314  # expat limits what entities unfold to
    except (ArchiveError, ElementTree.ParseError):
        return None  # reading its sheets says what is wrong with it
    said = {one.get("name", "").removeprefix(PREFIX): "".join(one.itertext()) for one in tree if _is_ours(one)}
    return Origin(said["name"], said.get("page", ""), said.get("taken_by", "")) if "name" in said else None


def _is_ours(element: ElementTree.Element) -> bool:
    return element.get("name", "").startswith(PREFIX)
