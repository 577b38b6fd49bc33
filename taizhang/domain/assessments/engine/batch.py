"""Calculate marks, grades, ranks and means of all organisations of a table of facts."""

import os
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from taizhang.domain.assessments.engine.columns import RowBlock, mark_column
from taizhang.domain.assessments.facts.table import BoolArray, FactTable, IntArray, RowSelection
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Band, Node, Scheme
from taizhang.kernel.scoring.scheme import COMMITTEES

GradeArray = NDArray[np.int8]
MarkArray = NDArray[np.unsignedinteger[Any]]
OrderArray = NDArray[np.int32]
NO_GRADE = 127  # The cap of an organisation whose score rests on too few duties to be graded.
BLOCK_SIZE = 1 << 15  # The number of organisations calculated at once, so that their columns fit the processor's cache.


@dataclass(frozen=True, slots=True, eq=False)
class GradesAndRanks:
    """The grade, rank and group size of each organisation, as arrays.

    `grade` is an index into the scheme's bands, or -1 without a grade. `rank` is 0 for an unranked organisation.
    """

    grade: GradeArray
    rank: NDArray[np.int32]
    size: NDArray[np.int32]


def ungraded(count: int) -> GradesAndRanks:
    """Return arrays for `count` organisations, none of which has a grade or a rank yet."""
    return GradesAndRanks(np.full(count, -1, np.int8), np.zeros(count, np.int32), np.zeros(count, np.int32))


def grade_group(
    grades_and_ranks: GradesAndRanks, scheme: Scheme, members: NDArray[np.intp], units: IntArray, cap: GradeArray
) -> None:
    """Grade and rank one group of organisations, and write the outcome into `grades_and_ranks`.

    `members` holds the group's row indexes. `units` holds the scores of all organisations, with -1 for none. `cap`
    holds, for each organisation, the best grade that the vetoes allow.
    """
    member_units = units.take(members)
    if (member_units < 0).any():
        members = members[member_units >= 0]
        member_units = member_units[member_units >= 0]
    narrow: MarkArray = member_units.astype(
        np.min_scalar_type(member_units.max(initial=0))
    )  # The narrowest type leaves less memory to read.
    order = _sort_descending(narrow)
    marks = narrow.take(order)
    grade = _grade_by_mark(scheme.bands, marks)
    if scheme.vetoes:
        grade = np.maximum(grade, cap.take(members).take(order))
    grades_and_ranks.size[members] = len(members)
    if len(members) >= scheme.fewest:
        grades_and_ranks.rank[members] = _restore_order(_ranks(marks), order)
        _apply_shares(scheme, marks, grade)
    grades_and_ranks.grade[members] = _restore_order(grade, order)


def _sort_descending(marks: MarkArray) -> OrderArray:
    """Return the indexes that sort `marks` in descending order, keeping ties in their order.

    numpy sorts 16-bit numbers by counting, so the marks are sorted 16 bits at a time, the low bits first.
    """
    order = np.arange(len(marks), dtype=np.int32)
    behind = marks.max(initial=0) - marks
    for shift in range(0, int(behind.max(initial=0)).bit_length(), 16):
        digits = (behind >> shift).astype(np.uint16)
        order = order.take(np.argsort(digits.take(order), kind="stable"))
    return order


def _restore_order(values: NDArray[Any], order: OrderArray) -> NDArray[Any]:
    """Put sorted values back into their original order."""
    restored = np.empty_like(values)
    restored[order] = values
    return restored


def _grade_by_mark(bands: tuple[Band, ...], marks: MarkArray) -> GradeArray:
    """Return the index of the best band whose threshold each mark reaches, or else of the worst band.

    `marks` must be in descending order.
    """
    grade = np.full(len(marks), len(bands) - 1, np.int8)
    rising = marks[::-1]
    for band_index in range(len(bands) - 2, -1, -1):
        grade[: len(marks) - np.searchsorted(rising, bands[band_index].least)] = band_index
    return grade


def _apply_shares(scheme: Scheme, marks: MarkArray, grade: GradeArray) -> None:
    """Enforce each grade's quota by moving the lowest-scoring organisations down one grade, in place in `grade`.

    `marks` holds the scores in descending order. Organisations that are tied with one that moves down move down too.
    """
    for band_index, band in enumerate(scheme.bands[:-1]):
        if band.share is not None:
            indexes = np.flatnonzero(grade == band_index)
            limit = len(marks) * band.share[0] // band.share[1]
            if len(indexes) > limit:
                graded = marks[indexes]
                is_lowered = graded <= graded[limit]
                grade[indexes[is_lowered]] += 1


def _ranks(marks: MarkArray) -> OrderArray:
    """Return the ranks of descending marks: one plus the number of higher marks."""
    ranks = np.arange(1, len(marks) + 1, dtype=np.int32)
    ranks[1:] *= marks[1:] != marks[:-1]
    return np.maximum.accumulate(ranks, out=ranks)


@dataclass(frozen=True, slots=True, eq=False)
class RangeMarks:
    """The scores of a range of organisations, before they are graded against each other.

    `units` holds each score in millionths of a point, or -1 if there is none. `cap` holds the best grade that vetoes
    allow.
    """

    units: IntArray
    complete: BoolArray
    cap: GradeArray


@dataclass(frozen=True, slots=True, eq=False)
class Scores:
    """The marks, grades and ranks of all organisations of a fact table in one period, as arrays.

    `units` is -1 without a mark, `grade` is an index into the bands or -1, and `rank` is 0 if unranked.
    """

    period: Period
    units: IntArray
    complete: BoolArray
    grade: GradeArray
    rank: NDArray[np.int32]
    size: NDArray[np.int32]  # The number of organisations in the same group that have a grade.


