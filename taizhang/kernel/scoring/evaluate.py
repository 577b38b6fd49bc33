"""Evaluate the tree of a scheme for one organisation; the score keeps every part it is made of.

`evaluate` is the entry point, and `nodes.py` defines the nodes and their formulas. A leaf reads *measures*, each a
numerator and a denominator, from the organisation's `Facts`. An inner node has its children listed by `below`, and
their marks combined by `compose_score`. All numbers are whole *units*, which are millionths of a point.

A missing mark is never treated as zero in a mean. A leaf is *unknown* if a measure is missing, and *not applicable* if
its denominator is zero. Either way its weight goes to the other parts, except in a `Weighted` node that is `summed`.
For example, parts with the weights 30, 30 and 40 and the marks 80, 100 and none give 90.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from enum import StrEnum
from fractions import Fraction

from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring.nodes import (
    FULL,
    POINT,
    UNCAPPED,
    Adjusted,
    Amount,
    ByCount,
    ByLine,
    ByRate,
    ByVotes,
    Facts,
    Leaf,
    Least,
    Mean,
    Node,
    Weighted,
    divided,
    rounded,
)

# A function that says whether more of a measure will fall due within a period.
Expected = Callable[[str, Period], bool]


class Outcome(StrEnum):
    """Whether a scored node has a mark, and if not, why. Only `mark_not_due` sets `NOT_DUE`, never the evaluator."""

    KNOWN = "known"
    NOT_APPLICABLE = "not_applicable"
    UNKNOWN = "unknown"
    NOT_DUE = "not_due"


class Effect(StrEnum):
    """How a scoring node affects its parent: as a mark that is combined with others, a bonus, or a deduction."""

    MARK = "mark"
    BONUS = "bonus"
    DEDUCTION = "deduction"


@dataclass(frozen=True, slots=True)
class Score:
    """The score of a node in a period, with the scores of its parts, which explain it.

    `units` is the mark in millionths of a point, or the amount of a bonus or deduction, or None if there is none.
    `complete` is false if anything at or below the node is unknown, except for a bonus or deduction that nobody gave.
    `weight` is the node's weight within its parent. For a leaf, `read` holds the values of `node.measures` in order,
    with None for each that is unknown.
    """

    node: Node
    period: Period
    outcome: Outcome
    units: int | None
    complete: bool
    parts: tuple[Score, ...] = ()
    weight: int | None = None
    read: tuple[Measure | None, ...] = ()
    effect: Effect = Effect.MARK

    def share_of(self, part: Score) -> Fraction:
        """Return the factor by which the mark of `part` counts in this score.

        A part without a mark is treated as if it had one, and so shares the weight with the others.
        """
        counted = [other for other in self.parts if other.units is not None or other is part]
        match self.node:
            case Weighted() if part.weight:
                return part.weight * self.node.factor(sum(other.weight or 0 for other in counted))
            case Weighted():
                return Fraction(0)
            case Mean():
                return Fraction(1, len(counted))
            case _:
                return Fraction(1)

    def added_by(self, part: Score) -> int:
        """Return the units that `part` contributes to this score's mark."""
        return rounded(self.share_of(part) * (part.units or 0))


@dataclass(frozen=True, slots=True)
class PlacedNode:
    """A node as its parent evaluates it: in a period, with a weight, and as a mark, bonus or deduction."""

    node: Node
    period: Period
    weight: int | None = None
    effect: Effect = Effect.MARK


def evaluate(node: Node, facts: Facts, period: Period) -> Score:
    """Score `node` and everything below it in `period`, from one organisation's `facts`."""
    return read(PlacedNode(node, period), facts)


def read(at: PlacedNode, facts: Facts) -> Score:
    """Score the node `at.node` from `facts`, with the period, weight and effect that its parent gives it."""
    if isinstance(at.node, Leaf):
        return _leaf(at.node, at, facts)
    return compose_score(at, tuple(read(child, facts) for child in below(at.node, at.period, facts)))


def below(node: Node, period: Period, facts: Facts) -> tuple[PlacedNode, ...]:
    """Return the children of the scoring `node` as they are evaluated in `period`.

    A node that averages over periods has one child for each period.
    """
    match node:
        case Weighted():
            return tuple(PlacedNode(part, period, share) for share, part in node.parts)
        case Mean():
            return tuple(
                PlacedNode(_choose_part(node, sub_period, facts), sub_period) for sub_period in node.periods(period)
            )
        case Least():
            return tuple(PlacedNode(part, period) for part in node.parts)
        case Adjusted():
            bonuses = (PlacedNode(leaf, period, effect=Effect.BONUS) for leaf in node.bonuses)
            deductions = (PlacedNode(leaf, period, effect=Effect.DEDUCTION) for leaf in node.deductions)
            return (PlacedNode(node.part, period), *bonuses, *deductions)
        case _:
            return ()


def _choose_part(node: Mean, period: Period, facts: Facts) -> Node:
    """Return the scoring node that the mean `node` evaluates for one month or quarter, `period`.

    This is the leaf for the period's published score, if the mean uses published scores and one exists. Otherwise it is
    `node.part`.
    """
    if node.published is None or facts.read(node.published.measure, period) is None:
        return node.part
    return node.published


def compose_score(at: PlacedNode, parts: tuple[Score, ...]) -> Score:
    """Build the score of an inner node from the scores of its `parts`.

    If it has no mark, its outcome is unknown when any part is incomplete, and otherwise not applicable.
    """
    units = _combine_marks(at.node, parts)
    complete = all(part.complete for part in parts)
    outcome = Outcome.KNOWN if units is not None else Outcome.NOT_APPLICABLE if complete else Outcome.UNKNOWN
    return Score(at.node, at.period, outcome, units, complete, parts, at.weight)


