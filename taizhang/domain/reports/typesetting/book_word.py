"""Build a book or a leaflet as .docx. The program that opens a book calculates the page numbers of the contents."""

from collections.abc import Sequence
from io import BytesIO
from typing import TYPE_CHECKING

from docx import Document as Opened
from docx.enum.text import WD_ALIGN_PARAGRAPH as ALIGN
from docx.shared import Mm, Pt

from taizhang.domain.reports.typesetting import book as layout
from taizhang.domain.reports.typesetting.book import Book, GatheringSheet, Grid, Heading, Text
from taizhang.domain.reports.typesetting.book_styles import Style, add_field, build_empty_book, mark_target
from taizhang.domain.reports.typesetting.book_tables import BookCell, add_table
from taizhang.domain.reports.typesetting.leaflet import Leaflet
from taizhang.domain.reports.typesetting.word_styles import normalize_archive, set_paragraph_style

if TYPE_CHECKING:
    from docx.document import Document as Word
    from docx.text.paragraph import Paragraph

COVER_WIDTHS = (52, 100, 18)  # The widths in millimetres of a label, its value, and the margin beside it.
UPDATE_NOTE = "目录未显示页码或修改内容后，请全选并按 F9 键更新。"


def book_to_docx(book: Book) -> bytes:
    """Build a book's Word file. The same book always gives the same bytes."""
    word = Opened(BytesIO(build_empty_book()))
    word.core_properties.title = book.name
    word.core_properties.author = book.owner
    word.sections[0].header.paragraphs[0].text = book.name
    body = list(book.list_body())
    _add_cover(word, book)
    _add_contents(word, body, book.notes)
    for position, block in enumerate(body):
        _add_block(word, block, position)
    return _save(word)


def leaflet_to_docx(leaflet: Leaflet) -> bytes:
    """Build a leaflet's Word file. The same leaflet always gives the same bytes."""
    word = Opened(BytesIO(build_empty_book(has_contents=False)))
    word.core_properties.title = leaflet.title
    _add_line(word, leaflet.title, Style.LEAFLET_TITLE)
    _add_line(word, leaflet.subtitle, Style.MARGIN)
    for position, block in enumerate(leaflet.blocks):
        if isinstance(block, Heading):
            _add_line(word, block.text, Style.LEAFLET_HEADING)
        else:
            _add_block(word, block, position)
        if position >= leaflet.kept_from:
            word.paragraphs[-1].paragraph_format.keep_with_next = True
    for line in leaflet.signatures:
        _add_line(word, line, Style.SIGNATURE).paragraph_format.keep_with_next = True
    return _save(word)


def _save(word: Word) -> bytes:
    file = BytesIO()
    word.save(file)
    return normalize_archive(file.getvalue())


def _add_line(word: Word, text: str, style: str) -> Paragraph:
    return set_paragraph_style(word.add_paragraph(text), style)


def _add_cover(word: Word, book: Book) -> None:
    _add_line(word, book.title, Style.COVER_TITLE).paragraph_format.space_before = Mm(46)
    period = _add_line(word, book.period, Style.COVER_PERIOD).paragraph_format
    period.space_before = Mm(10)
    period.space_after = Mm(75)
    rows = [
        (
            BookCell(label, Style.COVER_LABEL),
            BookCell(value, Style.COVER_VALUE, is_underlined=True),
            BookCell("", Style.CELL),
        )
        for label, value in book.facts
    ]
    add_table(word, COVER_WIDTHS, (), rows, is_ruled=False)


def _add_contents(word: Word, body: Sequence[object], notes: Sequence[str]) -> None:
    _add_line(word, "目　录", Style.CONTENTS).paragraph_format.page_break_before = True
    for position, block in enumerate(body):
        if isinstance(block, Heading):
            line = _add_line(word, f"{block.text}\t", Style.ENTRY_1 if block.level == 1 else Style.ENTRY_2)
            add_field(line, f"PAGEREF _Toc{position} \\h")
    _add_line(word, "说明", Style.SHEET_TITLE).paragraph_format.space_before = Pt(18)
    for number, note in enumerate((*notes, UPDATE_NOTE), 1):
        _add_line(word, f"{number}. {note}", Style.CELL).alignment = ALIGN.LEFT


def _add_block(word: Word, block: Heading | Text | Grid | GatheringSheet, position: int) -> None:
    match block:
        case Heading():
            line = _add_line(word, block.text, f"Heading{block.level}")
            line.paragraph_format.page_break_before = position == 0
            mark_target(line, f"_Toc{position}", position)
        case Text():
            _add_line(word, block.text, Style.NOTE if block.is_note else Style.TEXT)
        case Grid():
            _add_grid(word, block)
        case GatheringSheet():
            _add_sheet(word, block)


def _add_grid(word: Word, grid: Grid) -> None:
    centred = Style.DENSE_CELL if grid.is_dense else Style.CELL
    styles = [Style.LEFT_CELL if column in grid.left else centred for column in range(len(grid.heads))]
    head = [BookCell(text, Style.DENSE_LABEL if grid.is_dense else Style.LABEL, is_shaded=True) for text in grid.heads]
    rows = [[BookCell(text, style) for text, style in zip(row, styles, strict=True)] for row in grid.rows]
    add_table(word, grid.widths, head, rows, margin=0 if grid.is_dense else 1)
    _add_line(word, "", Style.GAP)  # Word merges two tables that have no paragraph between them.


def _add_sheet(word: Word, sheet: GatheringSheet) -> None:
    rows = [[cell for pair in row for cell in _build_pair(*pair, is_alone=len(row) == 1)] for row in sheet.rows]
    if sheet.signers:
        # Keep the first rows (when, where and who) together, and never leave the signatures alone on a page.
        for place in (*range(min(2, len(rows))), -1):
            rows[place] = [cell._replace(stays_with_next=True) for cell in rows[place]]
        rows.append([BookCell(f"{signer}：", Style.SIGNER, span=2) for signer in sheet.signers])
    add_table(word, layout.FORM_WIDTHS, [BookCell(sheet.title, Style.SHEET_TITLE, span=4)], rows)
    _add_line(word, "", Style.GAP)


def _build_pair(label: str, value: str, *, is_alone: bool) -> tuple[BookCell, BookCell]:
    return BookCell(label, Style.LABEL, is_shaded=True), BookCell(value, Style.VALUE, span=3 if is_alone else 1)
