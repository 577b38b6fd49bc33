"""The vocabulary of each indicator. A text is read once in the words of every indicator that it may name."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum, auto
from fnmatch import fnmatchcase
from functools import cached_property, lru_cache
from typing import NamedTuple, TypeAlias

from taizhang.domain.indicators.conditions import EITHER
from taizhang.domain.indicators.reading.grammar import (
    COMMA,
    GRAMMAR,
    get_pattern,
    index_words,
    list_grouping_words,
    load_grammar,
    normalize_words,
)
from taizhang.domain.indicators.reading.labels import DimensionLabels, IndicatorLabels, SubjectLabels
from taizhang.domain.indicators.reading.word_files import expand_words, list_matching_words, list_words, load_tables
from taizhang.domain.indicators.terms import AND
from taizhang.domain.orgs.fields import ETHNICITIES
from taizhang.kernel.asking.vocabulary import Meaning, Role, split_words

DIMENSIONS = re.compile(r"<(.+)>")
QUOTED = re.compile(r"“(.+)”(.+)")  # the short name of a project
NAMED_DETAIL = "="  # precedes the code of a dimension that is named itself, rather than by a condition
TWO_WORDS = 4  # characters of a name such as 投入资金
LAST_ETHNICITY = "56"  # of GB/T 3304; the later codes are no names


class Trait(StrEnum):
    """What a question about an indicator takes for granted."""

    BACKLOG = auto()  # without a time, it covers all records, since what is open does not end with its year
    LAST_QUARTER = auto()  # without a time, it means the last quarter
    LAST_YEAR = auto()  # the same for the last year
    AHEAD = auto()  # a month without a year is rather to come than past
    OCCURS = auto()  # “which branches have …” means those whose number is not zero


class Option(NamedTuple):
    """A condition that a word may mean."""

    dimension: str
    code: str


class Slot(NamedTuple):
    """A part of a name: one of some words, or a condition of one of some dimensions."""

    words: frozenset[str]
    dimensions: frozenset[str] = frozenset()


Name: TypeAlias = tuple[Slot, ...]


@dataclass(frozen=True, eq=False)
class Entry:
    """The names of a term, or of several that are shown together."""

    codes: tuple[str, ...]
    subject: SubjectLabels
    indicator: IndicatorLabels
    names: Sequence[Name]
    also: Sequence[str] = ()
    is_label: bool = False  # whether it knows only the wording of `Term.label`
    is_derived: bool = False  # whether its names come from data alone

    @cached_property
    def dimensions(self) -> frozenset[str]:
        """The codes of its subject's dimensions."""
        return frozenset(dimension.code for dimension in self.subject.dimensions)

    @cached_property
    def naming(self) -> frozenset[str]:
        """All words of its names."""
        return frozenset(word for name in self.names for slot in name for word in slot.words)

    @cached_property
    def units(self) -> frozenset[str]:
        """The measure words that fit it."""
        return frozenset({self.indicator.unit_word, *split_words(GRAMMAR["units"].get(self.indicator.unit, ()))} - {""})

    @cached_property
    def layers(self) -> list[dict[str, Meaning]]:
        """Its words. Of two meanings of a word, that in the earlier layer holds."""
        naming = dict.fromkeys(self.naming, Meaning(Role.SUBJECT))
        beside = dict.fromkeys(self.also, Meaning(Role.ITEM)) | dict.fromkeys(self.units, Meaning(Role.QUANTITY))
        means = {} if self.indicator.is_ratio else index_words(Role.PER, GRAMMAR["per"])
        conditions, details = index_dimensions(self.subject.dimensions, is_label=self.is_label)
        return [dict(self._list_overlaps()) | naming, conditions, means | beside, details, load_grammar()]

    def has(self, trait: Trait) -> bool:
        """Check whether its indicator has a trait."""
        return any(fnmatchcase(self.indicator.code, pattern) for pattern in load_tables()["traits"].get(trait, ()))

    def may_be_in(self, pieces: set[str]) -> bool:
        """Check whether a text with some substrings is worth a reading."""
        return any(all(slot.dimensions or not slot.words.isdisjoint(pieces) for slot in name) for name in self.names)

    def _list_overlaps(self) -> Iterator[tuple[str, Meaning]]:
        """Yield the labels that share a word with a condition before them, as 预备党员数 does."""
        if not self.is_label:
            return
        for word, meaning in index_dimensions(self.subject.dimensions, is_label=True)[0].items():
            for label in self.naming:
                sizes = (size for size in range(2, len(label) + 1) if word.endswith(label[:size]))
                yield from ((word + label[size:], meaning) for size in sizes)


