"""Plan which duties each organisation has, and explain why others do not apply."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from uuid import UUID

from taizhang.core.language import active_language, in_words, localized
from taizhang.domain.duties.models import Duty, Standard
from taizhang.domain.duties.packfile.definitions import InstitutionRule
from taizhang.domain.duties.packfile.pack import PackFile
from taizhang.domain.duties.packs import find_pack, find_validities, load_rules
from taizhang.domain.orgs.calendar import load_calendar
from taizhang.domain.orgs.facts import get_facts_by_day
from taizhang.kernel.periods import Period, Span
from taizhang.kernel.recurrence import Every, Occurrence
from taizhang.kernel.workdays import Calendar

ANCHORED = frozenset({Every.TERM, Every.ANNIVERSARY})


@dataclass(frozen=True, slots=True)
class ObligedOrganization:
    """An organisation as rules see it: since when it exists, when it last elected, and its facts."""

    organization_id: UUID
    founded_on: date
    elected_on: date | None
    facts: Mapping[str, object]


@dataclass(frozen=True, slots=True)
class Ruling:
    """A pack, the identifiers of its standards by code, and the days on which it rules.

    The first pack of all also rules what had begun before it and is not yet due when it starts.
    """

    rules: PackFile
    standards: Mapping[str, UUID]
    span: Span
    first_of_all: bool = False

    def covers(self, occurrence: Occurrence) -> bool:
        """Check whether this pack judges an occurrence: the one in force on its first day does."""
        begins = occurrence.span.first
        return begins in self.span or (self.first_of_all and begins < self.span.first <= occurrence.due_on)


@dataclass(frozen=True, slots=True)
class PlannedDuty:
    """One duty to be issued."""

    organization_id: UUID
    standard_id: UUID
    institution: str
    occurrence: Occurrence
    needed: int


@dataclass(slots=True)
class DutyPlan:
    """What is to be issued, which institutions do not apply to which organisations, and how much is closed already."""

    owed: list[PlannedDuty] = field(default_factory=list)
    not_applicable: set[tuple[UUID, str]] = field(default_factory=set)
    closed: int = 0


@dataclass
class DutyPlanner:
    """Plans the duties of a period; occurrences that many organisations share are computed once."""

    period: Period
    on: date
    calendar: Calendar
    _known: dict[tuple[int, date | None], tuple[Occurrence, ...]] = field(default_factory=dict)

    def plan(self, rulings: Iterable[Ruling], owers: Sequence[ObligedOrganization]) -> DutyPlan:
        """Plan what these organisations owe in the period by these packs, without what is closed on the day."""
        plan = DutyPlan()
        for ruling in rulings:
            for rule in ruling.rules.institutions:
                for ower in owers:
                    self._add(plan, ruling, rule, ower)
        return plan

    def occurrences(self, rule: InstitutionRule, ower: ObligedOrganization) -> tuple[Occurrence, ...]:
        """Return the occurrences of an institution within the period for an organisation to which it applies."""
        rhythm = rule.rhythm_for(ower.facts)
        anchor = ower.elected_on if rhythm.every in ANCHORED else None
        key = (id(rhythm), anchor)
        if key not in self._known:
            self._known[key] = rhythm.occurrences(self.period, calendar=self.calendar, anchor=anchor)
        return self._known[key]

    def judged(self, ruling: Ruling, rule: InstitutionRule, ower: ObligedOrganization) -> Iterator[Occurrence]:
        """Yield the occurrences that this pack judges, from the founding of the organisation on."""
        for occurrence in self.occurrences(rule, ower):
            if ruling.covers(occurrence) and occurrence.span.first >= ower.founded_on:
                yield occurrence

    def _add(self, plan: DutyPlan, ruling: Ruling, rule: InstitutionRule, ower: ObligedOrganization) -> None:
        """Add what one organisation owes by one institution, from its founding on."""
        if not rule.applies.holds(ower.facts):
            plan.not_applicable.add((ower.organization_id, rule.code))
            return
        needed = rule.rhythm_for(ower.facts).times
        for occurrence in self.judged(ruling, rule, ower):
            if occurrence.closes_on < self.on:
                plan.closed += 1
                continue
            standard = ruling.standards[rule.code]
            plan.owed.append(PlannedDuty(ower.organization_id, standard, rule.code, occurrence, needed))


def load_obliged(on: date, organizations: Iterable[UUID] | None = None) -> list[ObligedOrganization]:
    """Load organisations that exist on a day (of those given) with that day's facts; the query count is constant."""
    return load_obliged_by_day([on], organizations)[on]


def load_obliged_by_day(
    days: Sequence[date], organizations: Iterable[UUID] | None = None
) -> dict[date, list[ObligedOrganization]]:
    """Load the same for each of some days; one query."""
    return {
        day: [
            ObligedOrganization(key, founded_on, facts.elected_on, facts.values())
            for key, (founded_on, facts) in sorted(of_day.items())
        ]
        for day, of_day in get_facts_by_day(organizations, days).items()
    }


def load_rulings(span: Span) -> list[Ruling]:
    """Load the packs that may judge an occurrence of some days, earliest first; it may have begun before them."""
    standards: dict[UUID, dict[str, UUID]] = {}
    for pack_id, code, pk in Standard.objects.values_list("pack_id", "code", "pk"):
        standards.setdefault(pack_id, {})[code] = pk
    return list_rulings(span, standards)


def list_rulings(span: Span, standards: Mapping[UUID, Mapping[str, UUID]]) -> list[Ruling]:
    """List the same packs, given the identifiers of the standards of each."""
    begun = [(pack, days) for pack, days in find_validities() if days.first <= span.last]
    return [
        Ruling(load_rules(pack), standards[pack.pk], days, first_of_all=place == 0)
        for place, (pack, days) in enumerate(begun)
    ]


def calendar_around(period: Period | Span) -> Calendar:
    """Load the working days of a period's year and of the years before and after, into which due days may move."""
    return load_calendar(date(period.first.year - 1, 1, 1), date(period.last.year + 1, 12, 31))


@dataclass(frozen=True, slots=True)
class NotApplicable:
    """An institution that does not apply, and the facts or the rhythm that decide this."""

    rule: InstitutionRule
    why: str


def find_not_applicable(organization_id: UUID, on: date) -> list[NotApplicable]:
    """Return the institutions of the pack in force that the organisation does not owe in the year of the day.

    Either its facts of the day exclude it, or no occurrence is in the year.
    """
    rules, organizations = find_pack(on), load_obliged(on, [organization_id])
    if rules is None or not organizations:
        return []
    year = Period.of_year(on.year)
    planner = DutyPlanner(year, on, calendar_around(year))
    issued = set(
        Duty.objects.in_period(year).filter(organization_id=organization_id).values_list("institution", flat=True)
    )
    reasons = (
        (rule, _explain_exclusion(rule, organizations[0], planner))
        for rule in rules.institutions
        if rule.code not in issued
    )
    return [NotApplicable(rule, why) for rule, why in reasons if why]


def _explain_exclusion(rule: InstitutionRule, ower: ObligedOrganization, planner: DutyPlanner) -> str:
    """Explain why an institution is not owed; empty if it is owed but not issued yet."""
    if not rule.applies.holds(ower.facts):
        return rule.applies.why(ower.facts, active_language())
    if planner.occurrences(rule, ower):
        return ""
    year = in_words(planner.period)
    rhythm = in_words(rule.rhythm_for(ower.facts))
    return localized(zh=f"{year}没有到期的次数（{rhythm}）", en=f"nothing falls due in {year} ({rhythm})")
