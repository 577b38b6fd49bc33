"""Read the text of one paragraph of a Word file, with tracked changes accepted."""

from dataclasses import dataclass, field
from typing import NamedTuple

from taizhang.kernel.errors import N_
from taizhang.kernel.word.limits import check_runs
from taizhang.kernel.word.package import VALUE, Element, W
from taizhang.kernel.word.symbols import UNKNOWN, read_symbol, translate_symbols

MATH = "{http://schemas.openxmlformats.org/officeDocument/2006/math}"
FALLBACK = "{http://schemas.openxmlformats.org/markup-compatibility/2006}Fallback"
PICTURE = "\ufffc"  # Stands for a picture in the text.
# Elements to skip: deleted text, fallbacks for older programs, and properties.
DROPPED = {FALLBACK, *(W + name for name in ("del", "moveFrom", "pPr", "sdtPr", "sdtEndPr", "rt", "rubyPr", "sectPr"))}
SIGNS = {
    f"{W}tab": "\t",
    f"{W}ptab": "\t",
    f"{W}br": "\n",
    f"{W}cr": "\n",
    f"{W}noBreakHyphen": "-",
    "{http://schemas.openxmlformats.org/drawingml/2006/picture}pic": PICTURE,
    "{urn:schemas-microsoft-com:vml}imagedata": PICTURE,
}
NOTES = {f"{W}footnoteReference": N_("a footnote"), f"{W}endnoteReference": N_("an endnote")}
FORMULA = N_("a formula")
SYMBOL = N_("a character from a symbol font")
RUN, TEXT, PROPERTIES, FONTS, SHADING, BOX = (W + name for name in ("r", "t", "rPr", "rFonts", "shd", "txbxContent"))
UNDERLINE = "underline"
STRUCK = "struck"
RAISED = "raised"
FORMATS = {
    **{W + name: name for name in ("b", "i", "color", "highlight", "shd", "rStyle")},
    f"{W}u": UNDERLINE,
    f"{W}strike": STRUCK,
    f"{W}dstrike": STRUCK,
    f"{W}vertAlign": RAISED,
}
# Values that leave the format unchanged. The grey 333333 comes with text pasted from web pages.
PLAIN = {"0", "false", "off", "none", "auto", "000000", "333333", "ffffff", "baseline", "subscript"}

Formats = tuple[str, ...]


class Run(NamedTuple):
    """A stretch of text in one format: bold, underlined, coloured, struck out and the like."""

    text: str
    formats: Formats = ()


@dataclass(slots=True)
class ParagraphContent:
    """The content of a Word paragraph: its runs, its text boxes, and the names of anything unreadable as text."""

    runs: list[Run] = field(default_factory=list)
    boxes: list[Element] = field(default_factory=list)
    unread: set[str] = field(default_factory=set)

    def read(self, parent: Element) -> None:
        """Add the content of `parent`, descending into insertions, controls, links, fields and drawings."""
        formats: Formats = ()
        font = ""
        for element in parent:
            tag = element.tag
            if tag == TEXT:
                self._add_text(translate_symbols(font, element.text or ""), formats)
            elif tag == PROPERTIES:
                formats, font = _read_formats(element)
            elif tag == RUN or not (tag in DROPPED or self._read_other(element, formats)):
                self.read(element)
        check_runs(len(self.runs))

    def _read_other(self, element: Element, formats: Formats) -> bool:
        """Handle a tab, break, picture, symbol, formula, note or text box. Return False for any other element."""
        tag = element.tag
        if tag in SIGNS:
            is_page_break = element.get(f"{W}type") in {"page", "column"}
            self.runs.append(Run("" if is_page_break else SIGNS[tag], formats))
        elif tag == f"{W}sym":
            self._add_text(read_symbol(element.get(f"{W}font", ""), element.get(f"{W}char", "")), formats)
        elif tag == f"{MATH}oMath":
            self.unread.add(FORMULA)
            self.runs.append(Run(UNKNOWN))
        elif tag in NOTES:
            self.unread.add(NOTES[tag])
        elif tag == BOX:
            self.boxes.append(element)
        else:
            return False
        return True

    def _add_text(self, text: str, formats: Formats) -> None:
        if UNKNOWN in text:
            self.unread.add(SYMBOL)
        self.runs.append(Run(text, formats))


def _read_formats(properties: Element) -> tuple[Formats, str]:
    """Return the formats of a run, and its font."""
    formats = []
    font = ""
    for setting in properties:
        tag = setting.tag
        if tag == FONTS:
            font = setting.get(f"{W}ascii") or setting.get(f"{W}hAnsi", "")
        elif tag in FORMATS and setting.get(f"{W}fill" if tag == SHADING else VALUE, "on").lower() not in PLAIN:
            formats.append(FORMATS[tag])
    return tuple(formats), font
