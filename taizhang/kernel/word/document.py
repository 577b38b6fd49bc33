"""Read a Word file as paragraphs and tables, in one pass. Call it only through `read_within_limits`.

A large number in the file cannot inflate the result. For example, a merged cell stays one cell with a span, however
many columns it claims to cover.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.word.limits import Limits, check_columns
from taizhang.kernel.word.numbering import Numbering
from taizhang.kernel.word.package import Element, Package, W, find_child, open_package, read_integer, read_setting
from taizhang.kernel.word.runs import DROPPED, ParagraphContent, Run
from taizhang.kernel.word.styles import read_list_reference, read_styles

PARAGRAPH, TABLE, ROW, CELL, OTHER_FILE = (W + name for name in ("p", "tbl", "tr", "tc", "altChunk"))
WIDEST = 31_680  # The width of Word's largest page, in twentieths of a point.


@dataclass(frozen=True, slots=True)
class WordParagraph:
    """A paragraph with the number that Word shows before it, and the name of its style."""

    runs: list[Run]
    number: str = ""
    style: str = ""

    @property
    def text(self) -> str:
        """The paragraph's plain text, without its list number."""
        return "".join(run.text for run in self.runs)


@dataclass(frozen=True, slots=True)
class WordCell:
    """A cell of a Word table. If it `continues`, it is merged with the cell above and has no content of its own."""

    column: int  # Counted from 0.
    span: int
    continues: bool
    blocks: list[WordParagraph | Table]

    @property
    def text(self) -> str:
        """The text of the cell's paragraphs, without any nested tables."""
        return "\n".join(block.text for block in self.blocks if isinstance(block, WordParagraph))


@dataclass(frozen=True, slots=True)
class Table:
    """A table with the widths of its columns, in twentieths of a point."""

    rows: list[list[WordCell]]
    widths: list[int]

    def list_texts(self) -> list[list[str]]:
        """Return the table's text as rows of columns.

        A merged cell's text is in its first position, and "" in the rest.
        """
        rows = []
        for cells in self.rows:
            texts = {cell.column: cell.text for cell in cells}
            rows.append([texts.get(column, "") for column in range(count_columns(cells))])
        return rows


@dataclass(frozen=True, slots=True)
class Document:
    """The body of a Word file. `unread` names the content that could not be read as text, such as a footnote."""

    blocks: list[WordParagraph | Table]
    unread: list[str]


def read_document(content: bytes, limits: Limits) -> Document:
    """Read a Word file; refuse it as soon as it passes a limit."""
    with open_package(content, limits.tags) as package:
        reader = _Reader(package, limits)
        return Document(list(reader.read_blocks(package.read_body())), sorted(reader.unread))


def count_columns(cells: list[WordCell]) -> int:
    """Return how many grid columns a row of a Word table covers, including merged cells."""
    return cells[-1].column + cells[-1].span if cells else 0


class _Reader:
    """A reader that converts a Word file's XML to paragraphs and tables, counting them against the limits."""

    def __init__(self, package: Package, limits: Limits) -> None:
        self.unread: set[str] = set()
        self._styles = read_styles(package.read_part("styles"))
        self._numbering = Numbering(package.read_part("numbering"), self._styles)
        self._limits = limits
        self._lines = 0
        self._characters = 0

    def read_blocks(self, elements: Iterable[Element]) -> Iterator[WordParagraph | Table]:
        """Yield paragraphs and tables; those of a text box follow the paragraph that holds it."""
        content = ParagraphContent()
        for element in unwrap(elements, {PARAGRAPH, TABLE, OTHER_FILE}):
            if element.tag == OTHER_FILE:
                raise _other_file_error()
            if element.tag == TABLE:
                yield from self._finish(content, None) if content.runs else ()
                yield self._read_table(element)
            else:
                self._count(1, 0)
                content.read(element)
                properties = find_child(element, "pPr")
                # Only the paragraph mark is deleted, so the text joins the next paragraph.
                if is_deleted(find_child(properties, "rPr")):
                    continue
                yield from self._finish(content, properties)
            content = ParagraphContent()
        yield from self._finish(content, None) if content.runs else ()

    def _finish(self, content: ParagraphContent, properties: Element) -> Iterator[WordParagraph | Table]:
        self._count(0, sum(len(run.text) for run in content.runs))
        self.unread |= content.unread
        style = self._styles.get(read_setting(properties, "pStyle") or "") or self._styles[""]
        yield WordParagraph(content.runs, self._numbering.count(style, *read_list_reference(properties)), style.name)
        for box in content.boxes:
            yield from self.read_blocks(box)

    def _read_table(self, table: Element) -> Table:
        grid = find_child(table, "tblGrid")
        columns = [] if grid is None else list(grid.iterchildren(f"{W}gridCol"))
        check_columns(len(columns))
        widths = [min(max(read_integer(column.get(f"{W}w")) or 0, 0), WIDEST) for column in columns]
        rows = (row for row in unwrap(table, {ROW}) if not is_deleted(find_child(row, "trPr")))
        self._count(1, 0)
        return Table([self._read_row(row) for row in rows], widths)

    def _read_row(self, row: Element) -> list[WordCell]:
        cells = []
        column = max(read_integer(read_setting(find_child(row, "trPr"), "gridBefore")) or 0, 0)
        for element in unwrap(row, {CELL}):
            properties = find_child(element, "tcPr")
            span = max(read_integer(read_setting(properties, "gridSpan")) or 1, 1)
            check_columns(column + span)
            continues = read_setting(properties, "vMerge") in {"", "continue"}
            cells.append(WordCell(column, span, continues, [] if continues else list(self.read_blocks(element))))
            column += span
        self._count(max(count_columns(cells) - sum(bool(cell.blocks) for cell in cells), not cells), 0)
        return cells

    def _count(self, lines: int, characters: int) -> None:
        self._lines += lines
        self._characters += characters
        self._limits.check(self._lines, self._characters)


def unwrap(elements: Iterable[Element], tags: set[str]) -> Iterator[Element]:
    """Yield the elements that have one of `tags`, looking inside wrappers such as content controls and insertions."""
    for element in elements:
        if element.tag in tags:
            yield element
        elif element.tag not in DROPPED:
            yield from unwrap(element, tags)


def is_deleted(properties: Element) -> bool:
    """Check whether the properties of a Word row or paragraph mark it as deleted by a tracked change."""
    return any(find_child(properties, name) is not None for name in ("del", "moveFrom"))


def _other_file_error() -> Refused:
    return Refused(
        N_("This Word file has another file embedded in its text."),
        N_("Open it in Word or WPS, save it as .docx, and upload it again."),
        code="templates.unreadable",
    )
