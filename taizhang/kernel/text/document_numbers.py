"""Read the number of a document or of a bulletin as people type it, and write it as GB/T 9704-2012 does."""

import re
import unicodedata
from dataclasses import dataclass

from taizhang.kernel.text.characters import strip_hidden_characters

LONGEST_NUMBER = 60  # The most characters that may be typed.
_SERIAL = r"第?0*(?P<serial>[1-9][0-9]{0,3})"
_YEAR = r"[〔\[(【〖{<〈《](?P<year>(?:19|20)[0-9]{2})年?[〕\])】〗}>〉》]"
_DOCUMENT_NUMBER = re.compile(rf"(?:(?P<series>[^\W\d_]{{1,20}})?{_YEAR})?{_SERIAL}号?")
_ISSUE_NUMBER = re.compile(rf"{_SERIAL}期?(?:\(?总第?0*(?P<total>[1-9][0-9]{{0,4}})期?\)?)?")


@dataclass(frozen=True, slots=True)
class DocumentNumber:
    """A document number (发文字号): the issuer's series, the year and the serial. Missing parts are "" or 0."""

    series: str
    year: int
    serial: int

    def __str__(self) -> str:
        """Format the number with hexagonal brackets, and without 第 or leading zeros (GB/T 9704-2012, 7.2.5)."""
        return f"{self.series}〔{self.year}〕{self.serial}号"


@dataclass(frozen=True, slots=True)
class IssueNumber:
    """A bulletin's issue number (期号): its serial in the year, and optionally its `total` among all issues."""

    serial: int
    total: int = 0

    def __str__(self) -> str:
        return f"第{self.serial}期" + (f"（总第{self.total}期）" if self.total else "")


def read_document_number(text: str) -> DocumentNumber | None:
    """Parse a document number such as 二七发〔2018〕20号, or return None.

    Any brackets are accepted. The series, or both series and year, may be missing.
    """
    match = _DOCUMENT_NUMBER.fullmatch(_simplify(text))
    return DocumentNumber(match["series"] or "", int(match["year"] or 0), int(match["serial"])) if match else None


def read_issue_number(text: str) -> IssueNumber | None:
    """Parse a bulletin's issue number, such as 5, 第5期 or 第5期（总第65期）, or return None."""
    match = _ISSUE_NUMBER.fullmatch(_simplify(text))
    return IssueNumber(int(match["serial"]), int(match["total"] or 0)) if match else None


def write_example(year: int) -> str:
    """Return an example document number for `year` that belongs to no office."""
    return str(DocumentNumber("××发", year, 20))


def _simplify(text: str) -> str:
    """Convert a text to half width and remove spaces, except between digits, where one may separate two numbers."""
    plain = " ".join(unicodedata.normalize("NFKC", strip_hidden_characters(text)).split())
    return re.sub(r"(?<![0-9]) | (?![0-9])", "", plain)
