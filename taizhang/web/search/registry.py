"""The subjects that the search box answers about, and the further pages that it leads to.

A module registers both in its `extensions.py`, and has its words in a data file.
"""

import tomllib
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from django_stubs_ext import StrOrPromise

from taizhang.domain.access.roles import Permission
from taizhang.kernel.asking.vocabulary import Vocabulary
from taizhang.web.me.cards import Line
from taizhang.web.search.replies import Asked, Reply
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest

WORDS_FILE = "words.toml"


class Condition(NamedTuple):
    """A condition as it is shown, and as a parameter of the list; two of one parameter exclude each other."""

    label: StrOrPromise
    parameter: str
    value: str = "1"


class Examples(NamedTuple):
    """Questions that work: for an office, for a branch, for a member without a post, and about a named `{place}`."""

    office: StrOrPromise = ""
    branch: StrOrPromise = ""
    member: StrOrPromise = ""
    place: StrOrPromise = ""


@dataclass(frozen=True)
class Subject:
    """Something that can be asked about. `own` answers a member who asks about themselves."""

    code: str
    label: StrOrPromise
    vocabulary: Vocabulary
    answer: Callable[[Asked], Reply]
    permission: Permission | None
    conditions: Mapping[str, Condition] = field(default_factory=dict)
    examples: Examples = field(default_factory=Examples)
    items: Mapping[str, str] = field(default_factory=dict)  # their names by their keys
    own: Callable[[PageRequest], Iterable[Line]] | None = None
    needs_place: bool = False  # it cannot add up several posts of one user


class FurtherPage(NamedTuple):
    """A page or an action, and the words that lead to it. `{code}` in its address is the user's organisation."""

    url: str
    title: StrOrPromise
    permission: Permission | None
    words: list[str]


SubjectSource = Callable[[PageRequest, str], Iterable[Subject]]  # of a request and its normalised text

_subject_sources: dict[int, SubjectSource] = {}
_further_pages: list[FurtherPage] = []


def register_subjects(source: SubjectSource, *, order: int) -> None:
    """Add subjects; of two that read a question equally well, the one of the lower order answers."""
    _subject_sources[order] = source


def register_pages(beside: str, pages: Mapping[str, tuple[StrOrPromise, Permission | None]]) -> None:
    """Add pages by their addresses; their words are the table `pages` of the data file beside a source file."""
    words = load_words(beside)["pages"]
    for url, (title, permission) in pages.items():
        _further_pages.append(FurtherPage(url, title, permission, words[url]))


def list_subject_sources() -> list[SubjectSource]:
    """List the sources of subjects in their order."""
    load_extensions()
    return [source for _order, source in sorted(_subject_sources.items())]


def list_further_pages() -> list[FurtherPage]:
    """List the registered pages."""
    load_extensions()
    return list(_further_pages)


@cache
def load_words(beside: str) -> dict[str, Any]:
    """Load the data file beside a source file."""
    return tomllib.loads(Path(beside).with_name(WORDS_FILE).read_text("utf-8"))


@cache
def load_vocabulary(beside: str, code: str) -> Vocabulary:
    """Load the words of a subject from that file."""
    return Vocabulary.read(load_words(beside)[code])
