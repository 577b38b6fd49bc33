"""Explain why an organisation's mark or grade differs between two schemes.

`explain_change` is the entry point. A `WhatIf` (`what_if.py`) compares two *sides*: 0 is the current scheme, and 1 the
draft. A `SchemeEffect` has one organisation's marks and grades on both, and its `place` is that organisation's index in
the tables of facts.

Each side's mark is split into the *contributions* of its top-level parts, which are matched by code. For example, if a
part with the mark 80 goes from a weight of 30% to 40%, it contributes 24 and then 32 points, and is reported with
+8.00. `_grade_reasons` adds what else affects the grade. A *band* is a grade, and its *line* is its threshold.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.kernel.scoring import (
    POINT,
    Adjusted,
    Mean,
    Score,
    Weighted,
    divided,
    evaluate,
    shown,
)
from taizhang.kernel.scoring.grading import find_band_index, list_applying_vetoes
from taizhang.web.assessments.schemes.what_if import NO_GRADE, SchemeEffect, WhatIf

MOST_REASONS = 3  # The most parts that are named, the greatest change first.
# The code and name of a part, and the units that it contributes to the mark.
type Contribution = tuple[str, str, int]


@dataclass(frozen=True, slots=True)
class PartChange:
    """What one part of a scheme contributes to a mark before and after a change.

    Both values are in units (millionths of a point), and are None if the part does not count.
    """

    code: str
    name: str
    before: int | None
    after: int | None

    @property
    def change(self) -> int:
        """The change in this scheme part's contribution to the total mark, in millionths of a point."""
        return (self.after or 0) - (self.before or 0)


@dataclass(frozen=True, slots=True)
class ExplainedChange:
    """An organisation's scores under two schemes, with each part's change and a sentence giving the reasons."""

    before: Score | None
    after: Score | None
    parts: tuple[PartChange, ...]
    sentence: str


def explain_change(what_if: WhatIf, change: SchemeEffect) -> ExplainedChange:
    """Score one organisation under both schemes of a comparison, and explain the difference."""
    category = what_if.facts.categories[change.place]
    sides = (
        (scheme.find_tree(category, what_if.facts.kinds[change.place]), facts.facts(change.place))
        for scheme, facts in what_if.sides
    )
    before, after = (evaluate(tree, facts, what_if.period) if tree else None for tree, facts in sides)
    parts = tuple(_part_changes(before, after))
    reasons = [*describe_parts(parts), *_grade_reasons(what_if, change)]
    return ExplainedChange(before, after, parts, gettext("; ").join(reasons))


def list_contributions(score: Score | None) -> Iterator[Contribution]:
    """Yield the code and name of each part of `score`, and what it adds to the mark, in millionths of a point.

    The contributions add up to the mark, except for rounding and for any upper or lower limit on the mark.
    """
    if score is None or score.units is None:
        return
    match score.node:
        case Adjusted():
            yield from list_contributions(score.parts[0])
            yield from _adjustments(score.node, score.parts[1:])
        case Weighted():
            scored = [part for part in score.parts if part.units is not None]
            yield from ((part.node.code, in_words(part.node.name), score.added_by(part)) for part in scored)
        case Mean() if isinstance(score.node.part, Weighted):
            yield from _averaged(score)
        case _:
            yield score.node.code, in_words(score.node.name), score.units


def _adjustments(node: Adjusted, parts: tuple[Score, ...]) -> Iterator[Contribution]:
    """Yield one contribution for all bonuses and one for all deductions of `node`, each within its limit."""
    # `parts` holds the bonuses first, and then the deductions.
    first = len(node.bonuses)
    added, deducted = (sum(part.units or 0 for part in group) for group in (parts[:first], parts[first:]))
    added = min(node.most_bonus, added)
    deducted = deducted if node.most_deducted is None else min(node.most_deducted, deducted)
    if added:
        yield "+", gettext("bonuses"), added
    if deducted:
        yield "-", gettext("deductions"), -deducted


def _averaged(score: Score) -> Iterator[Contribution]:
    """Yield each part's mean contribution to `score`, which is an average of several periods' scores.

    Periods without a mark are left out.
    """
    scored = [part for part in score.parts if part.units is not None]
    totals: dict[str, tuple[str, int]] = {}
    for part in scored:
        for code, name, units in list_contributions(part):
            totals[code] = (name, totals.get(code, (name, 0))[1] + units)
    yield from ((code, name, divided(total, len(scored))) for code, (name, total) in totals.items())


