"""Parse dates, times, numbers and amounts from cells, in the many ways that people write them.

The entry points are `read_day`, `read_time`, `read_number`, `read_percentage` and `read_amount`. A cell is a text, a
number, a date or one of the types in `cells.py`. The date readers raise `Refused`. The others raise ValueError, which
their callers put into words.

An ambiguous value is refused and not guessed. For example, 1998.07 is July 1998, but the number 1998.1 is refused,
because a spreadsheet stores 1998.10 in the same way. In the patterns, 年, 月 and 日 are year, month and day, 点 or 时
is the hour, 半 is half past, 刻 is a quarter of an hour, and 元 is yuan.
"""

import re
import unicodedata
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Any

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.cells import CellError, Percent, ShownMonth, cell_text, is_empty, show_number
from taizhang.kernel.tables.units import find_factor, find_unit
from taizhang.kernel.tables.vocabulary import choices, plain_word, row_words
from taizhang.kernel.text.characters import strip_hidden_characters

SHOWN = 20  # The most characters of a cell that a message quotes.
CLOCK = re.compile(r"(?:T|(?<!\s)\s|(?<=日))\s*+\d{1,2}:\d{2}(?::\d{2})?(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d)?$")
WEEKDAY = re.compile(r"\([^)]{0,200}\)|(?:星期|周)[一二三四五六日天]")
SEPARATED = re.compile(r"(\d{2}|\d{4})[-/.年,、\\](\d{1,2})(?:月份|[-/.月,、\\](\d{1,2})?日?)?")
YEAR_LAST = re.compile(r"(\d{1,2})[-/.](\d{1,2})[-/.](\d{4})")
MONTH_NAMED = re.compile(
    r"(?:(\d{1,2})[- ]?)?([A-Za-z]{3})[a-z]*[-, ]*(\d{4}|\d{2})"
)  # For example 1-Jul-98, as an English Excel writes it.
MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
CHINESE = {each: str(number) for number, each in enumerate("零一二三四五六七八九")} | {"〇": "0", "○": "0"}
# Excel's serial numbers for 1927-05-18 and 2119-01-11.
FIRST_SERIAL = 10_000
LAST_SERIAL = 80_000
EXCEL_ZERO = date(1899, 12, 30)
BEFORE_NOON = ("凌晨", "清晨", "早上", "早晨", "上午", "am")
IN_THE_EVENING = ("傍晚", "晚上", "晚")
EARLIEST_EVENING = 4  # In winter, dusk begins at about this hour after noon.
AFTER_NOON = ("下午", *IN_THE_EVENING, "pm")
NOON = "中午"
TIME_FORM = re.compile(
    rf"({'|'.join((*BEFORE_NOON, NOON, *AFTER_NOON))})?"
    r"(\d{1,2})(?:[:时点.](?:(\d{1,2})分?(?::\d\d)?|(半)|整|([13])刻)?)?(am|pm)?"
)
# These hours are accepted only with a part of the day, because a bare 3点 means the afternoon or is a mistake.
SMALL_HOURS = range(5)
# Spaces and commas may separate only thousands.
NUMBER_FORM = re.compile(r"[+-]?(?:\d+|\d{1,3}(?:[, ]\d{3})+)(?:\.\d+)?")
CURRENCY = re.compile(r"^(?:人民币|RMB|CNY)?\s*([+-]?)\s*¥?\s*|(?<=[元圆])整$")


@dataclass(frozen=True, slots=True)
class KnownDay:
    """A date that may be known only to the month.

    In that case `month_only` is set, and `day` is the first of the month.
    """

    day: date
    month_only: bool = False

    def __str__(self) -> str:
        return f"{self.day:%Y-%m}" if self.month_only else self.day.isoformat()