@lru_cache(maxsize=4)
def build_entries(subjects: tuple[SubjectLabels, ...]) -> list[Entry]:
    """Build the entries of a catalogue; they are kept for as long as its labels stay the same."""
    owners = {indicator.code: (subject, indicator) for subject in subjects for indicator in subject.indicators}
    written = load_tables()["names"]
    entries = []
    for code, (subject, indicator) in owners.items():
        labels = _build_slot(indicator.label, indicator.noun, indicator.english)
        entries.append(Entry((code,), subject, indicator, [(labels,)], is_label=True))
        names = [(labels,), *_derive_names(subject, indicator), *map(_parse_name, written.get(code, ()))]
        also = list_matching_words("also", code)
        entries.append(Entry((code,), subject, indicator, names, also, is_derived=code not in written))
    for key in (key for key in written if key not in owners):
        codes = [code.partition(AND)[0] for code in key.split()]
        if owners.keys() >= set(codes):
            names = list(map(_parse_name, written[key]))
            entries.append(Entry(tuple(key.split()), *owners[codes[0]], names, list_matching_words("also", codes[0])))
    return entries


@lru_cache(maxsize=256)
def index_dimensions(
    dimensions: tuple[DimensionLabels, ...], *, is_label: bool = False
) -> tuple[dict[str, Meaning], dict[str, Meaning]]:
    """Index the words of the conditions of some dimensions, and those of the dimensions themselves."""
    labelled = defaultdict[str, dict[Option, None]](dict)
    others = defaultdict[str, dict[Option, None]](dict)
    details: dict[str, Meaning] = {}
    for dimension in dimensions:
        for code, label, *words in _list_conditions(dimension):
            for word in _spell(label) if is_label or code not in GRAMMAR["only_in_labels"] else ():
                labelled[word][Option(dimension.code, code)] = None
            for word in () if is_label else _spell(*words, *list_words("conditions", code, label)):
                others[word][Option(dimension.code, code)] = None
        names = _spell(dimension.label, *list_words("details", dimension.code)) if dimension.has_values else set()
        details |= dict.fromkeys((*names, *list_grouping_words(names)), Meaning(Role.DETAIL, dimension.code))
        details |= index_words(Role.EVENT, {dimension.code: GRAMMAR["events"].get(dimension.code, ())})
    return {word: Meaning(Role.CONDITION, tuple(options)) for word, options in (others | labelled).items()}, details


def list_subject_names(code: str, label: str) -> list[str]:
    """List what people call a subject that comes from data, such as a register."""
    keys = (key for key in load_tables()["subjects"] if f"{code}.".startswith(f"{key}."))
    return [label, get_pattern("ending").sub("", label), *list_words("subjects", *keys)]


def _list_conditions(dimension: DimensionLabels) -> Iterator[tuple[str, ...]]:
    """Yield those of a dimension, and those that it builds from a code."""
    for code, label, *words in dimension.conditions:
        quoted = QUOTED.search(label) if dimension.code == "project" else None
        yield (code, label, *words, *([" ".join(quoted.groups())] if quoted else []))
    codes = {code for code, *_words in dimension.conditions}
    yield from ((key, "") for key in load_tables()["conditions"] if EITHER in key and codes >= set(key.split(EITHER)))
    if dimension.code == "minority":
        yield from ((f"ethnicity:{code}", name) for code, name in ETHNICITIES.items() if "01" < code <= LAST_ETHNICITY)


def _derive_names(subject: SubjectLabels, indicator: IndicatorLabels) -> list[Name]:
    """Derive names from a label such as 专题培训人次（党员干部培训）."""
    parts = get_pattern("label").fullmatch(indicator.label)
    titles = list_subject_names(subject.code, subject.label)
    if indicator.code == subject.code and indicator.code not in load_tables()["names"]:
        return [(_build_slot(*titles),)]
    if parts is None or subject.label not in (parts["owners"] or ""):
        stem = get_pattern("counted").sub("", get_pattern("people").sub("", indicator.label))
        return [(_build_slot(*indicator.words, "" if indicator.code in load_tables()["names"] else stem),)]
    name = parts["name"]
    owner = _build_slot(*titles, *parts["owners"].split("·"))
    wordings: list[tuple[str, ...]] = [(name,)]
    if counted := get_pattern("counted").search(name):
        wordings.append((name[: counted.start()], counted[0]))
    is_phrase = len(name) == TWO_WORDS and not counted  # 投入了多少资金
    names: list[Name] = [(_build_slot(name[:2]), _build_slot(name[2:]), owner)] if is_phrase else []
    for stem, *endings in wordings:
        slots = (_build_slot(stem), *(_build_slot(ending, *_list_measure_words(ending)) for ending in endings))
        names.append((*slots, owner))
        if not get_pattern("vague").fullmatch(name):
            names.append(slots)
    return names


def _list_measure_words(ending: str) -> Iterable[str]:
    return split_words(GRAMMAR["endings"].get(ending, ()))


def _parse_name(name: str) -> Name:
    slots = []
    for part in name.split():
        entries = part.split(",")
        dimensions = [code for entry in entries for codes in DIMENSIONS.findall(entry) for code in codes.split("|")]
        words = expand_words(entry for entry in entries if not DIMENSIONS.match(entry))
        slots.append(Slot(frozenset(words), frozenset(dimensions)))
    return tuple(slots)


def _build_slot(*labels: str) -> Slot:
    return Slot(frozenset(_spell(*labels)))


def _spell(*labels: str) -> set[str]:
    """Spell labels as they are compared, with and without the gaps that their marks leave."""
    words = set(map(normalize_words, labels))
    return {*words, *(word.replace(" ", "").replace(COMMA, "") for word in words)} - {""}
