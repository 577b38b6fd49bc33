"""Find the words that differ between two versions of a text, so that a reader need not compare whole passages."""

import re
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import takewhile
from typing import NamedTuple

CONTEXT = 12  # The number of unchanged characters that are shown on each side of a change.
SHORT = 20  # A value of this length, such as a place or a day, is easier to read whole.
_PROSE = re.compile(r"[，。！？]|[.!?](?: |$)")  # A text without these marks is a list or a title.
# A clause ends with its punctuation. A point or comma ends one only before a space, so that 1,000.5 stays whole.
_CLAUSE = re.compile(r".+?(?:[，。；：！？、\n]|[.,;:!?] |\Z)", re.DOTALL)
# Numbers and Latin words are compared whole, and other characters one by one.
_WORD = re.compile(r"\d+(?:[.,]\d+)*|[A-Za-z]+|.", re.DOTALL)


class Edit(NamedTuple):
    """One place at which a text was changed, with the unchanged words before and after it."""

    lead: str
    removed: str
    added: str
    tail: str

    @property
    def before(self) -> str:
        """The place as it read before."""
        return self.lead + self.removed + self.tail

    @property
    def after(self) -> str:
        """The place as it reads now."""
        return self.lead + self.added + self.tail


def list_edits(before: str, after: str) -> list[Edit]:
    """List the places at which two texts differ. Short values are one edit, in which all is replaced.

    An ellipsis stands for the unchanged text further away.
    """
    if before == after or max(len(before), len(after)) <= SHORT:
        return [Edit("", before, after, "")]
    spans = list(_find_changes(before, after))
    # The context of one edit never reaches into another.
    earlier_ends = [0, *(end for _start, end, _added in spans[:-1])]
    later_starts = [*(start for start, _end, _added in spans[1:]), len(before)]
    edits = []
    for (start, end, added), earliest, latest in zip(spans, earlier_ends, later_starts, strict=True):
        first = max(start - CONTEXT, earliest)
        last = min(end + CONTEXT, latest)
        lead = ("…" if first else "") + before[first:start]
        tail = before[end:last] + ("…" if last < len(before) else "")
        edits.append(Edit(lead, before[start:end], added, tail))
    return edits


def _find_changes(before: str, after: str) -> Iterator[tuple[int, int, str]]:
    """Yield the start and end of each replaced part of `before`, and what replaces it."""
    position = 0
    is_prose = _PROSE.search(before)
    for old, new in _pair_clauses(_CLAUSE.findall(before), _CLAUSE.findall(after)):
        if old != new:
            # An item of a list, such as a name, is replaced whole, because a part of it would mean nothing.
            head, foot = _measure_unchanged_ends(old, new) if is_prose else (0, 0)
            yield position + head, position + len(old) - foot, new[head : len(new) - foot]
        position += len(old)


def _pair_clauses(old: Sequence[str], new: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield the clauses of a text in order, each with what stands in its place now."""
    for _tag, start, end, new_start, new_end in SequenceMatcher(None, old, new).get_opcodes():
        if end - start == new_end - new_start:
            yield from zip(old[start:end], new[new_start:new_end], strict=True)
        else:
            yield "".join(old[start:end]), "".join(new[new_start:new_end])


def _measure_unchanged_ends(old: str, new: str) -> tuple[int, int]:
    """Return the lengths of the beginning and of the end that a changed clause has kept."""
    head = _measure_common(_WORD.findall(old), _WORD.findall(new))
    return head, _measure_common(_WORD.findall(old[head:])[::-1], _WORD.findall(new[head:])[::-1])


def _measure_common(words: Sequence[str], others: Sequence[str]) -> int:
    """Return the number of characters in the words with which both lists begin."""
    common = takewhile(lambda pair: pair[0] == pair[1], zip(words, others, strict=False))
    return sum(len(word) for word, _other in common)
