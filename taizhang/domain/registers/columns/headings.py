"""Classify column headings with the word lists and patterns in `headings.toml`."""

import re
import tomllib
from functools import cache
from pathlib import Path
from typing import Any

from taizhang.kernel.tables.vocabulary import plain_heading

FILE = Path(__file__).with_suffix(".toml")


@cache
def _words() -> dict[str, Any]:
    return tomllib.loads(FILE.read_text("utf-8"))


def is_called(kind: str, heading: str) -> bool:
    """Return whether `heading` equals one of the words listed for `kind` in `headings.toml`."""
    return heading.lower() in _words()["whole"][kind]


def names_period(heading: str) -> bool:
    """Return whether `heading` marks a column that gives the period of each row."""
    return is_called("period", plain_heading(heading))


def ends_with(kind: str, heading: str) -> bool:
    """Return whether `heading`, ignoring brackets, ends with a word listed for `kind` in `headings.toml`."""
    return pattern("brackets").sub("", heading).strip().endswith(tuple(_words()["endings"][kind]))


def has_known_ending(heading: str) -> bool:
    """Return whether `heading` ends with any of the words in `headings.toml` by which columns are classified."""
    return any(ends_with(kind, heading) for kind in _words()["endings"])


def heading_contains(kind: str, heading: str) -> bool:
    """Return whether `heading` contains a word listed for `kind` in `headings.toml`."""
    return any(word in heading for word in _words()["parts"][kind])


@cache
def pattern(name: str) -> re.Pattern[str]:
    """Return the compiled regular expression `name` from `headings.toml`."""
    return re.compile(_words()["patterns"][name])


def added_word(name: str) -> str:
    """Return the label text `name` from `headings.toml`, which drafting uses for generated labels."""
    return str(_words()["labels"][name])


def list_units(which: str = "money") -> list[str]:
    """Return the list of money units called `which` in `headings.toml`. The first unit is yuan."""
    return list(_words()["units"][which])
