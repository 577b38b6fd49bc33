"""Record in an exported workbook's properties which list it came from, and read that back."""

from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

from taizhang.kernel.file_formats.archives import ArchiveError, open_archive
from taizhang.kernel.tables.limits import MOST_UNPACKED

PART = "docProps/custom.xml"  # The part that holds a workbook's custom properties.
PREFIX = "taizhang."
LARGEST = 100_000  # The most unpacked bytes of that part.
LONGEST = 255  # The most characters in a property.


@dataclass(frozen=True, slots=True)
class Origin:
    """The origin of an exported workbook.

    It names the exported list, the web page on which that data is edited, and the kind of import that accepts the file.
    """

    name: str
    page: str = ""
    taken_by: str = ""  # The kind of import, or "" if the list cannot be imported.

    def mark(self, book: Any) -> None:
        """Write this origin into the custom properties of an XlsxWriter workbook."""
        for key, value in asdict(self).items():
            if value:
                book.set_custom_property(f"{PREFIX}{key}", value[:LONGEST])


def read_origin(path: Path) -> Origin | None:
    """Return the `Origin` stored in a workbook that this system exported, or None for any other file."""
    try:
        with open_archive(path, most=MOST_UNPACKED) as packed:
            if PART not in packed.sizes or packed.sizes[PART] > LARGEST:
                return None
            tree = ElementTree.fromstring(packed.read(PART))  # noqa: S314  # expat limits what entities unfold to
    except ArchiveError, ElementTree.ParseError:
        return None  # The damage is reported later, when the sheets are read.
    properties = {
        element.get("name", "").removeprefix(PREFIX): "".join(element.itertext())
        for element in tree
        if _is_ours(element)
    }
    return (
        Origin(properties["name"], properties.get("page", ""), properties.get("taken_by", ""))
        if "name" in properties
        else None
    )


def _is_ours(element: ElementTree.Element) -> bool:
    return element.get("name", "").startswith(PREFIX)
