"""Refuse sheets whose merged ranges or texts are so large that analysing them would take too long."""

from collections import defaultdict
from collections.abc import Sequence

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.cells import MergedRange, Sheet
from taizhang.kernel.tables.corrections import name_column
from taizhang.kernel.tables.limits import MOST_COLUMNS, MOST_ROWS

MOST_MERGED_CELLS = 1_000_000  # The limit for all sheets together.
LONGEST_CELL = 32_767  # In characters. Excel itself allows no more.
# The limit for all sheets together. A small workbook can reach it, because it stores a repeated text only once.
MOST_CHARACTERS = 50_000_000


def check_extents(sheets: Sequence[Sheet], most_merged: int = MOST_MERGED_CELLS) -> None:
    """Refuse sheets whose merged ranges overlap or cover too many cells, or that contain too much text."""
    covered = 0
    for sheet in sheets:
        taken = defaultdict[int, int](int)  # The merged columns of each row, as a bit mask.
        for area in sheet.merged:
            rows, columns = _clip(area)
            covered += len(rows) * len(columns)
            _take_cells(taken, sheet, area)
            # Below this limit the search goes on, because an overlap is the more useful reason to report.
            if covered > 2 * MOST_ROWS * MOST_COLUMNS:
                raise _too_many_merged(most_merged)
    if covered > most_merged:
        raise _too_many_merged(most_merged)
    if sum(map(_count_characters, sheets)) > MOST_CHARACTERS:
        raise Refused(
            N_("This file has more than {most} characters."),
            N_("Split it into several files."),
            code="imports.characters",
            most=f"{MOST_CHARACTERS:,}",
        )


def name_cell(sheet: Sheet, number: int, column: int) -> str:
    """Return a cell's address, such as 名册!C5, from its row `number` (from 1) and its `column` (from 0)."""
    return f"{sheet.name}!{name_column(column)}{number}".removeprefix("!")


def _clip(area: MergedRange) -> tuple[range, range]:
    """Return the rows and columns of a merged range, cut to the limits of an import.

    A title may be merged all the way to the sheet's last column.
    """
    columns = range(area.left, min(area.right + 1, MOST_COLUMNS))
    return range(area.top, min(area.bottom, MOST_ROWS) + 1 if columns else 0), columns


def _take_cells(taken: defaultdict[int, int], sheet: Sheet, area: MergedRange) -> None:
    rows, columns = _clip(area)
    bits = sum(1 << column for column in columns)
    for row in rows:
        if taken[row] & bits:
            raise Refused(
                N_("This workbook is damaged: the merged cells at {cell} overlap others."),
                N_("Open it, save it again as “Excel workbook (.xlsx)” and upload it."),
                code="imports.damaged",
                cell=name_cell(sheet, area.top + 1, area.left),
            )
        taken[row] |= bits


def _count_characters(sheet: Sheet) -> int:
    """Count the characters of a sheet. A merged text counts for each row, because it is repeated there."""
    count = 0
    for number, row in enumerate(sheet.rows, start=1):
        lengths = [len(cell) if isinstance(cell, str) else 0 for cell in row]
        if (longest := max(lengths, default=0)) > LONGEST_CELL:
            raise Refused(
                N_("The cell {cell} has more than {most} characters."),
                N_("Shorten it."),
                code="imports.long-cell",
                cell=name_cell(sheet, number, lengths.index(longest)),
                most=f"{LONGEST_CELL:,}",
            )
        count += sum(lengths)
    for area in (area for area in sheet.merged if area.top < len(sheet.rows)):
        length = sum(len(str(cell)) for cell in sheet.rows[area.top][area.left : area.left + 1])
        count += length * len(range(area.top + 1, min(area.bottom + 1, len(sheet.rows))))
    return count


def _too_many_merged(most: int) -> Refused:
    return Refused(
        N_("The merged ranges of this file cover more than {most} cells."),
        N_("Unmerge the large ranges, or delete the unused rows and columns."),
        code="imports.merged",
        most=f"{most:,}",
    )
