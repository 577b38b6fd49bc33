"""Read the values of an .xlsx workbook's cells. Call it only through `read_isolated`."""

from typing import IO, Any

from python_calamine import CalamineWorkbook, SheetVisibleEnum

from taizhang.kernel.tables.cells import MergedRange, Sheet
from taizhang.kernel.tables.limits import MOST_COLUMNS, MOST_ROWS, too_many_columns, too_many_rows


def read_values(file: IO[bytes]) -> list[Sheet]:
    """Read the cell values of all sheets of an .xlsx workbook, in order."""
    book = CalamineWorkbook.from_filelike(file)
    return [_read_sheet(book, about) for about in book.sheets_metadata]


def _read_sheet(book: CalamineWorkbook, metadata: Any) -> Sheet:
    hidden = metadata.visible is not SheetVisibleEnum.Visible
    if str(metadata.typ) != "SheetTypeEnum.WorkSheet":
        return Sheet(metadata.name, [], hidden=True)
    sheet = book.get_sheet_by_name(metadata.name, load_merged_cells=True)
    if sheet.total_height > MOST_ROWS + 1:
        raise too_many_rows()
    if sheet.total_width > MOST_COLUMNS:
        raise too_many_columns()
    merged = tuple(MergedRange(*first, *last) for first, last in sheet.merged_cell_ranges or ())
    return Sheet(metadata.name, sheet.to_python(skip_empty_area=False), hidden=hidden, merged=merged)