def score_organizations(scheme: Scheme, facts: FactTable, period: Period) -> Scores:
    """Calculate the scores of a period. Organisations whose category has no scoring tree get no score."""
    return grade_marks(scheme, facts, mark_organizations(scheme, facts, period), period)


def mark_organizations(scheme: Scheme, facts: FactTable, period: Period) -> RangeMarks:
    """Calculate each organisation's mark, without grades or ranks, one block of organisations at a time."""
    marks = RangeMarks(np.full(len(facts), -1, np.int64), np.ones(len(facts), np.bool_), _caps(scheme, facts, period))

    def mark(block: tuple[Node, RowSelection, int]) -> None:
        tree, where, size = block
        result = mark_column(tree, RowBlock(facts, where, size), period)
        marks.units[where] = np.where(result.has, result.units, -1)
        marks.complete[where] = result.complete

    _run_parallel(mark, list(_blocks(scheme, facts)), len(facts))
    return marks


def grade_marks(scheme: Scheme, facts: FactTable, marks: RangeMarks, period: Period) -> Scores:
    """Grade and rank each group separately once all marks are known."""
    grades_and_ranks = ungraded(len(facts))
    units = np.where(marks.cap == NO_GRADE, -1, marks.units) if scheme.fewest_duties else marks.units
    _run_parallel(
        lambda members: grade_group(grades_and_ranks, scheme, members, units, marks.cap), facts.groups, len(facts)
    )
    return Scores(
        period, marks.units, marks.complete, grades_and_ranks.grade, grades_and_ranks.rank, grades_and_ranks.size
    )


def _run_parallel[T](do: Callable[[T], None], parts: Sequence[T], count: int) -> None:
    """Call `do` for each of `parts`, in threads if `count` organisations are more than one block.

    For a single district, threads gain nothing.
    """
    if count <= BLOCK_SIZE:
        for part in parts:
            do(part)
    else:
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            list(pool.map(do, parts))


def _blocks(scheme: Scheme, facts: FactTable) -> Iterator[tuple[Node, RowSelection, int]]:
    """Split the fact table into blocks of rows, and yield each block's scoring tree, rows and size."""
    categories, category_of = facts.categories_numbered
    trees: list[tuple[Node, list[int]]] = []
    for number, category in enumerate(categories):
        tree = scheme.trees.get(category)
        same_tree = next((numbers for known_tree, numbers in trees if known_tree == tree), None)
        if same_tree is not None:
            same_tree.append(number)
        elif tree is not None:
            trees.append((tree, [number]))
    if COMMITTEES not in scheme.trees and len(trees) == 1 and len(trees[0][1]) == len(categories):
        for start in range(0, len(facts), BLOCK_SIZE):
            stop = min(start + BLOCK_SIZE, len(facts))
            yield trees[0][0], slice(start, stop), stop - start
        return
    by_category = [(tree, np.isin(category_of, numbers)) for tree, numbers in trees]
    for tree, is_judged in _separate_committees(scheme, facts, by_category):
        indexes = np.flatnonzero(is_judged)
        for start in range(0, len(indexes), BLOCK_SIZE):
            part = indexes[start : start + BLOCK_SIZE]
            yield tree, part, len(part)


def _separate_committees(
    scheme: Scheme, facts: FactTable, by_category: list[tuple[Node, BoolArray]]
) -> Iterator[tuple[Node, BoolArray]]:
    """Yield each scoring tree with the mask of the organisations that it assesses.

    If the scheme has a tree for committees, they are split off and given that tree.
    """
    for tree, is_judged in by_category:
        if COMMITTEES in scheme.trees:
            yield tree, is_judged & ~facts.is_committee
            yield scheme.trees[COMMITTEES], is_judged & facts.is_committee
        else:
            yield tree, is_judged


def _caps(scheme: Scheme, facts: FactTable, period: Period) -> GradeArray:
    caps = np.zeros(len(facts), np.int8)
    band_index = {band.code: index for index, band in enumerate(scheme.bands)}
    for veto in scheme.vetoes:
        read = RowBlock(facts, slice(0, len(facts)), len(facts)).read(veto.measure, period)
        caps[read.numerator > 0] = np.maximum(caps[read.numerator > 0], band_index[veto.grade])
    if scheme.fewest_duties:
        rows = RowBlock(facts, slice(0, len(facts)), len(facts))
        counts = [rows.read(measure, period).denominator * factor for measure, factor in scheme.evidence.items()]
        caps[np.add.reduce(counts) < scheme.fewest_duties] = NO_GRADE
    return caps


@dataclass(frozen=True, slots=True, eq=False)
class Rollup:
    """The totals of the scores in each organisation's subtree, as arrays.

    `marked` counts the organisations that have a score. `units` is the sum of those scores, and `mean` their mean, or
    -1 if there are none.
    """

    marked: IntArray
    units: IntArray
    mean: IntArray


def sum_subtrees(facts: FactTable, scores: Scores) -> Rollup:
    """Summarise the marks at or below each organisation."""
    has = scores.units >= 0
    marked = _sum_below(facts, has.astype(np.int64))
    units = _sum_below(facts, np.where(has, scores.units, 0))
    divisor = np.maximum(marked, 1)
    return Rollup(marked, units, np.where(marked > 0, (2 * units + divisor) // (2 * divisor), -1))


def _sum_below(facts: FactTable, values: IntArray) -> IntArray:
    sums = np.concatenate([np.zeros(1, np.int64), np.cumsum(values)])
    return sums[facts.ends] - sums[:-1]
