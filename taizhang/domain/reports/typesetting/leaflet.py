"""A leaflet: a paper in the type of a book, without a cover or contents, that is meant to fit on one A4 page."""

from dataclasses import dataclass
from math import ceil

from taizhang.domain.reports.typesetting import book as layout
from taizhang.domain.reports.typesetting.book import Grid, Heading, Text
from taizhang.domain.reports.typesetting.page import POINT, text_width

# All sizes are in points, and are those of Word or of the PDF, whichever needs more room.
TITLE = 16
TEXT_HEIGHT = (297 - layout.TOP - layout.BOTTOM) / POINT
TEXT_WIDTH = layout.TEXT_WIDTH / POINT
SPARE = 20  # Left free for the note on characters that the fonts lack.
ABOVE_HEADING = 6
ABOVE_SIGNATURE = 16
AROUND_PARAGRAPH = 4
AROUND_GRID = 12
CELL_PADDING = 6  # Left and right together.
ROW_PADDING = 3  # Above and below together.
RAGGED = 1.5  # The characters that a line loses on average, because names and punctuation are kept together.
LINE = int(TEXT_WIDTH / layout.BODY - RAGGED)  # The characters in a line of text.
KEPT_BLOCKS = 3  # The last blocks that go to a further page together with the signatures.

type LeafletBlock = Heading | Text | Grid


@dataclass(frozen=True, slots=True)
class Leaflet:
    """The content of a leaflet. Each of `signatures` is a line that is filled in by hand."""

    title: str
    subtitle: str
    blocks: tuple[LeafletBlock, ...]
    signatures: tuple[str, ...] = ()

    @property
    def kept_from(self) -> int:
        """The position of the first block that stays with the signatures, so that nobody signs an empty page."""
        return max(len(self.blocks) - KEPT_BLOCKS, 0) if self.signatures else len(self.blocks)

    @property
    def fits(self) -> bool:
        """Whether the content fits on one page in both file formats, by an estimate that errs on the long side."""
        head = _measure_text(self.title, TITLE) + _measure_text(self.subtitle, layout.SMALL) + 2 * AROUND_PARAGRAPH
        foot = sum(_measure_text(line, layout.BODY) + ABOVE_SIGNATURE + AROUND_PARAGRAPH for line in self.signatures)
        return head + sum(map(_measure_block, self.blocks)) + foot + SPARE <= TEXT_HEIGHT


def _measure_block(block: LeafletBlock) -> float:
    match block:
        case Heading():
            return _measure_text(block.text, layout.BODY) + ABOVE_HEADING + AROUND_PARAGRAPH
        case Text(is_note=True):
            return _measure_text(block.text, layout.SMALL) + AROUND_PARAGRAPH
        case Text():
            return _measure_text(block.text, layout.BODY, indent=2) + AROUND_PARAGRAPH
        case Grid():
            return _measure_grid(block) + AROUND_GRID


def _measure_grid(grid: Grid) -> float:
    widths = [TEXT_WIDTH * share / sum(grid.widths) - CELL_PADDING for share in grid.widths]
    height = 0.0
    for row in (grid.heads, *grid.rows):
        cells = zip(row, widths, strict=True)
        height += max(_measure_text(text, layout.SMALL, width) for text, width in cells) + ROW_PADDING
    return height


def _measure_text(text: str, size: float, width: float = TEXT_WIDTH, *, indent: int = 0) -> float:
    length = text_width(text) + indent
    room = width / size
    lines = 1 if length <= int(room) else ceil(length / (room - RAGGED))
    return lines * size * layout.LINE_HEIGHT
