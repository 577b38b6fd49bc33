"""Calculate terms for an organisation. Every page, form, report and endpoint gets its numbers here.

A term is an indicator with its conditions, and its subject is the kind of row that it counts. An extent is the tree
path and the days for which rows are selected. A selection is one aggregate over such rows.

`Calculation.load` plans each term as several selections, each with a role: `PART` (the numerator), `WHOLE` (the
denominator), and others for footnotes. It adds them up with one query per subject, and caches the sums. `read` then
builds a `Number`.

A row is undecided if it lacks a detail that a condition tests.

For example, `members+female+share` has the female members as its `PART` and all members as its `WHOLE`. Members whose
sex is not recorded are `UNDECIDED`, and give a footnote. `numbers.py` lists the roles.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from django.db.models import Value
from django_stubs_ext import StrOrPromise

from taizhang.domain.duties.seals import find_seal, list_seals
from taizhang.domain.indicators.access import Access
from taizhang.domain.indicators.aggregation import PlaceDetail, TotalsByPath, add_up
from taizhang.domain.indicators.definitions import ROWS_OF, RowAggregate, Subject
from taizhang.domain.indicators.extents import Days, Extent, Viewer
from taizhang.domain.indicators.numbers import (
    BASIS,
    CANDIDATES,
    DUE,
    EXPECTED,
    KNOWN,
    LACKING,
    PART,
    TOO_LATE,
    UNDECIDED,
    WHOLE,
    CalculatedTerm,
    Number,
    format_without_remedy,
)
from taizhang.domain.indicators.places import Area
from taizhang.domain.indicators.selections import DetailCheck, Selection, SubjectRows, list_checks
from taizhang.domain.indicators.terms import Term
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.errors import Refused


class Calculation:
    """A calculator of the indicator numbers of one organisation for one viewer.

    With `by_place`, numbers can also be read for any area within the organisation. With `allow_partial`, a viewer who
    may see only a part of it gets the numbers of that part with a note, instead of a refusal.
    """

    def __init__(
        self, viewer: Viewer, place: Placement, *, by_place: bool = False, allow_partial: bool = False
    ) -> None:
        self.viewer = viewer
        self.place = place
        self.area = Area.of(place.path)
        self.access = Access(viewer, place, allow_partial=allow_partial)
        self._detail = PlaceDetail.ALL if by_place else PlaceDetail.NONE
        self._columns: dict[tuple[str, Days], CalculatedTerm] = {}
        self._sums: dict[tuple[SubjectRows, object], TotalsByPath] = {}
        self._answers: dict[Hashable, Any] = {}

    def group_by_child(self) -> None:
        """Break the numbers down only by the organisations directly below this one.

        Each is counted only for the time during which it was a direct child. Call this before reading any number.
        """
        self._detail = PlaceDetail.CHILDREN

    def load(self, wanted: Iterable[tuple[Term, Days]]) -> None:
        """Precalculate the `wanted` terms with one query per subject. Refuse any term that the viewer may not see."""
        planned_terms = {
            (term.code, days): self._plan(term, days) for term, days in wanted if (term.code, days) not in self._columns
        }
        missing = defaultdict[Subject, dict[tuple[SubjectRows, object], Selection]](dict)
        for planned_term in planned_terms.values():
            for selection in planned_term.selections.values():
                if (key := (selection.source, selection.key)) not in self._sums:
                    missing[selection.source.subject][key] = selection
        for selections in missing.values():
            self._sums.update(zip(selections, self.add_up(list(selections.values())), strict=True))
        for planned_term in planned_terms.values():
            planned_term.sums = {
                role: self._sums[part.source, part.key] for role, part in planned_term.selections.items()
            }
        self._columns |= planned_terms

    def read(self, term: Term, days: Days, area: Area | None = None) -> Number:
        """Return the value of `term` for `days` in `area`, by default the whole organisation.

        A point-in-time count, such as the number of members, is taken on the last of the days that is not in the
        future.
        """
        return self.read_column(term, days, [area or self.area])[0]

    def read_column(self, term: Term, days: Days, areas: list[Area]) -> list[Number]:
        """Return the numbers of a term in several areas."""
        if self._detail is PlaceDetail.NONE and any(area != self.area for area in areas):
            raise ValueError("Areas need a calculation by place.")
        if (term.code, days) not in self._columns:
            self.load([(term, days)])
        return self._columns[term.code, days].read(areas)

    def keep_counted[DaysT: Days](self, term: Term, periods: Sequence[DaysT]) -> list[DaysT]:
        """Return the `periods` in which `term` is not zero."""
        part = term.indicator.part
        # Only a plain count of database rows over the given periods can take the shortcut below.
        if term.subject.load or term.during or part.amount or part.distinct or not periods:
            self.load((term, days) for days in periods)
            return [days for days in periods if self.read(term, days).part]
        # Each period's query stops at its first row, and returns the period's position if there is one.
        first, *others = (
            self._plan(term, days).selections[PART].select().values_list(Value(position))[:1]
            for position, days in enumerate(periods)
        )
        positions = {position for (position,) in (first.union(*others, all=True).order_by() if others else first)}
        return [days for position, days in enumerate(periods) if position in positions]

    def call_once(self, find_start: Callable[[], date]) -> date:
        """Return the day since which the counted data is complete, calling `find_start` once per calculation."""
        if (find_start,) not in self._answers:
            self._answers[find_start,] = find_start()
        day: date = self._answers[find_start,]
        return day

    def add_up(self, selections: Sequence[Selection]) -> list[TotalsByPath]:
        """Return the totals of each of `selections`, which must belong to one subject."""
        return add_up(selections, self._detail)

    def _plan(self, term: Term, requested_days: Days) -> CalculatedTerm:
        """Check that the viewer may see `term`, and plan the selections for its value and its footnotes."""
        self.access.require(term)
        days, obstacle = self._find_days(term, requested_days)
        part = self._select(term, days)
        undecided = replace(part, aggregate=_count_rows(term), is_unknown=True)
        if len(part.checks) == 1:  # All conditions about one detail leave the same rows undecided.
            undecided = replace(undecided, checks=(DetailCheck(None, part.checks[0].missing),))
        # A term with `is_unknown` counts the undecided rows themselves.
        selections = {PART: undecided} if term.is_unknown else dict(_list_selections(term, part, undecided))
        if term.divisor:
            selections[WHOLE] = self._select(term.divisor, days)
        selections.update(self._select_coverage(term, days))
        extent = part.source.extent
        return CalculatedTerm(
            term,
            part.source,
            extent.call_once(term.subject.find_start),
            selections,
            self.viewer.today,
            requested_days,
            obstacle=obstacle,
            ended_on=self.access.find_ending(extent),
            has_moved_away=self.access.has_moved_away(term.subject, extent),
        )

    def _find_days(self, term: Term, requested_days: Days) -> tuple[Days, StrOrPromise | None]:
        """Return the days over which to count `term`, and the reason why it can have no value, or None.

        A term with its own period, such as "this year", may cover other days than `requested_days`.
        """
        days = term.find_days(requested_days, self.viewer.on)
        period = term.find_period(requested_days, self.viewer.on)
        if period is None:
            return days, None
        if requested_days.last < period.first <= self.viewer.on:
            return period, TOO_LATE
        try:
            self._build_extent(term.subject, days)
        except Refused as refusal:  # The dues of a year cannot be counted up to the end of a week.
            return period, format_without_remedy(refusal)
        return days, None

    def _select_coverage(self, term: Term, days: Days) -> Iterator[tuple[str, Selection]]:
        """Yield (role, selection) pairs that count the records with and without the data that `term` needs."""
        coverage = term.indicator.coverage
        lacking_term = term.find_lacking()
        if coverage and lacking_term:
            lacking = self._select(lacking_term, lacking_term.find_days(days, self.viewer.on))
            yield LACKING, lacking
            if coverage.known:
                yield KNOWN, replace(lacking, aggregate=coverage.known.aggregate)

    def _select(self, term: Term, days: Days) -> Selection:
        """Return the selection of the rows that `term` counts in `days`, limited to what the viewer may see."""
        extent = self._build_extent(term.subject, days)
        source = SubjectRows(term.subject, extent, self.access.find_limit(term.subject))
        return Selection(source, term.indicator.part, tuple(list_checks(term, extent, self.access)))

    def _build_extent(self, subject: Subject, days: Days) -> Extent:
        """Return the `Extent` for counting `subject` in `days`. A locked period is read as it was when locked."""
        on = self.viewer.on
        day = date.fromordinal(min(days.last, on).toordinal())  # This is a plain `date`, even if `on` is a `LockedDay`.
        extent = Extent(self.place.path, days, day, on, self._answers)
        may_be_locked = days.last < on and not self.viewer.ignores_locks
        if may_be_locked and (seal := find_seal(self.place.path, days, extent.call_once(list_seals))):
            locked_on = seal.limit(on)
            is_under_seal = seal.at < locked_on.cutoff  # A circular may have been cut off before the lock.
            extent = replace(extent, on=locked_on, locked_through=seal.last_on if is_under_seal else None)
        return subject.adjust(extent) if subject.adjust else extent


def _list_selections(term: Term, part: Selection, undecided: Selection) -> Iterator[tuple[str, Selection]]:
    """Yield a (role, selection) pair for each count or sum needed for the value and footnotes of `term`.

    The role, such as `PART` (numerator) or `WHOLE` (denominator), says how the result is used.
    """
    indicator = term.indicator
    yield PART, part
    if indicator.whole:
        yield WHOLE, replace(part, aggregate=indicator.whole)
    if indicator.basis:
        # A count of a kind that does not occur is zero, as long as the subject has been recorded at all.
        is_narrowed = indicator.whole or indicator.part.extreme
        yield BASIS, replace(part, aggregate=indicator.basis.aggregate, checks=part.checks if is_narrowed else ())
        if indicator.basis.among:
            yield EXPECTED, replace(part, aggregate=indicator.basis.among[0])
    if indicator.target and indicator.target.due:
        yield DUE, replace(part, aggregate=indicator.target.due.aggregate)
    # `CANDIDATES` applies only the conditions that every row can decide.
    if any(check.missing for check in part.checks):
        yield UNDECIDED, undecided
        yield (
            CANDIDATES,
            Selection(part.source, undecided.aggregate, tuple(check for check in part.checks if not check.missing)),
        )
    for remark in indicator.remarks:
        yield remark.code, replace(part, aggregate=term.subject.named[remark.code].part)


def _count_rows(term: Term) -> RowAggregate:
    """Return the aggregate that counts the rows from which a term is calculated.

    For a sum or a mean, this is the number of rows and not their amount.
    """
    # The indicator needs a detail, as the mean age does, so every row is a candidate.
    if term.indicator.needs:
        return RowAggregate()
    aggregate = term.indicator.whole or term.indicator.part
    counted = replace(aggregate, name=ROWS_OF + aggregate.name, amount="", extreme=None)
    return counted if aggregate.amount or term.subject.load else aggregate
