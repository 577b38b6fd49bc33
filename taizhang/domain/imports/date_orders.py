"""Find from a file whether its days are written as day/month/year or month/day/year, and what 1998.1 means."""

import re
from collections.abc import Iterable, Iterator

from taizhang.domain.imports.cells import date_order_key
from taizhang.kernel.tables.cells import cell_text, shown_text
from taizhang.kernel.tables.rows import Entry
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.values import YEAR_LAST

DAY_FIRST = "day"
MONTH_FIRST = "month"
MONTHS = 12
YEAR_AND_MONTH = re.compile(r"(?:19|20)\d\d\.(0?[1-9]|1[12])")
SHORTEST = 8  # characters of 1/2/1998


def find_date_orders(table: Table, keys: Iterable[str]) -> dict[str, str]:
    """Return the order of day and month in the columns of days, as answers to the question about it.

    10/25/1998 shows that of its column, a birthday beside an identity number that of the whole table; a column without
    either follows the others. What contradicts itself is left to be asked.
    """
    shown = {key: set(_orders(table, key)) for key in keys if key in table.head.columns}
    whole = set().union(*shown.values()) if shown else set()
    orders = {key: found or whole for key, found in shown.items()}
    return {date_order_key(key): min(found) for key, found in orders.items() if len(found) == 1}


def complete_octobers(table: Table, keys: Iterable[str]) -> None:
    """Write the number 1998.1 as 1998.10 where it shows so, or where the other months of its column have two digits."""
    for key in table.head.columns.keys() & keys:
        numbers = (entry for entry in table.entries if isinstance(entry.cells.get(key), float))
        months = [(entry, match[1]) for entry in numbers if (match := YEAR_AND_MONTH.fullmatch(_write(entry, key)))]
        written = {month for _entry, month in months} - {"1"}
        is_padded = any(month.startswith("0") for month in written) and all(len(month) == 2 for month in written)
        for entry in (entry for entry, month in months if month == "1"):
            if is_padded or shown_text(entry.cells[key]).endswith(".10"):
                entry.cells[key] = f"{_write(entry, key)}0"


def _write(entry: Entry, key: str) -> str:
    return repr(float(entry.cells[key]))


def _orders(table: Table, key: str) -> Iterator[str]:
    """Yield the orders that the cells of a column show."""
    for entry in table.entries:
        cell = entry.cells.get(key)
        if not isinstance(cell, str) or len(cell) < SHORTEST or not (match := YEAR_LAST.fullmatch(cell.strip())):
            continue
        first = int(match[1])
        second = int(match[2])
        if max(first, second) > MONTHS:
            yield DAY_FIRST if first > MONTHS else MONTH_FIRST
        elif key == "born_on" and first != second:
            yield from _order_by_identity(entry.cells.get("id_number"), first, second)


def _order_by_identity(number: object, first: int, second: int) -> Iterator[str]:
    """Yield the order in which a birthday is the one of the identity number beside it."""
    month_and_day = cell_text(number)[10:14] if isinstance(number, str) else ""
    if month_and_day == f"{second:02}{first:02}":
        yield DAY_FIRST
    elif month_and_day == f"{first:02}{second:02}":
        yield MONTH_FIRST
