"""Export a list as a workbook or on paper, with the filter and columns of the page."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from decimal import Decimal
from enum import Enum
from typing import IO, Any

from django.db.models import QuerySet
from django.http import FileResponse, HttpResponse
from django.utils.translation import gettext

from taizhang.core.database.plain_rows import read_plain_rows
from taizhang.core.files.table_workbooks import TableWorkbook
from taizhang.core.files.workbooks import CellStyle, to_cell_text
from taizhang.kernel.file_formats.files import file_name, sheet_name
from taizhang.kernel.file_formats.origins import Origin
from taizhang.kernel.file_formats.sheet_rows import SheetRows
from taizhang.kernel.system.memory_files import create_memory_file
from taizhang.web.ui import clock
from taizhang.web.ui.formats import NOTHING, format_day, format_moment, format_number, format_percent
from taizhang.web.ui.lists.export_names import ExportNames, get_exported_name
from taizhang.web.ui.lists.tables import Column, Count, Table
from taizhang.web.ui.pages import PageRequest, render_page
from taizhang.web.ui.templating.environment import change_query

XLSX_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
SHEET_ROWS = 1_048_573  # The number of rows that an Excel sheet holds between its heading and a note.
CHUNK = 2000  # The number of rows fetched at a time.
MOST = 2000  # The most rows in a printout, which is about forty pages.


def workbook_response(
    table: Table,
    rows: Iterable[Any],
    name: str,
    origin: Origin | None = None,
    names: ExportNames | None = None,
    note: str = "",
) -> FileResponse:
    """Return `rows` as an .xlsx download. `name` has no extension."""
    names = names or ExportNames()
    file = create_memory_file()  # FileResponse closes it once it is sent.
    write_workbook(file, names.apply(table), rows, names.sheet or get_exported_name(name), origin or Origin(name), note)
    file.seek(0)
    return FileResponse(file, as_attachment=True, filename=file_name(f"{name}.xlsx"), content_type=XLSX_TYPE)


def write_workbook(
    file: IO[bytes], table: Table, rows: Iterable[Any], name: str, origin: Origin | None = None, note: str = ""
) -> int:
    """Write `rows` to `file` as a workbook, with the table's further sheets, and return the number of rows.

    `origin` identifies the list in the file's properties, so that an import recognises it. `note` goes below the rows.
    """
    book = TableWorkbook(file, origin or Origin(name))
    count = write_table(book, table, rows, name, note)
    if table.sheets:
        for sheet in table.sheets(rows):
            write_table(book, sheet.table, sheet.rows, sheet.name)
    book.close()
    return count


def write_table(book: TableWorkbook, table: Table, rows: Iterable[Any], name: str, note: str = "") -> int:
    """Write `rows` to a new sheet of `book`, continuing on further sheets if it fills up. Return their number."""
    readers = [column.build_reader() for column in table.columns]
    sheet_rows = _add_sheet(book, table, name)
    count = 0
    for row in table.loaded(_stream(table, rows)):
        if count and count % SHEET_ROWS == 0:
            sheet_rows = _add_sheet(book, table, name)
        sheet_rows.append([read(row) for read in readers])
        count += 1
    if note:
        sheet_rows.append_note(gettext("Note: {sentence}").format(sentence=note))
    return count


def _stream(table: Table, rows: Iterable[Any]) -> Iterable[Any]:
    """Return `rows` in a form that never holds all rows of a query at once."""
    if not isinstance(rows, QuerySet):
        return rows
    return read_plain_rows(rows, table.fields, CHUNK) if table.fields else rows.iterator(CHUNK)


def _add_sheet(book: TableWorkbook, table: Table, name: str) -> SheetRows[CellStyle]:
    """Add a sheet with the headings of `table`, set up for printing, and return its rows."""
    name = sheet_name(name, book.frame.sheetnames)
    sheet = book.frame.add_worksheet(name)
    bold = book.frame.add_format({"bold": True})
    sheet.freeze_panes(1, 0)
    sheet.set_paper(9)  # A4
    sheet.set_landscape()
    sheet.fit_to_pages(1, 0)  # One page wide, and as many pages long as it takes.
    sheet.repeat_rows(0)
    sheet.set_header(f"&C{name.replace('&', '&&')}")
    sheet.set_footer("&C&P / &N")
    for column_index, (column, heading) in enumerate(zip(table.columns, table.headings(), strict=True)):
        sheet.set_column(column_index, column_index, {"narrow": 8, "wide": 40}.get(column.width, 16))
        sheet.write_string(0, column_index, to_cell_text(heading), bold)
    return book.begin_rows(sheet, 1, [column.kind for column in table.columns])


def print_response(
    request: PageRequest,
    table: Table,
    rows: QuerySet[Any] | Sequence[Any],
    title: str,
    conditions: Sequence[tuple[str, str]],
    note: str = "",
) -> HttpResponse:
    """Render a list for printing. It shows at most MOST rows, and says so if there are more."""
    loaded_rows = list(rows[: MOST + 1])
    printed_lines = [
        [(column, format_cell(column, line[column.key])) for column in table.columns]
        for line in table.lines(loaded_rows)
    ]
    context = {
        "title": title,
        "note": note,
        "columns": table.columns,
        "lines": printed_lines[:MOST],
        "naming": table.naming,
        "conditions": conditions,
        "count": Count(min(len(loaded_rows), MOST), len(loaded_rows) > MOST),
        "on": request.on,
        "by": getattr(request, "by", None),
        "at": clock.now(),
        "back": change_query(request.GET.copy(), {"format": None}),
        "xlsx": change_query(request.GET.copy(), {"format": "xlsx"}),
    }
    return render_page(request, "kit/lists/printed.html", context)


def format_cell(column: Column, value: Any) -> str:
    """Format a cell's value for a printed list, in the active language."""
    if value is None or value == "":
        return NOTHING
    if isinstance(value, bool):
        return "✓" if value else NOTHING
    if isinstance(value, datetime):
        return format_moment(value)
    if isinstance(value, date):
        return format_day(value)
    if isinstance(value, int | float | Decimal) and column.is_quantity:
        return format_percent(value) if column.kind == "percent" else format_number(value)
    return str(getattr(value, "label", value.value)) if isinstance(value, Enum) else str(value)
