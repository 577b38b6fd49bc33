"""Plan which duties each organisation has, and explain why others do not apply.

`DutyPlanner.plan` is the entry. A requirement ("institution") has a rhythm, which yields occurrences, such as one for
each month. A duty is one occurrence for one organisation. A `Ruling` is a rule pack with its days in force. When packs
change, `Ruling.judge` decides which pack governs an occurrence, so that none is owed twice. `find_not_applicable` gives
the reasons for requirements that are not owed.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from uuid import UUID

from taizhang.core.language import active_language, in_words, localized
from taizhang.domain.duties.models import Duty, Pack, Standard
from taizhang.domain.duties.packfile.definitions import RequirementRule
from taizhang.domain.duties.packfile.pack import PackFile
from taizhang.domain.duties.packs.in_force import find_pack, find_validities, list_validities, load_rules
from taizhang.domain.orgs.calendar import load_calendar
from taizhang.domain.orgs.facts import get_facts_by_day
from taizhang.kernel.periods import Period, Span
from taizhang.kernel.recurrence import Every, Occurrence, Rhythm
from taizhang.kernel.workdays import Calendar

ANCHORED = frozenset({Every.TERM, Every.ANNIVERSARY})
Judged = tuple["Ruling", Occurrence, int]  # A pack, an occurrence, and the number of gatherings that it needs.
Rhythms = tuple[Rhythm | None, ...]  # A requirement's schedule in each of some packs, or None where it does not apply.


@dataclass(frozen=True, slots=True)
class ObligedOrganization:
    """An organisation with the facts by which rules decide its duties, its founding day and its last election."""

    organization_id: UUID
    founded_on: date
    elected_on: date | None
    facts: Mapping[str, object]


@dataclass(frozen=True, slots=True)
class Ruling:
    """A rule pack with the days on which it is in force, and the IDs of its `Standard` rows by code.

    `first_of_all` marks the district's first pack. That pack also governs occurrences of a requirement that were
    already running, but not yet due, when the pack took effect.
    """

    rules: PackFile
    standards: Mapping[str, UUID]
    span: Span
    first_of_all: bool = False

    def judge(self, occurrence: Occurrence, earlier: Sequence[Occurrence], since: date) -> Occurrence | None:
        """Return the part of a requirement's `occurrence` that is owed under this rule pack, or None.

        `earlier` holds the occurrences already owed under earlier packs. An occurrence that begins while this pack is
        in force is owed, unless it lies within an earlier occurrence.

        An occurrence that is already running when the pack takes effect is owed from that day, but only if it overlaps
        no earlier occurrence and at least half of its time was left on `since`. `since` is the day from which the
        requirement has applied to the organisation.
        """
        days = occurrence.span
        first = self.span.first
        if days.first in self.span:
            is_within = any(days.first in other.span and days.last in other.span for other in earlier)
            return None if is_within else occurrence
        if not days.first < first <= occurrence.due_on:
            return None
        if self.first_of_all:
            return occurrence
        # Less than half of the occurrence's time was left on `since`.
        is_short = occurrence.due_on - since < since - days.first
        if is_short or first > days.last or any(other.span.overlaps(days) for other in earlier):
            return None
        starts_on = max(first, occurrence.starts_on)
        warn_on = max(first, occurrence.warn_on)
        return replace(occurrence, span=Span(first, days.last), starts_on=starts_on, warn_on=warn_on)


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
    """The result of planning duties.

    `owed` holds the duties to issue, and `not_applicable` the (organisation ID, requirement code) pairs that do not
    apply. `closed` counts the duties that were skipped because they have already closed.
    """

    owed: list[PlannedDuty] = field(default_factory=list)
    not_applicable: set[tuple[UUID, str]] = field(default_factory=set)
    closed: int = 0


@dataclass
class DutyPlanner:
    """A planner of the duties of one period.

    Occurrences are calculated once and reused for all organisations that have the same schedule.
    """

    period: Period | Span
    on: date
    calendar: Calendar

    def plan(self, rulings: Sequence[Ruling], owers: Sequence[ObligedOrganization]) -> DutyPlan:
        """Plan the duties that the organisations `owers` have in the period, except those already closed.

        `rulings` holds the rule packs that apply.
        """
        plan = DutyPlan()
        packs = [{rule.code: rule for rule in ruling.rules.institutions} for ruling in rulings]
        for code in dict.fromkeys(code for pack in packs for code in pack):
            self._add(plan, code, rulings, [pack.get(code) for pack in packs], owers)
        return plan

    def occurrences(self, rule: RequirementRule, ower: ObligedOrganization) -> tuple[Occurrence, ...]:
        """Return the occurrences of the requirement `rule` in the period, for an organisation to which it applies."""
        return rule.rhythm_for(ower.facts).occurrences(self.period, calendar=self.calendar, anchor=ower.elected_on)

    def _add(
        self,
        plan: DutyPlan,
        code: str,
        rulings: Sequence[Ruling],
        rules: Sequence[RequirementRule | None],
        organizations: Sequence[ObligedOrganization],
    ) -> None:
        """Add each organisation's duties for the requirement `code` to `plan`.

        Periods that began before an organisation was founded are skipped. `rules` holds the requirement's definition in
        each rule pack of `rulings`, or None where a pack lacks it.
        """
        occurrences_by_rhythms: dict[tuple[object, ...], list[Judged]] = {}
        for organization, rhythms in pair_with_rhythms(organizations, rules):
            if rules[-1] is not None and rhythms[-1] is None:
                plan.not_applicable.add((organization.organization_id, code))
            anchor = organization.elected_on if any(rhythm and rhythm.every in ANCHORED for rhythm in rhythms) else None
            key = (anchor, *map(id, rhythms))
            if key not in occurrences_by_rhythms:
                occurrences_by_rhythms[key] = self._judge(rulings, rhythms, anchor)
            for ruling, occurrence, needed in occurrences_by_rhythms[key]:
                if occurrence.span.first < organization.founded_on:
                    continue
                if occurrence.closes_on < self.on:
                    plan.closed += 1
                else:
                    plan.owed.append(
                        PlannedDuty(organization.organization_id, ruling.standards[code], code, occurrence, needed)
                    )

    def _judge(self, rulings: Sequence[Ruling], rhythms: Rhythms, anchor: date | None) -> list[Judged]:
        """Return one requirement's occurrences in the planned period, each with the rule pack that governs it."""
        period_days = Span(self.period.first, self.period.last)
        days = Span(date(period_days.first.year, 1, 1), period_days.last) if len(rulings) > 1 else period_days
        judged: list[Judged] = []
        since: date | None = None
        for ruling, rhythm in zip(rulings, rhythms, strict=True):
            if rhythm is None:
                since = None
                continue
            since = since or (date.min if ruling.first_of_all else ruling.span.first)
            earlier = [occurrence for _ruling, occurrence, _needed in judged]
            for occurrence in rhythm.occurrences(days, calendar=self.calendar, anchor=anchor):
                if owed := ruling.judge(occurrence, earlier, since):
                    judged.append((ruling, owed, rhythm.times))
        return [entry for entry in judged if entry[1].span.overlaps(period_days)]


