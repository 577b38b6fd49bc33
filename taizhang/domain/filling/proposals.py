"""Propose a source for a heading. Similarity only suggests answers to a question; it never fills a column."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from difflib import get_close_matches

from django.utils import translation

from taizhang.domain.filling.catalogue import IS, MEMBERS, TICK, RowKind
from taizhang.domain.filling.words import (
    get_pattern,
    get_sign,
    list_words,
    load_section,
    normalize_heading,
    strip_asides,
)
from taizhang.domain.indicators.reading.reader import Reader
from taizhang.domain.indicators.terms import AND, DURING, SHARE, Term
from taizhang.domain.registers.indicators.subjects import PREFIX as REGISTER
from taizhang.domain.reports.fields.scope import DOCUMENT_LANGUAGE
from taizhang.kernel.filling.fitting import Kind
from taizhang.kernel.tables.vocabulary import BRACKETS, plain_heading, plain_word

MOST_SUGGESTIONS = 5
# The fields that forms divide into columns of ticks.
DIVIDED = {"sex", "ethnicity", "education", "job", "age", "standing", "politics", "institutions"}


@dataclass(frozen=True, slots=True)
class Proposal:
    """The codes of the sources that a heading may mean."""

    codes: Sequence[str] = ()
    is_exact: bool = False

    @property
    def certain(self) -> str:
        """The one source that it certainly means; else empty."""
        return self.codes[0] if self.is_exact and len(self.codes) == 1 else ""


class Proposer:
    """Looks headings up among the sources of one kind of row."""

    def __init__(self, kind: RowKind, reader: Reader) -> None:
        self._kind, self._reader = kind, reader
        self._exact, self._hinted = defaultdict[str, list[str]](list), defaultdict[str, list[str]](list)
        for source in kind.sources.values():
            for heading in set(map(normalize_heading, source.headings)):
                self._exact[heading].append(source.code)
            for heading in (*source.headings, *source.hints, *list_words("hints", source.code)):
                self._hinted[plain_heading(heading)].append(source.code)

    def propose(self, parts: Sequence[str], whole: str = MEMBERS, previous: str = "") -> Proposal:
        """Look up the headings of a column.

        `whole` is the count of which a heading such as 其中女 may be a part, or empty if that is unknown.
        `previous` is the source of the column before it, to which a bare 占比 refers.
        """
        words = drop_groups(parts)
        codes = self._find_fields(words)
        if get_pattern("counting_unit").search(plain_word("".join(parts))):  # 党支部（个） wants no name.
            codes = [code for code in codes if self._kind.sources[code].kind is not Kind.TEXT]
        if codes:
            return Proposal(codes, is_exact=True)
        proposal = self._read_count(parts, whole, previous) if self._kind.is_place else self._read_test(words)
        if proposal.codes:
            return proposal
        return Proposal(self._keep_known(self._suggest(words))[:MOST_SUGGESTIONS])

    def is_bare(self, parts: Sequence[str]) -> bool:
        """Check whether a heading has conditions about people, such as 少数民族, but does not say which people."""
        headings = _strip_units(parts)
        return self._reader.is_bare(headings) and any(
            term.indicator.code == MEMBERS for term in self._reader.read_terms(headings)
        )

    def add_period(self, code: str, parts: Sequence[str]) -> str:
        """Limit a chosen count to the period that one of its headings names, such as 5月."""
        source = self._kind.find(code)
        if source is None or source.term is None or source.term.subject.is_stock or source.term.during:
            return code
        periods = list(filter(None, map(self._reader.read_period, _strip_units(parts))))
        return code + AND + DURING + periods[0] if len(periods) == 1 else code

    def _find_fields(self, words: Sequence[str]) -> list[str]:
        codes = self._exact.get(normalize_heading("".join(map(strip_asides, words))), [])
        own = [code for code in codes if code.startswith("field.")]  # A register's own label wins over a usual one.
        return own or codes

    def _read_test(self, words: Sequence[str]) -> Proposal:
        """Read the heading of a column of ticks, such as 性别 above 女, or of one that asks 是否…."""
        name = IS if get_sign("whether") in "".join(words) else TICK
        choice, upper = strip_asides(words[-1]), self._find_fields(words[:-1])
        codes = [
            AND.join((name, source.code, option))
            for source in self._kind.sources.values()
            for option in source.choices
            if strip_asides(option) == choice and (len(words) == 1 or source.code in upper)
        ]
        if self._kind.counted_by:
            headings = _strip_units(words[-1:] if set(upper) & DIVIDED else words)
            headings = [heading.replace(get_sign("whether"), "") for heading in headings]
            codes += [
                AND.join((name, *reading)) for reading in self._reader.read_conditions(headings, self._kind.counted_by)
            ]
        return Proposal(self._keep_known(codes), is_exact=True)

    def _read_count(self, parts: Sequence[str], whole: str, previous: str) -> Proposal:
        headings = _strip_units(parts)
        if self._reader.is_share(headings):
            return Proposal(self._keep_known([previous + AND + SHARE]), previous.count(AND) == 1)
        terms = self._reader.read_terms(headings)
        fitting = [term for term in terms if _fits_unit(parts, term)]
        if not fitting:  # Below （%）, a count may mean its share.
            return Proposal(self._keep_known(code for term in terms for code in (term.code + AND + SHARE, term.code)))
        codes = [term.code for term in fitting]
        counted = fitting[0].indicator.code
        if (is_part_heading(parts) and whole != counted) or (
            self.is_bare(parts) and whole.partition(AND)[0] != MEMBERS
        ):
            narrowed = (AND.join((whole, *code.split(AND)[1:])) for code in codes if AND in code)
            return Proposal(self._keep_known([*narrowed, *codes]))
        return Proposal(codes, _wants_number(parts, fitting[0]) and _is_definite("".join(headings), fitting[0]))

    def _suggest(self, words: Sequence[str]) -> Iterator[str]:
        """Yield what the lowest heading would mean without its brackets, and the similar labels of a register.

        No count is suggested below an unknown heading, which nearly always narrows it.
        """
        lowest, is_alone = plain_heading(words[-1]), len(set(words)) == 1
        yield from (code for code in self._hinted.get(lowest, ()) if is_alone or not self._kind.sources[code].term)
        if self._kind.is_place and is_alone:
            yield from self._read_count([BRACKETS.sub("", plain_word(words[-1]))], MEMBERS, "").codes
        for heading in get_close_matches(lowest, self._hinted, MOST_SUGGESTIONS, cutoff=0.55):
            yield from (code for code in self._hinted[heading] if code.startswith(("field.", "step.", "log.")))

    def _keep_known(self, codes: Iterable[str]) -> list[str]:
        return [code for code in dict.fromkeys(codes) if self._kind.find(code)]


def is_part_heading(parts: Sequence[str]) -> bool:
    """Check whether a column says that it is a part of another one, without standing under its heading."""
    return bool(parts) and strip_asides(parts[0]).startswith(get_sign("among"))


def drop_groups(parts: Sequence[str]) -> list[str]:
    """Leave out upper headings that only group columns, such as 基本情况, and a lowest one that is only a unit."""
    *upper, lowest = [part for part in parts if strip_asides(part)] or [""]
    named = (word for word in map(strip_asides, upper) if not get_pattern("group").fullmatch(word))
    return [*(get_pattern("group_ending").sub("", word) for word in named), lowest]


def _strip_units(parts: Sequence[str]) -> list[str]:
    """Return headings as the reader of indicators takes them."""
    return list(filter(None, (strip_asides(get_pattern("other_unit").sub("", plain_word(part))) for part in parts)))


def _fits_unit(parts: Sequence[str], term: Term) -> bool:
    """Check the last unit that the headings name: 党课（人） does not ask how many lectures were held."""
    units = load_section("units")
    named = [word for word in get_pattern("unit").findall(plain_word("".join(parts))) if word in units]
    return not named or named[-1] == term.unit.word or term.unit.code in units[named[-1]]


def _wants_number(parts: Sequence[str], term: Term) -> bool:
    """Check that a heading asks for no name or description."""
    heading = plain_word("".join(parts))
    is_number = term.code.startswith((MEMBERS, REGISTER)) or get_pattern("numeric").search(heading)
    return bool(is_number) and not get_pattern("wordy").search(strip_asides(heading))


def _is_definite(heading: str, term: Term) -> bool:
    """Check that a heading leaves neither its matter, its whole nor its time open. A form may be about anything."""
    if term.is_share and sum(not part.is_of_whole for part in term.filters) > 1:
        return False
    if term.subject.is_stock and term.during:
        return False  # 本月签约项目 are not all that have been signed by then.
    if not (term.subject.is_stock or term.during) and get_sign("cumulative") in heading:
        return False
    if term.code.startswith(REGISTER):
        with translation.override(DOCUMENT_LANGUAGE):
            words = (str(term.subject.label), *term.indicator.words)
        return any(strip_asides(word) in heading for word in words)
    return not get_pattern("vague").fullmatch(heading)
