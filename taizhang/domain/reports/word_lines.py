"""Read a Word file line by line, with the numbers and letters that Word itself puts before its lines."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from lxml import etree

from taizhang.domain.reports.word_file import find_list_level, open_word_file
from taizhang.kernel.questions.figures import write_figures
from taizhang.kernel.questions.lines import PICTURE, UNDERLINE, Line, Styles
from taizhang.kernel.tables.cells import Sheet

if TYPE_CHECKING:
    from docx.table import Table
    from docx.text.paragraph import Paragraph
    from docx.text.run import Run

LINES = 60_000  # and cells of tables
PICTURES = ".//pic:pic | .//*[local-name() = 'imagedata']"
EMPHASES = {"u": UNDERLINE, **{name: name for name in ("b", "i", "color", "highlight", "shd", "rStyle")}}
PLAIN = {"0", "false", "off", "none", "auto", "000000", "333333", "ffffff"}  # the grey is that of pasted web pages
RAISED = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
CHINESE = "一二三四五六七八九十"


def read_word_lines(file: bytes) -> list[str | Sheet]:
    """Return the lines and tables of a Word file in their order, with the emphasis of each character."""
    from docx.table import Table

    numbers = _Numbers()
    return [
        _read_table(part, numbers) if isinstance(part, Table) else _read_line(part, numbers)
        for part in open_word_file(file, LINES).iter_inner_content()
    ]


def _read_table(table: Table, numbers: _Numbers) -> Sheet:
    """Return the cells of a table; one that is merged across columns stands in the first of them."""
    rows = []
    for row in table.rows:
        cells: list[str] = []
        for before, cell in pairwise([None, *row.cells]):
            lines = () if cell is None or cell is before else _list_lines(cell, numbers)
            cells.append(Line.of(*(part for line in lines for part in (line, "\n"))).cut(0))
        rows.append(cells)
    return Sheet("", rows)


def _list_lines(cell: Any, numbers: _Numbers) -> Iterator[str]:
    """Yield the paragraphs of a cell, and of the tables in it; those of figures keep their rows."""
    for part in cell.iter_inner_content():
        if not hasattr(part, "rows"):
            yield _read_line(part, numbers)
        elif figures := write_figures([[inner.text for inner in row.cells] for row in part.rows]):
            yield from figures
        else:
            inner = dict.fromkeys(inner for row in part.rows for inner in row.cells)
            yield from (line for inner_cell in inner for line in _list_lines(inner_cell, numbers))


def _read_line(paragraph: Paragraph, numbers: _Numbers) -> Line:
    parts = [numbers.find(paragraph)]
    for run in paragraph.runs:
        text = _read_run(run) + (PICTURE if run.element.xpath(PICTURES) else "")
        parts.append(Line(text, [_list_styles(run.element.rPr)] * len(text)))
    return Line.of(*parts)


def _read_run(run: Run) -> str:
    """Return the words of a run as they are meant: none if they are struck out, digits raised if they are."""
    if run.element.rPr is None:
        return run.text
    if run.font.strike or run.font.double_strike:
        return ""
    return run.text.translate(RAISED) if run.font.superscript else run.text


def _list_styles(properties: Any) -> Styles:
    """Return how a run is emphasized: bold, underlined, coloured, highlighted, or by a style of characters."""
    styles = set()
    for setting in () if properties is None else properties:
        name = etree.QName(setting).localname
        values = {etree.QName(key).localname: value for key, value in setting.attrib.items()}
        if name in EMPHASES and values.get("fill" if name == "shd" else "val", "on").lower() not in PLAIN:
            styles.add(EMPHASES[name])
    return frozenset(styles)


class _Numbers:
    """Counts the lines of each list, as Word does when it shows them."""

    def __init__(self) -> None:
        self._counts: defaultdict[int, defaultdict[int, int]] = defaultdict(lambda: defaultdict(int))

    def find(self, line: Paragraph) -> str:
        """Return what Word shows before a line: "3." or "B."; empty if nothing."""
        list_level = find_list_level(line)
        if list_level is None or not line.text.strip():
            return ""
        counts = self._counts[list_level.number]
        counts[list_level.level] += 1
        for deeper in [level for level in counts if level > list_level.level]:
            del counts[deeper]
        number = _write_number(list_level.kind, counts[list_level.level] + list_level.start - 1)
        text = re.sub(r"%\d(?:\.%\d)*", number, list_level.text)  # of 2.3 only the 3
        return f"{text}." if text[-1:].isascii() and text[-1:].isalnum() else text


def _write_number(kind: str, count: int) -> str:
    if kind in {"upperLetter", "lowerLetter"}:
        return chr(ord("A") + (count - 1) % 26)
    if kind.startswith("decimalEnclosedCircle") and 0 < count <= 20:
        return chr(ord("①") + count - 1)
    if kind.startswith(("chinese", "ideograph", "japanese")) and 0 < count < 2 * len(CHINESE):
        return CHINESE[count - 1] if count <= len(CHINESE) else f"十{CHINESE[count - 11]}"
    return str(count)