def _part_changes(before: Score | None, after: Score | None) -> Iterator[PartChange]:
    """Pair the contributions of two scores by code. The parts of `after` come first, then those that it lacks."""
    old, new = ({code: (name, units) for code, name, units in list_contributions(score)} for score in (before, after))
    for code in dict.fromkeys((*new, *old)):
        name = (new.get(code) or old[code])[0]
        yield PartChange(code, name, old[code][1] if code in old else None, new[code][1] if code in new else None)


def describe_parts(parts: Sequence[PartChange]) -> list[str]:
    """Return phrases that explain a change of mark by the scheme parts that caused it.

    Parts with zero points that count under only one of the two schemes come first. The largest changes follow, and then
    the sum of the smaller ones.
    """
    return [*_list_reweighted(parts), *_list_moves(parts)]


def _list_reweighted(parts: Sequence[PartChange]) -> Iterator[str]:
    """Yield a phrase for each scheme part that earns zero points under one scheme and is not counted in the other.

    Such a part adds nothing itself, but it affects the mark by changing the relative weights of the other parts.
    """
    for part in parts:
        if part.before == 0 and part.after is None:
            yield gettext("“{name}” no longer counts, so the other parts weigh more").format(name=part.name)
        elif part.before is None and part.after == 0:
            yield gettext("“{name}” now counts, and earns no points").format(name=part.name)


def _list_moves(parts: Sequence[PartChange]) -> list[str]:
    """Return a phrase with the name and amount of each scheme part that changes the mark, largest change first.

    Changes below 0.01 points are ignored. The parts after the first `MOST_REASONS` are summed up in one phrase.
    """
    moved = sorted((part for part in parts if abs(part.change) >= POINT // 100), key=lambda part: -abs(part.change))
    moves = [(part.name, part.change) for part in moved[:MOST_REASONS]]
    if others := moved[MOST_REASONS:]:
        name = gettext("the other parts together") if others[1:] else others[0].name
        moves.append((name, sum(part.change for part in others)))
    return [f"{name} {'+' if change > 0 else ''}{shown(change)}" for name, change in moves]


def _grade_reasons(what_if: WhatIf, change: SchemeEffect) -> Iterator[str]:
    """Yield the reasons, other than the mark, for a changed grade: a moved threshold, a full quota or a veto."""
    if not change.differs:
        return
    yield from _moved_line(what_if, change)
    for side, (scheme, _facts) in enumerate(what_if.sides):
        units = change.units[side]
        grade = change.grades[side]
        if units is None:
            continue
        if grade == NO_GRADE:
            yield gettext("fewer than {count} duties give no grade").format(count=scheme.fewest_duties)
            continue
        by_mark = scheme.bands[find_band_index(scheme.bands, units)]
        if by_mark.code != grade:
            yield _held_down(what_if, change, side) % {"grade": by_mark.name.zh if _chinese() else by_mark.name.en}


def _moved_line(what_if: WhatIf, change: SchemeEffect) -> Iterator[str]:
    """Yield a phrase if the threshold of the organisation's old or new grade differs between the two schemes."""
    lines = {band.code: band.least for band in what_if.before.bands}
    for band in what_if.after.bands:
        was = lines.get(band.code)
        if was is not None and was != band.least and band.code in change.grades:
            name = band.name.zh if _chinese() else band.name.en
            yield gettext("the threshold for “%(grade)s” changes from %(was)s to %(then)s") % {
                "grade": name,
                "then": shown(band.least),
                "was": shown(was),
            }


def _held_down(what_if: WhatIf, change: SchemeEffect, side: int) -> str:
    """Return the message that a veto or a full quota lowers a grade, with a placeholder for the grade's name.

    `side` is 0 for the current scheme and 1 for the draft.
    """
    scheme, facts = what_if.sides[side]
    if list_applying_vetoes(scheme, facts.facts(change.place), what_if.period):
        return (
            gettext("the score gives “%(grade)s”, but a veto limits it")
            if side
            else gettext("under the current scheme, a veto limits “%(grade)s”")
        )
    return (
        gettext("the quota for “%(grade)s” is full")
        if side
        else gettext("under the current scheme, the quota for “%(grade)s” is full")
    )


def _chinese() -> bool:
    from django.utils.translation import get_language

    return (get_language() or "zh").startswith("zh")
