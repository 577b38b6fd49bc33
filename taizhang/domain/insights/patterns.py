"""Read the thresholds and the sentence patterns of insights, which are data."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

from taizhang import packs
from taizhang.core.language import localized
from taizhang.core.rule_files.yaml_files import load_yaml

PATTERNS_FOLDER = Path(packs.__file__).parent / "insights"  # Its files are merged part by part.
PARTS = ("thresholds", "watches", "phrases", "kinds")


@dataclass(frozen=True, slots=True)
class Thresholds:
    """From where a difference is worth a sentence. The file explains each."""

    least_rows: int
    least_compared: int
    least_surprise: float
    joint_surprise: float
    least_branches: float
    least_base_rate: float
    gap_margin: float
    unit_margin: float
    unit_size: float
    silent_size: float
    silent_rows: int
    widespread: float
    late_reviews: float
    late_entries: float
    low_attendance: float
    concentration: float
    least_beside: float
    change: float
    good: float
    normal: float
    poor: float
    on_course: float
    probation_days: int
    most_names: int
    most_comments: int
    most_finding_kinds: int
    longest_quotation: int
    few_low_grades: float
    praised_share: float
    most_listed: int
    most_counted_out: int
    most_counted_units: int
    told_share: float


@dataclass(frozen=True, slots=True)
class Watch:
    """How the rows of a demand are followed up: the indicators of their states, and a sentence for each result."""

    workdays: int  # that a demand allows
    open: Sequence[str] = ()
    all: str = ""
    none: str = ""
    some: str = ""
    older: str = ""  # about the open rows of documents before the previous issue
    fault: str = ""  # what a repeated demand calls its subject
    done: Sequence[str] = ()
    others: Mapping[str, Sequence[str]] = field(default_factory=dict)  # further states, by their names in `some`
    submitted: Sequence[str] = ()  # the open rows that only await acceptance


@dataclass(frozen=True, slots=True)
class Pattern:
    """The sentences of one kind of insight. Those that pages show too are mappings by language."""

    text: Mapping[str, str]
    heading: Mapping[str, str] | None = None
    words: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    brief: str = ""
    request: str = ""
    advice: str = ""  # replaces `request` if no rows can be dealt with
    matter: str = ""
    later_request: str = ""  # replaces `request` once the period is locked, and is about the duties since
    later_matter: str = ""
    worth: int = 1
    indicator: str = ""  # of an event
    also: str = ""

    def say(self, word: str, **values: object) -> str:
        """Return one of its own words in the active language."""
        return localized(**self.words[word]).format(**values)


@cache
def get_thresholds() -> Thresholds:
    """Return the thresholds."""
    return Thresholds(**load_pattern_files()["thresholds"])


@cache
def get_watches() -> Mapping[str, Watch]:
    """Return the watches by their codes."""
    return {code: Watch(**values) for code, values in load_pattern_files()["watches"].items()}


@cache
def get_patterns() -> Mapping[str, Pattern]:
    """Return the pattern of each kind."""
    return {kind: Pattern(**values) for kind, values in load_pattern_files()["kinds"].items()}


def say(phrase: str, **values: object) -> str:
    """Return a phrase in the active language."""
    return localized(**load_pattern_files()["phrases"][phrase]).format(**values)


@cache
def load_pattern_files() -> Any:
    """Load all files as one."""
    files = [load_yaml(path) for path in sorted(PATTERNS_FOLDER.glob("*.yaml"))]
    return {part: {key: value for file in files for key, value in file.get(part, {}).items()} for part in PARTS}
