"""Summarise what a week or a month came to."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any
from urllib.parse import urlencode

from django.db.models import Count, Q, Sum
from django.utils.functional import cached_property
from django.utils.translation import gettext, pgettext, pgettext_lazy

from taizhang.core.days import keep_cutoff
from taizhang.core.language import in_words
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.kind_rules import KIND_RULES
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.models import STANDING_STATES, Activity, ActivityQuerySet, Decision
from taizhang.kernel.measures import Light, Measure
from taizhang.kernel.periods import Period
from taizhang.kernel.workflow import State
from taizhang.web.duties.ledger.forms import ALL, LedgerFilter
from taizhang.web.duties.ledger.ledger import APART, Ledger, sum_totals, without_decisions
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.orgs.figures import OrganizationFigures
from taizhang.web.records.lists import STANDING, find_records
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.pages import PageRequest

TABLE = Table(
    (
        Column("part", pgettext_lazy("summary", "Part")),
        Column("what", pgettext_lazy("summary", "What"), width="wide"),
        Column("number", pgettext_lazy("summary", "Number"), align="end"),
        Column("of", pgettext_lazy("summary", "Of"), align="end"),
        Column("rate", pgettext_lazy("summary", "Share"), align="end", kind="percent"),
    ),
    order=(),
    head="what",
)
LATEST = 30  # gatherings listed by their titles


@dataclass(frozen=True, slots=True)
class Gatherings:
    """How many were held, reviewed and attended; which decided something; how many of each institution."""

    held: int
    waiting: int
    approved: int
    present: int
    expected: int
    decided: int
    of_institution: Mapping[str, int]

    @property
    def attendance(self) -> Measure:
        """How many of those expected came."""
        return Measure(self.present, self.expected)


def count_gatherings(rows: ActivityQuerySet, institutions: Sequence[str]) -> Gatherings:
    """Count those of the list that were not sent back or withdrawn."""
    summed, by_institution = Counter[str](), Counter[str]()
    for row in map(dict, _counted(rows)):
        by_institution.update(dict.fromkeys(row.pop("institutions"), row["held"]))
        summed.update(row)
    return Gatherings(
        held=summed["held"],
        waiting=summed["waiting"],
        approved=summed["approved"],
        present=summed["came"],
        expected=summed["counted"],
        decided=summed["decided"],
        of_institution={code: by_institution[code] for code in institutions if by_institution[code]},
    )


def _counted(rows: ActivityQuerySet) -> Iterable[Mapping[str, Any]]:
    """Return a row for each set of institutions that were held together."""
    return (
        rows.order_by()
        .values("institutions")
        .annotate(
            held=Count("pk"),
            waiting=Count("pk", filter=Q(known_state=State.SUBMITTED)),
            approved=Count("pk", filter=Q(known_state=State.APPROVED)),
            came=Sum("present", default=0),
            counted=Sum("expected", default=0),
            decided=Count("pk", filter=Q(pk__in=Decision.objects.order_by().values("activity_id"))),
        )
    )


@dataclass(frozen=True, slots=True)
class SummaryLine:
    """A figure of the summary; `of` is what it is compared with, `opens` the URL of its rows."""

    what: str
    number: int
    of: int | None = None
    opens: str = ""
    part: str = ""

    @property
    def rate(self) -> float | None:
        """The share, where the number is one of so many."""
        share = None if self.of is None else Measure(self.number, self.of).rate
        return None if share is None else float(share)


@dataclass(frozen=True, slots=True)
class SummaryPart:
    """Lines that belong together, under a heading."""

    name: str
    lines: Sequence[SummaryLine]


@dataclass
class SummaryReport:
    """A summary for one user, organisation and period; every number is that of the list it opens."""

    request: PageRequest
    place: Placement
    period: Period
    locked_on: date | None = None

    @property
    def parts(self) -> list[SummaryPart]:
        """The parts of the summary, in their order."""
        parts = [
            SummaryPart(gettext("Gatherings"), list(self._held())),
            SummaryPart(gettext("Items due in this period"), list(self._duties())),
            SummaryPart(gettext("Gatherings by institution"), list(self._kinds())),
            SummaryPart(gettext("Duties by institution"), list(self._owed_kinds())),
        ]
        if has_permission_over(self.request, Permission.RECORDS_VIEW, self.place):  # not for an office that it has left
            name, lines = (gettext("Points"), self._points()) if self.own else (gettext("Lights"), self._lights())
            parts.append(SummaryPart(name, list(lines)))
        return [part for part in parts if part.lines]

    @property
    def own(self) -> bool:
        """Whether it is about an organisation to which people belong, with nothing below it."""
        return bool(KIND_RULES[Kind(self.place.kind)].members)

    @cached_property
    def book(self) -> Ledger:
        """The ledger of what falls due in the period."""
        code = self.place.organization.code
        ledger = Ledger(self.request, LedgerFilter(organization=code, since=self.period.first, until=self.period.last))
        ledger.place = self.place  # known already
        return ledger

    def rows(self) -> ActivityQuerySet:
        """Return the records of the period, as their list shows them."""
        rows = find_records(self.request, self.place.organization.code, self.place).in_period(self.period)
        return rows.filter(Q(known_state__in=STANDING_STATES))

    @cached_property
    def gatherings(self) -> Gatherings:
        """What they come to."""
        return count_gatherings(self.rows(), list(self.names))

    @cached_property
    def latest(self) -> list[Activity]:
        """The last of them."""
        return list(self.rows().order_by("-held_on", "-id")[:LATEST])

    @cached_property
    def names(self) -> dict[str, str]:
        """The institutions of the pack in force."""
        pack = self.book.pack
        return {rule.code: in_words(rule.name) for rule in pack.institutions} if pack else {}

    def records(self, **conditions: Any) -> str:
        """Return the URL of the records behind a number."""
        query = {"organization": self.place.organization.code, "period": str(self.period), "state": STANDING}
        return "/records/?" + urlencode(self._dated({**query, **conditions}))

    def _dated(self, query: dict[str, Any]) -> dict[str, Any]:
        on = self.request.on
        return query if on == self.request.today else {**query, "on": on.isoformat()}

    def _ledger(self, **changes: Any) -> str:
        as_of = None if self.request.on == self.request.today else self.request.on
        return "/ledger/" + self.book.filter.query_string(on=as_of, **changes) + "#rows"

    def _held(self) -> Iterator[SummaryLine]:
        gatherings = self.gatherings
        yield SummaryLine(gettext("Gatherings recorded"), gatherings.held, opens=self.records())
        yield SummaryLine(
            gettext("Of these, approved"), gatherings.approved, gatherings.held, self.records(state=State.APPROVED)
        )
        yield SummaryLine(
            gettext("Of these, waiting for review"),
            gatherings.waiting,
            gatherings.held,
            self.records(state=State.SUBMITTED),
        )
        yield SummaryLine(
            gettext("Gatherings with decisions"), gatherings.decided, gatherings.held, self.records(decided=1)
        )
        yield SummaryLine(
            gettext("Attendance (share of those expected)"), gatherings.present, gatherings.expected, self.records()
        )

    def _duties(self) -> Iterator[SummaryLine]:
        total, opens = sum_totals(without_decisions(self.book.totals)), partial(self._ledger, institution=ALL)
        yield SummaryLine(gettext("Met"), total.met, total.owed, opens(state="met"))
        yield SummaryLine(gettext("Met on time"), total.on_time, total.owed, opens(state="on_time"))
        yield SummaryLine(gettext("Overdue"), total.overdue, total.owed, opens(state="overdue"))
        yield SummaryLine(gettext("Waived"), total.waived, opens=opens(state="waived"))

    def _kinds(self) -> Iterator[SummaryLine]:
        for code, count in self.gatherings.of_institution.items():
            yield SummaryLine(self.names[code], count, opens=self.records(institution=code))

    def _owed_kinds(self) -> Iterator[SummaryLine]:
        names = self.names | {APART: gettext("Decisions (counted apart)")}
        codes = [*names, *(code for code in self.book.totals if code not in names)]
        for code in codes:
            if code in self.book.totals:
                total, name = self.book.totals[code], names.get(code, code)
                yield SummaryLine(name, total.met, total.owed, self._ledger(institution=code, state="met"))

    def _points(self) -> Iterator[SummaryLine]:
        code, first, last = self.place.organization.code, self.period.first, self.period.last
        entries = PointEntry.objects.of_organization(self.place.organization_id).standing(self.request.on)
        posted = entries.filter(happened_on__gte=first, happened_on__lte=last)
        points = posted.order_by().aggregate(sum=Sum("amount", default=0))["sum"]
        query = self._dated({"organization": code, "year": last.year, "period": str(self.period)})
        yield SummaryLine(gettext("Points for activities in this period"), points, opens="/points/?" + urlencode(query))

    def _lights(self) -> Iterator[SummaryLine]:
        figures = OrganizationFigures((self.place.path,), keep_cutoff(self.book.tree_on, self.request.on))
        names = {
            Light.GREEN: pgettext("light", "Green"),
            Light.YELLOW: pgettext("light", "Yellow"),
            Light.RED: pgettext("light", "Red"),
        }
        counts = figures.colours
        for light in Light:
            query = {"street": self.place.organization.code, "light": light.value}
            query |= {"on": self.book.tree_on.isoformat()} if self.book.tree_on != self.request.today else {}
            yield SummaryLine(names[light], counts[light], counts.total(), "/organizations/?" + urlencode(query))
