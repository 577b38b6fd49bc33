"""`Refused`, the exception for a violated business rule.

Its messages are English msgids, marked with the no-op `N_`, and translated when they are shown.
"""

from collections.abc import Callable, Mapping
from datetime import date, datetime
from typing import Protocol, runtime_checkable

# This invisible character tells an address that we name from one that a user has typed, because no input can hold it.
ADDRESS_MARK = "\u2060"


def N_(text: str) -> str:
    """Mark a text for translation and return it unchanged."""
    return text


def name_with_address(name: str, address: str) -> str:
    """Name something in a message. A page turns its address into a link, and a program can read it."""
    return f"{name} {ADDRESS_MARK}({address})"


class Word(str):
    """A string among the values of a `Refused` that is itself translated when the message is built."""

    __slots__ = ()


@runtime_checkable
class Wordy(Protocol):
    """A value that can describe itself in a given language, such as a period or a bilingual name."""

    def words(self, lang: str) -> str:
        """Return the value as text in the language `lang`."""


class Refused(Exception):
    """A violated business rule. `rule` states it, `remedy` says what to do, and `values` fill their placeholders."""

    def __init__(self, rule: str, remedy: str = "", *, code: str = "refused", **values: object) -> None:
        super().__init__(rule, remedy)
        self.rule = rule
        self.remedy = remedy
        self.code = code
        self.values: dict[str, object] = values

    def sentence(self, translate: Callable[[str], str] = str) -> str:
        """Return the message: rule and remedy, translated and then filled in, followed by any `citation`."""
        values = _Values({name: _format_value(value, translate) for name, value in self.values.items()})
        basis = N_("Basis: {citation}.") if self.values.get("citation") else ""
        parts = [translate(text).format_map(values) for text in (self.rule, self.remedy, basis) if text]
        return _joined(parts)

    def __str__(self) -> str:
        return self.sentence().replace(ADDRESS_MARK, "")


class _Values(dict[str, object]):
    """A mapping for `format_map` that leaves unknown placeholders in the text, instead of failing the page."""

    def __missing__(self, name: str) -> str:
        return "{" + name + "}"


class _Day(str):
    """A formatted date that a message can format differently, as in `{day:%Y}`."""

    day: date

    def __new__(cls, words: str, day: date) -> _Day:
        text = super().__new__(cls, words)
        text.day = day
        return text

    def __format__(self, form: str) -> str:
        return format(self.day, form) if form else str(self)


def _format_value(value: object, translate: Callable[[str], str]) -> object:
    if isinstance(value, Word):
        return translate(str(value))
    if isinstance(value, date) and not isinstance(value, datetime):
        return _Day(translate(N_("{day:%B} {day.day}, {day.year}")).format(day=value), value)
    if isinstance(value, Wordy):
        return value.words(translate(N_("en")))  # The translation of "en" is the code of the language being used.
    if isinstance(value, Mapping):
        return value
    if isinstance(value, (tuple, list)):
        return translate(N_(", ")).join(str(_format_value(item, translate)) for item in value)
    return value


def _joined(parts: list[str]) -> str:
    """Join sentences with spaces, except after Chinese punctuation."""
    text = ""
    for part in parts:
        gap = "" if not text or text[-1] in "。！？；" else " "
        text += gap + part
    return text
