"""Open the parts of a Word file (ECMA-376, part 2), and read the settings of their elements."""

import posixpath
import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from lxml import etree

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.file_formats.archives import Archive, ArchiveError, OversizedArchive, open_archive

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
VALUE = f"{W}val"
MOST_UNPACKED = 100 * 1024 * 1024  # In bytes. It includes the pictures, although they are never unpacked.
MOST_SETTINGS = 600_000  # The most tags in a part that is parsed whole, such as the styles or the numbering.
INTEGER = re.compile(r"-?[0-9]{1,30}")
PARSER_OPTIONS = {"resolve_entities": False, "remove_comments": True, "remove_pis": True}

Element = Any  # lxml has no type annotations.


class Package:
    """An opened Word file, which gives access to its main XML document and related XML files, such as styles."""

    def __init__(self, archive: Archive, most_tags: int) -> None:
        self._archive = archive
        self.main = self._find_related("", "officeDocument") or "word/document.xml"
        if self.main not in archive.sizes:
            raise _no_word_error()
        self._require_few_tags(self.main, most_tags)

    def read_part(self, kind: str) -> Element:
        """Return the root of the part “styles” or “numbering”; an empty element if the file has no such part."""
        return self._parse(self._find_related(self.main, kind))

    def read_body(self) -> Iterator[Element]:
        """Stream the top-level XML elements of the document's body, freeing each after it is yielded."""
        parser = etree.XMLPullParser(("start",), tag=f"{W}body", **PARSER_OPTIONS)
        body = None
        for chunk in self._archive.read_chunks(self.main):
            parser.feed(chunk)
            for _event, element in parser.read_events():
                body = element if body is None else body
            if body is not None:
                yield from body[:-1]  # The last element may still be incomplete.
                del body[:-1]
        parser.close()
        if body is None:
            raise _no_word_error()
        yield from body

    def _find_related(self, source: str, kind: str) -> str:
        """Return the name of the part to which the part `source` has a relationship of `kind`, or ""."""
        folder, name = posixpath.split(source)
        for relation in self._parse(posixpath.join(folder, "_rels", f"{name}.rels")):
            if relation.get("Type", "").endswith(f"/{kind}"):
                return posixpath.normpath(posixpath.join("/", folder, relation.get("Target", ""))).lstrip("/")
        return ""

    def _parse(self, name: str) -> Element:
        if name not in self._archive.sizes:
            return etree.Element("missing")
        self._require_few_tags(name, MOST_SETTINGS)
        return etree.fromstring(self._archive.read(name), etree.XMLParser(**PARSER_OPTIONS))

    def _require_few_tags(self, name: str, most: int) -> None:
        if sum(chunk.count(b"<") for chunk in self._archive.read_chunks(name)) > most:
            raise OversizedArchive


@contextmanager
def open_package(content: bytes, most_tags: int) -> Iterator[Package]:
    """Open a Word file; refuse files not written by Word, and small ones that unpack into huge ones."""
    try:
        with open_archive(content, most=MOST_UNPACKED) as archive:
            yield Package(archive, most_tags)
    except OversizedArchive as error:
        raise _oversized_error() from error
    except etree.XMLSyntaxError as error:
        raise _oversized_error() if error.code == etree.ErrorTypes.ERR_NO_MEMORY else _no_word_error() from error
    except ArchiveError as error:
        raise _no_word_error() from error


def find_child(parent: Element, name: str) -> Element:
    """Return the first child element called `name` in Word's namespace, or None if it or `parent` is missing."""
    return None if parent is None else next(parent.iterchildren(W + name), None)


def read_setting(parent: Element, name: str) -> str | None:
    """Return the value of a child such as <w:numFmt w:val="decimal"/>; None if there is no such child."""
    child = find_child(parent, name)
    return None if child is None else str(child.get(VALUE, ""))


def read_integer(text: str | None) -> int | None:
    """Parse an XML attribute as an integer, or return None if it is missing or invalid."""
    return int(text) if text and INTEGER.fullmatch(text) else None


def _oversized_error() -> Refused:
    return Refused(
        N_("When unpacked, this Word document is too large to read."),
        N_("Copy the text into a new document without pictures and upload it."),
        code="templates.no-word",
    )


def _no_word_error() -> Refused:
    return Refused(
        N_("This file is not a Word document (.docx)."),
        N_("Save it as .docx and upload it again."),
        code="templates.no-word",
    )
