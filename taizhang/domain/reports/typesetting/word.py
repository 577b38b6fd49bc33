"""Build a document as .docx, with styles for further editing in Word or WPS.

`to_docx` is the entry point. It appends the parts of a `Document` (`document.py`) from top to bottom, and most helpers
are named after the part that they add. The layout follows GB/T 9704-2012, the national standard for official documents,
whose clauses the comments cite. Sizes and fonts are in `page.py`, the rules for page breaks in `page_breaks.py`, and
the styles and XML helpers in `word_styles.py`.

The "mark" is the red heading with the issuer's name, and a "rule" is a horizontal line. A `Line` is a paragraph in
Word, whereas a `Paragraph` is a block of our document. Indents are often counted in characters (`char_width`).
"""

from io import BytesIO
from typing import TYPE_CHECKING, Any

from docx import Document as Opened
from docx.enum.table import WD_CELL_VERTICAL_ALIGNMENT
from docx.enum.text import WD_ALIGN_PARAGRAPH as ALIGN
from docx.enum.text import WD_TAB_ALIGNMENT
from docx.shared import Emu, Mm, Pt, RGBColor

from taizhang.domain.reports.typesetting import page
from taizhang.domain.reports.typesetting.charts import chart_to_svg, svg_to_png
from taizhang.domain.reports.typesetting.covers import count_blank_lines, label_annexes, list_annex_names
from taizhang.domain.reports.typesetting.document import (
    Block,
    Chart,
    Document,
    Form,
    Imprint,
    Number,
    Paragraph,
    Picture,
    Run,
    Table,
    format_day,
    number_headings,
    plain_text,
)
from taizhang.domain.reports.typesetting.page import break_title, title_width
from taizhang.domain.reports.typesetting.page_breaks import (
    begins_page,
    has_closing,
    has_short_rolls,
    is_compact,
    is_short,
    is_signed,
    list_keep_with_next,
    list_whole_rows,
)
from taizhang.domain.reports.typesetting.word_styles import (
    FOOTER_DISTANCE,
    LEVELS,
    PLAIN_STYLE,
    add_borders,
    add_double_rule,
    add_rule,
    attach_data,
    compact_styles,
    empty_document,
    fill_table,
    format_run,
    keep_row_with_next,
    keep_rows_whole,
    leave_grid,
    normalize_archive,
    place_at_foot,
    set_east_asian_hint,
    set_paragraph_style,
)

if TYPE_CHECKING:
    from docx.document import Document as Word
    from docx.text.paragraph import Paragraph as Line

RIGHT_TAB = WD_TAB_ALIGNMENT.RIGHT
RED = RGBColor(0xE6, 0x00, 0x12)
CELL_MARGIN = 5.4  # The points that Word leaves on each side of a cell.
UNDATED = "______年___月___日"
HEADINGS = {1: "Heading1", 2: "Heading2", 3: "Heading3", 4: "Heading4"}  # The IDs of the heading styles, by level.


def to_docx(document: Document) -> bytes:
    """Build the .docx; the same document gives the same bytes."""
    word = Opened(BytesIO(empty_document(first_page_number=document.form is not Form.LETTER)))
    word.core_properties.title = document.title.replace("\n", "")
    word.core_properties.author = document.signed_by
    if is_compact(document):
        compact_styles(word)
    _head(word, document)
    _title(word, document.title)
    if document.form is Form.PLAIN and document.byline:
        format_run(_line(word, document.byline, align=ALIGN.CENTER).runs[0], page.KAITI, page.IMPRINT)
    _gap(word, document.form)
    if document.addressees:
        _line(word, f"{document.addressees}：", indent=False)
    _blocks(word, document.blocks, before_closing=has_closing(document))
    _annex_list(word, document)
    _rolls(word, document)
    _signature(word, document)
    if document.remark:
        _line(word, f"（{document.remark}）")
    _annexes(word, document)
    if document.footer:
        _footer(word, document.footer)
    if document.imprint:
        _imprint(word, document.imprint, letter=document.form is Form.LETTER)
    if document.attachment:
        attach_data(word, document.attachment)
    set_east_asian_hint(word)
    file = BytesIO()
    word.save(file)
    return normalize_archive(file.getvalue())


