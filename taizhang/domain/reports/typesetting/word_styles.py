"""Lay out Word files: page, styles, Chinese fonts, rules and reproducible bytes."""

from collections.abc import Sequence
from copy import deepcopy
from datetime import UTC, datetime
from functools import cache
from io import BytesIO
from itertools import compress
from typing import TYPE_CHECKING, Any
from xml.sax.saxutils import escape
from zipfile import ZipFile

from docx import Document as Blank
from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH as ALIGN
from docx.enum.text import WD_LINE_SPACING as SPACING
from docx.opc.constants import CONTENT_TYPE, RELATIONSHIP_TYPE
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.oxml import OxmlElement
from docx.oxml.ns import nsdecls, qn
from docx.shared import Mm, Pt, RGBColor

from taizhang.domain.reports.typesetting import page
from taizhang.domain.reports.typesetting.face import Face

if TYPE_CHECKING:
    from docx.document import Document as Word
    from docx.table import Table, _Row
    from docx.text.paragraph import Paragraph
    from docx.text.run import Run

PLAIN_STYLE = "Sheet"  # The style of text in tables and below pictures. Its name is also its ID.
EPOCH = datetime(2000, 1, 1, tzinfo=UTC)
# `EPOCH` as a ZIP archive stores it: the time, then the day, month and years since 1980.
PACKED = bytes((0, 0, 0x21, 0x28))
TABLES = {"Normal Table", "Table Grid"}
# The template's font table, thumbnail and program name.
OF_THE_TEMPLATE = ("/fontTable", "/thumbnail", "/extended-properties")
LATIN = "Times New Roman"
FOOTER_DISTANCE = page.BOTTOM - page.FOOT_BELOW - 3  # Millimetres from the page number to the bottom of the page.
SUBSTITUTED = [face for face in page.FACES if face.instead]
LEVELS = (page.HEITI, page.KAITI, page.FANGSONG, page.FANGSONG)


def apply_layout(word: Word, *, first_page_number: bool) -> None:
    """Apply the page size, margins, line grid, page numbers and styles of GB/T 9704-2012 to a Word file."""
    remove_template_marks(word)
    properties = word.core_properties
    properties.created = properties.modified = EPOCH
    properties.comments = ""
    section = word.sections[0]
    section.page_width = Mm(page.WIDTH)
    section.page_height = Mm(page.HEIGHT)
    section.top_margin = Mm(page.TOP)
    section.bottom_margin = Mm(page.BOTTOM)
    section.left_margin = Mm(page.LEFT)
    section.right_margin = Mm(page.RIGHT)
    section.footer_distance = Mm(FOOTER_DISTANCE)
    _grid(word.element.body.sectPr)
    word.settings.odd_and_even_pages_header_footer = True
    section.different_first_page_header_footer = not first_page_number
    _page_number(section.footer, ALIGN.RIGHT)
    _page_number(section.even_page_footer, ALIGN.LEFT)
    _remove_unused_styles(word)
    _styles(word)
    _font_table(word)


def remove_template_marks(word: Word) -> None:
    """Remove the settings and metadata of python-docx's default template, which a Japanese Word 2010 wrote."""
    settings = word.settings.element
    for mode in settings.iter(qn("w:compatSetting")):
        if mode.get(qn("w:name")) == "compatibilityMode":
            mode.set(qn("w:val"), "15")  # Word 2013 and later.
    for language in (*settings.iter(qn("w:themeFontLang")), *word.styles.element.iter(qn("w:lang"))):
        language.set(qn("w:eastAsia"), "zh-CN")
    for zoom in settings.iter(qn("w:zoom")):
        zoom.set(qn("w:percent"), "100")  # The schema requires this attribute.
    for relations in (word.part.rels, word.part.package.rels):
        for key, relation in list(relations.items()):
            if relation.reltype.endswith(OF_THE_TEMPLATE):
                del relations[key]


def _font_table(word: Word) -> None:
    """Add a font table that names substitutes, because Windows has not shipped the GB2312 fonts since Vista."""
    fonts = "".join(
        f'<w:font w:name="{face.word}"><w:altName w:val="{face.instead}"/></w:font>' for face in SUBSTITUTED
    )
    xml = f'<?xml version="1.0" encoding="UTF-8"?><w:fonts {nsdecls("w")}>{fonts}</w:fonts>'
    package = word.part.package
    part = Part(PackURI("/word/fontTable.xml"), CONTENT_TYPE.WML_FONT_TABLE, xml.encode(), package)
    word.part.relate_to(part, RELATIONSHIP_TYPE.FONT_TABLE)


