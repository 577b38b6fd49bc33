"""Find the rows that sum up others without being called so: 全区, or the name of a street above its projects."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal

from taizhang.kernel.tables.cells import Percent
from taizhang.kernel.tables.lines import clean_section, find_kind
from taizhang.kernel.tables.rows import Entry
from taizhang.kernel.tables.totals import TOLERANCE, Sums, read_summand
from taizhang.kernel.tables.vocabulary import row_words

WHOLE = re.compile(r"\s*(?:全\s*(?:区|县|市|镇|乡|村|街道|社区|部|年|体|局|单位)\w{0,3}|总\s*\w{1,3}|[Σ∑])\s*[:：]?\s*")
LEVELS = 3  # of sums within sums: communities, streets, the district
FEWEST, ENOUGH = 2, 3  # rows that a sum stands for: where something else speaks for it, and where nothing does


@dataclass(frozen=True, slots=True)
class SumRow:
    """An entry whose numbers are the sums of others."""

    place: int  # among the entries
    span: range  # the entries that it stands for
    organization: str  # whose these are, if it names one
    sure: bool  # else it may be chance: 100, 100, 100, 300


@dataclass(frozen=True, slots=True)
class _Candidate:
    """An entry with numbers and at most a name."""

    place: int
    name: str
    numbers: Mapping[str, Decimal]
    hinted: bool  # by its name, or as it lacks a name or a running number
    sparse: bool


class SumRowFinder:
    """Compares the rows that may be sums with those above and below them."""

    def __init__(self, entries: Sequence[Entry], numbering: Collection[str], breaks: Collection[int]) -> None:
        """`numbering` are the items of running numbers; `breaks` the places before which a named total stands."""
        self._entries, self._numbering = entries, numbering
        self._numbered = 2 * sum(map(self._has_number, entries)) > len(entries)
        self._usual = max((len(entry.cells) for entry in entries), default=0)
        self._endings = tuple(row_words("sections"))
        sections = (place for place in range(1, len(entries)) if entries[place].sections != entries[place - 1].sections)
        self._breaks = {0, len(entries), *breaks, *sections}

    def find(self) -> list[SumRow]:
        """Return the sums in their order; inner ones are found first, then those that stand for several of them."""
        found: dict[int, SumRow] = {}
        left = [candidate for place in range(len(self._entries)) if (candidate := self._read(place))]
        for _level in range(LEVELS):
            sure = {place for place, row in found.items() if row.sure}
            left = [candidate for candidate in left if candidate.place not in sure]
            new = {row.place: row for row in self._compare(left, sure)}
            found |= new
            if not any(row.sure for row in new.values()):
                break
        return [found[place] for place in sorted(found)]

    def _has_number(self, entry: Entry) -> bool:
        return any(key in entry.cells for key in self._numbering)

    def _read(self, place: int) -> _Candidate | None:
        entry = self._entries[place]
        cells = {key: cell for key, cell in entry.cells.items() if key not in self._numbering}
        first = next((cell for cell in cells.values() if isinstance(cell, str)), "")
        hinted = bool(WHOLE.fullmatch(first)) or clean_section(first).endswith(self._endings)
        sparse = len(entry.cells) < self._usual and not self._has_number(entry)
        if not (hinted or sparse or place in (0, len(self._entries) - 1)):
            return None
        numbers, texts = {}, list[str]()
        for key, cell in cells.items():
            if (number := read_summand(cell)) is None and not isinstance(cell, Percent):
                texts.append(str(cell))
            elif number:
                numbers[key] = number
            if len(texts) > 1:
                return None
        hinted = hinted or not texts or (self._numbered and sparse)
        return _Candidate(place, "".join(texts), numbers, hinted, sparse) if numbers else None

    def _compare(self, candidates: Sequence[_Candidate], sure: Collection[int]) -> Iterator[SumRow]:
        """Yield those that sum up the rows to the next break above or below them, or all on one side."""
        sums = Sums(self._entries, {key for each in candidates for key in each.numbers}, without=sure)
        breaks = sorted(self._breaks | {each.place + side for each in candidates if each.hinted for side in (0, 1)})
        last, end = 0, len(self._entries)
        for candidate in candidates:
            place = candidate.place
            above = breaks[max(bisect_left(breaks, place) - 1, 0)]
            below = breaks[min(bisect_left(breaks, place + 2), len(breaks) - 1)]
            spans = (range(above, place), range(place + 1, below), range(last, place), range(place + 1, end))
            rows = (self._judge(candidate, span) for span in spans if _adds_up(candidate, sums, span))
            if row := next(filter(None, rows), None):
                last = place + 1 if row.sure else last
                yield row

    def _judge(self, candidate: _Candidate, span: range) -> SumRow | None:
        """Return what a row is that equals the sum of others; None where that says nothing."""
        name, rows = clean_section(candidate.name), self._entries[span.start : span.stop]
        if kind := find_kind(name):
            alike = any(find_kind(cell) == kind for row in rows for cell in row.cells.values() if isinstance(cell, str))
            if not alike:
                return SumRow(candidate.place, span, name, sure=True)
        elif candidate.hinted and len(span) >= FEWEST:
            return SumRow(candidate.place, span, "", sure=True)
        if len(span) < (FEWEST if candidate.sparse and len(candidate.numbers) > 1 else ENOUGH):
            return None
        sure = _vary_apart(candidate.numbers, rows)
        is_plain_entry = self._has_number(self._entries[candidate.place])
        return SumRow(candidate.place, span, "", sure) if sure or not is_plain_entry else None


def _adds_up(candidate: _Candidate, sums: Sums, span: range) -> bool:
    differences = (sums.between(key, span.start, span.stop) - number for key, number in candidate.numbers.items())
    return bool(span) and all(abs(difference) <= TOLERANCE for difference in differences)


def _vary_apart(numbers: Mapping[str, Decimal], rows: Sequence[Entry]) -> bool:
    """Return whether two columns prove a sum each on its own; 400 yuan for each person agree whenever the people do."""
    shares = ([(read_summand(row.cells.get(key)) or 0) / total for key, total in numbers.items()] for row in rows)
    return any(len(set(each)) > 1 for each in shares)
