"""Grading: which grade and which rank follow from the marks of a group, in whole numbers.

The mark gives the grade; a veto caps it; then the shares, from the best grade down: of a group of n only the highest
⌊n × share⌋ keep a grade, the others fall to the next and count there. Who ties across the cut falls too: a share is
never exceeded, and equals are never parted.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from taizhang.kernel.periods import Period
from taizhang.kernel.scoring.nodes import Facts
from taizhang.kernel.scoring.scheme import Band, Scheme

Group = tuple[str, str]  # category and kind: those compared with each other


@dataclass(frozen=True, slots=True)
class Judged:
    """One organisation that is to be graded: its group, its mark (None: none) and the vetoes that hit it."""

    group: Group
    units: int | None
    vetoes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Graded:
    """The grade of one organisation, and why it is not another.

    `index` is its place among the bands, the best 0, and -1 without a mark; `natural` is what the mark alone gives;
    `full` are the bands in which the share had no place left for it. `rank` is 1 and how many of the group have more.
    """

    grade: str
    index: int
    natural: int
    vetoes: tuple[str, ...] = ()
    full: tuple[str, ...] = ()
    rank: int | None = None
    size: int = 0


def natural(bands: Sequence[Band], units: int) -> int:
    """Return the place of the best band a mark reaches; below every line it is the worst."""
    return next((place for place, band in enumerate(bands) if units >= band.least), len(bands) - 1)


def places(share: tuple[int, int], size: int) -> int:
    """Return how many of a group may have a grade: its share rounded down, 优秀 ≤ 1/3 of 20 → 6."""
    numerator, denominator = share
    return size * numerator // denominator


def vetoed(scheme: Scheme, facts: Facts, period: Period) -> tuple[str, ...]:
    """Return the vetoes that hit the organisation of these facts; one that no one entered does not."""
    found = ((veto.code, facts.read(veto.measure, period)) for veto in scheme.vetoes)
    return tuple(code for code, measure in found if measure is not None and measure.numerator > 0)


def gradable(scheme: Scheme, units: int | None, facts: Facts, period: Period) -> int | None:
    """Return the mark by which an organisation is graded and ranked; None if it rests on too few facts."""
    values = ((facts.read(measure, period), factor) for measure, factor in scheme.evidence.items())
    count = sum(value.denominator * factor for value, factor in values if value is not None)
    return units if count >= scheme.fewest_duties else None


def capped(scheme: Scheme, place: int, vetoes: Sequence[str]) -> int:
    """Return a band's place after vetoes: each lowers to its grade at best, none lifts."""
    caps = [_place(scheme.bands, veto.grade) for veto in scheme.vetoes if veto.code in vetoes]
    return max([place, *caps])


def grade(scheme: Scheme, judged: Sequence[Judged]) -> tuple[Graded, ...]:
    """Grade all who are compared together, in the given order."""
    graded = [alone(scheme, each.units, each.vetoes) for each in judged]
    for group in dict.fromkeys(each.group for each in judged):
        members = [at for at, each in enumerate(judged) if each.group == group and each.units is not None]
        _compare(scheme, judged, graded, members)
    return tuple(graded)


def alone(scheme: Scheme, units: int | None, vetoes: tuple[str, ...] = ()) -> Graded:
    """Grade an organisation before it is compared with others."""
    if units is None:
        return Graded("", -1, -1, vetoes)
    by_mark = natural(scheme.bands, units)
    place = capped(scheme, by_mark, vetoes)
    return Graded(scheme.bands[place].code, place, by_mark, vetoes)


def reasons(scheme: Scheme, units: int | None, vetoes: tuple[str, ...], grade: str, size: int) -> Graded:
    """Return the reasons of a grade given in a group of this size: the bands between had no place left."""
    individual = alone(scheme, units, vetoes)
    if not grade:
        return individual
    place = _place(scheme.bands, grade)
    full = tuple(band.code for band in scheme.bands[individual.index : place])
    return replace(individual, grade=grade, index=place, full=full, size=size)


def _compare(scheme: Scheme, judged: Sequence[Judged], graded: list[Graded], members: list[int]) -> None:
    """Ranks and shares within one group, unless it is so small that each would be known."""
    size = len(members)
    for at in members:
        graded[at] = replace(graded[at], size=size)
    if size < scheme.fewest:
        return
    marks = {at: judged[at].units or 0 for at in members}
    found = ranks(marks.values())
    for at in members:
        graded[at] = replace(graded[at], rank=found[marks[at]])
    for place, band in enumerate(scheme.bands[:-1]):
        if band.share is not None:
            in_band = {at: marks[at] for at in members if graded[at].index == place}
            below = scheme.bands[place + 1].code
            for at in _find_surplus(in_band, places(band.share, size)):
                graded[at] = replace(graded[at], grade=below, index=place + 1, full=(*graded[at].full, band.code))


def _find_surplus(marks: dict[int, int], limit: int) -> list[int]:
    """Find who must leave a band that holds at most so many: all from the highest mark on that does not fit whole."""
    kept = 0
    counts = Counter(marks.values())
    for mark in sorted(counts, reverse=True):
        if kept + counts[mark] > limit:
            return [at for at, its in marks.items() if its <= mark]
        kept += counts[mark]
    return []


def ranks(marks: Iterable[int]) -> dict[int, int]:
    """Return each mark's rank: 1 and how many have more."""
    found: dict[int, int] = {}
    for above, mark in enumerate(sorted(marks, reverse=True)):
        found.setdefault(mark, above + 1)
    return found


def _place(bands: Sequence[Band], code: str) -> int:
    return next(place for place, band in enumerate(bands) if band.code == code)
