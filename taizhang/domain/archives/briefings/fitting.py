"""Fit a briefing on one page by giving its lists fewer lines. Lists of unfinished work are shortened last."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import accumulate, takewhile
from math import inf
from typing import NamedTuple

from django.utils.text import Truncator

from taizhang.domain.reports.fields.printouts import SEPARATOR
from taizhang.domain.reports.typesetting.book import Grid, Heading, Text
from taizhang.domain.reports.typesetting.document import heading_label
from taizhang.domain.reports.typesetting.leaflet import LINE, Leaflet, LeafletBlock
from taizhang.domain.reports.typesetting.page import text_width

MOST_LINES = 35  # No page has room for a longer list.
LONGEST_QUOTATION = 40  # The most characters quoted from a decision or a finding.

# A part of a section is printed as it is, or is a function that prints a list in about the given number of lines.
type Part = Text | Grid | Callable[[int], Iterable[Text | Grid]]


class Section(NamedTuple):
    """A numbered section of a briefing."""

    title: str
    parts: Sequence[Part]


@dataclass(frozen=True, slots=True)
class Enumeration:
    """A paragraph that lists `items` after `lead` as far as its lines allow, and says how many it left out.

    `unit` is the measure word of the items. `is_unfinished` marks a list of work that is still to be done.
    """

    lead: str
    items: Sequence[str]
    unit: str
    separator: str = SEPARATOR
    most_lines: float = inf
    is_unfinished: bool = False

    def __call__(self, lines: float) -> Iterator[Text]:
        shown = take_fitting(self.items, min(lines, self.most_lines) * LINE - text_width(self.lead))
        left_out = len(self.items) - len(shown)
        rest = f"，另有{left_out}{self.unit}未列出" if left_out else ""
        yield Text(f"{self.lead}{self.separator.join(shown)}{rest}。")


def list_unfinished(label: str, items: Sequence[str], unit: str) -> Iterator[Enumeration]:
    """Yield the paragraph on one kind of unfinished work, unless there is none."""
    if items:
        yield Enumeration(f"{label}{len(items)}{unit}：", items, unit, "；", is_unfinished=True)


def fit_page(frame: Leaflet, sections: Sequence[Section]) -> Leaflet:
    """Return `frame` with `sections` before its own blocks, and with lists that are as long as the page allows.

    All lists get the same limit, so the short ones stay complete and only the longest are cut. Unfinished work is cut
    only after all other lists. On a paper that is signed it is never cut, and runs on to further pages.
    """
    descending = range(MOST_LINES, 0, -1)
    limits: list[tuple[int, float]] = [(lines, inf) for lines in descending]
    if not frame.signatures:
        limits += [(1, lines) for lines in descending]
    for lines, unfinished_lines in limits:
        leaflet = replace(frame, blocks=(*_list_blocks(sections, lines, unfinished_lines), *frame.blocks))
        if leaflet.fits:
            break
    return leaflet


def take_fitting(texts: Sequence[str], width: float) -> Sequence[str]:
    """Return the first of `texts` that fit into `width` characters with a separator each, but at least one."""
    totals = accumulate(text_width(text) + 1 for text in texts)
    count = len(list(takewhile(lambda total: total <= width, totals)))
    return texts[: max(count, 1)]


def quote(text: str) -> str:
    """Return a user's text on one line and without its final punctuation, cut off if it is long."""
    return Truncator(" ".join(text.split()).rstrip("。，；")).chars(LONGEST_QUOTATION, "……")


def _list_blocks(sections: Sequence[Section], lines: int, unfinished_lines: float) -> Iterator[LeafletBlock]:
    for number, section in enumerate(sections, 1):
        yield Heading(1, heading_label(1, number) + section.title)
        for part in section.parts:
            if isinstance(part, Text | Grid):
                yield part
            elif isinstance(part, Enumeration) and part.is_unfinished:
                yield from part(unfinished_lines)
            else:
                yield from part(lines)
