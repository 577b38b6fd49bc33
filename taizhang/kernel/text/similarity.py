"""Find texts and pictures that are nearly the same.

Texts are compared by runs of characters that few authors share. Pictures are compared by a perceptual hash of 64 bits,
taken from the lowest frequencies of a cosine transform. Filled forms of one kind have similar hashes too, so a closer
comparison decides.
"""

import re
from collections import Counter
from collections.abc import Hashable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain
from math import cos, pi, sqrt
from statistics import median
from zlib import crc32

RUN = 8  # The number of consecutive characters that are compared.
_BETWEEN = re.compile(r"[\W_]+")
SIDE = 32  # The width and height of the reduced picture, in pixels.
WAVES = 8  # The frequencies used in each direction.
PLAIN = 4.0  # A picture whose grey values have a smaller standard deviation counts as blank.
BLANK = 0  # The fingerprint of a blank picture. No other has so few bits set.
_BITS = (1 << 64) - 1
_COSINES = [[cos(pi * wave * (2 * place + 1) / (2 * SIDE)) for place in range(SIDE)] for wave in range(1, WAVES + 1)]


@dataclass(frozen=True, slots=True)
class Text:
    """A text with its author, so that repeating one's own text does not count as copying."""

    author: Hashable
    words: str


@dataclass(frozen=True, slots=True)
class Copy:
    """A match between a text and an earlier text from which it seems to be copied.

    `later` and `earlier` are their indexes. `percent` is their overlap as a percentage of the longer text.
    """

    later: int
    earlier: int
    percent: int


def find_copies(texts: Sequence[Text], *, least: int, percent: int, common: int) -> Iterator[Copy]:
    """Yield a `Copy` for each text that shares at least `percent` with an earlier text by another author.

    Only the first such earlier text is considered. Texts are compared by runs of eight characters, without spaces and
    punctuation. A run used by more than `common` authors comes from a circular or a template, and is ignored. A text
    with fewer than `least` remaining runs is skipped.
    """
    runs = [_runs(text.words) for text in texts]
    authors = _authors(texts, runs)
    own_runs = [{run for run in text_runs if authors[run] <= common} for text_runs in runs]
    # The indexes of the earlier texts with each run, for runs that several authors use.
    holders: dict[int, list[int]] = {}
    for place, text in enumerate(texts):
        if len(own_runs[place]) < least:
            continue
        several = [run for run in own_runs[place] if authors[run] > 1]
        shared = Counter(chain.from_iterable(holders.get(run, ()) for run in several))
        for earlier in sorted(shared):
            share = 100 * shared[earlier] // max(len(own_runs[place]), len(own_runs[earlier]))
            if share >= percent:
                # Repeating one's own text is not reported, even if that text was itself copied.
                if texts[earlier].author != text.author:
                    yield Copy(place, earlier, share)
                break
        for run in several:
            holders.setdefault(run, []).append(place)


def _runs(text: str) -> set[int]:
    """Return the checksums of all runs of `RUN` characters in a text. They take a third of the space of the runs."""
    characters = _BETWEEN.sub("", text)
    return {crc32(characters[place : place + RUN].encode()) for place in range(len(characters) - RUN + 1)}


def _authors(texts: Sequence[Text], runs: Sequence[set[int]]) -> Counter[int]:
    """Count, for each sequence of characters in `runs`, how many different authors use it."""
    by_author: dict[Hashable, set[int]] = {}
    for text, text_runs in zip(texts, runs, strict=True):
        by_author.setdefault(text.author, set()).update(text_runs)
    return Counter(chain.from_iterable(by_author.values()))


def fingerprint(greys: Sequence[int]) -> int:
    """Return the 64-bit perceptual hash of a picture as a signed integer, or `BLANK` for an empty page.

    `greys` are its 32 × 32 grey values, row by row.
    """
    if _spread(greys) < PLAIN:
        return BLANK
    rows = [greys[start : start + SIDE] for start in range(0, SIDE * SIDE, SIDE)]
    across = [[_sum(row, wave) for row in rows] for wave in _COSINES]
    waves = [_sum(column, wave) for column in across for wave in _COSINES]
    middle = median(waves)
    bits = sum(1 << place for place, wave in enumerate(waves) if wave > middle)
    return bits - (1 << 64) if bits >> 63 else bits


def fingerprint_distance(one: int, other: int) -> int:
    return ((one ^ other) & _BITS).bit_count()


def picture_similarity(one: Sequence[int], other: Sequence[int]) -> float:
    """Return the correlation of two pictures' grey values: 1.0 if equal apart from brightness, and 0 if unrelated."""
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
