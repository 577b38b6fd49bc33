"""Derive grades and ranks from the marks of a group of organisations, using whole numbers only.

The mark gives the grade, and a veto caps it. Then the quotas apply, from the best grade down: in a group of n, only the
highest ⌊n × share⌋ keep a grade, and the others fall to the next grade and count there. Organisations that tie across
the cut fall too, so a quota is never exceeded and equal marks get equal grades.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from taizhang.kernel.periods import Period
from taizhang.kernel.scoring.nodes import Facts
from taizhang.kernel.scoring.scheme import Band, Scheme

Group = tuple[str, str]  # A category and a kind, which define the organisations that are compared with each other.


@dataclass(frozen=True, slots=True)
class Judged:
    """An organisation to be graded: its group, its mark (None if it has none) and the codes of its vetoes."""

    group: Group
    units: int | None
    vetoes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class GradeResult:
    """The grade and rank of one organisation, with the reasons why the grade is not better.

    `index` is the grade's position among the bands, 0 for the best and -1 without a mark. `natural` is the position
    that the mark alone gives. `full` names the bands whose quota had no room for the organisation. `rank` is one plus
    the number of higher marks in its group.
    """

    grade: str
    index: int
    natural: int
    vetoes: tuple[str, ...] = ()
    full: tuple[str, ...] = ()
    rank: int | None = None
    size: int = 0


def find_band_index(bands: Sequence[Band], units: int) -> int:
    """Return the index of the best band whose threshold `units` reaches, or of the worst band if it reaches none."""
    return next((index for index, band in enumerate(bands) if units >= band.least), len(bands) - 1)


def places(share: tuple[int, int], size: int) -> int:
    """Return how many in a group of `size` may have a grade with this `share`, rounded down: 1/3 of 20 is 6."""
    numerator, denominator = share
    return size * numerator // denominator


def list_applying_vetoes(scheme: Scheme, facts: Facts, period: Period) -> tuple[str, ...]:
    """Return the codes of the scheme's vetoes (rules that cap the grade) that apply to an organisation.

    A veto whose measure has not been entered does not apply.
    """
    values = ((veto.code, facts.read(veto.measure, period)) for veto in scheme.vetoes)
    return tuple(code for code, measure in values if measure is not None and measure.numerator > 0)


def gradable(scheme: Scheme, units: int | None, facts: Facts, period: Period) -> int | None:
    """Return `units` if the mark rests on enough duties to be graded and ranked, or else None."""
    values = ((facts.read(measure, period), factor) for measure, factor in scheme.evidence.items())
    count = sum(value.denominator * factor for value, factor in values if value is not None)
    return units if count >= scheme.fewest_duties else None


def capped(scheme: Scheme, place: int, vetoes: Sequence[str]) -> int:
    """Return the band index `place`, lowered to the best grade that the `vetoes` allow. A veto never raises it."""
    caps = [_place(scheme.bands, veto.grade) for veto in scheme.vetoes if veto.code in vetoes]
    return max([place, *caps])


def grade(scheme: Scheme, judged: Sequence[Judged]) -> tuple[GradeResult, ...]:
    """Grade and rank the organisations in `judged`, each within its group, and return the results in the same order."""
    graded = [grade_before_quotas(scheme, entry.units, entry.vetoes) for entry in judged]
    for group in dict.fromkeys(entry.group for entry in judged):
        members = [at for at, entry in enumerate(judged) if entry.group == group and entry.units is not None]
        _compare(scheme, judged, graded, members)
    return tuple(graded)


def grade_before_quotas(scheme: Scheme, units: int | None, vetoes: tuple[str, ...] = ()) -> GradeResult:
    """Grade one organisation by its mark and vetoes only, before quotas and ranks apply."""
    if units is None:
        return GradeResult("", -1, -1, vetoes)
    by_mark = find_band_index(scheme.bands, units)
    index = capped(scheme, by_mark, vetoes)
    return GradeResult(scheme.bands[index].code, index, by_mark, vetoes)


def reasons(scheme: Scheme, units: int | None, vetoes: tuple[str, ...], grade: str, size: int) -> GradeResult:
    """Reconstruct the `GradeResult` that explains a stored `grade`, which was given in a group of `size`.

    If the mark and the vetoes would allow a better grade, the quotas of those better grades are assumed to have been
    full.
    """
    individual = grade_before_quotas(scheme, units, vetoes)
    if not grade:
        return individual
    place = _place(scheme.bands, grade)
    full = tuple(band.code for band in scheme.bands[individual.index : place])
    return replace(individual, grade=grade, index=place, full=full, size=size)


def _compare(scheme: Scheme, judged: Sequence[Judged], graded: list[GradeResult], members: list[int]) -> None:
    """Apply ranks and quotas to the entries of `graded` at the indexes `members`, which form one group.

    A group smaller than `scheme.fewest` gets neither, because each of its members could be identified.
    """
    size = len(members)
    for at in members:
        graded[at] = replace(graded[at], size=size)
    if size < scheme.fewest:
        return
    marks = {at: judged[at].units or 0 for at in members}
    rank_of_mark = ranks(marks.values())
    for at in members:
        graded[at] = replace(graded[at], rank=rank_of_mark[marks[at]])
    for band_index, band in enumerate(scheme.bands[:-1]):
        if band.share is not None:
            in_band = {at: marks[at] for at in members if graded[at].index == band_index}
            below = scheme.bands[band_index + 1].code
            for at in _find_surplus(in_band, places(band.share, size)):
                graded[at] = replace(graded[at], grade=below, index=band_index + 1, full=(*graded[at].full, band.code))


def _find_surplus(marks: dict[int, int], limit: int) -> list[int]:
    """Return the keys of the lowest `marks`, which lose a grade because its quota allows only `limit`.

    Equal marks either all keep the grade or all lose it.
    """
    kept = 0
    counts = Counter(marks.values())
    for mark in sorted(counts, reverse=True):
        if kept + counts[mark] > limit:
            return [at for at, other_mark in marks.items() if other_mark <= mark]
        kept += counts[mark]
    return []


def ranks(marks: Iterable[int]) -> dict[int, int]:
    """Map each distinct mark to its rank, which is one plus the number of higher marks."""
    rank_of_mark: dict[int, int] = {}
    for above, mark in enumerate(sorted(marks, reverse=True)):
        rank_of_mark.setdefault(mark, above + 1)
    return rank_of_mark


def _place(bands: Sequence[Band], code: str) -> int:
    return next(place for place, band in enumerate(bands) if band.code == code)
