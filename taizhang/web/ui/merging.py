"""The inputs of a form as a merge sees them: single values, sets and lists of rows."""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, time
from decimal import Decimal
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext

from taizhang.kernel.text.characters import strip_zero_width
from taizhang.web.ui.formats import format_day

NUMBER = re.compile(r"-?\d{1,30}(\.\d{1,30})?")
DAY = re.compile(r"\d{4}-\d\d-\d\d")
TICKED = "on"  # what a browser sends for a checkbox without a value

Texts = list[str]
WasShown = Callable[[str], bool]


def clean_text(text: str) -> str:
    """Return a text without what a submission changes in it: line ends, outer spaces and invisible characters."""
    return strip_zero_width(text).replace("\r\n", "\n").replace("\r", "\n").strip()


def clean_line(text: str) -> str:
    """Return a text as an input of one line holds it."""
    return clean_text(text).replace("\n", "")


def clean_number(text: str) -> str:
    """Return a number in one spelling, so that 370 equals 370.00."""
    line = clean_line(text)
    return f"{Decimal(line).normalize():f}" if NUMBER.fullmatch(line) else line


@dataclass(frozen=True)
class Value:
    """An input with one value. Two different changes of it are a conflict."""

    name: str
    label: str
    choices: Mapping[str, object] = field(default_factory=dict)  # the words for values that are codes
    clean: Callable[[str], str] = clean_text  # values are equal if they are after this
    version: str = ""  # of a sealed value, which a form shows masked or not at all: changes with the value
    optional: bool = False  # whether a request without it means "empty", as for a checkbox, rather than "unchanged"

    def is_in(self, data: QueryDict) -> bool:
        """Check whether a request says anything about this input."""
        return self.optional or self.name in data

    def read(self, data: QueryDict) -> Texts:
        """Return the values that are not empty."""
        return [text for text in data.getlist(self.name)[-1:] if text.strip()]

    def write(self, data: QueryDict, texts: Texts) -> None:
        """Replace the values."""
        data.setlist(self.name, texts or [""])

    def combine(self, mine: Texts, theirs: Texts, was_shown: WasShown, count: int) -> Texts | None:
        """Return both changes of the `count` values that were shown as one; None if they contradict each other."""
        return None

    def describe(self, texts: Texts) -> str:
        """Put values into words."""
        return "\n".join(self.describe_one(text) for text in texts) or str(self.choices.get("", "")).strip("—")

    def describe_one(self, text: str) -> str:
        """Put one value into words."""
        if text in self.choices:
            return str(self.choices[text])
        try:
            return format_day(date.fromisoformat(text)) if DAY.fullmatch(text) else clean_text(text)
        except ValueError:
            return text


@dataclass(frozen=True)
class Members(Value):
    """A set, such as checkboxes of one name. It merges by member, so there is never a conflict."""

    optional: bool = True

    def read(self, data: QueryDict) -> Texts:
        """Return the members."""
        return [text for text in data.getlist(self.name) if text]

    def write(self, data: QueryDict, texts: Texts) -> None:
        """Replace the members."""
        data.setlist(self.name, texts)

    def combine(self, mine: Texts, theirs: Texts, was_shown: WasShown, count: int) -> Texts | None:
        """Keep what both have and what either added, each addition at its place."""
        merged = [text for text in mine if text in theirs or not was_shown(text)]
        for position, text in enumerate(theirs):
            if text not in mine and not was_shown(text):
                merged.insert(position, text)
        return merged


@dataclass(frozen=True)
class Rows(Members):
    """Rows whose inputs are named `name-number-column`; they merge by row, whatever their numbers have become."""

    columns: Sequence[str] = ()
    required: int | None = None  # how many of the first columns decide whether a row is filled; by default all

    def read(self, data: QueryDict) -> Texts:
        """Return each row that is filled as one text."""
        rows = (
            [clean_text(str(data.get(f"{self.name}-{number}-{column}", ""))) for column in self.columns]
            for number in self._find_numbers(data)
        )
        return [json.dumps(cells) for cells in rows if any(cells[: self.required])]

    def write(self, data: QueryDict, texts: Texts) -> None:
        """Replace the rows."""
        for number in self._find_numbers(data):
            for column in self.columns:
                data.pop(f"{self.name}-{number}-{column}", None)
        for number, text in enumerate(texts):
            for column, cell in zip(self.columns, json.loads(text), strict=True):
                data[f"{self.name}-{number}-{column}"] = cell

    def combine(self, mine: Texts, theirs: Texts, was_shown: WasShown, count: int) -> Texts | None:
        """Merge by row, unless both have changed the same row, or one has changed what the other removed."""
        left = {text for text in (*mine, *theirs) if was_shown(text)}
        added = [{text for text in rows if not was_shown(text)} for rows in (mine, theirs)]
        if len(left) < count and added[0] != added[1]:
            return None
        return super().combine(mine, theirs, was_shown, count)

    def describe_one(self, text: str) -> str:
        """Put one row into words."""
        return " · ".join(Value.describe_one(self, cell) for cell in json.loads(text) if cell)

    def _find_numbers(self, data: QueryDict) -> list[int]:
        pattern = re.compile(rf"{self.name}-(\d{{1,3}})-")
        return sorted({int(match[1]) for name in data if (match := pattern.match(name))})


def build_input(bound: forms.BoundField, version: str = "") -> Value:
    """Describe a field of a Django form."""
    name = bound.html_name
    label = str(bound.label)
    widget = bound.field.widget
    if isinstance(widget, forms.CheckboxInput):
        return Value(name, label, {TICKED: gettext("Yes"), "": gettext("No")}, optional=True)
    choices = {str(value): words for value, words in getattr(widget, "choices", ())}
    if getattr(widget, "allow_multiple_selected", False):
        return Members(name, label, choices, optional=not bound.field.disabled)
    if version:
        choices[""] = gettext("(a protected value that is not shown here)")
    if isinstance(widget, forms.NumberInput) or widget.attrs.get("inputmode") == "decimal":
        return Value(name, label, clean=clean_number)
    return Value(name, label, choices, version=version)


def build_data(values: Mapping[str, Any]) -> QueryDict:
    """Return values as a browser sends them when a form shows them."""
    data = QueryDict(mutable=True)
    for name, value in values.items():
        members = value if isinstance(value, list | tuple | set | frozenset) else [value]
        data.setlist(name, [_format_value(member) for member in members])
    return data


def _format_value(value: Any) -> str:
    if value is None or isinstance(value, bool):
        return TICKED if value else ""
    return f"{value:%H:%M}" if isinstance(value, time) else str(value)