def _remove_unused_styles(word: Word) -> None:
    """Remove unused table styles and Word 2010's duplicate styles, which are nine tenths of an empty file."""
    for style in list(word.styles):
        if style.type == WD_STYLE_TYPE.TABLE and style.name not in TABLES:
            style.delete()
    for key, relation in list(word.part.rels.items()):
        if relation.reltype.endswith("/stylesWithEffects"):
            del word.part.rels[key]


@cache
def empty_document(*, first_page_number: bool) -> bytes:
    """Build the empty, laid-out Word file from which every document starts.

    It is cached, because opening it is many times faster than laying it out again.
    """
    word = Blank()
    file = BytesIO()
    apply_layout(word, first_page_number=first_page_number)
    word.save(file)
    return file.getvalue()


def set_paragraph_style(line: Paragraph, style: str) -> Paragraph:
    """Set a paragraph's style by ID, which avoids python-docx's slow search by name."""
    line.paragraph_format.element.style = style
    return line


def _grid(section: Any) -> None:
    """Align a Word section's lines to the document grid.

    Characters are not aligned, because the `linesAndChars` grid type spaces them badly.
    """
    grid = section.find(qn("w:docGrid"))
    grid = OxmlElement("w:docGrid") if grid is None else grid
    grid.set(qn("w:type"), "lines")
    grid.set(qn("w:linePitch"), str(round(page.PITCH * 20)))
    if grid.getparent() is None:
        section.append(grid)


def _styles(word: Word) -> None:
    normal = word.styles["Normal"]
    set_typeface(normal, page.FANGSONG, page.BODY)
    form = normal.paragraph_format
    form.line_spacing_rule = SPACING.EXACTLY
    form.line_spacing = Pt(page.PITCH)
    form.space_before = form.space_after = Pt(0)
    form.first_line_indent = Pt(2 * (page.BODY + page.TRACKING))
    form.alignment = ALIGN.JUSTIFY
    # No automatic spacing between Chinese and Latin text, as in the PDF.
    for name in ("w:autoSpaceDE", "w:autoSpaceDN"):
        off = OxmlElement(name)
        off.set(qn("w:val"), "0")
        normal.element.get_or_add_pPr().insert_element_before(off, "w:snapToGrid", "w:spacing", "w:ind", "w:jc")
    for level, face in enumerate(LEVELS, 1):
        style = word.styles[f"Heading {level}"]
        set_typeface(style, face, page.BODY)
        style.font.bold = style.font.italic = False
        style.font.color.rgb = RGBColor(0, 0, 0)
        style.paragraph_format.space_before = style.paragraph_format.space_after = Pt(0)
        style.paragraph_format.keep_with_next = True
    plain = word.styles.add_style(PLAIN_STYLE, WD_STYLE_TYPE.PARAGRAPH)
    plain.base_style = normal
    set_typeface(plain, page.FANGSONG, 12, tracking=0)
    plain.paragraph_format.first_line_indent = Pt(0)
    plain.paragraph_format.line_spacing = Pt(18)
    plain.paragraph_format.alignment = ALIGN.LEFT
    _free(plain.element.get_or_add_pPr())  # Table rows are closer together than lines of text.


def compact_styles(word: Word) -> None:
    """Give the text and headings of a Word file smaller fonts and tighter spacing."""
    normal = word.styles["Normal"]
    normal.paragraph_format.line_spacing = Pt(page.COMPACT_PITCH)
    normal.paragraph_format.first_line_indent = Pt(2 * page.COMPACT_BODY)
    _free(normal.element.get_or_add_pPr())
    for style in (normal, *(word.styles[f"Heading {level}"] for level in range(1, len(LEVELS) + 1))):
        style.font.size = Pt(page.COMPACT_BODY)


def set_typeface(style: Any, face: Face, size: float, tracking: float = page.TRACKING) -> None:
    """Set a Word style's font, size and character spacing, for both Chinese and Latin text."""
    style.font.size = Pt(size)
    style.font.name = LATIN
    _set_chinese_font(style.element.get_or_add_rPr(), face, tracking)


