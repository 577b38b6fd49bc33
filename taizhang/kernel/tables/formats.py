"""Number formats of spreadsheets: what a cell shows when its value alone does not say it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum
from fractions import Fraction
from functools import lru_cache
from math import isfinite
from typing import Any

from taizhang.kernel.tables.cells import Percent, ShownDay, ShownFraction, ShownMonth, show_number

# ECMA-376, 18.8.30, with the formats that a Chinese Excel gives the numbers from 27 on.
BUILT_IN: Mapping[int, str] = {
    2: "0.00",
    9: "0%",
    10: "0.00%",
    12: "# ?/?",
    13: "# ??/??",
    17: "mmm-yy",
    **dict.fromkeys((28, 29, 51, 53, 54, 56, 58), 'm"月"d"日"'),
    **dict.fromkeys((27, 36, 50, 52, 57), 'yyyy"年"m"月"'),
}
QUOTED = re.compile(r'"([^"]*)"|\\(.)|!(.)')
IGNORED = re.compile(r"\[[^\]]*\]|_.|\*.")  # colours, conditions and locales; widths and fillings
POINT = "․"  # in the place of a point that is written, not meant: 0!.0 shows 12 as 1.2
PLACES = re.compile(rf"General|G/通用格式|[0#?][0#?,.{POINT}]*")
MONEY = re.compile("[十百千]?[万亿]?元|[十百千]?[万亿]|[百千]元")  # 12平方米 stays the number 12
FRACTION = re.compile(r"(?P<whole>[#0?]+\s+)?[#0?]+\s*/\s*(?:(?P<fixed>[1-9]\d{0,5})|(?P<digits>[#0?]{1,6}))")
OCTOBER = re.compile(r"(?:19|20)\d\d\.1")
SIGNS = "¥￥$+- "


class Shown(StrEnum):
    """What a format shows that the value does not say."""

    PERCENT = "percent"
    MONTH = "month"
    DAY = "day"  # without its year
    CODE = "code"  # with leading zeros: 000123
    HUNDREDTHS = "hundredths"  # the last zero of 1998.10, which tells October from January
    FRACTION = "fraction"  # 3/2
    MIXED = "mixed"  # 1 1/2
    UNIT = "unit"  # with a word behind it, or divided: 12万元


@dataclass(frozen=True, slots=True)
class CellFormat:
    """A format without which a cell would be misread."""

    shown: Shown
    before: str = ""
    after: str = ""
    width: int = 0  # digits of a code, or of a denominator at most
    divisor: int = 1  # of a fraction: the denominator, where the format names it

    def apply(self, value: Any) -> Any:
        """Return what the cell shows; a value that the format does not concern stays as it is."""
        if self.shown in {Shown.MONTH, Shown.DAY}:
            return self._show_day(value) if isinstance(value, date) else value
        if isinstance(value, bool) or not isinstance(value, int | float):
            return value
        return self._show_number(value)

    def _show_number(self, value: float) -> Any:
        if self.shown is Shown.PERCENT:
            return Percent(value)
        if self.shown in {Shown.FRACTION, Shown.MIXED}:
            return self._show_fraction(value)
        if self.shown is Shown.HUNDREDTHS:
            return f"{value}0" if OCTOBER.fullmatch(str(value)) else value
        if self.shown is Shown.UNIT:
            number = value / self.divisor if self.divisor > 1 else value
            return f"{show_number(float(number))}{self.after}" if self.after else number
        whole = float(value).is_integer() and value >= 0
        return f"{self.before}{int(value):0{self.width}}{self.after}" if whole else value

    def _show_fraction(self, value: float) -> float:
        if float(value).is_integer() or not isfinite(value):
            return value
        exact = abs(Fraction(value))
        denominator = exact.limit_denominator(10**self.width - 1).denominator if self.width else self.divisor
        numerator = round(exact * denominator)
        whole, rest = divmod(numerator, denominator)
        if not rest:  # too small a part to be shown: the number says more
            return value
        words = f"{whole} {rest}" if whole and self.shown is Shown.MIXED else str(numerator)
        shown = ShownFraction(value)
        shown.text = f"{'-' * (value < 0)}{words}/{denominator}"
        return shown

    def _show_day(self, day: date) -> date:
        if self.shown is Shown.MONTH:
            return ShownMonth(day.year, day.month, 1)
        return day if isinstance(day, datetime) else ShownDay(day.year, day.month, day.day)


@lru_cache(maxsize=1000)
def read_format(code: str) -> CellFormat | None:
    """Read the code of a format, such as 0.0% or yyyy"年"m"月"; None when the value says all that the cell shows."""
    positive = IGNORED.sub("", _first_section(code))
    plain = QUOTED.sub("", positive).strip().lower()
    if positive.strip() == "0.00":
        return CellFormat(Shown.HUNDREDTHS)
    if plain.endswith("%"):
        return CellFormat(Shown.PERCENT)
    if fraction := FRACTION.fullmatch(QUOTED.sub(" ", positive).strip()):
        shown = Shown.MIXED if fraction["whole"] else Shown.FRACTION
        return CellFormat(shown, width=len(fraction["digits"] or ""), divisor=int(fraction["fixed"] or 1))
    if re.search("[yd]", plain) and "general" not in plain:
        month = "m" in plain and not re.search("[dhs]", plain)
        return CellFormat(Shown.MONTH) if month else CellFormat(Shown.DAY) if plain == "md" else None
    written = QUOTED.sub(lambda match: "".join(filter(None, match.groups())).replace(".", POINT), positive)
    places = PLACES.search(written)
    if places is None or "@" in plain:
        return None
    return _read_number_format(places[0], written[: places.start()].strip(), written[places.end() :].strip())


def _read_number_format(places: str, before: str, after: str) -> CellFormat | None:
    """Read the digits of a format with the words around them."""
    if set(places) == {"0"} and (len(places) > 1 or before.strip(SIGNS)):
        return CellFormat(Shown.CODE, before, after, len(places))
    after = after if MONEY.fullmatch(after) else ""
    digits = places.rstrip(",")
    divisor = 1000 ** (len(places) - len(digits))  # a comma at the end divides by a thousand
    divisor *= 10 ** len(digits.partition(POINT)[2])
    return CellFormat(Shown.UNIT, after=after, divisor=divisor) if after or divisor > 1 else None


def _first_section(code: str) -> str:
    """Return the part for positive numbers; a quoted semicolon separates nothing."""
    return re.split(r';(?=(?:[^"]*"[^"]*")*[^"]*$)', code)[0]
