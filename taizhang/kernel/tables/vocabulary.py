"""The vocabulary of the offices' tables, read from `vocabulary.toml`: headings, and the values below them."""

from __future__ import annotations

import re
import tomllib
import unicodedata
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from taizhang.kernel.text.characters import strip_hidden_characters

FILE = Path(__file__).with_name("vocabulary.toml")
BRACKETS = re.compile(r"\([^()]*\)|\[[^\[\]]*\]|【[^【】]*】|〔[^〔〕]*〕|\([^()]*$")
DECORATION = re.compile(r"[\s*:;,。.、★☆●#\"“”'‘’_]+")
NUMBERED = re.compile(r"^(?:\d{1,2}|[一二三四五六七八九十]{1,2})[.、．)](?=\D)")
UNIT_BEHIND = re.compile(r"/?(?:单位)?(?:[十百千]?[万亿]?元|%)$")  # 总投资/万元
MONTHS = ("一", "二", "三", "四", "五", "六", "七", "八", "九", "十", "十一", "十二")
MONTH_IN_WORDS = re.compile(rf"^(\d{{4}}年)?({'|'.join(MONTHS)}|元)月")


@dataclass(frozen=True, slots=True)
class Item:
    """A column of a list: how our own templates head it, other headings for it, and how it is filled in."""

    key: str
    title: str
    also: tuple[str, ...] = ()
    filled: str = ""
    words: str = ""  # the choices that its cells are written in
    options: tuple[str, ...] = ()  # its normalized words, if the vocabulary does not list them
    offered: bool = True  # part of the empty template
    several: bool = False  # two columns of a file may fill it, the closer heading first
    cells: str = ""  # what its cells are, by which the column is known whatever its heading: identity
    divided: bool = False  # its heading may stand above several columns, as 性别 does above 男 and 女
    summed: bool = True  # a row may sum it up without saying so; not so a committee, with the sum of its branches
    unless: tuple[str, ...] = ()  # words that give its heading another meaning, also in brackets or above it


def items(table: str) -> tuple[Item, ...]:
    """Return the columns of a list in the order of its template."""
    rows = _vocabulary()[table]
    return tuple(
        Item(key=key, summed=False, **{**row, "also": tuple(row.get("also", ()))}) for key, row in rows.items()
    )


def choices(name: str) -> Mapping[str, str]:
    """Return the words of a choice, normalized by `plain_word`, with the value that each one means."""
    return _choices(name)


def says_nothing(text: str) -> bool:
    """Return whether a text is empty, or a word or dash that means empty: 无, —, /."""
    word = plain_word(text)
    return not word or word in choices("nothing")


@cache
def row_words(name: str) -> frozenset[str]:
    """Return the words that mark a row without an entry: totals, notes, examples, hints."""
    return frozenset(map(plain_word, _vocabulary()["rows"][name]))


def plain_word(text: str) -> str:
    """Normalize a word for comparison: half width, lower case, no spaces and no invisible characters."""
    return "".join(unicodedata.normalize("NFKC", strip_hidden_characters(text)).split()).lower()


def write_month_in_digits(heading: str) -> str:
    """Return 五月完成投资 as 5月完成投资, and 元月 as 1月."""
    match = MONTH_IN_WORDS.match(heading)
    if match is None:
        return heading
    return f"{match[1] or ''}{1 if match[2] == '元' else MONTHS.index(match[2]) + 1}月{heading[match.end() :]}"


@cache
def strip_heading(text: str) -> str:
    """Return a heading in half width and lower case, without spaces, numbering, stars and brackets."""
    text = BRACKETS.sub("", "".join(unicodedata.normalize("NFKC", strip_hidden_characters(text)).split()))
    return DECORATION.sub("", NUMBERED.sub("", write_month_in_digits(text))).lower()


@cache
def plain_heading(text: str) -> str:
    """Return a heading for comparing: stripped, and with its ending in one form."""
    text = strip_heading(text)
    for ending, variants in _vocabulary()["endings"].items():
        found = next((other for other in variants if text.endswith(other) and not text.endswith(ending)), None)
        if found:
            return text.removesuffix(found) + str(ending)
    return text


class Headings:
    """A lookup from the headings of a file to the columns that they mean."""

    def __init__(self, columns: Iterable[Item]) -> None:
        self.items = {item.key: item for item in (*columns, *items("common"))}
        self._ranks: dict[str, tuple[str, int]] = {}
        for item in self.items.values():
            for rank, title in enumerate((item.title, *item.also)):
                self._ranks.setdefault(plain_heading(title), (item.key, rank))

    def find(self, heading: str) -> tuple[str, int] | None:
        """Return the key of the column and how close the heading is to its title, 0 being the title itself."""
        plain = plain_heading(heading)
        if plain in self._ranks:
            return self._ranks[plain]
        beginnings = _vocabulary()["beginnings"]["words"]
        shorter = next((plain.removeprefix(word) for word in beginnings if plain.startswith(word)), "")
        return self._ranks.get(shorter) or self._ranks.get(plain_heading(UNIT_BEHIND.sub("", plain)))

    def find_parts(self, parts: Sequence[str]) -> tuple[str, int] | None:
        """Look up a heading of several rows: all of them, then its lower ones, then an item that they divide."""
        for top in range(len(parts)):
            if match := self.find("".join(parts[top:])):
                return None if any(word in "".join(parts) for word in self.items[match[0]].unless) else match
        above = filter(None, map(self.find, reversed(parts[:-1])))
        return next((match for match in above if self.items[match[0]].divided), None)


@cache
def _vocabulary() -> dict[str, Any]:
    return tomllib.loads(FILE.read_text("utf-8"))


@cache
def _choices(name: str) -> dict[str, str]:
    return {plain_word(word): value for value, words in _vocabulary()["words"][name].items() for word in words}
