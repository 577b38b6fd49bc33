"""Estimates of how a draft rule pack changes organisations' yearly workload, and when it takes effect."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from uuid import UUID

from django.utils.functional import cached_property
from django.utils.translation import gettext, ngettext

from taizhang.core.language import active_language, in_words
from taizhang.domain.assessments.schemes.pack_trial import NO_STANDARD, load_obliged_organizations, requirements_of
from taizhang.domain.duties.issuing.obligations import (
    DutyPlanner,
    ObligedOrganization,
    PlannedDuty,
    Ruling,
    calendar_around,
    list_rulings,
    pair_with_rhythms,
)
from taizhang.domain.duties.packfile.definitions import RequirementRule
from taizhang.domain.duties.packfile.pack import PackFile
from taizhang.domain.duties.packs.drafts import ONE_DAY, DraftedPack
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period, Span
from taizhang.kernel.workdays import Calendar
from taizhang.web.duties import pack_labels
from taizhang.web.ui.formats import format_day

DRAFTED = UUID(int=1)  # A placeholder for the standard ids of the draft, which has no standards yet.
ALWAYS = Span(date.min, date.max)


@dataclass(frozen=True, slots=True)
class Cost:
    """The change in the number of yearly tasks for each organisation in a group of the same kind.

    `change` is negative if the organisations have less to do.
    """

    kind: str
    organizations: list[str]  # The names of the organisations.
    change: int

    @property
    def sentence(self) -> str:
        """The change for one organisation as a sentence, such as 每个党支部一年少8次."""
        count = abs(self.change)
        if self.change > 0:
            text = ngettext("Each %(kind)s: %(n)s time more a year", "Each %(kind)s: %(n)s times more a year", count)
        else:
            text = ngettext("Each %(kind)s: %(n)s fewer time a year", "Each %(kind)s: %(n)s fewer times a year", count)
        return text % {"kind": pack_labels.kind(self.kind), "n": count}


@dataclass
class DraftForecast:
    """A comparison of the duties that a draft rule pack and the preceding version would issue.

    Only the requirements that differ between the two are planned.
    """

    drafted: DraftedPack
    pack: PackFile

    def list_costs(self) -> list[Cost]:
        """List how the draft changes the workload in its first full year, by kind of organisation.

        The largest group of organisations comes first.
        """
        if not self._changed:
            return []
        year = Period.of_year(self._year)
        planner = DutyPlanner(year, date.min, self._calendar)
        changes = Counter[UUID]()
        for pack, sign in ((self.drafted.preceding, -1), (self.pack, 1)):
            for duty in planner.plan([self._rule(pack, ALWAYS, NO_STANDARD)], self._obliged_organizations).owed:
                changes[duty.organization_id] += sign * duty.needed * (duty.occurrence.span.last in year.span)
        kinds = {
            organization.organization_id: str(organization.facts["kind"])
            for organization in self._obliged_organizations
        }
        groups: dict[tuple[str, int], list[str]] = defaultdict(list)
        for key, name in Placement.objects.on(self._day).order_by("sort_key").values_list("organization_id", "name"):
            if changes[key]:
                groups[kinds[key], changes[key]].append(name)
        costs = [Cost(kind, names, change) for (kind, change), names in groups.items()]
        return sorted(costs, key=lambda cost: -len(cost.organizations))

    def list_transitions(self) -> list[str]:
        """Return a line for each changed requirement, saying when the draft's new rule starts to apply.

        The line also says if a duty that is already running remains under the old rule. The list is empty if the draft
        takes effect on 1 January.
        """
        if not self._changed or self.drafted.is_from_new_year:
            return []
        return list(dict.fromkeys(line for rule in self.pack.institutions for line in self._describe(rule)))

    def _describe(self, rule: RequirementRule) -> Iterator[str]:
        """Yield lines that describe the transition from the old schedule of the requirement `rule` to the new one.

        For each distinct pair of old and new schedule, the duties of one sample organisation are planned.
        """
        if rule.code not in self._changed or rule.rhythm.every.kind is None:
            return
        old = next((entry for entry in self.drafted.preceding.institutions if entry.code == rule.code), None)
        paired = pair_with_rhythms(self._obliged_organizations, [old, rule])
        samples = {rhythms: organization for organization, rhythms in paired}
        days = Span(self.drafted.first_day, date(self._year, 12, 31))
        for (before, after), organization in samples.items():
            if before != after:
                often = after.often(active_language()) if after else ""
                sentences = _describe_duties(self._plan(rule.code, organization, days), often)
                running = Period.containing(days.first, after.every.kind) if after and after.every.kind else None
                if running and not self._plan(rule.code, organization, running.span):
                    sentences.insert(0, gettext("nothing is owed for %(period)s") % {"period": in_words(running)})
                if sentences:
                    yield f"{in_words(rule.short)}{gettext(': ')}{gettext('; ').join(sentences)}"

    def _plan(self, code: str, organization: ObligedOrganization, days: Span) -> list[PlannedDuty]:
        """Plan one organisation's duties for the requirement `code` in `days`, as if the draft were published."""
        owed = DutyPlanner(days, date.min, self._calendar).plan(self._rulings, [organization]).owed
        return [duty for duty in owed if duty.institution == code]

    @cached_property
    def _changed(self) -> set[str]:
        before, after = (
            {rule.code: requirements_of(rule) for rule in pack.institutions}
            for pack in (self.drafted.preceding, self.pack)
        )
        return {code for code in before.keys() | after.keys() if before.get(code) != after.get(code)}

    @property
    def _year(self) -> int:
        return self.drafted.first_day.year + (not self.drafted.is_from_new_year)

    @property
    def _day(self) -> date:
        return max(self.drafted.today, date(self._year, 1, 1))

    @cached_property
    def _obliged_organizations(self) -> list[ObligedOrganization]:
        """The organisations at the start of the draft's first full year, each treated as if it had always existed."""
        return [replace(organization, founded_on=date.min) for organization in load_obliged_organizations(self._day)]

    @cached_property
    def _calendar(self) -> Calendar:
        return calendar_around(Period.of_year(self._year))

    @cached_property
    def _rulings(self) -> list[Ruling]:
        """The rule packs with their days of validity, as they would be if the draft were published."""
        first = self.drafted.first_day
        rulings = []
        for ruling in list_rulings(Span(date.min, first - ONE_DAY), defaultdict(dict)):
            days = Span(ruling.span.first, min(ruling.span.last, first - ONE_DAY))
            rulings.append(replace(self._rule(ruling.rules, days, NO_STANDARD), first_of_all=ruling.first_of_all))
        return [*rulings, replace(self._rule(self.pack, Span(first, date.max), DRAFTED), first_of_all=not rulings)]

    def _rule(self, pack: PackFile, days: Span, standard: UUID) -> Ruling:
        changed = tuple(rule for rule in pack.institutions if rule.code in self._changed)
        return Ruling(replace(pack, institutions=changed), dict.fromkeys(self._changed, standard), days)


def _describe_duties(duties: Sequence[PlannedDuty], often: str) -> list[str]:
    """Return phrases that say which current duty remains under the old rule pack, and when the new schedule starts."""
    running = [duty.occurrence.due_on for duty in duties if duty.standard_id != DRAFTED]
    coming = [duty.occurrence.span.first for duty in duties if duty.standard_id == DRAFTED]
    sentences = []
    if running:
        sentences.append(gettext("the running duty, due on %(day)s, stays") % {"day": format_day(max(running))})
    if coming:
        sentences.append(gettext("%(often)s from %(day)s") % {"often": often, "day": format_day(min(coming))})
    return sentences
