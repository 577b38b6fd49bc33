"""Read the columns of days; what leaves a whole column open, such as months without a day, is asked once."""

import re
from calendar import monthrange
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from django.utils.translation import gettext

from taizhang.domain.orgs.imports.cells import LEAVE_EMPTY, Answers, Question, ask_date_order, date_order_key
from taizhang.domain.orgs.imports.date_orders import DAY_FIRST, find_date_orders
from taizhang.domain.registers.imports.reading import EntryReading, EntryRow
from taizhang.domain.registers.values import TEN_YEARS
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.cells import ShownMonth, cell_text, is_empty
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.values import KnownDay, no_day, read_day
from taizhang.kernel.tables.vocabulary import plain_word

FIRST = "first"  # of the month
ORDER_UNKNOWN = "imports.day-or-month"
SHOWN = 3
WITHOUT_YEAR = re.compile(r"(?:1[0-2]|0?[1-9])(?:[./-][0-3]?\d|月份?(?:[0-3]?\d[日号]?|[底末])?(?:[之以]?前)?)")
DEADLINE = re.compile(r"(.+?[\d月日号])份?([底末])?(?:[之以]?前)?")


def year_key(key: str) -> str:
    """Return the key of the question which year is meant in a column of days."""
    return f"year:{key}"


def month_key(key: str) -> str:
    """Return the key of the question what months in a column of days mean."""
    return f"months:{key}"


@dataclass
class Days:
    """The days in a file, as far as the answers settle them."""

    reading: EntryReading
    today: date
    _months: dict[str, list[str]] = field(default_factory=lambda: defaultdict(list))  # cells without a day, by column
    _unordered: dict[str, list[str]] = field(default_factory=lambda: defaultdict(list))
    _yearless: dict[str, list[str]] = field(default_factory=lambda: defaultdict(list))
    _orders: dict[int, Answers] = field(default_factory=dict)  # by table

    def read(self, row: EntryRow, key: str) -> date | None:
        """Return the day in a cell; None for one that is empty, open or refused."""
        cell = row.cells.get(key)
        if is_empty(cell):
            return None
        if isinstance(cell, str) and (bare := WITHOUT_YEAR.fullmatch(plain_word(cell))):
            year = self.reading.answers.get(year_key(key), "")
            if not year.isdecimal():
                self._yearless[key].append(cell)
                return None
            cell = f"{year}年{bare[0]}"
        try:
            day = self._read_day(cell, self._find_order(row.table, key))
        except Refused as refused:
            if refused.code == ORDER_UNKNOWN:
                self._unordered[key].append(cell_text(cell))
            else:
                self.reading.refuse(row, key, refused)
            return None
        return self._settle_month(key, cell, day) if day.month_only else day.day

    def _find_order(self, table: Table, key: str) -> bool | None:
        """Return whether the day stands before the month: as answered, or as other cells of the table show."""
        if id(table) not in self._orders:
            self._orders[id(table)] = {**find_date_orders(table, table.head.columns), **self.reading.answers}
        order = self._orders[id(table)].get(date_order_key(key))
        return None if order is None else order == DAY_FIRST

    def _read_day(self, cell: Any, day_first: bool | None) -> KnownDay:
        """Read a day, also as deadlines are written: 2018年6月30日前, 2018年6月底."""
        if isinstance(cell, float) and WITHOUT_YEAR.fullmatch(cell_text(cell)):
            raise no_day(cell_text(cell))  # 10.12 is hardly December 2010, and 10.1 may be 10.10
        match = DEADLINE.fullmatch(cell.strip()) if isinstance(cell, str) else None
        day = read_day(match[1] if match else cell, self.today + TEN_YEARS, day_first=day_first)
        if match and match[2] and day.month_only:
            return KnownDay(day.day.replace(day=monthrange(day.day.year, day.day.month)[1]))
        return day

    def _settle_month(self, key: str, cell: Any, day: KnownDay) -> date | None:
        answer = self.reading.answers.get(month_key(key))
        if answer is None:
            self._months[key].append(cell_text(cell))
        return None if answer == LEAVE_EMPTY else ShownMonth(day.day.year, day.day.month, 1)

    def ask(self) -> None:
        """Ask what the cells of some columns leave open."""
        titles = {
            key: title
            for table in self.reading.tables
            for key in table.head.columns
            if (title := table.head.title(key))
        }
        text = gettext("“%(title)s” has only a month in %(count)s rows. Should the first day of the month be used?")
        for key, cells in sorted(self._months.items(), key=lambda each: list(titles).index(each[0])):
            options = (
                (FIRST, gettext("Yes, the first of the month")),
                (LEAVE_EMPTY, gettext("No, leave these days out")),
            )
            said = text % {"title": titles[key], "count": len(cells)}
            self.reading.ask([Question(month_key(key), said, len(cells), options, example="、".join(cells[:SHOWN]))])
        for key, cells in self._unordered.items():
            self.reading.ask([ask_date_order(key, titles[key], cells[0], len(cells))])
        for key, cells in self._yearless.items():
            self.reading.ask([self._ask_year(key, titles[key], cells)])

    def _ask_year(self, key: str, title: str, cells: Sequence[str]) -> Question:
        text = gettext("“%(title)s” has no year in %(count)s rows. Which year is meant?")
        year = self.reading.month.year if self.reading.month else self.today.year
        options = tuple((str(each), str(each)) for each in (year, year - 1, year + 1))
        said = text % {"title": title, "count": len(cells)}
        return Question(year_key(key), said, len(cells), options, example="、".join(cells[:SHOWN]))