def read_day(cell: Any, today: date, *, day_first: bool | None = None) -> KnownDay:
    """Parse a cell as a date or a month, refusing anything else and any ambiguous date.

    A two-digit year is placed in the hundred years up to `today`. `day_first` says how to read a date such as
    01/02/1998.
    """
    if isinstance(cell, ShownMonth):
        return KnownDay(date(cell.year, cell.month, 1), month_only=True)
    if isinstance(cell, datetime):
        return KnownDay(cell.date())
    if isinstance(cell, date):
        return KnownDay(cell)
    if isinstance(cell, float | int) and not isinstance(cell, bool):
        return _number(cell, today)
    text = _plain(cell_text(cell))
    try:
        return _written(text, today, day_first)
    except ValueError:
        raise no_day(str(cell)) from None


def read_exact_day(cell: Any, latest: date) -> date:
    """Parse a cell as a full date, refusing a bare month. A two-digit year lies in the hundred years up to `latest`."""
    day = read_day(cell, latest)
    if day.month_only:
        raise Refused(
            N_("“{text}” has a year and month but no day."),
            N_("Write it as 2018-05-31."),
            code="imports.month-only",
            text=str(cell)[:SHOWN],
        )
    return day.day


def no_day(text: str) -> Refused:
    """Build the refusal of a text that is not a date."""
    return Refused(
        N_("“{text}” is not a date."),
        N_("Write it as 2018-05-31, or as 2018-05 where only the month is known."),
        code="imports.day",
        text=mask_numbers(text)[:SHOWN],
    )


def january_or_october(year: int | str) -> Refused:
    """Build the refusal of a number such as 2018.1, which could mean January or October."""
    return Refused(
        N_("The number {text} could mean January or October: spreadsheets drop the final zero of {year}.10."),
        N_("Write {year}-01 or {year}-10."),
        code="imports.january-or-october",
        text=f"{year}.1",
        year=str(year),
    )


def _plain(text: str) -> str:
    """Normalise a written date to half-width Arabic numerals, without spaces, time of day or weekday."""
    text = unicodedata.normalize("NFKC", strip_hidden_characters(text)).strip().lstrip("'‘")
    text = WEEKDAY.sub("", CLOCK.sub("", text))
    text = "".join(text.split()).replace("号", "日").replace("–", "-").replace("—", "-").replace("。", ".")
    return in_digits(text)


def in_digits(text: str) -> str:
    """Convert the Chinese numerals in a date to digits: 二〇一八年十二月三十一日 gives 2018年12月31日."""
    # Only 元月 is converted. Elsewhere 元 is money, and 2000元 must not become the serial date 20001.
    text = text.replace("元月", "1月")
    if not any(character in CHINESE or character == "十" for character in text):
        return text
    # 十 (“ten”) is 10 alone, 1 before a digit (十二, 12), 0 after one (二十, 20), and nothing between two (二十一, 21).
    text = re.sub(r"(?<![一二三四五六七八九])十(?![一二三四五六七八九])", "10", text)
    text = re.sub(r"(?<![一二三四五六七八九])十", "1", text)
    text = re.sub(r"十(?![一二三四五六七八九])", "0", text).replace("十", "")
    return "".join(CHINESE.get(character, character) for character in text)


def _written(text: str, today: date, day_first: bool | None) -> KnownDay:
    """Parse a date that `_plain` has normalised. Raise ValueError if it has no known form or does not exist."""
    if text.isdecimal():
        return _digits(text, today)
    if match := YEAR_LAST.fullmatch(text):
        return _year_last(*map(int, match.groups()), day_first=day_first)
    if (match := MONTH_NAMED.fullmatch(text)) and match[2].lower() in MONTHS:
        return _known(_year(match[3], today), MONTHS.index(match[2].lower()) + 1, int(match[1]) if match[1] else None)
    match = SEPARATED.fullmatch(text)
    if match is None:
        raise ValueError
    year, month, day = match.groups()
    return _known(_year(year, today), int(month), int(day) if day else None)


