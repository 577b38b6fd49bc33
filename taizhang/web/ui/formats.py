"""Write days, moments, periods, numbers and names for people."""

import re
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from decimal import ROUND_HALF_UP, Decimal
from functools import lru_cache
from statistics import median_low
from typing import Any

from django.conf import settings
from django.utils import formats, timezone
from django.utils.text import Truncator
from django.utils.translation import get_language, gettext, pgettext, pgettext_lazy
from django_stubs_ext import StrPromise

from taizhang.core.language import join_unit
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period
from taizhang.kernel.tables.values import KnownDay
from taizhang.web.ui import clock

REASON_IN_LINE = 50  # characters
NOTHING = "—"
MINUS = "\u2212"
CENT = Decimal("0.01")
MYRIADS = {10**4: pgettext_lazy("amount", "ten thousand"), 10**8: pgettext_lazy("amount", "hundred million")}
MILLIONS = {10**6: pgettext_lazy("amount", "million"), 10**9: pgettext_lazy("amount", "billion")}
_ISO_DAY = re.compile(r"[0-9]{4}-[0-9]{2}(-[0-9]{2})?")
_ISO_DAY_IN_TEXT = re.compile(r"(?<![0-9A-Za-z/_-])[0-9]{4}-[0-9]{2}-[0-9]{2}(?![0-9A-Za-z/_-])")
PERIOD_CODE = re.compile(r"(?<![0-9A-Za-z/_=-])[0-9]{4}-(?:[HQ][0-9]|[MW][0-9]{2})(?![0-9A-Za-z/_.-])")
_SHORT = re.compile(
    r"[0-9]+\*+[0-9X]+|"
    r".{1,6}|[0-9]{4}\D([0-9]{1,2}\D([0-9]{1,2}\D?)?)?( \w{3})?|[0-9]{4}-[0-9]{1,4}|[0-9]{4}\D{2}[0-9]\D{2}"
)
_TAG = re.compile(r"<[^>]*>")
_WIDE = re.compile(r"[\u2e80-\u9fff\uf900-\ufaff\U00020000-\U0003ffff]")


@dataclass(frozen=True, slots=True)
class Scale:
    """The size in which large amounts are written, and its word."""

    size: int = 1
    word: StrPromise | str = ""

    def round(self, value: Any) -> Decimal:
        """Return an amount in this size, to two decimals; a plain amount stays exact."""
        amount = Decimal(str(value))
        if self.size == 1:
            return amount
        return (amount / self.size / CENT).to_integral_value(ROUND_HALF_UP) * CENT

    def format(self, value: Any) -> str:
        """Format an amount in this size, without its word; one that is too small for it is never zero."""
        if value is None or value == "":
            return NOTHING
        rounded = self.round(value)
        if self.size == 1 and rounded % 1 and not rounded % CENT:
            return format_number(rounded, 2)  # cents
        return format_number(rounded or Decimal(f"{Decimal(str(value)) / self.size:.1g}"))

    def name(self, unit: StrPromise | str = "") -> str:
        """Return the word of the size joined to a unit: "million yuan"."""
        if self.word and unit:
            return pgettext("amount", "{scale} {unit}").format(scale=self.word, unit=unit)
        return str(self.word or unit)


def translate_label(value: Any) -> str:
    """Translate a label: lazy strings and marked message ids alike; any other text stays as it is."""
    return gettext(str(value)) if value else ""


def format_day(value: date | KnownDay | str | None, style: str = "full") -> str:
    """Format a day: "full", "short" without the current year, "yearless", "week" with its name, "iso" for inputs."""
    if isinstance(value, KnownDay):
        return formats.date_format(value.day, "YEAR_MONTH_FORMAT") if value.month_only else format_day(value.day, style)
    if value is None or value == "":
        return NOTHING if style != "iso" else ""
    if not isinstance(value, date):
        return _format_written_day(str(value), style)
    if isinstance(value, datetime):
        value = _localize(value).date()
    if style == "iso":
        return value.isoformat()
    if style == "short" and value.year != clock.today().year:
        style = "full"
    return _write_day(value, style, get_language())


def format_month(day: date) -> str:
    """Name the month of a day briefly, without its year."""
    return gettext("{month:%b}").format(month=day)


def format_days_in(text: str) -> str:
    """Write out the days and periods that a stored sentence has as "2018-05-01" or "2018-Q2"."""
    return format_periods_in(_ISO_DAY_IN_TEXT.sub(lambda day: format_day(day[0]), text))


def format_periods_in(text: str) -> str:
    """Write out the periods that a stored sentence has as codes."""
    return PERIOD_CODE.sub(lambda code: format_period(code[0]), text)


