"""Convert the cell styles of an old .xls workbook. Each tuple of names is indexed by the file's numeric codes."""

from copy import copy
from itertools import pairwise
from typing import Any

from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.styles import Alignment, Border, Font, PatternFill, Protection, Side
from openpyxl.utils.indexed_list import IndexedList
from xlrd.formatting import std_format_strings

from taizhang.kernel.file_formats.sheet_rows import encode_text
from taizhang.modules.filling.files.structure import GENERAL
from taizhang.modules.filling.files.workbooks.styles import FORMATS

TWIPS = 20  # Twips in a point.
SEMIBOLD = 600  # A font weight.
LINES = (
    None, "thin", "medium", "dashed", "dotted", "thick", "double", "hair", "mediumDashed", "dashDot", "mediumDashDot",
    "dashDotDot", "mediumDashDotDot", "slantDashDot",
)  # fmt: skip
PATTERNS = (
    None, "solid", "mediumGray", "darkGray", "lightGray", "darkHorizontal", "darkVertical", "darkDown", "darkUp",
    "darkGrid", "darkTrellis", "lightHorizontal", "lightVertical", "lightDown", "lightUp", "lightGrid", "lightTrellis",
    "gray125", "gray0625",
)  # fmt: skip
HORIZONTAL = (None, "left", "center", "right", "fill", "justify", "centerContinuous", "distributed")
VERTICAL = ("top", "center", "bottom", "justify", "distributed")
UNDERLINES = {1: "single", 2: "double", 0x21: "singleAccounting", 0x22: "doubleAccounting"}
SCRIPTS = {1: "superscript", 2: "subscript"}


class OldStyles:
    """A converter of the styles that xlrd read, which applies them to openpyxl cells, rows and columns."""

    def __init__(self, book: Any, workbook: Any) -> None:
        self._book = book
        self._converted: dict[int, Any] = {}
        # Widths are measured in the first font, which openpyxl has no public way to set.
        font = self._build_font(Font, 0)
        workbook._fonts = IndexedList([font])
        workbook._named_styles["Normal"].font = font

    def apply(self, number: int, target: Any) -> None:
        """Apply the old style `number` to `target`, which is an openpyxl cell, row or column."""
        if number in self._converted:
            target._style = copy(self._converted[number])  # Assigning its parts again is far slower.
            return
        style = self._book.xf_list[number]
        target.font = self._build_font(Font, style.font_index)
        target.border = self._build_border(style.border)
        target.fill = self._build_fill(style.background)
        target.alignment = _build_alignment(style.alignment)
        target.protection = Protection(bool(style.protection.cell_locked), bool(style.protection.formula_hidden))
        target.number_format = self._find_format(style.format_key)
        self._converted[number] = copy(target._style)

    def build_rich_text(self, text: str, number: int, runs: list[tuple[int, int]]) -> Any:
        """Return `text` as openpyxl rich text. Each of `runs` is a position and the font that begins there."""
        fonts = {0: self._book.xf_list[number].font_index, **dict(runs)}
        blocks = [
            TextBlock(self._build_font(InlineFont, fonts[start]), encode_text(text[start:end]))
            for start, end in pairwise([*fonts, len(text)])
            if text[start:end]
        ]
        return CellRichText(blocks)

    def _find_format(self, key: int) -> str:
        code = self._book.format_map[key].format_str if key in self._book.format_map else None
        return str(code) if code and code != std_format_strings.get(key) else FORMATS.get(key, GENERAL)

    def _find_colour(self, number: int) -> str | None:
        colour = self._book.colour_map.get(number)
        return f"FF{bytes(colour).hex().upper()}" if colour else None

    def _build_font(self, font_class: Any, number: int) -> Any:
        font = self._book.font_list[number]
        return font_class(
            font.name,
            sz=font.height / TWIPS,
            b=font.weight >= SEMIBOLD,
            i=bool(font.italic),
            strike=bool(font.struck_out),
            u=UNDERLINES.get(font.underline_type),
            vertAlign=SCRIPTS.get(font.escapement),
            color=self._find_colour(font.colour_index),
            charset=font.character_set,
        )

    def _build_border(self, border: Any) -> Any:
        left, right, top, bottom, diagonal = (
            Side(
                LINES[getattr(border, f"{side}_line_style")], self._find_colour(getattr(border, f"{side}_colour_index"))
            )
            for side in ("left", "right", "top", "bottom", "diag")
        )
        return Border(left, right, top, bottom, diagonal, diagonalUp=border.diag_up, diagonalDown=border.diag_down)

    def _build_fill(self, fill: Any) -> Any:
        if not fill.fill_pattern:
            return PatternFill()
        pattern = PATTERNS[fill.fill_pattern]
        foreground = self._find_colour(fill.pattern_colour_index) or ("FFFFFFFF" if pattern == "solid" else "FF000000")
        return PatternFill(pattern, foreground, self._find_colour(fill.background_colour_index) or "FFFFFFFF")


def _build_alignment(alignment: Any) -> Any:
    return Alignment(
        horizontal=HORIZONTAL[alignment.hor_align],
        vertical=VERTICAL[alignment.vert_align],
        textRotation=alignment.rotation,
        wrapText=bool(alignment.text_wrapped),
        shrinkToFit=bool(alignment.shrink_to_fit),
        indent=alignment.indent_level,
    )
