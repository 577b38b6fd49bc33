"""Read the number of a document or of a bulletin as people type it, and write it as GB/T 9704-2012 does."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass

from taizhang.kernel.text.characters import strip_hidden_characters

LONGEST_NUMBER = 60  # characters that may be typed
_SERIAL = r"第?0*(?P<serial>[1-9][0-9]{0,3})"
_YEAR = r"[〔\[(【〖{<〈《](?P<year>(?:19|20)[0-9]{2})年?[〕\])】〗}>〉》]"
_DOCUMENT_NUMBER = re.compile(rf"(?:(?P<series>[^\W\d_]{{1,20}})?{_YEAR})?{_SERIAL}号?")
_ISSUE_NUMBER = re.compile(rf"{_SERIAL}期?(?:\(?总第?0*(?P<total>[1-9][0-9]{{0,4}})期?\)?)?")


@dataclass(frozen=True, slots=True)
class DocumentNumber:
    """A 发文字号: the issuer's series, the year and the serial. An incomplete one has no series or year."""

    series: str
    year: int
    serial: int

    def __str__(self) -> str:
        """Write it with hexagonal brackets, and without 第 or leading zeros (7.2.5)."""
        return f"{self.series}〔{self.year}〕{self.serial}号"


@dataclass(frozen=True, slots=True)
class IssueNumber:
    """The 期号 of a bulletin: its place in the year, and among all issues if the office counts that too."""

    serial: int
    total: int = 0

    def __str__(self) -> str:
        return f"第{self.serial}期" + (f"（总第{self.total}期）" if self.total else "")


def read_document_number(text: str) -> DocumentNumber | None:
    """Read 二七发〔2018〕20号 with any brackets and digits; its series, or its series and year, may be missing."""
    match = _DOCUMENT_NUMBER.fullmatch(_simplify(text))
    return DocumentNumber(match["series"] or "", int(match["year"] or 0), int(match["serial"])) if match else None


def read_issue_number(text: str) -> IssueNumber | None:
    """Read 5, 第5期 or 第5期（总第65期）."""
    match = _ISSUE_NUMBER.fullmatch(_simplify(text))
    return IssueNumber(int(match["serial"]), int(match["total"] or 0)) if match else None


def write_example(year: int) -> str:
    """Return a document number that shows the form, and belongs to no office."""
    return str(DocumentNumber("××发", year, 20))


def _simplify(text: str) -> str:
    """Return a text in half width and without spaces; a space between digits stays, since it may part two numbers."""
    plain = " ".join(unicodedata.normalize("NFKC", strip_hidden_characters(text)).split())
    return re.sub(r"(?<![0-9]) | (?![0-9])", "", plain)