def _official(word: Word, document: Document) -> None:
    """Add an official document's head: the red heading, the number with any signer (签发人), and a red rule."""
    _mark(word, document.mark, before=Mm(page.MARK_BELOW_TOP))
    _blank(word, 2)
    if document.signer:
        line = _line(word, f"　{document.number}\t签发人：", indent=False)
        end = Mm(page.TEXT_WIDTH) - Pt(page.BODY)  # One character from the edge (GB/T 9704-2012, 7.2.6).
        line.paragraph_format.tab_stops.add_tab_stop(Emu(end), RIGHT_TAB)
        format_run(line.add_run(document.signer), page.KAITI)
    else:
        line = _line(word, document.number, align=ALIGN.CENTER)
    add_rule(line, RED)
    _blank(word, count_blank_lines(document))


def _letter(word: Word, document: Document) -> None:
    """Add a letter's head: the red heading and both double rules, in the first page's margins (GB/T 9704, 10.1)."""
    section = word.sections[0]
    section.header_distance = Mm(page.LETTER_MARK)
    head = section.first_page_header
    foot = section.first_page_footer
    mark = _format_mark(head.paragraphs[0], document.mark, size=36)
    mark.paragraph_format.line_spacing = mark.runs[0].font.size
    first = add_double_rule(head.add_paragraph(), RED, above=16, below=6)
    first.paragraph_format.space_before = Mm(page.LETTER_RULE_BELOW)
    add_double_rule(foot.paragraphs[0], RED, above=6, below=16)
    section.footer_distance = Mm(page.LETTER_FOOT)
    for numbered_foot in (section.footer, section.even_page_footer):
        numbered_foot.paragraphs[0].paragraph_format.space_after = Mm(FOOTER_DISTANCE - page.LETTER_FOOT)
    if document.number:
        line = leave_grid(_line(word, document.number, align=ALIGN.RIGHT))
        line.paragraph_format.space_before = Pt(page.LETTER_NUMBER_BELOW)
        line.paragraph_format.line_spacing = Pt(page.BODY)
    _blank(word, 2)


def _minutes(word: Word, document: Document) -> None:
    _mark(word, document.mark, before=Mm(page.MARK_BELOW_TOP))
    add_rule(_line(word, document.number, align=ALIGN.CENTER), RED)
    _blank(word, 1)


def _bulletin(word: Word, document: Document) -> None:
    _mark(word, document.mark, size=page.BULLETIN_MARK)
    _small_line(word, document.number).alignment = ALIGN.CENTER
    day = format_day(document.signed_on) if document.signed_on else ""
    line = _small_line(word, f"{document.signed_by}\t{day}")
    line.paragraph_format.tab_stops.add_tab_stop(Mm(page.TEXT_WIDTH), RIGHT_TAB)
    line.paragraph_format.space_after = Pt(10)
    add_rule(line, RED, gap=2)


def _small_line(word: Word, text: str) -> Line:
    """Add a line to a bulletin's head, in smaller type and with closer spacing than the text."""
    line = _line(word, "", indent=False)
    format_run(line.add_run(text), page.FANGSONG, page.fit_size(text, page.IMPRINT))
    line.paragraph_format.line_spacing = Pt(page.IMPRINT + 6)
    return leave_grid(line)


def _head(word: Word, document: Document) -> None:
    """Add the letterhead that belongs to the document's layout (`form`).

    Plain documents get none, and neither do official documents without a red heading (`mark`), which get only
    their number.
    """
    match document.form:
        case Form.OFFICIAL if document.mark:
            _official(word, document)
        case Form.OFFICIAL if document.number:
            _line(word, document.number, align=ALIGN.CENTER)
        case Form.LETTER:
            _letter(word, document)
        case Form.MINUTES:
            _minutes(word, document)
        case Form.BULLETIN:
            _bulletin(word, document)