def _digits(text: str, today: date) -> KnownDay:
    """Parse a date written only in digits: 19980701, 199807, 980701, or an Excel serial number."""
    if len(text) == 8:
        return _known(int(text[:4]), int(text[4:6]), int(text[6:]))
    if len(text) == 6:
        # Six digits are a year and a month if that is plausible, and otherwise a full date with a two-digit year.
        if 1900 <= int(text[:4]) <= today.year + 1 and 1 <= int(text[4:]) <= 12:
            return _known(int(text[:4]), int(text[4:]), None)
        return _known(_year(text[:2], today), int(text[2:4]), int(text[4:]))
    if FIRST_SERIAL <= int(text) <= LAST_SERIAL:
        return KnownDay(EXCEL_ZERO + timedelta(days=int(text)))
    raise ValueError


def _number(cell: float, today: date) -> KnownDay:
    """Read a date that a spreadsheet stored as a number: 19980701, 35977, 1998.07 or 98.07."""
    if float(cell).is_integer():
        try:
            return _digits(str(int(cell)), today)
        except ValueError:
            raise no_day(str(int(cell))) from None
    year, _point, month = repr(round(float(cell), 4)).partition(".")
    # The whole part must be a year of four digits, at most next year, or one of two digits.
    in_range = 1900 <= cell < today.year + 2 or 10 <= cell < 100
    if not in_range or not 1 <= int(month) <= 12 or len(month) > 2:
        raise no_day(repr(cell))
    if month == "1":
        raise january_or_october(year)
    return _known(_year(year, today), int(month), None)


def _year(text: str, today: date) -> int:
    """Parse a year, placing a two-digit year in the hundred years up to `today`."""
    if len(text) == 4:
        return int(text)
    century = today.year - today.year % 100
    return century + int(text) - (100 if int(text) > today.year % 100 else 0)


def _year_last(first: int, second: int, year: int, *, day_first: bool | None) -> KnownDay:
    """Build a date such as 01/02/1998. A number above 12 is the day, and otherwise `day_first` decides.

    If it is None, a date that could be read both ways is refused.
    """
    if day_first is None and first != second and max(first, second) <= 12:
        raise Refused(
            N_("{text} could be two different dates: it is not clear which part is the day and which is the month."),
            N_("Write the year first: 2018-05-31."),
            code="imports.day-or-month",
            text=f"{first}/{second}/{year}",
        )
    if second > 12 or (day_first is False and first <= 12):
        first, second = second, first
    return _known(year, second, first)


def _known(year: int, month: int, day: int | None) -> KnownDay:
    return KnownDay(date(year, month, day or 1), month_only=day is None)


def read_time(text: str) -> time:
    """Parse a time of day such as 14:30 or 下午2点半, raising ValueError if it is invalid or ambiguous."""
    text = in_digits("".join(unicodedata.normalize("NFKC", strip_hidden_characters(text)).split()).lower())
    if text.isdecimal() and len(text) == 4:
        text = f"{text[:2]}:{text[2:]}"
    match = TIME_FORM.fullmatch(text)
    if match is None or text.isdecimal():
        raise ValueError(text)
    prefix, hours, minutes, half, quarters, suffix = match.groups()
    hour = _to_24_hours(int(hours), prefix or suffix)
    if hour is None:
        raise ValueError(text)
    if half:
        return time(hour, 30)
    if quarters:
        return time(hour, 15 * int(quarters))
    return time(hour, int(minutes or 0))


def _to_24_hours(hour: int, part_of_day: str | None) -> int | None:
    """Convert an hour with a word such as 下午 or "pm" to the 24-hour clock, or return None if it is ambiguous."""
    if part_of_day is None:
        return None if hour in SMALL_HOURS else hour
    if hour == 12:
        # Twelve is accepted only as noon. With a word for the morning or the evening, it may mean midnight.
        return hour if part_of_day in (NOON, "下午", "pm") else None
    if part_of_day in IN_THE_EVENING and hour < EARLIEST_EVENING:
        return None  # 晚上1点 is after midnight, so it may belong to the next day.
    # 中午1点 (“1 o'clock at midday”) is 13:00, whereas 中午11点 is 11:00.
    if (part_of_day in AFTER_NOON and hour < 12) or (part_of_day == NOON and hour < 3):
        return hour + 12
    return hour


