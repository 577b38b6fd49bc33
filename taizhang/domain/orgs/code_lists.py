"""Classify a member's schooling and occupation by the national code lists."""

import re
import tomllib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from django.utils.functional import cached_property
from django.utils.translation import gettext_lazy as _

from taizhang import packs
from taizhang.core.editions import SuppliedRule
from taizhang.kernel.tables.vocabulary import plain_word

FILE = Path(packs.__file__).parent / "code-lists.toml"
LEADING_CODE = re.compile(r"^[0-9][0-9a-d]?[-.:_]?(?=[^\x00-\x7f])")  # the national system writes 2A 中央党校大学
SEPARATORS = re.compile(r"[()/、,;]")


@dataclass(frozen=True, slots=True)
class CodeGroup:
    """A group that is counted together, the items that forms offer, and other words for it."""

    code: str
    name: str
    items: tuple[str, ...]
    also: tuple[str, ...]


@dataclass(frozen=True)
class CodeList:
    """The groups of a list, and the words that may stand before and after any of theirs."""

    groups: tuple[CodeGroup, ...]
    before: tuple[str, ...]
    after: tuple[str, ...]

    @cached_property
    def words(self) -> Mapping[str, str]:
        """The code of the group of each word, as it is written."""
        return {word: group.code for group in self.groups for word in (*group.items, group.name, *group.also)}

    @cached_property
    def _plain_words(self) -> Mapping[str, str]:
        return {plain_word(word): code for word, code in self.words.items()}

    def classify(self, text: str) -> str | None:
        """Return the code of the group of a text; None unless all its parts say the same: 中等专科（中专）."""
        word = LEADING_CODE.sub("", plain_word(text))
        if word in self._plain_words:
            return self._plain_words[word]
        cores = (self._strip(part) for part in SEPARATORS.split(self._strip(word)))
        codes = {self._plain_words.get(core) for core in cores if core}
        return codes.pop() if len(codes) == 1 else None

    def _strip(self, word: str) -> str:
        for prefix in self.before:
            word = word.removeprefix(prefix)
        for suffix in self.after:
            word = word.removesuffix(suffix)
        return word


@cache
def load_code_list(name: str) -> CodeList:
    """Load the list `schooling` or `occupation`."""
    section = _load_file()[name]
    groups = tuple(
        CodeGroup(code, group["name"], tuple(group["items"]), tuple(group["also"]))
        for code, group in section["groups"].items()
    )
    return CodeList(groups, tuple(section["before"]), tuple(section["after"]))


def list_supplied_rules() -> Iterator[SuppliedRule]:
    """Yield the code lists with the editions that they follow."""
    yield SuppliedRule(_("Code lists for schooling and occupation"), tuple(_load_file()["editions"]))


@cache
def _load_file() -> dict[str, Any]:
    return tomllib.loads(FILE.read_text("utf-8"))
