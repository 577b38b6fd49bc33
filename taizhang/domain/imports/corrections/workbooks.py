"""Write an uploaded file back as a workbook with the faults beside each row, for the user to correct."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, time, timedelta
from typing import IO, Any

from django.utils.translation import gettext

from taizhang.core.files.workbooks import FORMATS, CellStyle, CellWriter, create_workbook, to_cell_text
from taizhang.core.personal_numbers.masking import mask_for
from taizhang.domain.imports.files import storage
from taizhang.domain.imports.files.sheets import load_files
from taizhang.domain.imports.kinds import is_packed
from taizhang.domain.imports.previews.table_records import Record
from taizhang.domain.orgs.models import ImportRun
from taizhang.kernel.file_formats.files import sheet_name
from taizhang.kernel.file_formats.origins import Origin
from taizhang.kernel.tables.cells import CellError, Sheet, shown_text
from taizhang.kernel.tables.corrections import SKIP, Role, list_roles
from taizhang.kernel.tables.number_formats.shown import Formatted
from taizhang.kernel.tables.vocabulary import items

ERROR_TITLE = items("common")[-1].title  # The heading of the column of faults.
NUMBER_TITLE = "原行号"  # The heading of the column of original row numbers.
UNNAMED_SHEET = "党员名册"  # The name of a sheet that had none, such as that of a CSV file.


@dataclass(frozen=True, slots=True)
class UploadedSheet:
    """An uploaded sheet, as read with the user's corrections, together with the faults found in its rows."""

    name: str  # The sheet's name in the workbook of corrections.
    file: str  # The file's name, if several files were uploaded.
    sheet: Sheet
    headed: int  # The number of the last heading row of its first table, from 1, or 0 if it has no headings.
    entries: Sequence[int]
    faults: Mapping[int, Sequence[str]]  # The messages of the faults, by row number.


def list_sent_sheets(run: ImportRun) -> list[UploadedSheet]:
    """Return the sheets of a waiting import that have at least one table that is not skipped."""
    tables: defaultdict[tuple[str, str], list[Record]] = defaultdict(list)
    for record in storage.remembered(run).get("sheets", ()):
        if record["status"] != SKIP:
            tables[record["file"], record["sheet"]].append(record)
    sent: list[UploadedSheet] = []
    for file, sheets in load_files(storage.stored(run), run.answers, packed=is_packed(run)):
        for sheet in (sheet for sheet in sheets if (file, sheet.name) in tables):
            records = tables[file, sheet.name]
            name = sheet_name(sheet.name or UNNAMED_SHEET, [other.name for other in sent])
            entries = sorted(set(_list_entries(records)))
            faults = _group_faults(run, records)
            sent.append(UploadedSheet(name, file, sheet, records[0]["headed"], entries, faults))
    return sent


def _list_entries(records: Sequence[Record]) -> Iterator[int]:
    """Yield the row numbers of all data rows in `records`, which describe the tables of an import preview."""
    for stretch in (stretch for record in records for stretch in record["rows"] if stretch["role"] == Role.DATA):
        yield from range(stretch["first"], stretch["last"] + 1)


def _group_faults(run: ImportRun, records: Sequence[Record]) -> dict[int, list[str]]:
    """Return the messages of the faults in the tables `records`, by row number."""
    labels = {"", *(record["label"] for record in records)}
    faults: defaultdict[int, list[str]] = defaultdict(list)
    for fault in (fault for fault in run.refused if fault.get("sheet", "") in labels):
        faults[fault["row"]].append(f"{fault['column']}: {fault['message']}")
    return dict(faults)


def corrections(run: ImportRun, file: IO[bytes]) -> None:
    """Write the uploaded sheets of `run` to `file` with a column of faults, to be corrected and uploaded again.

    The workbook records which import it corrects, so that it can be merged with the rest of the same file. Callers must
    check that the user may read the file, because its identity numbers are not masked.
    """
    sheets = [replace(sent.sheet, name=sent.name, rows=_append_faults(sent)) for sent in list_sent_sheets(run)]
    shown = [replace(sheet, hidden=False) for sheet in sheets]
    with mask_for(None):
        write_sheets(file, shown, Origin(gettext("Corrections"), f"/imports/{run.pk}/", run.kind))