def _mark(word: Word, text: str, *, size: int = 44, before: int = 0) -> Line:
    """Add the red heading with the issuer's name to the body of the page."""
    line = _format_mark(word.add_paragraph(), text, size=size)
    line.paragraph_format.space_before = before
    return line


def _format_mark(line: Line, text: str, *, size: int) -> Line:
    """Write `text` into `line` as the red heading, in the largest size up to `size` that fits."""
    line.alignment = ALIGN.CENTER
    line.paragraph_format.first_line_indent = 0
    fits = page.fit_size(text, size)
    run = format_run(line.add_run(text), page.XIAOBIAOSONG, fits)
    run.font.color.rgb = RED
    line.paragraph_format.line_spacing = Pt(fits * 1.2)
    return leave_grid(line)


def _footer(word: Word, text: str) -> None:
    """Add a small line to the footer of every page, without moving the page number."""
    section = word.sections[0]
    height = Pt(2 * page.FOOTER)
    section.footer_distance = Emu((section.footer_distance or 0) - height)
    for foot in (section.footer, section.even_page_footer, section.first_page_footer):
        if not foot.is_linked_to_previous:
            line = leave_grid(foot.add_paragraph())
            line.alignment = ALIGN.CENTER
            line.paragraph_format.first_line_indent = 0
            line.paragraph_format.line_spacing = height
            format_run(line.add_run(text), page.FANGSONG, page.FOOTER)


def _title(word: Word, title: str) -> None:
    for text in break_title(title):
        line = _line(word, text, align=ALIGN.CENTER)
        format_run(line.runs[0], page.XIAOBIAOSONG, page.TITLE)
        line.paragraph_format.line_spacing = Pt(page.TITLE + 12)
        line.paragraph_format.keep_with_next = True
        leave_grid(line)


def _gap(word: Word, form: Form) -> None:
    """Add the gap above or below a title: one line, or less in a bulletin or a plain document."""
    line = leave_grid(_line(word, "", indent=False))
    line.paragraph_format.keep_with_next = True
    if form in (Form.BULLETIN, Form.PLAIN):
        line.paragraph_format.line_spacing = Pt(6)


def _line(word: Word, text: str, *, align: Any = None, indent: bool = True) -> Line:
    """Append a paragraph. Its first line is indented, unless it has an alignment or `indent` is false."""
    line = word.add_paragraph(text)
    if align is not None or not indent:
        line.paragraph_format.first_line_indent = 0
    if align is not None:
        line.alignment = align
    return line


def _blank(word: Word, lines: int) -> None:
    for _each in range(lines):
        _line(word, "", indent=False)


def _blocks(word: Word, blocks: tuple[Block, ...], *, before_closing: bool = False) -> None:
    keeps_with_next = list_keep_with_next(blocks, before_closing=before_closing)
    follows_table = False
    for (block, label), is_kept in zip(number_headings(blocks), keeps_with_next, strict=True):
        if isinstance(block, Paragraph):
            _paragraph(word, block, label).paragraph_format.keep_with_next = is_kept
        elif isinstance(block, Table):
            if follows_table and not block.caption:
                _blank(word, 1)  # Word merges two tables that have no paragraph between them.
            # Moving a second table whole, with the signatures, would leave the first one alone on its page.
            _table(word, block, is_kept=is_kept, may_break=follows_table and is_kept)
        else:
            _drawing(word, block)
        follows_table = isinstance(block, Table)


def _paragraph(word: Word, block: Paragraph, label: str) -> Line:
    """Add a paragraph to the Word file.

    It gets a heading style, which lists it in Word's outline, only if it has no body text after the heading.
    """
    heading, body = block.split()
    line = word.add_paragraph()
    if heading and body:
        format_run(line.add_run(label + plain_text(heading)), LEVELS[block.level - 1])
    elif block.level:
        _runs(set_paragraph_style(line, HEADINGS[block.level]), (label, *heading))
    _runs(line, body)
    if "\n" in block.text:
        line.alignment = ALIGN.LEFT  # Justifying would stretch the line before a break across the page.
    return line


