"""Look up the known headings and cell words of offices' spreadsheets, which `vocabulary.toml` lists."""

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
UNIT_BEHIND = re.compile(r"/?(?:单位)?(?:[十百千]?[万亿]?元|%)$")  # The unit in a heading such as 总投资/万元.
MONTHS = ("一", "二", "三", "四", "五", "六", "七", "八", "九", "十", "十一", "十二")
MONTH_IN_WORDS = re.compile(rf"^(\d{{4}}年)?({'|'.join(MONTHS)}|元)月")


@dataclass(frozen=True, slots=True)
class Item:
    """A field that a column of an imported list can hold, with its key and the headings that identify it.

    `title` is the standard heading, and `also` lists the alternatives.
    """

    key: str
    title: str
    also: tuple[str, ...] = ()
    filled: str = ""
    words: str = ""  # The name of the vocabulary's word list in which its cells are written.
    options: tuple[str, ...] = ()  # Its normalised words, if the vocabulary does not list them.
    offered: bool = True  # True if the empty template has this column.
    several: bool = False  # True if several columns may supply it, the best matching heading first.
    # A type of content by which the column is recognised under any heading. The only one is "identity".
    cells: str = ""
    divided: bool = False  # True if its heading may span several columns, as 性别 spans 男 and 女.
    # True if an unlabelled row may be its total. It is False where a committee's row may equal the sum of its branches.
    summed: bool = True
    # Words that give the heading another meaning, even in brackets or in a heading above it.
    unless: tuple[str, ...] = ()


def items(table: str) -> tuple[Item, ...]:
    """Return the `Item` columns of the kind of list `table`, such as "member", in the order of its template."""
    rows = _vocabulary()[table]
    return tuple(
        Item(key=key, summed=False, **{**row, "also": tuple(row.get("also", ()))}) for key, row in rows.items()
    )


def choices(name: str) -> Mapping[str, str]:
    """Return the vocabulary's word list `name` as a map from each word, normalised by `plain_word`, to its value."""
    return _choices(name)


def says_nothing(text: str) -> bool:
    """Return whether a text is empty, or a word or dash that means empty: 无, —, /."""
    word = plain_word(text)
    return not word or word in choices("nothing")


@cache
def row_words(name: str) -> frozenset[str]:
    """Return the vocabulary's normalised words that mark one kind of special row, such as "totals" or "notes"."""
    return frozenset(map(plain_word, _vocabulary()["rows"][name]))


def plain_word(text: str) -> str:
    """Normalise a word for comparison: half width, lower case, no spaces and no invisible characters."""
    return "".join(unicodedata.normalize("NFKC", strip_hidden_characters(text)).split()).lower()


def write_month_in_digits(heading: str) -> str:
    """Convert a Chinese month at the start of a heading to digits: 五月完成投资 gives 5月完成投资."""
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
    """Normalise a heading for comparison, applying `strip_heading` and unifying the variants of its ending."""
    text = strip_heading(text)
    for ending, variants in _vocabulary()["endings"].items():
        variant = next((other for other in variants if text.endswith(other) and not text.endswith(ending)), None)
        if variant:
            return text.removesuffix(variant) + str(ending)
    return text


class Headings:
    """An index that finds which `Item` a heading in a file means."""

    def __init__(self, columns: Iterable[Item]) -> None:
        self.items = {item.key: item for item in (*columns, *items("common"))}
        self._ranks: dict[str, tuple[str, int]] = {}
        for item in self.items.values():
            for rank, title in enumerate((item.title, *item.also)):
                self._ranks.setdefault(plain_heading(title), (item.key, rank))

    def find(self, heading: str) -> tuple[str, int] | None:
        """Return the key of the item that `heading` means and the rank of the match, or None.

        Rank 0 is the item's standard title, and higher ranks are its alternative headings.
        """
        plain = plain_heading(heading)
        if plain in self._ranks:
            return self._ranks[plain]
        beginnings = _vocabulary()["beginnings"]["words"]
        shorter = next((plain.removeprefix(word) for word in beginnings if plain.startswith(word)), "")
        return self._ranks.get(shorter) or self._ranks.get(plain_heading(UNIT_BEHIND.sub("", plain)))

    def find_parts(self, parts: Sequence[str]) -> tuple[str, int] | None:
        """Return the key of the field that a multi-row heading means and the rank of the match, or None.

        `parts` are the heading's texts from the top down. They are tried all together, and then without the upper ones.
        Lastly an upper text is tried alone, for fields that are split into several columns.
        """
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