def amount(leaf: Amount, measure: Measure) -> int:
    """Convert a count or a rate to units by the formula of `leaf`, within its floor and cap.

    The result is not yet scaled by the leaf's `out_of`.
    """
    capped = min(leaf.most, unbounded(leaf, measure))
    return capped if isinstance(leaf, ByLine) else max(leaf.floor, capped)


def distance(leaf: ByLine, measure: Measure) -> int:
    """Return how far a rate passes the leaf's threshold, in millionths of a percentage point, or else zero."""
    above = min(FULL, divided(FULL * measure.numerator, measure.denominator)) - leaf.line * POINT
    return max(0, above if leaf.is_above else -above)


def unbounded(leaf: Amount, measure: Measure) -> int:
    """Convert a count or a rate to score units, without applying the leaf's minimum and maximum."""
    if isinstance(leaf, ByLine):
        return divided(distance(leaf, measure) * leaf.each, POINT)
    return leaf.base + leaf.each * measure.numerator - leaf.per_miss * missing(leaf, measure)


def missing(leaf: ByCount, measure: Measure) -> int:
    """Return how far a count falls short of the leaf's target, or of the measure's denominator if it has no target."""
    return max(0, (measure.denominator if leaf.target is None else leaf.target) - measure.numerator)


def _leaf(node: Leaf, at: PlacedNode, facts: Facts) -> Score:
    """Score a leaf from `facts`, as a mark or as the amount of a bonus or deduction.

    An unknown bonus or deduction changes nothing, and does not make the score incomplete.
    """
    measures = tuple(facts.read(measure, at.period) for measure in node.measures)
    known = [measure for measure in measures if measure is not None]
    if len(known) < len(measures):
        gap = at.effect is Effect.MARK
        return Score(node, at.period, Outcome.UNKNOWN, None, not gap, (), at.weight, measures, at.effect)
    units = _mark(node, known) if at.effect is Effect.MARK else _amount(node, known)
    outcome = Outcome.NOT_APPLICABLE if units is None else Outcome.KNOWN
    return Score(node, at.period, outcome, units, True, (), at.weight, measures, at.effect)


def _amount(node: Leaf, measures: list[Measure]) -> int | None:
    """Return the units that a count or threshold leaf gives, or None for another leaf or a denominator of zero."""
    return amount(node, measures[0]) if isinstance(node, Amount) and measures[0].denominator else None


def _combine_marks(node: Node, parts: tuple[Score, ...]) -> int | None:
    """Combine the marks of `parts` by the formula of `node`. Return None if no part has a mark."""
    match node:
        case Mean():
            marks = _known(parts)
            return divided(sum(marks), len(marks)) if marks else None
        case Least():
            return min(_known(parts), default=None)
        case Adjusted():
            return _adjusted(node, parts)
        case Weighted():
            return _weighted(node, parts)
        case _:
            return None


def _mark(node: Leaf, measures: list[Measure]) -> int | None:
    """Calculate a leaf's mark from its measures; None if not applicable."""
    match node:
        case ByRate():
            divisor = measures[0].denominator * node.full_at
            # `credits` and `full_at` are both percentages, so they cancel out.
            earned = sum(credit * measure.numerator for credit, measure in zip(node.credits, measures, strict=True))
            return min(FULL, divided(FULL * earned, divisor)) if divisor else None
        case ByLine():
            return _amount(node, measures)
        case ByCount():
            points = _amount(node, measures)
            return points if points is None or node.as_is else divided(points * FULL, node.out_of)
        case ByVotes():
            votes = sum(measure.numerator for measure in measures)
            worth = sum(units * measure.numerator for (_code, units), measure in zip(node.worth, measures, strict=True))
            return divided(worth, votes) if votes else None


def _known(parts: Iterable[Score]) -> list[int]:
    return [part.units for part in parts if part.units is not None]


def _weighted(node: Weighted, parts: tuple[Score, ...]) -> int | None:
    """Combine the marks of `parts` by their weights. Return None if no part with a weight has a mark."""
    known = [(part.weight or 0, part.units) for part in parts if part.units is not None]
    total_weight = sum(weight for weight, _units in known)
    total = sum(weight * units for weight, units in known)
    return min(UNCAPPED, rounded(total * node.factor(total_weight))) if total_weight else None


def _adjusted(node: Adjusted, parts: tuple[Score, ...]) -> int | None:
    """Return the main part's mark with its capped bonuses and deductions, within the node's floor and maximum.

    The main part is the first of `parts`. If it has no mark, neither has the node.
    """
    main = parts[0].units
    if main is None:
        return None
    bonus = sum(_known(part for part in parts if part.effect is Effect.BONUS))
    deducted = sum(_known(part for part in parts if part.effect is Effect.DEDUCTION))
    if node.most_deducted is not None:
        deducted = min(node.most_deducted, deducted)
    return max(node.floor, min(node.most, main + min(node.most_bonus, bonus) - deducted))


def mark_not_due(score: Score, expected: Expected) -> Score:
    """Return `score` with the outcome `NOT_DUE` on the parts that lack a mark only because nothing is due yet.

    Their parents without a mark get that outcome too.
    """
    parts = tuple(mark_not_due(part, expected) for part in score.parts)
    if score.outcome is not Outcome.NOT_APPLICABLE:
        return replace(score, parts=parts)
    later = any(part.outcome is Outcome.NOT_DUE for part in parts) or _is_expected(score, expected)
    return replace(score, parts=parts, outcome=Outcome.NOT_DUE if later else score.outcome)


def _is_expected(score: Score, expected: Expected) -> bool:
    return isinstance(score.node, ByRate | ByCount) and expected(score.node.measure, score.period)