def _set_chinese_font(properties: Any, face: Face, tracking: float) -> None:
    """Set the East Asian font and the character spacing, removing any theme font, which would override it."""
    fonts = properties.get_or_add_rFonts()
    for name in [name for name in fonts.attrib if "Theme" in name]:
        del fonts.attrib[name]
    fonts.set(qn("w:eastAsia"), face.word)
    fonts.set(qn("w:hint"), "eastAsia")
    spacing = properties.find(qn("w:spacing"))
    if spacing is None:
        spacing = OxmlElement("w:spacing")
        properties.insert_element_before(spacing, "w:w", "w:kern", "w:position", "w:sz", "w:szCs", "w:u", "w:lang")
    spacing.set(qn("w:val"), str(round(tracking * 20)))


def set_east_asian_hint(word: Word) -> None:
    """Mark all text runs as East Asian, so that Word shows quotation marks, dashes and dots in the Chinese font."""
    for run in word.element.body.iter(qn("w:r")):
        run.get_or_add_rPr().get_or_add_rFonts().set(qn("w:hint"), "eastAsia")


def format_run(run: Run, face: Face, size: float = page.BODY, latin: str = LATIN) -> Run:
    """Set the Chinese font, the Latin font and the size of a run of text in Word."""
    run.font.size = Pt(size)
    run.font.name = latin
    _set_chinese_font(run.font.element.get_or_add_rPr(), face, page.TRACKING if size == page.BODY else 0)
    return run


def add_rule(line: Paragraph, colour: RGBColor, *, gap: float = page.RED_LINE_BELOW / page.POINT) -> None:
    """Add a coloured horizontal rule `gap` points below a paragraph, as wide as the text."""
    _borders(line, colour, bottom=(12, round(gap)))


def add_double_rule(line: Paragraph, colour: RGBColor, *, above: int, below: int) -> Paragraph:
    """Turn `line` into a letter's double rule, centred on the page.

    The two rules are the paragraph's borders. `above` and `below` are their thicknesses in eighths of a point.
    """
    form = line.paragraph_format
    aside = (page.WIDTH - page.LETTER_RULE) / 2
    form.first_line_indent = 0
    form.left_indent = Mm(aside - page.LEFT)
    form.right_indent = Mm(aside - page.RIGHT)
    form.line_spacing = Pt(1.5)
    _borders(line, colour, top=(above, 0), bottom=(below, 0))
    return leave_grid(line)


def _borders(line: Paragraph, colour: RGBColor, **sides: tuple[int, int]) -> None:
    """Add borders to a paragraph. Each side has a thickness in eighths of a point and a distance in points."""
    borders = OxmlElement("w:pBdr")
    for side, (size, space) in sides.items():
        border = OxmlElement(f"w:{side}")
        for name, value in {"val": "single", "sz": size, "space": space, "color": colour}.items():
            border.set(qn(f"w:{name}"), str(value))
        borders.append(border)
    properties = line.paragraph_format.element.get_or_add_pPr()
    properties.insert_element_before(
        borders, "w:shd", "w:tabs", "w:suppressAutoHyphens", "w:snapToGrid", "w:spacing", "w:ind", "w:jc", "w:rPr"
    )


def leave_grid(line: Paragraph) -> Paragraph:
    """Take a paragraph off the page's line grid, because some programs stretch it to whole grid lines."""
    _free(line.paragraph_format.element.get_or_add_pPr())
    return line


def _free(properties: Any) -> None:
    free = OxmlElement("w:snapToGrid")
    free.set(qn("w:val"), "0")
    properties.insert_element_before(free, "w:spacing", "w:ind", "w:contextualSpacing", "w:jc", "w:rPr")


def _element(table: Table) -> Any:
    """Return a table's XML element. python-docx exposes it only through the paragraphs inside the table."""
    line = table.rows[0].cells[0].paragraphs[0].paragraph_format.element
    return next(line.iterancestors(qn("w:tbl")))


def place_at_foot(table: Table, *, ruled: bool) -> Table:
    """Float a table at the bottom of the page's text area.

    With `ruled`, it gets rules of 0.35 mm above and below, and of 0.25 mm between its rows.
    """
    properties = _element(table).tblPr
    place = OxmlElement("w:tblpPr")
    for name, value in {
        "vertAnchor": "margin",
        "horzAnchor": "margin",
        "tblpXSpec": "left",
        "tblpYSpec": "bottom",
    }.items():
        place.set(qn(f"w:{name}"), value)
    properties.insert_element_before(
        place, "w:tblOverlap", "w:tblW", "w:jc", "w:tblBorders", "w:tblLayout", "w:tblLook"
    )
    if not ruled:
        return table
    borders = OxmlElement("w:tblBorders")
    for side, eighths in {"top": 8, "bottom": 8, "insideH": 6}.items():
        border = OxmlElement(f"w:{side}")
        border.set(qn("w:val"), "single")
        border.set(qn("w:sz"), str(eighths))
        borders.append(border)
    properties.insert_element_before(borders, "w:shd", "w:tblLayout", "w:tblCellMar", "w:tblLook")
    return table


