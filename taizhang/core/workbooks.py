"""Write workbooks: Excel shows what is meant, nothing in them runs, and reading gives the same values."""

import re
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from typing import IO, Any

from django.utils import timezone

from taizhang.core.time_limits import extend_time_limit
from taizhang.kernel.file_formats.origins import Origin
from taizhang.kernel.tables.cells import Percent, ShownMonth
from taizhang.kernel.tables.values import KnownDay
from taizhang.kernel.text.characters import strip_hidden_characters

FORMULA = re.compile(r"[=+\-@\t\r]")  # what programs take for a formula when it is typed
ESCAPED = re.compile(f"'+{FORMULA.pattern}")  # reading takes one apostrophe off, as other programs add one
FORMATS = {"day": "yyyy-mm-dd", "moment": "yyyy-mm-dd hh:mm", "percent": "0.0%", "text": "@"}
HOURS = "[h]:mm"
SECONDS = ":ss"
MARK = "#FFF2CC"  # behind a text that stands in the place of a value
OPTIONS = {
    "constant_memory": True,
    "strings_to_formulas": False,
    "strings_to_urls": False,
    "strings_to_numbers": False,
    "default_date_format": FORMATS["day"],
}
MOST_PLACES = 6  # decimal places that are shown; a number with more is shown as Excel likes
LONGEST_TEXT = 255  # characters that every version of Excel shows in a cell formatted as text


class MarkedText(str):
    """A text in a column of another type; its cell is coloured."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Formatted:
    """A number, a local moment or a duration, with the number format in which its cell shows it."""

    value: Decimal | datetime | timedelta
    mask: str


def create_workbook(file: IO[bytes], origin: Origin | None = None, **options: Any) -> Any:
    """Begin a workbook, which says in its properties which list it is; the caller closes it."""
    import xlsxwriter  # read when the first workbook is written, not at every start

    extend_time_limit()
    book = xlsxwriter.Workbook(file, {**OPTIONS, **options})
    if origin is not None:
        origin.mark(book)
    return book


def to_cell_text(text: str) -> str:
    """Return what a cell of text holds so that it reads the same again; such a cell is never calculated."""
    text = strip_hidden_characters(text)
    return f"'{text}" if ESCAPED.match(text) else text


class CellWriter:
    """Writes the cells of one workbook: numbers and days as such, everything else as text (18 digits stay 18)."""

    def __init__(self, book: Any) -> None:
        self._book = book
        self._styles: dict[tuple[str, bool, bool, bool], Any] = {}

    def style(self, mask: str, *, wrap: bool = False, quoted: bool = False, marked: bool = False) -> Any:
        """Return the format of cells with a number format; a `quoted` one stays text when it is edited."""
        key = (mask, wrap, quoted, marked)
        if key not in self._styles:
            wrapping = {"text_wrap": True, "valign": "top"} if wrap else {}
            colour = {"bg_color": MARK} if marked else {}
            self._styles[key] = self._book.add_format({"num_format": mask, "quote_prefix": quoted} | wrapping | colour)
        return self._styles[key]

    def write(self, sheet: Any, place: tuple[int, int], value: Any, kind: str = "") -> None:
        """Write one cell; `kind` is that of the column: "text", "percent", "money" or none."""
        if value is None or value == "":
            return
        if isinstance(value, KnownDay) and not value.month_only:
            value = value.day
        if isinstance(value, Formatted):
            self._write_formatted(sheet, place, value)
        elif kind == "text" or isinstance(value, bool | ShownMonth):
            self._write_text(sheet, place, _say(value))
        elif isinstance(value, date):
            self._write_day(sheet, place, value)
        elif isinstance(value, int | float | Decimal):
            self._write_number(sheet, place, value, "percent" if isinstance(value, Percent) else kind)
        else:
            self._write_text(sheet, place, _say(value))

    def _write_formatted(self, sheet: Any, place: tuple[int, int], cell: Formatted) -> None:
        if isinstance(cell.value, datetime):
            sheet.write_datetime(*place, cell.value, self.style(cell.mask))
        elif isinstance(cell.value, timedelta):
            sheet.write_number(*place, cell.value / timedelta(days=1), self.style(cell.mask))
        else:
            self._write_number(sheet, place, cell.value, "", cell.mask)

    def _write_day(self, sheet: Any, place: tuple[int, int], value: date) -> None:
        """Write a day, or a moment in local time: a workbook knows no zones."""
        if not isinstance(value, datetime):
            moment = datetime(value.year, value.month, value.day)
            kind = "day"
        elif timezone.is_aware(value):
            moment = timezone.localtime(value).replace(tzinfo=None)
            kind = "moment"
        else:
            moment = value
            kind = "moment" if value.time() != time() else "day"
        sheet.write_datetime(*place, moment, self.style(FORMATS[kind]))

    def _write_number(
        self, sheet: Any, place: tuple[int, int], value: int | float | Decimal, kind: str, mask: str = ""
    ) -> None:
        if isinstance(value, Decimal | int) and to_sheet_digits(value) != value:
            self._write_text(sheet, place, f"{value:f}")  # more digits than Excel keeps
        else:
            sheet.write_number(*place, float(value), self.style(mask or FORMATS.get(kind) or show_places(value, kind)))

    def _write_text(self, sheet: Any, place: tuple[int, int], text: str) -> None:
        mask = FORMATS["text"] if len(text) <= LONGEST_TEXT else "General"
        is_marked = isinstance(text, MarkedText)
        text = to_cell_text(text)
        style = self.style(mask, wrap="\n" in text, quoted=bool(FORMULA.match(text)), marked=is_marked)
        sheet.write_string(*place, text, style)


def to_sheet_digits(number: Decimal | int) -> Decimal:
    """Round a number to the significant digits that a spreadsheet keeps."""
    return Decimal(f"{float(number):.15G}")


def show_places(value: Decimal | int | float, kind: str = "") -> str:
    """Return the number format that shows all decimal places of a number; amounts of money with thousands apart."""
    exponent = Decimal(str(value)).normalize().as_tuple().exponent
    places = -exponent if isinstance(exponent, int) and exponent < 0 else 0
    if places > MOST_PLACES:
        return "General"
    if kind == "money":
        return "#,##0." + "0" * max(places, 2) if places else "#,##0"
    return "0." + "0" * places if places else "0"


def _say(value: Any) -> str:
    if isinstance(value, bool):
        return "✓" if value else ""
    if isinstance(value, ShownMonth):
        return f"{value:%Y-%m}"
    if isinstance(value, Enum):
        return str(getattr(value, "label", value.value))
    return value if isinstance(value, MarkedText) else str(value)