def _drawing(word: Word, block: Chart | Picture) -> None:
    svg, width = (
        (block.svg, block.width) if isinstance(block, Picture) else (chart_to_svg(block.option), page.TEXT_WIDTH)
    )
    line = _line(word, "", align=ALIGN.CENTER)
    line.paragraph_format.line_spacing = 1.0
    line.paragraph_format.space_before = Pt(8)
    line.paragraph_format.keep_with_next = True  # Keep the picture with its caption.
    line.add_run().add_picture(BytesIO(svg_to_png(svg)), width=Mm(width))
    set_paragraph_style(word.add_paragraph(block.caption), PLAIN_STYLE).alignment = ALIGN.CENTER


def _runs(line: Line, runs: tuple[Run, ...]) -> None:
    for run in runs:
        text = run.text if isinstance(run, Number) else run
        line.add_run(text.replace("\r\n", "\n"))  # Word would turn each of the two characters into a line break.


def _table(word: Word, table: Table, *, is_kept: bool, may_break: bool) -> None:
    """Add a table with its caption.

    `is_kept` keeps its last row on the page of what follows. `may_break` allows a page break even in a short table.
    """
    if table.caption:
        caption = set_paragraph_style(word.add_paragraph(table.caption), PLAIN_STYLE)
        caption.alignment = ALIGN.CENTER
        caption.paragraph_format.keep_with_next = True
    word_table = add_borders(word.add_table(rows=2, cols=len(table.heads)), table.widths)
    for cell, head in zip(word_table.rows[0].cells, table.heads, strict=True):
        line = set_paragraph_style(cell.paragraphs[0], PLAIN_STYLE)
        line.alignment = ALIGN.CENTER
        format_run(line.add_run(head), page.HEITI, 12)
    # The second row is only a pattern, which `fill_table` copies for each row of data.
    for place, cell in enumerate(word_table.rows[1].cells):
        line = set_paragraph_style(cell.paragraphs[0], PLAIN_STYLE)
        if place in table.numeric:
            line.alignment = ALIGN.RIGHT
        line.add_run(" ")
    if table.row_height:
        word_table.rows[1].height = Mm(table.row_height)
        for cell in word_table.rows[1].cells:
            cell.vertical_alignment = WD_CELL_VERTICAL_ALIGNMENT.CENTER
    fill_table(word_table, [[plain_text(content) for content in row] for row in table.rows])
    keep_rows_whole(word_table, [True, *list_whole_rows(table)])
    *rows, last = word_table.rows
    # A short table stays on one page. Any other only keeps its headings with the first row.
    for row in (rows if is_short(table) and not may_break else rows[:1]) + ([last] if is_kept else []):
        keep_row_with_next(row)


def _annex_list(word: Word, document: Document) -> None:
    names = list_annex_names(document)
    if names:
        _line(word, "", indent=False).paragraph_format.keep_with_next = True
    many = len(names) > 1
    char_width = page.BODY + page.TRACKING
    for place, name in enumerate(names, 1):
        # The label "Annexes:" takes three characters after an indent of two, so the list begins after five.
        label = ("附件：" if place == 1 else "") + (f"{place}. " if many else "")
        form = _line(word, label + name).paragraph_format
        # Wrapped lines align with the start of the name (GB/T 9704-2012, 7.3.4).
        form.left_indent = Pt((6 if many else 5) * char_width)
        form.first_line_indent = Pt((2 if place == 1 else 5) * char_width) - form.left_indent
        form.keep_with_next = place < len(names) or is_signed(document)


def _annexes(word: Word, document: Document) -> None:
    for place, (annex, label) in enumerate(zip(document.annexes, label_annexes(document), strict=True)):
        head = _line(word, "", indent=False)
        format_run(head.add_run(label), page.HEITI)
        head.paragraph_format.keep_with_next = True
        if begins_page(document, place):
            head.paragraph_format.page_break_before = True
        else:
            head.paragraph_format.space_before = Pt(page.PITCH)
        if label:
            _gap(word, document.form)
        _title(word, annex.title)
        _gap(word, document.form)
        _blocks(word, annex.blocks)


