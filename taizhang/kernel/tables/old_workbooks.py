"""Read workbooks of Excel 97–2003, and those that WPS saves as .et. Call it only through `read_isolated`."""

from __future__ import annotations

import io
import struct
from typing import IO, Any

from taizhang.kernel.tables.cells import CellError, Merged, Sheet, is_blank
from taizhang.kernel.tables.formats import read_format
from taizhang.kernel.tables.limits import MOST_ROWS, damaged, locked, too_many_rows


def read_workbook(file: IO[bytes]) -> list[Sheet]:
    """Read the sheets of an old workbook; `xlrd` also finds hidden rows and formats."""
    import xlrd  # read when the first old workbook comes, not at every start

    content = file.read()
    if "EncryptedPackage".encode("utf-16-le") in content:  # an .xlsx with a password is packed into this form
        raise locked()
    try:
        book = xlrd.open_workbook(file_contents=content, formatting_info=True, ragged_rows=True, logfile=io.StringIO())
        return [_read_sheet(book, sheet) for sheet in book.sheets()]
    except (xlrd.XLRDError, xlrd.compdoc.CompDocError, struct.error) as broken:
        raise (locked() if "encrypted" in str(broken) else damaged()) from broken
    except (OSError, ValueError, IndexError, AssertionError, KeyError, TypeError, OverflowError) as broken:
        raise damaged() from broken  # it checks little of a damaged file itself


def _read_sheet(book: Any, sheet: Any) -> Sheet:
    rows = [[_read_cell(book, cell) for cell in sheet.row(number)] for number in range(sheet.nrows)]
    while rows and is_blank(rows[-1]):
        rows.pop()
    if len(rows) > MOST_ROWS + 1:
        raise too_many_rows()
    width = max((len(row) for row in rows), default=0)
    return Sheet(
        sheet.name,
        [row + [""] * (width - len(row)) for row in rows],
        hidden=sheet.visibility != 0,
        hidden_rows=frozenset(number + 1 for number, info in sheet.rowinfo_map.items() if info.hidden),
        merged=tuple(Merged(top, left, bottom - 1, right - 1) for top, bottom, left, right in sheet.merged_cells),
        hidden_columns=frozenset(number for number, info in sheet.colinfo_map.items() if info.hidden),
    )


def _read_cell(book: Any, cell: Any) -> Any:
    import xlrd

    shown = read_format(book.format_map[book.xf_list[cell.xf_index].format_key].format_str)
    if cell.ctype == xlrd.XL_CELL_DATE:
        try:
            day = xlrd.xldate.xldate_as_datetime(cell.value, book.datemode)
        except (ValueError, OverflowError):
            return cell.value
        return shown.apply(day) if shown else day
    if cell.ctype == xlrd.XL_CELL_ERROR:
        return CellError(xlrd.error_text_from_code.get(cell.value, "#"))
    if cell.ctype == xlrd.XL_CELL_BOOLEAN:
        return bool(cell.value)
    return shown.apply(cell.value) if shown and cell.ctype == xlrd.XL_CELL_NUMBER else cell.value
