"""Cells and sheets as a spreadsheet shows them."""

from __future__ import annotations

import re
from collections.abc import Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from typing import Any, cast

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.display import EXACT as EXACT
from taizhang.kernel.tables.display import display_number, display_time
from taizhang.kernel.tables.display import show_number as show_number
from taizhang.kernel.tables.shown import Formatted, ShownFraction
from taizhang.kernel.tables.shown import Percent as Percent
from taizhang.kernel.tables.shown import ShownDay as ShownDay
from taizhang.kernel.tables.shown import ShownMonth as ShownMonth
from taizhang.kernel.text.characters import strip_zero_width

ESCAPED = re.compile(r"'(?='*[=+\-@\t\r])")  # our workbooks write it before a text that could be a formula
NO_VALUE = "="  # in the place of an error: a formula that was never calculated
LONGEST_NUMBER = 10**15  # spreadsheets keep fifteen digits; of longer ones the last are noughts
AS_NUMBER = re.compile(r"\d\.\d+[Ee]\+(?:1[5-9]|[2-9]\d)")  # the same in a text file: 4.10103E+17


@dataclass(frozen=True, slots=True)
class CellError:
    """A cell whose formula failed, #N/A, #REF! or #VALUE!, or has no value."""

    code: str


@dataclass(frozen=True, slots=True)
class Merged:
    """A merged rectangle of cells; rows and columns from 0, the last ones included."""

    top: int
    left: int
    bottom: int
    right: int


@dataclass(frozen=True, slots=True)
class Correction:
    """An answer about some rows, a column, a table or a whole sheet."""

    key: str  # as it was given
    name: str  # row, cell, table, turn, meaning, type, unit or key
    value: str
    rows: range = range(0)  # from 1; for a column or a table one row of that table, if it was named
    column: int | None = None  # from 0


@dataclass(slots=True)
class Sheet:
    """All rows of a sheet, from the first on."""

    name: str
    rows: list[list[Any]]
    hidden: bool = False
    hidden_rows: frozenset[int] = frozenset()  # numbers from 1, as the program shows them
    merged: tuple[Merged, ...] = field(default=())
    hidden_columns: frozenset[int] = frozenset()  # from 0
    pictures: int = 0  # in and over its cells; they are not read
    # Rows that are known to be entries, from 1, each with the columns whose words mean what they say.
    verbatim: Mapping[int, frozenset[int]] = field(default_factory=dict)
    corrections: tuple[Correction, ...] = ()  # of how it is read; a later one wins over an earlier one


def cell_text(cell: Any) -> str:
    """Return a cell as text: a whole number without its point, without the apostrophe that marks it as text."""
    if isinstance(cell, str):
        return _plain_text(cell)
    if isinstance(cell, CellError):
        raise _failed_cell(cell)
    if isinstance(cell, bool):
        return "是" if cell else "否"
    if isinstance(cell, float):
        return _number_text(cell)
    if isinstance(cell, ShownMonth):
        return f"{cell:%Y-%m}"
    if isinstance(cell, timedelta):
        return display_time(cell, "[h]:mm:ss" if cell.seconds % 60 else "[h]:mm")
    return "" if cell is None else str(cell)


def shown_text(cell: Any) -> str:
    """Return what a spreadsheet displays of a cell: 57.0%, ¥1,200.00, 30:45, #N/A. No cell is refused."""
    if isinstance(cell, Formatted) and cell.code:
        if isinstance(cell, date | time | timedelta):
            return display_time(cell, cell.code)
        return cell.text or display_number(cast(float, cell), cell.code)
    if isinstance(cell, str):
        return _trim(cell)
    if isinstance(cell, CellError):
        return cell.code
    if isinstance(cell, float):
        return f"{cell:.14E}" if abs(cell) >= LONGEST_NUMBER else show_number(cell)
    if isinstance(cell, datetime | time):
        return cell_text(cell).removesuffix(":00")
    return cell_text(cell)


def identify_cell(cell: Any) -> Hashable:
    """Return a key that two cells share only if they hold and show the same; 3.3 equals 3.30, but their keys differ."""
    return type(cell), cell, getattr(cell, "code", "")


def readable_text(cell: Any) -> str:
    """Return a cell as text; nothing for one that cannot be read, such as a failed formula."""
    try:
        return cell_text(cell)
    except Refused:
        return ""


def _number_text(cell: float) -> str:
    if isinstance(cell, Percent):
        return f"{float(cell) * 100:.15g}%"
    if isinstance(cell, ShownFraction):
        return shown_text(cell)
    if has_lost_digits(cell):
        raise lost_digits_error()
    return show_number(cell)


def _plain_text(cell: str) -> str:
    text = _trim(cell)
    if has_lost_digits(text):
        raise lost_digits_error()
    return text


def _trim(cell: str) -> str:
    text = strip_zero_width(cell).strip()
    return text[1:] if text[:1] == "'" and ESCAPED.match(text) else text


def has_lost_digits(cell: Any) -> bool:
    """Return whether a cell is what a spreadsheet has left of a number of more than fifteen digits."""
    if isinstance(cell, str):
        return "+" in cell and AS_NUMBER.fullmatch(_trim(cell)) is not None
    return isinstance(cell, float) and abs(cell) >= LONGEST_NUMBER


def lost_digits_error() -> Refused:
    """Return the refusal of such a cell."""
    return Refused(
        N_("A spreadsheet keeps only 15 digits of a number, so the last digits of this one have been lost."),
        N_("Format the column as text and enter the number again."),
        code="imports.digits-lost",
    )


def _failed_cell(cell: CellError) -> Refused:
    if cell.code == NO_VALUE:
        return Refused(
            N_("The formula of this cell was never calculated."),
            N_("Open the file in Excel or WPS, save it, then upload it again."),
            code="imports.cell-error",
        )
    return Refused(
        N_("The cell contains the error {shown}."),
        N_("Correct the formula, or enter the value."),
        code="imports.cell-error",
        shown=cell.code,
    )


def is_empty(cell: Any) -> bool:
    """Return whether a cell is empty."""
    if not isinstance(cell, str):
        return cell is None
    return not cell.strip() or (not cell.isprintable() and not strip_zero_width(cell).strip())


def is_blank(row: Sequence[Any]) -> bool:
    """Return whether a row is empty."""
    return all(map(is_empty, row))


def filled(row: Sequence[Any]) -> Iterator[tuple[int, Any]]:
    """Yield the cells of a row that are not empty, with their columns."""
    return ((column, cell) for column, cell in enumerate(row) if not is_empty(cell))
