"""What headings say about their columns, read from `headings.toml`."""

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
    """Return whether a heading is one of the words of a kind."""
    return heading.lower() in _words()["whole"][kind]


def names_period(heading: str) -> bool:
    """Return whether a column says which period each row is about."""
    return is_called("period", plain_heading(heading))


def ends_with(kind: str, heading: str) -> bool:
    """Return whether a heading ends with a word of a kind, whatever stands behind it in brackets."""
    return pattern("brackets").sub("", heading).strip().endswith(tuple(_words()["endings"][kind]))


def speaks_of(kind: str, heading: str) -> bool:
    """Return whether a heading has a word of a kind in it."""
    return any(word in heading for word in _words()["parts"][kind])


@cache
def pattern(name: str) -> re.Pattern[str]:
    """Return a pattern of the file."""
    return re.compile(_words()["patterns"][name])


def added_word(name: str) -> str:
    """Return a word that a draft adds to its labels."""
    return str(_words()["labels"][name])


def list_units(which: str = "money") -> list[str]:
    """Return the units of money that can be chosen, or the usual ones among them; the first is yuan."""
    return list(_words()["units"][which])
