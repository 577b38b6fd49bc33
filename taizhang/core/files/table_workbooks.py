"""Write a workbook whose sheets end in tables of any length, of which only the compressed rows stay in memory."""

from collections.abc import Sequence
from functools import partial
from io import BytesIO
from typing import IO, Any

from taizhang.core.files.workbooks import CellStyle, CellWriter, create_workbook, to_cell
from taizhang.kernel.file_formats.origins import Origin
from taizhang.kernel.file_formats.sheet_rows import SheetRows, insert_rows


class TableWorkbook:
    """A workbook that is written to `file` when it is closed.

    Add each sheet, with its headings and settings, to the XlsxWriter workbook `frame`, and then call `begin_rows`.
    """

    def __init__(self, file: IO[bytes], origin: Origin) -> None:
        self._file = file
        self._frame_file = BytesIO()
        self._rows: dict[int, SheetRows[CellStyle]] = {}
        self.frame = create_workbook(self._frame_file, origin, in_memory=True)
        self.cells = CellWriter(self.frame)

    def begin_rows(self, sheet: Any, first: int, kinds: Sequence[str]) -> SheetRows[CellStyle]:
        """Return the rows of `sheet` from the index `first` on. `kinds` has each column's kind, as for `to_cell`."""
        rows = SheetRows(first, [partial(to_cell, kind=kind) for kind in kinds])
        self._rows[self.frame.worksheets().index(sheet)] = rows
        return rows

    def close(self) -> None:
        """Finish the frame with the sample row of each sheet, and write it to the file with the real rows."""
        for index, rows in self._rows.items():
            sheet = self.frame.worksheets()[index]
            for column, style in enumerate(rows.styles):
                sheet.write_blank(rows.first, column, None, self.cells.get_format(style))
        self.frame.close()
        insert_rows(self._frame_file.getvalue(), self._rows, self._file)
