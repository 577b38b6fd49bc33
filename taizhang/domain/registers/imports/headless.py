"""Name the full columns that have no heading, in the same way for a draft and for the later files of its register."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from taizhang.domain.registers.columns.headings import added_word, pattern
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.kernel.tables.cells import Sheet, filled, readable_text
from taizhang.kernel.tables.corrections import name_column
from taizhang.kernel.tables.heads import Head, find_head_by_shape

# rows.
SAMPLED = 50
FEWEST = 2
MOSTLY = 0.8


class AddedHeading(str):
    """A heading that the file does not have."""

    __slots__ = ()


def add_headings(sheet: Sheet, allowed: Collection[str] | None = None) -> Sheet:
    """Return a sheet in which such a column is called 日期 if it holds days, and else by its letter."""
    head = find_head_by_shape(sheet)
    if head is None or head.last < head.first:
        return sheet
    row = list(sheet.rows[head.last])
    for column, cells in _list_headless(sheet, head):
        is_dated = _are_days(cells) and added_word("day") not in (*head.titles, *row)
        heading = added_word("day") if is_dated else added_word("headless").format(name_column(column))
        if column < len(row) and (allowed is None or heading in allowed):
            row[column] = AddedHeading(heading)
    return replace(sheet, rows=[*sheet.rows[: head.last], row, *sheet.rows[head.last + 1 :]])


def add_known_headings(sheet: Sheet, definition: RegisterDefinition) -> Sheet:
    """Add only the headings that are fields of a register."""
    labels = [field.label.zh for field in definition.typed_fields.values()]
    added = [label for label in labels if pattern("added_heading").fullmatch(label)]
    return add_headings(sheet, added) if added else sheet


def _list_headless(sheet: Sheet, head: Head) -> Iterator[tuple[int, list[Any]]]:
    """Yield the columns with their first cells, but for running numbers and those that the user has decided on."""
    sampled = (dict(filled(row)) for row in sheet.rows[head.last + 1 : head.last + 1 + SAMPLED])
    rows = [cells for cells in sampled if len(cells) > 1]
    decided = {correction.column for correction in sheet.corrections if correction.name == "meaning"}
    for column, title in enumerate(head.titles):
        cells = [row[column] for row in rows if column in row]
        if title or column in decided or column in sheet.hidden_columns or len(cells) < max(FEWEST, MOSTLY * len(rows)):
            continue
        if list(map(readable_text, cells[:3])) != ["1", "2", "3"][: len(cells)]:
            yield column, cells


def _are_days(cells: Sequence[Any]) -> bool:
    days = [cell for cell in cells if isinstance(cell, date) or pattern("written_day").fullmatch(readable_text(cell))]
    return len(days) >= MOSTLY * len(cells)