def pair_with_rhythms(
    organizations: Iterable[ObligedOrganization], rules: Sequence[RequirementRule | None]
) -> Iterator[tuple[ObligedOrganization, Rhythms]]:
    """Yield each organisation with how often it must meet each of `rules`, or None where a rule does not apply.

    The conditions are tested once for all organisations that agree in the facts which the rules name.
    """
    names = {name for rule in rules if rule is not None for name in rule.list_deciding_facts()}
    rhythms_by_facts: dict[tuple[object, ...], Rhythms] = {}
    for organization in organizations:
        facts = tuple(map(organization.facts.get, names))
        if facts not in rhythms_by_facts:
            rhythms_by_facts[facts] = tuple(_find_rhythm(rule, organization) for rule in rules)
        yield organization, rhythms_by_facts[facts]


def _find_rhythm(rule: RequirementRule | None, organization: ObligedOrganization) -> Rhythm | None:
    return rule.rhythm_for(organization.facts) if rule is not None and rule.applies.holds(organization.facts) else None


def load_obliged(on: date, organizations: Iterable[UUID] | None = None) -> list[ObligedOrganization]:
    """Load the organisations that exist on the day `on`, with the facts that decide their duties.

    `organizations` limits them to some IDs. The number of queries is constant.
    """
    return load_obliged_by_day([on], organizations)[on]


def load_obliged_by_day(
    days: Sequence[date], organizations: Iterable[UUID] | None = None
) -> dict[date, list[ObligedOrganization]]:
    """Load, for each of `days`, the existing organisations with the facts that decide their duties, in one query."""
    return {
        day: [
            ObligedOrganization(key, founded_on, facts.elected_on, facts.values())
            for key, (founded_on, facts) in sorted(of_day.items())
        ]
        for day, of_day in get_facts_by_day(organizations, days).items()
    }


def load_rulings(span: Span, without: Collection[Pack] = ()) -> list[Ruling]:
    """Load the rule packs that may govern occurrences in `span`, earliest first, except those in `without`.

    Earlier packs are included, because an occurrence may have begun before `span`.
    """
    standards: dict[UUID, dict[str, UUID]] = {}
    for pack_id, code, pk in Standard.objects.values_list("pack_id", "code", "pk"):
        standards.setdefault(pack_id, {})[code] = pk
    return list_rulings(span, standards, without)


def list_rulings(
    span: Span, standards: Mapping[UUID, Mapping[str, UUID]], without: Collection[Pack] = ()
) -> list[Ruling]:
    """List the rule packs that have begun by the end of `span`, as `Ruling` objects, except those in `without`.

    `standards` maps each pack's ID to the IDs of its `Standard` rows by code.
    """
    validities = list_validities([pack for pack, _days in find_validities() if pack not in without])
    begun = [(pack, days) for pack, days in validities if days.first <= span.last]
    return [
        Ruling(load_rules(pack), standards[pack.pk], days, first_of_all=index == 0)
        for index, (pack, days) in enumerate(begun)
    ]


def calendar_around(period: Period | Span) -> Calendar:
    """Load the working days of a period's year and of the years before and after, into which due days may move."""
    return load_calendar(date(period.first.year - 1, 1, 1), date(period.last.year + 1, 12, 31))


@dataclass(frozen=True, slots=True)
class NotApplicable:
    """A requirement that an organisation does not owe, and the explanation why."""

    rule: RequirementRule
    why: str


def find_not_applicable(organization_id: UUID, on: date) -> list[NotApplicable]:
    """List the requirements in force that an organisation does not owe in the year of `on`, each with a reason.

    Either the requirement does not apply to the organisation on that day, or it does not occur in that year.
    """
    rules = find_pack(on)
    organizations = load_obliged(on, [organization_id])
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


def _explain_exclusion(rule: RequirementRule, organization: ObligedOrganization, planner: DutyPlanner) -> str:
    """Explain why an organisation does not owe the requirement `rule`. Return "" if it is owed but not issued yet."""
    if not rule.applies.holds(organization.facts):
        return rule.applies.why(organization.facts, active_language())
    if planner.occurrences(rule, organization):
        return ""
    year = in_words(Period.of_year(planner.on.year))
    rhythm = in_words(rule.rhythm_for(organization.facts))
    return localized(zh=f"{year}无到期任务（{rhythm}）", en=f"nothing falls due in {year} ({rhythm})")
