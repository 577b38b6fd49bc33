"""Read .xlsx workbooks: the values from their cells, what these show from the markup."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from python_calamine import CalamineError, CalamineWorkbook, SheetVisibleEnum

from taizhang.kernel.archives import Archive, OversizedArchive, UnreadableArchive, open_archive
from taizhang.kernel.tables.cells import CellError, Merged, Sheet
from taizhang.kernel.tables.limits import (
    MOST_CELLS,
    MOST_COLUMNS,
    MOST_ROWS,
    MOST_UNPACKED,
    check_size,
    damaged,
    no_workbook,
    too_large_unpacked,
    too_many_columns,
    too_many_rows,
)
from taizhang.kernel.tables.markup import SheetMarks, read_marks


@contextmanager
def open_workbook(path: Path) -> Iterator[Archive]:
    """Open the parts of a workbook; refuse one that is too large, unpacks to too much, or cannot be unpacked."""
    check_size(path)
    try:
        with open_archive(path, most=MOST_UNPACKED) as archive:
            yield archive
    except OversizedArchive as error:
        raise too_large_unpacked() from error
    except UnreadableArchive as error:
        raise no_workbook(path) from error


def read_workbook(path: Path) -> list[Sheet]:
    """Read the sheets of an .xlsx workbook; refuse one with macros."""
    with open_workbook(path) as archive:
        marks = read_marks(archive)
        with archive.repack() as file:
            try:
                return list(_read_sheets(CalamineWorkbook.from_filelike(file), marks))
            except (CalamineError, OSError, ValueError, IndexError) as broken:
                raise damaged() from broken


def _read_sheets(book: CalamineWorkbook, marks: list[SheetMarks]) -> Iterator[Sheet]:
    """Yield the sheets while their cells are few enough: one value in a far corner makes five million."""
    cells = 0
    for number, about in enumerate(book.sheets_metadata):
        sheet = _read_sheet(book, about)
        if number < len(marks):
            _apply_marks(marks[number], sheet)
        cells += sum(map(len, sheet.rows))
        if cells > MOST_CELLS:
            raise too_large_unpacked()
        yield sheet


def _read_sheet(book: CalamineWorkbook, about: Any) -> Sheet:
    hidden = about.visible is not SheetVisibleEnum.Visible
    if str(about.typ) != "SheetTypeEnum.WorkSheet":
        return Sheet(about.name, [], hidden=True)
    sheet = book.get_sheet_by_name(about.name)
    if sheet.total_height > MOST_ROWS + 1:
        raise too_many_rows()
    if sheet.total_width > MOST_COLUMNS:
        raise too_many_columns()
    merged = tuple(Merged(*first, *last) for first, last in sheet.merged_cell_ranges or ())
    return Sheet(about.name, sheet.to_python(skip_empty_area=False), hidden=hidden, merged=merged)


def _apply_marks(marks: SheetMarks, sheet: Sheet) -> None:
    """Add to a sheet what only the markup has."""
    sheet.hidden_rows, sheet.hidden_columns = frozenset(marks.hidden_rows), frozenset(marks.hidden_columns)
    for (row, column), shown in marks.formats.items():
        if row < len(sheet.rows) and column < len(sheet.rows[row]):
            sheet.rows[row][column] = shown.apply(sheet.rows[row][column])
    sheet.pictures = marks.drawn
    for row, column in marks.pictures:
        if row < len(sheet.rows) and column < len(sheet.rows[row]):
            sheet.rows[row][column] = ""
            sheet.pictures += 1
    for (row, column), code in sorted(marks.errors.items()):
        sheet.rows += [[] for _more in range(row + 1 - len(sheet.rows))]  # the reader leaves out an edge without values
        sheet.rows[row] += [""] * (column + 1 - len(sheet.rows[row]))
        sheet.rows[row][column] = CellError(code)
    width = max(map(len, sheet.rows), default=0)
    for cells in sheet.rows:
        cells += [""] * (width - len(cells))