def add_borders(table: Table, widths: Sequence[int]) -> Table:
    """Give a table all borders, column widths in proportion to `widths`, and a header that repeats on every page."""
    element = _element(table)
    element.tblStyle_val = "TableGrid"
    table.autofit = False
    total = sum(widths)
    for column, share in zip(table.columns, widths, strict=True):
        column.width = Mm(page.TEXT_WIDTH * share / total)
        for cell in column.cells:  # Word uses the widths of the cells, not those of the columns.
            cell.width = column.width
    margins = OxmlElement("w:tblCellMar")
    for side in ("left", "right"):
        margin = OxmlElement(f"w:{side}")
        margin.set(qn("w:w"), "57")  # In twips, which makes 1 mm.
        margin.set(qn("w:type"), "dxa")
        margins.append(margin)
    element.tblPr.insert_element_before(margins, "w:tblLook")
    head = OxmlElement("w:tblHeader")
    element.tr_lst[0].get_or_add_trPr().append(head)
    return table


def fill_table(table: Table, rows: Sequence[Sequence[str]]) -> None:
    """Fill a Word table with `rows`, using its last row as a template, which is then removed.

    Copying a row is many times faster than creating one.
    """
    pattern = _element(table).tr_lst[-1]
    for row in rows:
        line = deepcopy(pattern)
        for text, content in zip(list(line.iter(qn("w:t"))), row, strict=True):
            lines = content.splitlines()
            target = text.getparent() if len(lines) > 1 else text  # Only a run turns line ends into breaks.
            target.text = "\n".join(lines)
        pattern.addprevious(line)
    pattern.getparent().remove(pattern)


def keep_rows_whole(table: Table, chosen: Sequence[bool]) -> None:
    """Keep the lines of each chosen row on one page."""
    for row in compress(_element(table).tr_lst, chosen):
        row.get_or_add_trPr().insert(0, OxmlElement("w:cantSplit"))


def keep_row_with_next(row: _Row) -> None:
    """Keep a row on the page of what follows it; Word reads that from the paragraphs in its cells."""
    for cell in row.cells:
        cell.paragraphs[0].paragraph_format.keep_with_next = True


def _page_number(footer: Any, side: Any) -> None:
    """Add the page number, as in “— 1 —”, to a footer, one character from the edge."""
    footer.is_linked_to_previous = False
    line = footer.paragraphs[0]
    line.alignment = side
    form = line.paragraph_format
    form.first_line_indent = Pt(0)
    form.left_indent = Pt(page.IMPRINT)
    form.right_indent = Pt(page.IMPRINT)
    before, run, after = (format_run(line.add_run(), page.SONGTI, page.IMPRINT, page.SONGTI.word) for _part in range(3))
    before.text = "— "
    after.text = " —"
    for kind, text in (("begin", ""), ("", "PAGE"), ("end", "")):
        part = OxmlElement("w:fldChar" if kind else "w:instrText")
        if kind:
            part.set(qn("w:fldCharType"), kind)
        part.text = text or None
        run.font.element.append(part)


def attach_data(word: Word, words: str) -> None:
    """Embed the text `words` in a Word file, as a custom XML part that Word keeps but does not show."""
    xml = f'<?xml version="1.0" encoding="UTF-8"?><numbers xmlns="urn:taizhang:numbers">{escape(words)}</numbers>'
    package = word.part.package
    part = Part(PackURI("/customXml/item9.xml"), "application/xml", xml.encode(), package)
    word.part.relate_to(part, RELATIONSHIP_TYPE.CUSTOM_XML)


def normalize_archive(file: bytes) -> bytes:
    """Overwrite the timestamps in a ZIP archive with a fixed one, so that the same content gives the same bytes."""
    result = bytearray(file)
    with ZipFile(BytesIO(file)) as archive:
        listed = archive.start_dir
        for part in archive.infolist():  # The offsets of the timestamps are in APPNOTE.TXT 4.3.7 and 4.3.12.
            for place in (part.header_offset + 10, listed + 12):
                result[place : place + 4] = PACKED
            listed += 46 + len(part.orig_filename.encode()) + len(part.extra) + len(part.comment)
    return bytes(result)
