"""Write the tables of a book's Word file as XML: through python-docx, ten thousand cells would take many seconds."""

import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple
from xml.sax.saxutils import escape

from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from docx.shared import Mm

from taizhang.domain.reports.typesetting.book import TEXT_WIDTH

if TYPE_CHECKING:
    from docx.document import Document as Word

SHORT_ROW = 150  # A row of up to this many characters moves to the next page instead of breaking.
NOT_XML = re.compile("[\x00-\x08\x0e-\x1f\ufffe\uffff]")
SHADE = '<w:shd w:val="clear" w:color="auto" w:fill="F3F3F3"/>'
UNDERLINE = '<w:tcBorders><w:bottom w:val="single" w:sz="4"/></w:tcBorders>'
# Without this hint, Word sets quotation marks, dashes and ticks in the Latin font.
RUN = '<w:r><w:rPr><w:rFonts w:hint="eastAsia"/></w:rPr><w:t xml:space="preserve">{}</w:t></w:r>'


class BookCell(NamedTuple):
    """A cell of a Word table that spans `span` columns. Each line of its text becomes a paragraph in `style`."""

    text: str
    style: str
    span: int = 1
    is_shaded: bool = False
    is_underlined: bool = False
    stays_with_next: bool = False


def add_table(
    word: Word,
    shares: Sequence[int],
    head: Sequence[BookCell],
    rows: Sequence[Sequence[BookCell]],
    *,
    is_ruled: bool = True,
    margin: float = 1,
) -> None:
    """Add a full-width table to the Word file, with a header row `head` that repeats on every page.

    `shares` are the relative column widths. `margin` is the left and right padding of each cell, in mm.
    """
    widths = [Mm(TEXT_WIDTH * share / sum(shares)).twips for share in shares]
    style = '<w:tblStyle w:val="TableGrid"/>' if is_ruled else ""
    margins = "".join(f'<w:{side} w:w="{Mm(margin).twips}" w:type="dxa"/>' for side in ("left", "right"))
    properties = f'{style}<w:tblW w:w="{sum(widths)}" w:type="dxa"/><w:tblLayout w:type="fixed"/>'
    parts = (
        f"<w:tbl {nsdecls('w')}><w:tblPr>{properties}<w:tblCellMar>{margins}</w:tblCellMar></w:tblPr><w:tblGrid>",
        *(f'<w:gridCol w:w="{width}"/>' for width in widths),
        "</w:tblGrid>",
        _write_row(head, widths, is_head=True) if head else "",
        *(_write_row(row, widths, is_head=False) for row in rows),
        "</w:tbl>",
    )
    word.element.body.sectPr.addprevious(parse_xml("".join(parts)))


def _write_row(cells: Sequence[BookCell], widths: Sequence[int], *, is_head: bool) -> str:
    whole = "<w:cantSplit/>" if sum(len(cell.text) for cell in cells) <= SHORT_ROW else ""
    repeated = "<w:tblHeader/>" if is_head else ""
    return f"<w:tr><w:trPr>{whole}{repeated}</w:trPr>{''.join(_write_cells(cells, widths, is_head=is_head))}</w:tr>"


def _write_cells(cells: Sequence[BookCell], widths: Sequence[int], *, is_head: bool) -> Iterator[str]:
    column = 0
    for cell in cells:
        keep_next = "<w:keepNext/>" if is_head or cell.stays_with_next else ""
        width = sum(widths[column : column + cell.span])
        column += cell.span
        yield f'<w:tc><w:tcPr><w:tcW w:w="{width}" w:type="dxa"/>'
        yield f'<w:gridSpan w:val="{cell.span}"/>' if cell.span > 1 else ""
        yield UNDERLINE if cell.is_underlined else ""
        yield SHADE if cell.is_shaded else ""
        yield '<w:vAlign w:val="center"/></w:tcPr>'
        for line in cell.text.splitlines() or [""]:
            run = RUN.format(escape(NOT_XML.sub("", line))) if line else ""
            yield f'<w:p><w:pPr><w:pStyle w:val="{cell.style}"/>{keep_next}</w:pPr>{run}</w:p>'
        yield "</w:tc>"
