"""Write Excel workbooks whose cells display correctly, never run as formulas, and read back unchanged."""

import re
import shutil
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from math import isfinite
from typing import IO, Any, NamedTuple
from weakref import finalize

from django.utils import timezone

from taizhang.core.personal_numbers.masking import mask_for_reader
from taizhang.core.time_limits import extend_time_limit
from taizhang.kernel.file_formats.origins import Origin
from taizhang.kernel.file_formats.sheet_rows import Cell
from taizhang.kernel.system.memory_files import create_memory_folder
from taizhang.kernel.tables.cells import Percent, ShownMonth
from taizhang.kernel.tables.values import KnownDay
from taizhang.kernel.text.characters import strip_hidden_characters

FORMULA = re.compile(r"[=+\-@\t\r]")  # The first characters that make a spreadsheet treat typed text as a formula.
# Reading removes one leading apostrophe from such text, because other programs add one.
ESCAPED = re.compile(f"'+{FORMULA.pattern}")
FORMATS = {"day": "yyyy-mm-dd", "moment": "yyyy-mm-dd hh:mm", "percent": "0.0%", "text": "@"}
HOURS = "[h]:mm"
SECONDS = ":ss"
MARK = "#FFF2CC"  # The background colour of a `MarkedText` cell.
OPTIONS = {
    "constant_memory": True,
    "strings_to_formulas": False,
    "strings_to_urls": False,
    "strings_to_numbers": False,
    "default_date_format": FORMATS["day"],
}
MOST_PLACES = 6  # The most decimal places that are shown. A number with more gets Excel's General format.
LONGEST_TEXT = 255  # The most characters that every version of Excel shows in a cell formatted as text.
DAY = timedelta(days=1)
DAY_ZERO = datetime(1899, 12, 31)
FALSE_LEAP_DAY = 60  # Spreadsheets count a 29 February 1900.


class CellStyle(NamedTuple):
    """The look of a cell. `mask` is its Excel number format, and a `quoted` cell stays text when it is edited."""

    mask: str
    wrap: bool = False
    quoted: bool = False
    marked: bool = False


