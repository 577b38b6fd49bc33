"""Write and read an office's wording for a kind of document as a Word file."""

from collections.abc import Iterable, Iterator
from io import BytesIO

from taizhang.domain.reports.typesetting.document import (
    DEEPEST_LEVEL,
    Block,
    Paragraph,
    Table,
    number_headings,
    plain_text,
)
from taizhang.domain.reports.word_file import read_wording_file
from taizhang.domain.reports.wording import Wording, parse_paragraphs
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.word import document as word_document
from taizhang.kernel.word.runs import PICTURE

HEADING_STYLE = "Heading "
TWIPS_PER_CENTIMETRE = 567
FORM_MARGIN = 22  # mm
# Font sizes and line spacing, in points.
FORM_TITLE = 16
FORM_TEXT = 12
FORM_LINE = 20


def write_template_file(wording: Wording) -> bytes:
    """Write a template's wording as a Word file for editing, with each table below its caption."""
    from docx import Document as Blank
    from docx.shared import Mm

    from taizhang.domain.reports.typesetting import page
    from taizhang.domain.reports.typesetting.word_styles import PLAIN_STYLE, apply_layout, normalize_archive

    word = Blank()
    apply_layout(word, first_page_number=True)
    word.add_paragraph(wording.title, style="Title")
    for block, label in number_headings(wording.blocks):
        if isinstance(block, Paragraph):
            word.add_paragraph(label + block.text, style=f"{HEADING_STYLE}{block.level}" if block.level else "Normal")
        elif isinstance(block, Table):
            word.add_paragraph(block.caption, style=PLAIN_STYLE)
            grid = word.add_table(rows=0, cols=len(block.heads), style="Table Grid")
            for column, share in zip(grid.columns, block.widths, strict=True):
                column.width = Mm(page.TEXT_WIDTH * share / sum(block.widths))
            for row in (block.heads, *(tuple(map(plain_text, row)) for row in block.rows)):
                for cell, text in zip(grid.add_row().cells, row, strict=True):
                    cell.text = text
                    cell.paragraphs[0].style = PLAIN_STYLE
    file = BytesIO()
    word.save(file)
    return normalize_archive(file.getvalue())


def write_form_file(lines: Iterable[tuple[str, str]]) -> bytes:
    """Write the Word file of a form that ships with the product.

    Each of `lines` is a style (title, body, left, centre or right) and a text.
    """
    from docx import Document as Blank
    from docx.enum.text import WD_ALIGN_PARAGRAPH as ALIGN
    from docx.shared import Mm, Pt

    from taizhang.domain.reports.typesetting import page
    from taizhang.domain.reports.typesetting.word_styles import format_run, normalize_archive, remove_template_marks

    word = Blank()
    remove_template_marks(word)
    word.core_properties.author = word.core_properties.comments = ""
    section = word.sections[0]
    section.page_width = Mm(page.WIDTH)
    section.page_height = Mm(page.HEIGHT)
    section.top_margin = section.bottom_margin = section.left_margin = section.right_margin = Mm(FORM_MARGIN)
    alignments = {"title": ALIGN.CENTER, "centre": ALIGN.CENTER, "right": ALIGN.RIGHT}
    for style, text in lines:
        paragraph = word.add_paragraph()
        layout = paragraph.paragraph_format
        layout.alignment = alignments.get(style, ALIGN.LEFT)
        layout.line_spacing = Pt(FORM_LINE)
        layout.space_after = Pt(0)
        layout.space_before = Pt(FORM_TEXT if layout.alignment == ALIGN.CENTER else 0)
        layout.first_line_indent = Pt(2 * FORM_TEXT if style == "body" else 0)
        face, size = (page.HEITI, FORM_TITLE) if style == "title" else (page.SONGTI, FORM_TEXT)
        format_run(paragraph.add_run(text), face, size)
    file = BytesIO()
    word.save(file)
    return normalize_archive(file.getvalue())


def read_template_file(file: bytes) -> Wording:
    """Read a template's wording from a Word file.

    The first line becomes the title, and the line above a table becomes that table's caption.
    """
    title = ""
    blocks = list[Block]()
    for part in _lines_and_tables(file):
        if not isinstance(part, Paragraph):
            above = blocks.pop() if blocks and isinstance(blocks[-1], Paragraph) else None
            blocks.append(_table(part, above.text if isinstance(above, Paragraph) else ""))
        elif title:
            blocks.append(part)
        else:
            title = part.text
    if not title or not blocks:
        raise Refused(
            N_("This file has no title and body text."),
            N_("Download the file from this page, change its text and upload it again."),
            code="templates.empty",
        )
    return Wording(title, tuple(blocks))


def _lines_and_tables(file: bytes) -> Iterator[Paragraph | word_document.Table]:
    """Yield a Word file's tables and non-empty paragraphs in order, detecting headings by number or style."""
    blocks = read_wording_file(file).blocks
    parts = [part for part in blocks if isinstance(part, word_document.Table) or _clean(part.text)]
    # The paragraphs are converted together, because whether a line is a heading depends on the other lines.
    paragraphs = iter(_convert_paragraphs([part for part in parts if not isinstance(part, word_document.Table)]))
    for part in parts:
        yield part if isinstance(part, word_document.Table) else next(paragraphs)


def _convert_paragraphs(lines: list[word_document.WordParagraph]) -> list[Paragraph]:
    """Convert Word paragraphs to those of a wording. A heading's number decides its level, or else its style."""
    levels = [_read_style_level(line.style.capitalize()) for line in lines]
    headings = {position for position, line in enumerate(lines) if levels[position] or line.number}
    parsed = parse_paragraphs([line.number + _clean(line.text) for line in lines], headings)
    return [Paragraph(line.runs, line.level or level) for line, level in zip(parsed, levels, strict=True)]


def _clean(text: str) -> str:
    return text.replace(PICTURE, "").strip()


def _read_style_level(style: str) -> int:
    """Return the level of a Word heading style such as "Heading 2", or 0 for any other style."""
    level = style.removeprefix(HEADING_STYLE)
    return int(level) if style.startswith(HEADING_STYLE) and level.isdecimal() and int(level) <= DEEPEST_LEVEL else 0


def _table(grid: word_document.Table, name: str) -> Table:
    """Convert a Word table to a template's table: a row of headings, then rows of placeholders."""
    rows = [tuple(map(_clean, row)) for row in grid.list_texts()]
    if len(rows) < 2 or len({len(row) for row in rows}) != 1 or not rows[0]:
        raise Refused(
            N_(
                "The table “{name}” has no row of fields below its headings, or its rows have different numbers "
                "of columns."
            ),
            N_("Keep one row of headings and one row of fields, without merged cells."),
            code="templates.table",
            name=name,
        )
    stated = grid.widths if len(grid.widths) == len(rows[0]) else [0] * len(rows[0])
    widths = tuple(max(1, round(width / TWIPS_PER_CENTIMETRE)) for width in stated)
    return Table(rows[0], tuple(tuple((text,) for text in row) for row in rows[1:]), widths, name)
