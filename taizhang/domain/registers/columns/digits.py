"""Detect columns of bare digits that hold dates, months or identifiers rather than quantities."""

from datetime import date
from itertools import pairwise

from taizhang.domain.registers.columns.columns import LARGE_MAJORITY, SheetColumn
from taizhang.domain.registers.columns.headings import ends_with, heading_contains, pattern
from taizhang.domain.registers.columns.kinds import ColumnKind
from taizhang.domain.registers.values.validation import TEN_YEARS
from taizhang.kernel.tables.units import find_unit
from taizhang.kernel.tables.values import EXCEL_ZERO

FIRST_YEAR = 1900
ENOUGH_VALUES = 3  # This many distinct values prove a pattern, even under a heading that suggests a quantity.
SHORTEST_SERIAL = 4
SHORTEST_CODE = 6
LONG_CODE = 8
SERIAL_DIGITS = 5


def guess_digits(column: SheetColumn) -> ColumnKind | None:
    """Guess whether a column of plain digits holds days, months or identifiers, and return that `ColumnKind`.

    Identifiers give `TEXT`. Return None if the digits may be quantities.
    """
    numbers = _list_bare_digits(column)
    if _are_calendar_days(numbers, 8, column.today):
        return ColumnKind.DAY
    if _are_calendar_days(numbers, 6, column.today):
        return ColumnKind.MONTH
    if _are_identifiers(numbers, column):
        return ColumnKind.TEXT
    return None


def is_recent_serial(text: str, today: date) -> bool:
    """Return whether `text` may be a day within ten years of `today` that has lost its format, such as 43165."""
    is_short = len(text) == SERIAL_DIGITS and text.isdecimal()
    return is_short and abs(int(text) - (today - EXCEL_ZERO).days) <= TEN_YEARS.days


def may_be_short_days(column: SheetColumn) -> bool:
    """Return whether a column's values could be dates of five or six digits, such as 43165 or 180108.

    Only the user can tell these from quantities, or from codes such as 410103.
    """
    numbers = _list_bare_digits(column)
    if numbers and all(is_recent_serial(number, column.today) for number in numbers):
        return not _suggests_quantity(column) and not ends_with("code", column.heading)
    is_short = len(numbers) > 1 and all(len(number) == SHORTEST_CODE for number in numbers)
    return is_short and _are_calendar_days([f"20{number}" for number in numbers], 8, date.max - TEN_YEARS)


def _list_bare_digits(column: SheetColumn) -> list[str]:
    """Return the distinct numbers in a column of whole numbers, ignoring cells without digits, such as 待定 (pending).

    The list is empty if a number is not whole, if the heading states a unit, or if the column seems to hold quantities
    and has few values.
    """
    numbers = [text for text in dict.fromkeys(column.texts) if pattern("digit").search(text)]
    has_unit = find_unit(column.heading) or pattern("measure").search(column.heading)
    if has_unit or not all(number.isascii() and number.isdecimal() for number in numbers):
        return []
    return [] if len(numbers) < ENOUGH_VALUES and _suggests_quantity(column) else numbers


def _suggests_quantity(column: SheetColumn) -> bool:
    return bool(column.unit) or heading_contains("money", column.heading) or ends_with("count", column.heading)


def _are_calendar_days(numbers: list[str], length: int, today: date) -> bool:
    """Return whether most `numbers` are valid dates (`length` 8) or months (`length` 6), allowing a few typos."""
    years = range(FIRST_YEAR, (today + TEN_YEARS).year + 1)
    valid = [number for number in numbers if len(number) == length and int(number[:4]) in years and _is_day(number)]
    return bool(valid) and len(valid) >= LARGE_MAJORITY * len(numbers)


def _is_day(number: str) -> bool:
    try:
        date(int(number[:4]), int(number[4:6]), int(number[6:] or 1))
    except ValueError:
        return False
    return True


def _are_identifiers(numbers: list[str], column: SheetColumn) -> bool:
    """Return whether `numbers` look like identifiers: of one length, and consecutive, long or with a common prefix."""
    if len(numbers) < 2 or len(set(map(len, numbers))) > 1:
        return False
    length = len(numbers[0])
    if all(int(later) == int(earlier) + 1 for earlier, later in pairwise(numbers)):
        return length >= SHORTEST_CODE or (length >= SHORTEST_SERIAL and len(numbers) >= ENOUGH_VALUES)
    if length < SHORTEST_CODE or all(number.endswith("0") for number in numbers):  # Quantities are often round.
        return False
    begin_alike = len({number[: (length + 1) // 2] for number in numbers}) == 1
    if _suggests_quantity(column):
        return length >= LONG_CODE and begin_alike
    return length >= LONG_CODE or begin_alike