def read_number(cell: Any, unit: str = "") -> Decimal | None:
    """Return the number in a cell, or None if it is empty. Raise ValueError if it is not clearly a number.

    A word for “none” gives zero. That suits sums, but for other calculations the caller must check `is_no_figure`
    first.

    The number may be followed by `unit`. If `unit` is empty or is a Chinese measure word, any measure word is accepted.
    """
    if is_empty(cell):
        return None
    if isinstance(cell, int | float) and not isinstance(cell, bool):
        return Decimal(show_number(cell) if isinstance(cell, float) else cell)
    if isinstance(cell, CellError) or not isinstance(cell, str):
        raise ValueError(cell)
    text = _plain_number(cell)
    if is_zero(text):
        return Decimal(0)
    counting = row_words("units")
    units = counting if not unit or unit in counting else {unicodedata.normalize("NFKC", unit)}
    # The longest unit with which the text ends is removed.
    return _parse_number(text.removesuffix(max(filter(text.endswith, units), key=len, default="")).strip())


def read_percentage(cell: Any) -> Decimal | None:
    """Return a cell's percentage as 85, whether it holds 0.85 in a percent format, the text 85%, or the number 85."""
    return Decimal(show_number(float(cell) * 100)) if isinstance(cell, Percent) else read_number(cell, "%")


def is_percentage(cell: Any) -> bool:
    """Return whether a cell has a percent format, or is a text that ends in %."""
    return isinstance(cell, Percent) or (isinstance(cell, str) and _plain_number(cell).endswith("%"))


def read_amount(cell: Any, unit: str = "") -> Decimal | None:
    """Return a cell's amount in yuan, or None if it is empty. Raise ValueError if it is not an amount.

    A unit in the cell itself, as in 3.5万元 or ¥1,020.00, takes precedence over `unit`.
    """
    if isinstance(cell, Percent):
        raise ValueError(cell)
    if not names_unit(cell):
        number = read_number(cell)
        return None if number is None else number * (find_factor(unit) or Decimal(1))
    text = CURRENCY.sub(r"\1", _plain_number(cell))
    cell_unit = find_unit(text)
    factor = find_factor(cell_unit) if cell_unit else Decimal(1)
    if factor is None or not text.endswith(cell_unit):
        raise ValueError(cell)
    return _parse_number(text.removesuffix(cell_unit).strip()) * factor


def names_unit(cell: Any) -> bool:
    """Return whether a cell's text includes a currency sign or a unit of money."""
    return isinstance(cell, str) and ("¥" in (text := _plain_number(cell)) or find_unit(text) not in ("", "%"))


def _plain_number(text: str) -> str:
    return unicodedata.normalize("NFKC", strip_hidden_characters(text)).strip().lstrip("'‘")


def _parse_number(text: str) -> Decimal:
    if not NUMBER_FORM.fullmatch(text):
        raise ValueError(text)
    return Decimal(re.sub("[, ]", "", text))


def is_zero(text: str) -> bool:
    """Return whether `text` is a word or dash that means zero or “none”. A word for “unknown” does not count."""
    return is_no_figure(text) or plain_word(text) in choices("nought")


def is_no_figure(cell: Any) -> bool:
    """Check for a dash, a slash or a word such as 不涉及 in the place of a number.

    Such a cell adds nothing to a sum, and is left out of a mean, a minimum, a maximum and a rate.
    """
    return isinstance(cell, str) and plain_word(cell) in choices("no_figure")
