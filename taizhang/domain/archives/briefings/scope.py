"""The organisation, day and reader of a briefing, with access to the indicators that it quotes."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any, NamedTuple

from django.db.models import QuerySet
from django.utils.functional import cached_property

from taizhang.domain.access.past_scopes import covered
from taizhang.domain.access.roles import Permission
from taizhang.domain.archives.books.records import format_month_day
from taizhang.domain.counts.indicators.duties.subjects import EXPLAINED, build_explained
from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.extents import Days, Extent, Viewer
from taizhang.domain.indicators.numbers import PART, Number
from taizhang.domain.indicators.selections import Selection, SubjectRows
from taizhang.domain.indicators.terms import Term
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.reports.fields.catalogue import FieldReader, find_group
from taizhang.domain.reports.fields.scope import DocumentSubject, Scope
from taizhang.domain.reports.typesetting.document import format_day
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period, Span


class Errand(NamedTuple):
    """A piece of open work from the to-do list, with a remark on its state or else its deadline."""

    title: str
    remark: str
    due_on: date | None


@dataclass(frozen=True)
class BriefingScope:
    """The organisation of a briefing, and its reader, whose `on` is the briefing's day.

    An indicator that the reader may not see for the whole organisation is refused. `errands` holds the open work of a
    branch that its to-do list knows, such as forms and elections.
    """

    place: Placement
    viewer: Viewer
    errands: Sequence[Errand] = ()

    @property
    def on(self) -> date:
        return self.viewer.on

    @property
    def day(self) -> Span:
        """The briefing's day as a span, for indicators that are counted on a day."""
        return Span(self.on, self.on)

    @property
    def month(self) -> Period:
        return Period.containing(self.on, PeriodKind.MONTH)

    @property
    def year(self) -> Period:
        return Period.of_year(self.on.year)

    @property
    def is_branch(self) -> bool:
        return self.place.kind in BRANCHES

    @property
    def is_district(self) -> bool:
        return self.place.kind == Kind.DISTRICT

    @cached_property
    def printout(self) -> Scope:
        """The scope from which the fields of printouts are read."""
        return Scope(self.place, self.year, self.on, DocumentSubject.ORGANIZATION, user=self.viewer)

    def load(self, codes: Iterable[str], *periods: Days) -> None:
        """Calculate the terms `codes` of one subject for all `periods` together, so that they share their queries."""
        terms = [self._parse(code) for code in codes]
        self._choose_calculation(terms[0]).load((term, days) for term in terms for days in periods)

    def read(self, code: str, days: Days) -> Number:
        """Return the number of the indicator term `code` in `days`."""
        term = self._parse(code)
        return self._choose_calculation(term).read(term, days)

    def knows(self, code: str) -> bool:
        """Check whether the indicator `code`, which may be a module's, exists and is visible to the reader."""
        term = self.printout.catalogue.find(code)
        return term is not None and self._calculation.access.may_see(term)

    def read_by_unit(self, code: str, days: Days) -> Counter[str]:
        """Return a count of the district's duties for each organisation directly below it, keyed by path."""
        return self.read(code, days).column.sums[PART].split(self.place.path)

    def select_ever(self, code: str) -> QuerySet[Any]:
        """Select the rows that the indicator `code` counts over all days up to the briefing's.

        This is for open work, which may be of any age. `code` must have no conditions.
        """
        term = self._parse(code)
        self._calculation.access.require(term)
        extent = Extent(self.place.path, Span(date.min, self.on), self.on, self.on)
        return Selection(SubjectRows(term.subject, extent, None), term.indicator.part).select()

    def read_field(self, field: str) -> str:
        """Return the text of a module's field of printouts, or "" if the module is not installed."""
        if find_group(field, DocumentSubject.ORGANIZATION) is None:
            return ""
        reader = FieldReader(self.printout)
        reader.load([field])
        return str(reader.one(field))

    def may(self, permission: Permission) -> bool:
        """Check whether the reader has `permission` over the organisation at its present position in the tree."""
        return covered(self.viewer.find_visibility(permission).scope, self._present_place.path)

    def name_day(self, day: date) -> str:
        """Write `day` in Chinese, with its year only if that is not the briefing's."""
        return format_month_day(day) if day.year == self.on.year else format_day(day)

    @cached_property
    def _present_place(self) -> Placement:
        return find_nearest_place(self.place.organization_id, self.viewer.today)

    @cached_property
    def _calculation(self) -> Calculation:
        return Calculation(self.viewer, self.place)

    @cached_property
    def _calculation_by_unit(self) -> Calculation:
        calculation = Calculation(self.viewer, self.place)
        calculation.group_by_child()
        return calculation

    def _choose_calculation(self, term: Term) -> Calculation:
        """Count the district's duties by unit, so that one query gives both the totals and each unit's share."""
        return self._calculation_by_unit if self.is_district and term.subject.code == "duties" else self._calculation

    def _parse(self, code: str) -> Term:
        """Parse an indicator term without its remarks, which are not printed and would cost further counts."""
        if code == EXPLAINED:
            return build_explained(self._parse("duties.unrecorded"))
        term = self.printout.catalogue.parse(code)
        return replace(term, indicator=replace(term.indicator, remarks=()))