def _rolls(word: Word, document: Document) -> None:
    """Add the attendance lists of minutes, with the names aligned after the colon (GB/T 9704-2012, 10.3)."""
    # Plain minutes set the names as small as a table, so that short ones fit on one page.
    is_plain = document.form is Form.PLAIN
    if document.rolls:
        _gap(word, document.form)
    size = 12 if is_plain else page.BODY
    char_width = size if is_plain else size + page.TRACKING
    for roll in document.rolls:
        line = set_paragraph_style(word.add_paragraph(), PLAIN_STYLE) if is_plain else word.add_paragraph()
        if is_plain and not roll.names:
            line.paragraph_format.space_before = Pt(8)  # Leave room to sign.
        line.paragraph_format.left_indent = Pt(5 * char_width)
        line.paragraph_format.first_line_indent = Pt(-3 * char_width)
        format_run(line.add_run(f"{roll.label}："), page.HEITI, size)
        line.add_run("　".join(roll.names))
        if has_short_rolls(document):
            line.paragraph_format.keep_together = True
            line.paragraph_format.keep_with_next = roll is not document.rolls[-1]


def _signature(word: Word, document: Document) -> None:
    """Add the issuer's name centred above the date, so that a seal can cover both (GB/T 9704-2012, 7.3.5.1)."""
    if not is_signed(document):
        return
    blank_lines = count_blank_lines(document)
    _blank(word, blank_lines)
    # No page may have the name and the date without a line of text (7.3.5.5).
    for line in word.paragraphs[-blank_lines - 1 :]:
        line.paragraph_format.keep_with_next = True
    undated = "" if document.mark else UNDATED  # A paper without a letterhead is completed by hand.
    day = format_day(document.signed_on) if document.signed_on else undated
    wide = title_width(day)
    char_width = page.BODY + page.TRACKING
    # Both lines share one centre. The date ends `SEAL` characters from the right edge, or more if the name needs it.
    middle = (
        max(page.SEAL, (title_width(document.signed_by) - wide) / 2) + wide / 2
    ) * char_width  # The distance from the right edge of the text.
    for text in (document.signed_by, day):
        line = _line(word, text, align=ALIGN.CENTER)
        line.paragraph_format.right_indent = Pt(-char_width)  # Leave space on both sides for a slightly wider font.
        line.paragraph_format.left_indent = Pt(page.TEXT_WIDTH / page.POINT - 2 * middle - char_width)
        line.paragraph_format.keep_with_next = text != day


def _imprint(word: Word, imprint: Imprint, *, letter: bool) -> None:
    """Add the imprint at the foot of the last page: the recipients of copies, the printing office and the date.

    A letter shows only the recipients of copies (GB/T 9704-2012, 10.1).
    """
    rows = [f"抄送：{imprint.copies_to}。"] if imprint.copies_to else []
    if not letter:
        rows.append(f"{imprint.issued_by}\t{imprint.printed}")
    if not rows:
        return
    table = place_at_foot(word.add_table(rows=len(rows), cols=1), ruled=not letter)
    for cell, text in zip(table.columns[0].cells, rows, strict=True):
        line = set_paragraph_style(cell.paragraphs[0], PLAIN_STYLE)
        layout = line.paragraph_format
        edge = Pt(page.IMPRINT - CELL_MARGIN)  # One character on each side (7.4.2, 7.4.3).
        layout.first_line_indent = Pt(-3 * page.IMPRINT)  # Further lines begin after 抄送：.
        layout.left_indent = Emu(edge + Pt(3 * page.IMPRINT))
        layout.right_indent = edge
        layout.tab_stops.add_tab_stop(Emu(Mm(page.TEXT_WIDTH) - Pt(page.IMPRINT + CELL_MARGIN)), RIGHT_TAB)
        format_run(line.add_run(text), page.FANGSONG, page.IMPRINT)
    set_paragraph_style(
        word.add_paragraph(), PLAIN_STYLE
    )  # A floating table is anchored to the paragraph that follows it.