def write_sheets(file: IO[bytes], sheets: Sequence[Sheet], origin: Origin | None = None) -> None:
    """Write `sheets` to `file` as a workbook, preserving merged cells, hidden rows and hidden columns."""
    workbook = create_workbook(file, origin, constant_memory=not any(sheet.merged for sheet in sheets))
    cells = CellWriter(workbook)
    red = workbook.add_format({"font_color": "#B00020"})
    for sheet in sheets:
        worksheet = _add_worksheet(workbook, sheet, cells.get_format(CellStyle(FORMATS["text"])))
        fault_column = _find_fault_column(sheet) if origin else None
        _write_rows(cells, worksheet, sheet, fault_column, red)
    workbook.close()


def _add_worksheet(workbook: Any, sheet: Sheet, text: Any) -> Any:
    """Add an empty worksheet with the name, the merged cells and the hidden parts of a sheet."""
    worksheet = workbook.add_worksheet(sheet_name(sheet.name or UNNAMED_SHEET, workbook.sheetnames))
    if sheet.hidden:
        worksheet.hide()
    _set_columns(worksheet, sheet, text)
    for area in sheet.merged:
        if (area.top, area.left) != (area.bottom, area.right):  # XlsxWriter does not merge a single cell.
            worksheet.merge_range(area.top, area.left, area.bottom, area.right, "")
    return worksheet


def _find_fault_column(sheet: Sheet) -> int | None:
    return next((row.index(ERROR_TITLE) for row in sheet.rows if ERROR_TITLE in row), None)


def _write_rows(cells: CellWriter, worksheet: Any, sheet: Sheet, fault_column: int | None, red: Any) -> None:
    for number, row in enumerate(sheet.rows):
        for column, cell in enumerate(row):
            if column == fault_column and cell:
                worksheet.write_string(number, column, to_cell_text(str(cell)), red)
            else:
                _write_cell(cells, worksheet, (number, column), cell)


def _set_columns(sheet: Any, source: Sheet, text: Any) -> None:
    """Set a worksheet's column widths, and hide the rows and columns that are hidden in the sheet `source`.

    The added column of faults is made wide, and that of the original row numbers is hidden.
    """
    sheet.set_column(0, max(map(len, source.rows), default=1), 16, text)
    for column in sorted(source.hidden_columns):
        sheet.set_column(column, column, 16, text, {"hidden": True})
    for number in sorted(source.hidden_rows):
        sheet.set_row(number - 1, None, None, {"hidden": True})
    heading_row = next((row for row in source.rows if NUMBER_TITLE in row), [])
    if heading_row:
        number_column = heading_row.index(NUMBER_TITLE)
        sheet.set_column(number_column - 1, number_column - 1, 60)
        sheet.set_column(number_column, number_column, 8, None, {"hidden": True})


def _append_faults(sent: UploadedSheet) -> list[list[Any]]:
    """Return the rows of the uploaded sheet `sent` with two extra columns: faults and original row numbers.

    If the sheet already has these columns from an earlier round of corrections, the old ones are removed.
    """
    rows = sent.sheet.rows
    headed = max(sent.headed, 1)
    old = [index for index, cell in enumerate(rows[headed - 1]) if cell in (ERROR_TITLE, NUMBER_TITLE)]
    width = max(map(len, rows))
    numbered = {*sent.entries, *sent.faults, *list_roles(sent.sheet)}
    appended = []
    for number, row in enumerate(rows, start=1):
        cells = [cell for column, cell in enumerate([*row, *[""] * (width - len(row))]) if column not in old]
        extra_cells = [" ".join(sent.faults.get(number, ())), number if number in numbered else ""]
        appended.append([*cells, *([ERROR_TITLE, NUMBER_TITLE] if number == headed else extra_cells)])
    return appended


def _write_cell(cells: CellWriter, sheet: Any, place: tuple[int, int], cell: Any) -> None:
    """Write a cell so that it reads back the same, keeping its number format, text as text, and formula errors."""
    code = vars(cell).get("code") if isinstance(cell, Formatted) and not cell.text else None
    if code and isinstance(cell, float):
        sheet.write_number(*place, cell, cells.get_format(CellStyle(code)))
    elif code and isinstance(cell, date | time | timedelta):
        sheet.write_datetime(*place, cell, cells.get_format(CellStyle(code)))
    else:
        is_text = isinstance(cell, str | bool | CellError) and not isinstance(cell, Formatted)
        cells.write(sheet, place, shown_text(cell) if is_text else cell)
