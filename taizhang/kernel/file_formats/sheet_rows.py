"""Write the rows of a long table as worksheet XML, and insert them into a finished workbook (ECMA-376, part 1, 18.3).

XlsxWriter examines and escapes every cell separately, which takes about half the time of a large export. Most values
of a column repeat, so `SheetRows` remembers their XML. Everything else in the workbook is left to XlsxWriter.

The numbers of styles are known only when the workbook is finished. It must therefore have one sample row in place of
the rows, with a cell in each of their styles. Until then, the rows wait in compressed form.
"""

import re
import zlib
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from datetime import date
from functools import lru_cache, partial
from html import escape
from types import NoneType
from typing import IO, Any
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from taizhang.kernel.file_formats.archives import open_archive
from taizhang.kernel.tables.limits import MOST_UNPACKED

type Cell[Style] = tuple[str | float, Style]

# Characters that XML forbids or changes, and an underscore that would be read as the start of such a character.
UNWRITABLE = re.compile(r"[\x00-\x08\x0b-\x1f\ud800-\udfff\ufffe\uffff]|_(?=x[0-9A-Fa-f]{4})")
LONGEST_CELL = 32_767  # In UTF-16 units, as Excel counts.
# Equal values of these exact types give the same cell. Decimal("1.0") and Decimal("1.00") may not.
REMEMBERED_TYPES = frozenset({str, int, date, NoneType})
REMEMBERED_VALUES = 1024  # For each column.
PACKED_ROWS = 200  # So many rows are compressed together.
ROW_NUMBER = "\0"  # Stands for the row's number in the XML of a cell. No encoded text contains it.
DIMENSION = re.compile(r'<dimension ref="[^"]*"/>')
STYLE_NUMBER = re.compile(rb' s="\d+"')


class SheetRows[Style: Hashable]:
    """The rows of one worksheet from the index `first` on. Each of `columns` turns a value into its cell, or None."""

    def __init__(self, first: int, columns: Sequence[Callable[[Any], Cell[Style] | None]]) -> None:
        from xlsxwriter.utility import xl_col_to_name  # Imported here so that it is not loaded at every start.

        self.first = first
        self._end = first
        self._last_letters = xl_col_to_name(len(columns) - 1)
        self._writers = [partial(self._write_cell, xl_col_to_name(index), read) for index, read in enumerate(columns)]
        self._remembering = [lru_cache(REMEMBERED_VALUES, typed=True)(write) for write in self._writers]
        self._placeholders: dict[Style | None, str] = {None: ""}
        self._waiting: list[str] = []
        self._packed: list[bytes] = []
        self._size = 0

    @property
    def styles(self) -> list[Style]:
        """The styles that the rows use, in the order in which the sample row must show them."""
        return [style for style in self._placeholders if style is not None]

    def append(self, values: Sequence[Any]) -> None:
        """Add a row that has a value for each column."""
        cells = [
            remembering(value) if type(value) in REMEMBERED_TYPES else write(value)
            for value, write, remembering in zip(values, self._writers, self._remembering, strict=True)
        ]
        self._add_row("".join(cells))

    def append_note(self, text: str) -> None:
        """Add an empty row, and then `text` without a style."""
        self._end += 1
        self._add_row(self._write_cell("A", lambda text: (text, None), text))

    def insert(self, sheet: str, package: ZipFile, part: ZipInfo) -> None:
        """Write the XML `sheet` to `package` as `part`, with these rows in place of its sample row."""
        self._pack()
        above, end_tag, below = sheet.partition("</sheetData>")
        above, _start_tag, sample = above.partition(f'<row r="{self.first + 1}"')
        above = DIMENSION.sub(f'<dimension ref="A1:{self._last_letters}{self._end}"/>', above)
        part.file_size = self._size  # From this, `zipfile` decides whether the part needs ZIP64.
        with package.open(part, "w") as target:
            target.write(above.encode())
            target.writelines(self._unpack(STYLE_NUMBER.findall(sample.encode())))
            target.write(f"{end_tag}{below}".encode())

    def _write_cell(self, letters: str, read: Callable[[Any], Cell[Style | None] | None], value: Any) -> str:
        cell = read(value)
        if cell is None:
            return ""
        content, style = cell
        if style not in self._placeholders:
            self._placeholders[style] = f' s="#{len(self._placeholders)}"'  # In texts, quotation marks are escaped.
        start = f'<c r="{letters}{ROW_NUMBER}"{self._placeholders[style]}'
        if not isinstance(content, str):
            return f"{start}><v>{content:.16G}</v></c>"
        if len(content) > LONGEST_CELL // 2:
            content = content.encode("utf-16-le")[: 2 * LONGEST_CELL].decode("utf-16-le", "ignore")
        space = "" if content == content.strip() else ' xml:space="preserve"'
        return f'{start} t="inlineStr"><is><t{space}>{escape(encode_text(content))}</t></is></c>'

    def _add_row(self, cells: str) -> None:
        self._end += 1
        self._waiting.append(f'<row r="{self._end}">{cells.replace(ROW_NUMBER, str(self._end))}</row>')
        if len(self._waiting) == PACKED_ROWS:
            self._pack()

    def _pack(self) -> None:
        xml = "".join(self._waiting).encode()
        self._waiting.clear()
        self._size += len(xml)
        self._packed.append(zlib.compress(xml, zlib.Z_BEST_SPEED))

    def _unpack(self, style_numbers: Sequence[bytes]) -> Iterator[bytes]:
        """Yield the XML of the rows with the final numbers of their styles, and free each piece on the way."""
        placeholders = [self._placeholders[style].encode() for style in self.styles]
        while self._packed:
            xml = zlib.decompress(self._packed.pop(0))
            for placeholder, number in zip(placeholders, style_numbers, strict=True):
                xml = xml.replace(placeholder, number)
            yield xml


def insert_rows(frame: bytes, rows: Mapping[int, SheetRows[Any]], file: IO[bytes]) -> None:
    """Copy the workbook `frame` to `file`, and insert `rows`, which are keyed by the index of their worksheet."""
    rows_of_part = {f"xl/worksheets/sheet{index + 1}.xml": of_sheet for index, of_sheet in rows.items()}
    with open_archive(frame, most=MOST_UNPACKED) as source, ZipFile(file, "w") as package:
        for name in source.sizes:
            part = ZipInfo(name)
            part.compress_type = ZIP_DEFLATED
            if name in rows_of_part:
                rows_of_part[name].insert(source.read(name).decode(), package, part)
            else:
                package.writestr(part, source.read(name))


def encode_text(text: str) -> str:
    """Escape the control characters in `text` in the form _x0007_, as spreadsheets do."""
    return UNWRITABLE.sub(_encode_character, text)


def _encode_character(match: re.Match[str]) -> str:
    return f"_x{ord(match[0]):04X}_"
