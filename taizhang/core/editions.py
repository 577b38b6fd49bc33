"""Read the editions of regulations, and collect the rules that follow them."""

import re
import tomllib
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any

from django_stubs_ext import StrOrPromise

from taizhang.core.language import localized
from taizhang.kernel.language import localize
from taizhang.packs import EDITIONS

QUOTED_TITLE = re.compile(r"《(.+)》")


@dataclass(frozen=True, slots=True)
class Bilingual:
    """The same text in Chinese and English."""

    zh: str
    en: str

    def words(self, lang: str) -> str:
        """Return the text in a language."""
        return localize(lang, zh=self.zh, en=self.en)


@dataclass(frozen=True, slots=True)
class Edition:
    """One text of a regulation or standard. `issued` is a day, a month or a year, as in ISO 8601."""

    code: str
    title: Bilingual
    issuer: Bilingual
    issued: str
    number: str = ""
    superseded_by: str = ""
    note: Bilingual | None = None

    def __str__(self) -> str:
        return localized(zh=f"《{self.title.zh}》（{self.issued}）", en=f"{self.title.en} ({self.issued})")

    def is_issued(self, on: date) -> bool:
        """Check whether it had been issued by a day."""
        return self.issued <= on.isoformat()

    def find_current(self, on: date) -> "Edition":
        """Return the edition that has taken its place by a day, or this one."""
        successor = load_editions().get(self.superseded_by)
        return successor.find_current(on) if successor and successor.is_issued(on) else self


@dataclass(frozen=True, slots=True)
class SuppliedRule:
    """A table, list or other rule that is part of the product, with the codes of the editions that it follows."""

    name: StrOrPromise
    editions: Sequence[str]


RuleLoader = Callable[[], Iterable[SuppliedRule]]
_loaders: dict[str, RuleLoader] = {}


def register_supplied_rules(key: str, load: RuleLoader) -> None:
    """Let an app name its rules on the page of editions."""
    _loaders[key] = load


def list_supplied_rules() -> list[SuppliedRule]:
    """Return the rules that apps have registered."""
    return [rule for _key, load in sorted(_loaders.items()) for rule in load()]


@cache
def load_editions() -> Mapping[str, Edition]:
    """Return all known editions by their codes."""
    tables: dict[str, Any] = tomllib.loads(EDITIONS.read_text("utf-8"))
    return {code: _read_edition(code, table) for code, table in tables.items()}


def find_edition(title: str, issued: str, on: date) -> Edition | None:
    """Find the edition with a Chinese title and the year of `issued`; without a year, the one that held on a day."""
    name = quoted[1] if (quoted := QUOTED_TITLE.match(title)) else title
    editions = [edition for edition in load_editions().values() if edition.title.zh == name]
    if issued:
        return next((edition for edition in editions if edition.issued[:4] == issued[:4]), None)
    return min(editions, key=lambda edition: edition.issued).find_current(on) if editions else None


def find_outdated(editions: Sequence[Edition], on: date) -> list[Edition]:
    """Return those of a rule's editions that were superseded by a day, unless it follows the successor too."""
    return [edition for edition in dict.fromkeys(editions) if edition.find_current(on) not in editions]


def _read_edition(code: str, table: Mapping[str, Any]) -> Edition:
    values: dict[str, Any] = {
        key: Bilingual(**value) if isinstance(value, dict) else value for key, value in table.items()
    }
    return Edition(code, **values)
