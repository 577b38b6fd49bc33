"""Find texts and pictures that are nearly the same.

Texts are compared by runs of characters that few authors share. A picture has a fingerprint of 64 bits, which say
whether it has more or less than usual of each of its 64 broadest waves of light and dark (a perceptual hash by the
cosine transform). Filled forms of one kind are alike in that too, so a closer comparison decides.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Hashable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain
from math import cos, pi, sqrt
from statistics import median
from zlib import crc32

RUN = 8  # consecutive characters compared
_BETWEEN = re.compile(r"[\W_]+")
SIDE = 32  # greys in a row, and rows
WAVES = 8  # of each direction
PLAIN = 4.0  # greys by which the points of a picture differ at least from their mean, else there is nothing to see
BLANK = 0  # the fingerprint of what shows nothing; no other has as few bits
_BITS = (1 << 64) - 1
_COSINES = [[cos(pi * wave * (2 * place + 1) / (2 * SIDE)) for place in range(SIDE)] for wave in range(1, WAVES + 1)]


@dataclass(frozen=True, slots=True)
class Text:
    """A text and its author; repeating one's own text is no copying."""

    author: Hashable
    words: str


@dataclass(frozen=True, slots=True)
class Copy:
    """Two texts by their places in the sequence, the later first, and how much of the longer they share."""

    later: int
    earlier: int
    percent: int


def find_copies(texts: Sequence[Text], *, least: int, percent: int, common: int) -> Iterator[Copy]:
    """Find the texts that share so many percent with an earlier one, each with the first such, if by another author.

    Compared are runs of eight characters, without spaces and punctuation. A run of more than `common` authors comes
    from a circular or a template and counts nowhere; a text with fewer than `least` own runs is left out.
    """
    runs = [_runs(text.words) for text in texts]
    authors = _authors(texts, runs)
    own_runs = [{run for run in each if authors[run] <= common} for each in runs]
    holders: dict[int, list[int]] = {}  # the earlier texts that have a run; only of runs that several authors have
    for place, text in enumerate(texts):
        if len(own_runs[place]) < least:
            continue
        several = [run for run in own_runs[place] if authors[run] > 1]
        shared = Counter(chain.from_iterable(holders.get(run, ()) for run in several))
        for earlier in sorted(shared):
            share = 100 * shared[earlier] // max(len(own_runs[place]), len(own_runs[earlier]))
            if share >= percent:
                if texts[earlier].author != text.author:  # else it is the author's own text, even if copied
                    yield Copy(place, earlier, share)
                break
        for run in several:
            holders.setdefault(run, []).append(place)


def _runs(text: str) -> set[int]:
    """Return a text's runs as checksums, which take a third of the space."""
    characters = _BETWEEN.sub("", text)
    return {crc32(characters[place : place + RUN].encode()) for place in range(len(characters) - RUN + 1)}


def _authors(texts: Sequence[Text], runs: Sequence[set[int]]) -> Counter[int]:
    """Count the authors of each run."""
    by_author: dict[Hashable, set[int]] = {}
    for text, each in zip(texts, runs, strict=True):
        by_author.setdefault(text.author, set()).update(each)
    return Counter(chain.from_iterable(by_author.values()))


def fingerprint(greys: Sequence[int]) -> int:
    """Return the 64 bits of a picture of 32 × 32 greys, row by row, as a signed integer; BLANK for an empty page."""
    if _spread(greys) < PLAIN:
        return BLANK
    rows = [greys[start : start + SIDE] for start in range(0, SIDE * SIDE, SIDE)]
    across = [[_sum(row, wave) for row in rows] for wave in _COSINES]
    waves = [_sum(column, wave) for column in across for wave in _COSINES]
    middle = median(waves)
    bits = sum(1 << place for place, wave in enumerate(waves) if wave > middle)
    return bits - (1 << 64) if bits >> 63 else bits


def fingerprint_distance(one: int, other: int) -> int:
    """Count the differing bits of two fingerprints."""
    return ((one ^ other) & _BITS).bit_count()


def picture_similarity(one: Sequence[int], other: Sequence[int]) -> float:
    """Calculate how well the greys of two pictures match, whatever their brightness: 1.0 if equal, 0 if unrelated."""
    first = sum(one) / len(one)
    second = sum(other) / len(other)
    together = _sum([grey - first for grey in one], [grey - second for grey in other])
    spread = _spread(one) * _spread(other) * len(one)
    return together / spread if spread else 0.0


def _spread(greys: Sequence[int]) -> float:
    mean = sum(greys) / len(greys)
    return sqrt(sum((grey - mean) ** 2 for grey in greys) / len(greys))


def _sum(one: Sequence[float], other: Sequence[float]) -> float:
    return sum(left * right for left, right in zip(one, other, strict=True))
