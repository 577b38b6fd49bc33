"""Measure the files of a document against GB/T 9704-2012."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from io import BytesIO
from itertools import pairwise
from statistics import median
from typing import Any

from taizhang.domain.reports.typesetting import page
from taizhang.kernel.errors import N_

# How far a position may differ, in millimetres or points, to allow for the white space around a character.
TOLERANCE = 0.6
BODY_CHARACTERS = 10  # A line of at least this many characters counts as body text, not as a number or a heading.


@dataclass(frozen=True, slots=True)
class Measurement:
    """One layout requirement of GB/T 9704-2012, with the measured and the required value."""

    what: str  # An English label, translated when it is shown.
    measured: float | str
    wanted: float | str
    within: float = 0.0
    at_most: bool = False

    @property
    def holds(self) -> bool:
        """Whether the measured value meets the requirement."""
        if isinstance(self.measured, str) or isinstance(self.wanted, str):
            return self.measured == self.wanted
        if self.at_most:
            return self.measured <= self.wanted
        return abs(self.measured - self.wanted) <= self.within


@dataclass(frozen=True, slots=True)
class PlacedCharacter:
    """A character on a PDF page, with its position from the left and the top and its size, all in points."""

    text: str
    left: float
    foot: float
    right: float
    size: float


def measure_pdf(file: bytes) -> list[Measurement]:
    """Measure the margins, line spacing, font size and lines per page of a PDF against GB/T 9704-2012."""
    lines = [line for leaf in _pages(file) for line in _lines(leaf)]
    text = [line for line in lines if len(line.signs) >= BODY_CHARACTERS and line.size == page.BODY]
    if not text:
        return []
    steps = Counter(round(below.foot - above.foot, 1) for above, below in pairwise(text))
    fullest = max(Counter(line.leaf for line in text).values())
    left = min(line.signs[0].left for line in text)
    # Punctuation may hang into the margin, so it is ignored.
    right = max(line.signs[-1].right for line in text if line.signs[-1].text.isalnum())
    return [
        Measurement(N_("left margin, mm"), round(left * page.POINT, 1), page.LEFT, TOLERANCE),
        Measurement(N_("right margin, mm"), round(page.WIDTH - right * page.POINT, 1), page.RIGHT, TOLERANCE),
        Measurement(N_("line spacing, pt"), steps.most_common(1)[0][0] if steps else page.PITCH, page.PITCH, 0.1),
        Measurement(N_("text size, pt"), median(line.size for line in text), page.BODY, 0.05),
        Measurement(N_("lines on the fullest page"), fullest, page.LINES, at_most=True),
    ]


@dataclass(frozen=True, slots=True)
class TextLine:
    """The characters on one baseline of a PDF page."""

    leaf: int
    foot: float
    signs: list[PlacedCharacter]

    @property
    def size(self) -> float:
        """The most common font size in the line."""
        return Counter(sign.size for sign in self.signs).most_common(1)[0][0]


def _lines(leaf: tuple[int, list[PlacedCharacter]]) -> Iterator[TextLine]:
    number, characters = leaf
    feet: dict[float, list[PlacedCharacter]] = defaultdict(list)
    for character in characters:
        feet[round(character.foot, 0)].append(character)
    for _foot, line_characters in sorted(feet.items()):
        ordered = sorted(line_characters, key=lambda sign: sign.left)
        yield TextLine(number, median(sign.foot for sign in ordered), ordered)


def _pages(file: bytes) -> Iterator[tuple[int, list[PlacedCharacter]]]:
    """Yield the index of each page of a PDF, with the position and size of its characters.

    A character's vertical position is the distance of its baseline from the top of the page.
    """
    import ctypes

    import pypdfium2 as pdfium
    from pypdfium2 import raw

    with pdfium.PdfDocument(BytesIO(file)) as document:
        for number, leaf in enumerate(document):
            text = leaf.get_textpage()
            height = leaf.get_height()
            characters = []
            for place in range(text.count_chars()):
                character = chr(raw.FPDFText_GetUnicode(text, place))
                x = ctypes.c_double()
                y = ctypes.c_double()
                raw.FPDFText_GetCharOrigin(text, place, x, y)
                if not character.isspace():
                    size = round(raw.FPDFText_GetFontSize(text, place), 1)
                    characters.append(PlacedCharacter(character, x.value, height - y.value, x.value + size, size))
            yield number, characters


def measure_docx(file: bytes) -> list[Measurement]:
    """Measure the margins, line spacing and font of a Word file against GB/T 9704-2012."""
    from docx import Document
    from docx.oxml.ns import qn

    word = Document(BytesIO(file))
    section: Any = word.sections[0]
    normal = word.styles["Normal"]
    height = section.page_height.mm - section.top_margin.mm - section.bottom_margin.mm
    width = section.page_width.mm - section.left_margin.mm - section.right_margin.mm
    pitch = normal.paragraph_format.line_spacing.pt
    size = normal.font.size.pt
    spacing = normal.element.rPr.find(qn("w:spacing"))
    apart = size + int(spacing.get(qn("w:val"), 0)) / 20
    return [
        Measurement(N_("left margin, mm"), round(section.left_margin.mm, 1), page.LEFT, 0.1),
        Measurement(N_("right margin, mm"), round(section.right_margin.mm, 1), page.RIGHT, 0.1),
        Measurement(N_("top margin, mm"), round(section.top_margin.mm, 1), page.TOP, 0.1),
        Measurement(N_("line spacing, pt"), pitch, page.PITCH, 0.05),
        Measurement(N_("text size, pt"), size, page.BODY),
        Measurement(N_("lines per page"), int(height / page.POINT / pitch), page.LINES),
        Measurement(N_("characters per line"), int(width / page.POINT / apart), page.CHARACTERS),
        Measurement(N_("text font"), normal.element.rPr.rFonts.get(qn("w:eastAsia")), page.FANGSONG.word),
    ]