def _format_written_day(text: str, style: str) -> str:
    """Format a day or a month that is stored as "2018-05-01" or "2018-05"; any other text stays."""
    if style != "iso" and (written := _ISO_DAY.fullmatch(text)):
        with suppress(ValueError):
            day = date.fromisoformat(text if written[1] else f"{text}-01")
            return format_day(day, style) if written[1] else formats.date_format(day, "YEAR_MONTH_FORMAT")
    return text


@lru_cache(maxsize=4096)
def _write_day(day: date, style: str, _language: str) -> str:
    if style in ("short", "yearless"):
        return formats.date_format(day, pgettext("date format without the year", "N j"))
    if style == "week":
        return formats.date_format(day, pgettext("date format with the day of the week", "D, N j, Y"))
    return formats.date_format(day, "DATE_FORMAT")


def format_moment(value: datetime | None, style: str = "full") -> str:
    """Format a moment in the district's time zone: "full", "short" as for a day, "time", or "iso" for machines."""
    if value is None or value == "":
        return NOTHING
    if not isinstance(value, datetime):
        return str(value)
    local = _localize(value)
    if style == "iso":
        return local.isoformat(timespec="minutes")
    hour = local.strftime("%H:%M")
    return hour if style == "time" else f"{format_day(local.date(), style)} {hour}"


def _localize(moment: datetime) -> datetime:
    """Convert to the district's time zone. No other is ever active, and looking for one is slow."""
    return moment.astimezone(timezone.get_default_timezone()) if timezone.is_aware(moment) else moment


def format_period(value: Any) -> str:
    """Format a period or its code ("2018", "2018-H1", "2018-Q2", "2018-M05", "2018-W20") in words."""
    if value is None:
        return NOTHING
    return _format_period(str(value), get_language() or settings.LANGUAGE_CODE)


@lru_cache(maxsize=1024)  # A list names the same few periods in each row.
def _format_period(code: str, language: str) -> str:
    try:
        return Period.parse(code).words(language)
    except Refused:
        return code


def format_number(value: Any, places: int | None = None, sign: bool = False) -> str:
    """Format a number with grouped thousands; `places` fixes the decimals, `sign` adds the plus."""
    if value is None or value == "":
        return NOTHING
    amount = Decimal(str(value))
    text = f"{abs(amount):,.{places}f}" if places is not None else f"{abs(amount):,f}"
    if places is None and "." in text:
        text = text.rstrip("0").rstrip(".")
    if amount < 0:
        return MINUS + text
    return f"+{text}" if sign and amount > 0 else text


def choose_scale(values: Iterable[Any]) -> Scale:
    """Choose one size for several amounts: the largest that the middle one reaches. Chinese counts in myriads."""
    amounts = [abs(Decimal(str(value))) for value in values if value]
    middle = median_low(amounts) if amounts else 0
    scale = Scale()
    for size, word in (MYRIADS if (get_language() or settings.LANGUAGE_CODE).startswith("zh") else MILLIONS).items():
        if scale.round(middle) * scale.size >= size:
            scale = Scale(size, word)
    return scale


def format_amount(value: Any, unit: StrPromise | str = "") -> str:
    """Format an amount as people say it: "69 billion yuan"; a small one stays exact."""
    if value is None or value == "":
        return NOTHING
    scale = choose_scale([value])
    return join_unit(scale.format(value), scale.name(unit))


def format_percent(value: Any, places: int = 1) -> str:
    """Format a share (0.875) as "87.5%"; whole percents drop their decimals, unknown stays a dash, never zero."""
    if value is None or value == "":
        return NOTHING
    amount = round(Decimal(str(value)) * 100, places)
    return format_number(amount) + "%"


def mask(value: Any, head: int = 3, tail: int = 4) -> str:
    """Hide the middle of a telephone or identity number; short values are hidden whole."""
    text = "" if value is None else str(value)
    if not text:
        return NOTHING
    if len(text) <= head + tail:
        return "*" * len(text)
    return text[:head] + "*" * (len(text) - head - tail) + text[len(text) - tail :]


def initials(value: Any) -> str:
    """Return what an avatar shows: the surname's first character, or two Latin initials."""
    text = str(value or "").strip()
    if not text:
        return "?"
    if _WIDE.match(text):
        return text[0]
    words = [word for word in re.split(r"[\s·.-]+", text) if word]
    return "".join(word[0] for word in words[:2]).upper() or "?"


def is_unbreakable(value: Any) -> bool:
    """Check whether a value is a day, a masked number, or so short that a line must not break within it."""
    text = _TAG.sub("", str(value)) if hasattr(value, "__html__") else value
    return isinstance(text, str) and _SHORT.fullmatch(text.strip()) is not None


def format_refusal(refused: Refused) -> str:
    """Return the rule and the remedy of a refusal in the reader's language."""
    return refused.sentence(gettext)


def shorten_reason(because: str) -> str:
    """Return as much of a reason as fits a line of the to-do list; its page shows all of it."""
    return Truncator(because).chars(REASON_IN_LINE)
