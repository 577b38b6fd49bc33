"""The definition of a `Scheme`: a scoring tree for each category, the grades with their quotas, and vetoes."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date

from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring.nodes import (
    FULL,
    PUBLISHED,
    RECORDED,
    Adjusted,
    Amount,
    ByLine,
    Label,
    Node,
    as_of,
    ceiling,
    measures,
    walk,
)

OWN_DUTIES = "duty:*"
DUTIES_BELOW = "duties_below"
REVIEWING = "reviewing"
VISIT = "mark:visit"
FAVOURABLE = "review:favourable"  # The votes for one of the two best grades.
LATE_FINDINGS = "findings:late"
OPEN_FINDINGS = "findings:open"
FALSE_RECORDS = "records:false"
FALSE_RECORDS_MARK = "mark:deduction:false_records"  # Never less than `FALSE_RECORDS`.
OVERTURNED = "approvals:overturned"
# The quarters whose records were entered in their last days, until a second review upholds them.
UNCHECKED = "unchecked"
# The gatherings whose attendance is recorded. Known only for organisations where some lack it.
ROLLS = "attendance:recorded"
# Like `ROLLS`, but without the imports from a time when the district recorded no attendance.
EXPECTED_ROLLS = "attendance:stated"
WAIVED = "waived"
WAIVED_BELOW = "waived:below"
# The prefixes of the measures for which a higher value is better.
DONE = ("duty:", DUTIES_BELOW, REVIEWING, "attendance", "points", "mark:bonus:", "review:good", FAVOURABLE, PUBLISHED)
# The key of the tree that assesses `COMMITTEE_KINDS`, which lead other organisations and have no members.
COMMITTEES = "committees"
COMMITTEE_KINDS = ("district", "street", "unit", "community", "general")


@dataclass(frozen=True, slots=True)
class Band:
    """A grade that is given to marks of at least `least`, in millionths of a point.

    A scheme orders its bands from best to worst. `share` is the largest fraction of a group that may have this grade,
    as numerator and denominator. It counts this band alone.
    """

    code: str
    name: Label
    least: int
    share: tuple[int, int] | None = None


@dataclass(frozen=True, slots=True)
class Veto:
    """A rule that caps the grade at `grade`, whatever the mark, as soon as `measure` is above zero."""

    code: str
    name: Label
    measure: str
    grade: str


@dataclass(frozen=True, slots=True)
class Scheme:
    """One version of the rules for scoring and grading: a tree for each category, and the same grades for all.

    `period` is the kind of period that is graded, such as a quarter. Organisations are compared within their group,
    which is their category and kind. A group smaller than `fewest` is neither ranked nor bound by quotas, because each
    member could be identified. A mark that rests on fewer duties than `fewest_duties`, and on no visit, gets no grade.
    """

    code: str
    version: int
    name: Label
    period: PeriodKind
    trees: Mapping[str, Node]  # Keyed by the category's code, the class of member, or `COMMITTEES`.
    bands: tuple[Band, ...]
    vetoes: tuple[Veto, ...] = ()
    fewest: int = 5
    fewest_duties: int = 0

    def find_tree(self, category: str, kind: str) -> Node | None:
        """Return the scoring tree for an organisation of this category and kind, or None if the category is not
        assessed.
        """
        tree = self.trees.get(category)
        if tree is not None and kind in COMMITTEE_KINDS:
            return self.trees.get(COMMITTEES, tree)
        return tree

    def as_of(self, period: Period, on: date) -> Scheme:
        """Return the scheme as it applies to `period` on the day `on`.

        While the period is running, means leave out the months or quarters that have not begun.
        """
        if period.last <= on:
            return self
        return replace(self, trees={category: as_of(tree, on) for category, tree in self.trees.items()})

    @property
    def ceiling(self) -> int:
        """The highest mark that the scheme can give, in millionths of a point, or `UNCAPPED` if it has no limit."""
        return max(map(ceiling, self.trees.values()), default=FULL)

    @property
    def measures(self) -> frozenset[str]:
        """All the measures that the scheme reads, in its trees and vetoes and for `fewest_duties`."""
        below = frozenset().union(*(measures(tree) for tree in self.trees.values()))
        counted = {OWN_DUTIES} if self.fewest_duties else set()
        return below | counted | {veto.measure for veto in self.vetoes}

    @property
    def rewards_timely_records(self) -> bool:
        """Whether the scheme reads a measure that depends on when duties were recorded."""
        return any(measure.endswith(RECORDED) for measure in self.measures)

    @property
    def evidence(self) -> dict[str, int]:
        """The measures that count towards `fewest_duties`, the minimum needed for a grade, each with its weight.

        It is their denominators that are counted. A visit's weight equals `fewest_duties`, so that one visit is enough
        for a grade.
        """
        factors = {OWN_DUTIES: 1, DUTIES_BELOW: 1, VISIT: self.fewest_duties}
        read = self.measures if self.fewest_duties else frozenset()
        return {measure: factor for measure, factor in factors.items() if measure in read}


def _grows_with_measure(leaf: Amount) -> bool:
    return not isinstance(leaf, ByLine) or leaf.is_above


def helps(scheme: Scheme, measure: str) -> bool:
    """Check whether a higher value of `measure` raises a mark, so that a veto on it would punish good work."""
    trees = scheme.trees.values()
    deducted = {
        leaf.measure
        for tree in trees
        for node in walk(tree)
        if isinstance(node, Adjusted)
        for leaf in node.deductions
        if _grows_with_measure(leaf)
    }
    return measure.startswith(DONE) or (any(measure in measures(tree) for tree in trees) and measure not in deducted)