class MarkedText(str):
    """A string that is written to a highlighted cell, because its column expects another type of value."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Formatted:
    """A number, local time or duration, with the Excel number format (`mask`) of its cell."""

    value: Decimal | datetime | timedelta
    mask: str


def create_workbook(file: IO[bytes], origin: Origin | None = None, **options: Any) -> Any:
    """Create an XlsxWriter workbook, which the caller must close.

    `origin` is stored in the document's properties, and identifies the list that was exported.
    """
    import xlsxwriter  # Imported here so that it is not loaded at every start.

    extend_time_limit()
    options = {**OPTIONS, **options}
    # XlsxWriter would write its rows and parts to the temporary folder in clear.
    folder = create_memory_folder() if options["constant_memory"] and not options.get("in_memory") else None
    book = xlsxwriter.Workbook(file, {**options, "tmpdir": folder, "in_memory": folder is None})
    if folder:
        finalize(book, shutil.rmtree, folder, ignore_errors=True)
    if origin is not None:
        origin.mark(book)
    return book


def to_cell_text(text: str) -> str:
    """Prepare `text` for a text cell, so that importing the workbook gives the same text.

    Hidden characters are removed, and a leading apostrophe that reading would strip is doubled. Personal numbers are
    masked if the reader may not see them.
    """
    text = mask_for_reader(strip_hidden_characters(text))
    return f"'{text}" if ESCAPED.match(text) else text


def to_cell(value: Any, kind: str = "") -> Cell[CellStyle] | None:
    """Return the content and style of the cell for `value`, or None for no cell.

    Numbers and dates are stored natively and all else as text, so an 18-digit identity number keeps all its digits.
    `kind` is "text", "percent", "money" or "".
    """
    if isinstance(value, str):
        return _to_text_cell(value) if value else None
    if value is None or value == "":
        return None
    if isinstance(value, KnownDay) and not value.month_only:
        value = value.day
    if isinstance(value, Formatted):
        return _to_formatted_cell(value)
    if kind == "text" or isinstance(value, bool | ShownMonth):
        return _to_text_cell(value)
    if isinstance(value, date):
        return _to_day_cell(value)
    if isinstance(value, int | float | Decimal):
        kind = "percent" if isinstance(value, Percent) else kind
        return _to_number_cell(value, FORMATS.get(kind) or choose_number_format(value, kind))
    return _to_text_cell(value)


def _to_formatted_cell(cell: Formatted) -> Cell[CellStyle]:
    if isinstance(cell.value, datetime):
        return _count_days(cell.value), CellStyle(cell.mask)
    if isinstance(cell.value, timedelta):
        return cell.value / DAY, CellStyle(cell.mask)
    return _to_number_cell(cell.value, cell.mask)


def _to_day_cell(value: date) -> Cell[CellStyle]:
    """Return the cell of a date, or of a datetime in local time, because a workbook has no time zones."""
    if not isinstance(value, datetime):
        moment = datetime(value.year, value.month, value.day)
        kind = "day"
    elif timezone.is_aware(value):
        moment = value.astimezone(timezone.get_default_timezone()).replace(tzinfo=None)
        kind = "moment"
    else:
        moment = value
        kind = "moment" if value.time() != time() else "day"
    return _count_days(moment), CellStyle(FORMATS[kind])


def _count_days(moment: datetime) -> float:
    """Return the number as which a spreadsheet stores a local time."""
    elapsed = moment - DAY_ZERO
    days = elapsed.days + (elapsed.seconds + elapsed.microseconds / 1e6) / DAY.total_seconds()
    return days + 1 if days >= FALSE_LEAP_DAY else days


def _to_number_cell(value: int | float | Decimal, mask: str) -> Cell[CellStyle]:
    is_storable = isfinite(value) if isinstance(value, float) else to_sheet_digits(value) == value
    return (float(value), CellStyle(mask)) if is_storable else _to_text_cell(f"{value:f}")


def _to_text_cell(value: Any) -> Cell[CellStyle]:
    text = _as_text(value)
    mask = FORMATS["text"] if len(text) <= LONGEST_TEXT else "General"
    text = to_cell_text(text)
    return text, CellStyle(mask, "\n" in text, bool(FORMULA.match(text)), isinstance(value, MarkedText))


class CellWriter:
    """A writer of single cells into the sheets of one XlsxWriter workbook."""

    def __init__(self, book: Any) -> None:
        self._book = book
        self._formats: dict[CellStyle, Any] = {}

    def get_format(self, style: CellStyle) -> Any:
        """Return the workbook's cell format for `style`."""
        if style not in self._formats:
            wrapping = {"text_wrap": True, "valign": "top"} if style.wrap else {}
            colour = {"bg_color": MARK} if style.marked else {}
            properties = {"num_format": style.mask, "quote_prefix": style.quoted}
            self._formats[style] = self._book.add_format(properties | wrapping | colour)
        return self._formats[style]

    def write(self, sheet: Any, place: tuple[int, int], value: Any, kind: str = "") -> None:
        """Write `value` to the cell at `place` (row, column), as `to_cell` decides."""
        if cell := to_cell(value, kind):
            content, style = cell
            write = sheet.write_string if isinstance(content, str) else sheet.write_number
            write(*place, content, self.get_format(style))


def to_sheet_digits(number: Decimal | int) -> Decimal:
    """Round a number to the significant digits that a spreadsheet keeps."""
    return Decimal(f"{float(number):.15G}")


def choose_number_format(value: Decimal | int | float, kind: str = "") -> str:
    """Return the Excel number format that shows all decimal places of `value`.

    The `kind` "money" adds thousands separators.
    """
    exponent = Decimal(str(value)).normalize().as_tuple().exponent
    places = -exponent if isinstance(exponent, int) and exponent < 0 else 0
    if places > MOST_PLACES:
        return "General"
    if kind == "money":
        return "#,##0." + "0" * max(places, 2) if places else "#,##0"
    return "0." + "0" * places if places else "0"


def _as_text(value: Any) -> str:
    if isinstance(value, bool):
        return "✓" if value else ""
    if isinstance(value, ShownMonth):
        return f"{value:%Y-%m}"
    if isinstance(value, Enum):
        return str(getattr(value, "label", value.value))
    return str(value)
