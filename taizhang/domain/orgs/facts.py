"""Calculate the facts about organisations, such as member counts, that rule conditions test."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, fields
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import Count, Q, QuerySet, Value
from django.db.models.functions import JSONObject

from taizhang.core.statements import prepare
from taizhang.domain.orgs.kind_rules import COMMITTEE_POSTS, KIND_RULES
from taizhang.domain.orgs.kinds import Kind, PostKind
from taizhang.domain.orgs.models import Exemption, Group, Membership, Placement, Post
from taizhang.domain.orgs.models.absence import AbsenceKind
from taizhang.domain.orgs.models.person import Registration, Standing
from taizhang.domain.orgs.people.absences import is_absent
from taizhang.domain.orgs.tree.committees import has_committee
from taizhang.domain.orgs.tree.terms import build_term_years

WITHOUT_VOTE = (Registration.SUSPENDED, Registration.EXPELLED)


@dataclass(frozen=True, slots=True)
class OrganizationFacts:
    """The facts about an organisation on one day that rule conditions can test, such as member counts."""

    category: str
    level: str
    kind: str
    formal_members: int = 0
    probationary_members: int = 0
    members: int = 0
    voters: int = 0
    has_committee: bool = False
    committee_members: int = 0
    group_count: int = 0
    leading_cadres: int = 0
    term_ends_within_year: bool = False
    floating_members: int = 0
    exempt_members: int = 0
    elected_on: date | None = None
    term_years: int = 0
    year: int = 0

    def values(self) -> dict[str, object]:
        """Return the facts as a dictionary keyed by field name, for evaluating rule conditions."""
        return {field.name: getattr(self, field.name) for field in fields(self)}


class FactsOfDay(NamedTuple):
    """An organisation's facts on one day, with its founding date."""

    founded_on: date
    facts: OrganizationFacts


def get_organization_facts(organizations: Iterable[UUID] | None, on: date) -> dict[UUID, OrganizationFacts]:
    """Return the facts that rules test for each of `organizations` that exists on `on`, by ID.

    None selects all organisations.
    """
    return {key: dated_facts.facts for key, dated_facts in get_facts_by_day(organizations, [on])[on].items()}


def get_facts_by_day(organizations: Iterable[UUID] | None, days: Sequence[date]) -> dict[date, dict[UUID, FactsOfDay]]:
    """Return the facts that rules test, by day and organisation ID, in one query.

    If `organizations` is None, all are included.
    """
    keys = None if organizations is None else list(organizations)
    if keys and len(keys) == 1:  # A branch's page asks for one organisation, so that statement is prepared.
        rows = prepare(_select_facts_of_days, tuple(keys), tuple(days)).fetch_tuples()
    else:
        rows = list(_select_facts_of_days(keys, days))
    values: dict[date, dict[UUID, dict[str, Any]]] = {day: defaultdict(dict) for day in days}
    for key, day, part in rows:
        values[day][key] |= part
    return {
        day: {key: _build_facts(day, **row) for key, row in of_day.items() if "kind" in row}
        for day, of_day in values.items()
    }


def get_placement_facts(kind: str, category: str) -> dict[str, object]:
    """Return the kind, category and level of an organisation as rule facts, without a query."""
    return {"kind": kind, "category": category, "level": KIND_RULES[Kind(kind)].level.value}


def term_ends_in(elected_on: date | None, term_years: int, year: int) -> bool:
    """Check whether the term that began with an election ends in a year; False for an unknown election."""
    return elected_on is not None and elected_on.year + term_years == year


def _build_facts(
    on: date, *, category: str, kind: str, founded_on: str, elected_on: str | None, **counts: Any
) -> FactsOfDay:
    kind_rules = KIND_RULES[Kind(kind)]
    elected = date.fromisoformat(elected_on) if elected_on else None
    facts = OrganizationFacts(
        category=category,
        level=kind_rules.level.value,
        kind=kind,
        elected_on=elected,
        term_ends_within_year=kind != Kind.TEMPORARY_BRANCH and term_ends_in(elected, counts["term_years"], on.year),
        year=on.year,
        **counts,
    )
    return FactsOfDay(date.fromisoformat(founded_on), facts)


def _select_facts_of_days(keys: Sequence[UUID] | None, days: Sequence[date]) -> QuerySet[Any, Any]:
    chosen = Q() if keys is None else Q(organization_id__in=keys)
    first, *others = (rows for day in days for rows in _select_facts(chosen, day))
    return first.union(*others, all=True).order_by()


def _select_facts(chosen: Q, on: date) -> Iterator[QuerySet[Any, Any]]:
    """Yield querysets of (organisation ID, day, JSON facts) that together give the facts on `on`.

    A person with two committee posts counts once.
    """
    place = {name: f"organization__{name}" for name in ("founded_on", "elected_on")}
    posts = Post.objects.on(on).filter(kind__in=COMMITTEE_POSTS)
    parts: list[tuple[QuerySet[Any, Any], JSONObject]] = [
        (
            Placement.objects.on(on),
            JSONObject(
                category="category",
                kind="kind",
                term_years=build_term_years(),
                has_committee=has_committee(on),
                **place,
            ),
        ),
        (Membership.objects.on(on), _count_members(on)),
        (posts, JSONObject(committee_members=Count("person_id", distinct=True))),
        (Group.objects.on(on), JSONObject(group_count=Count("id"))),
    ]
    for rows, facts in parts:
        grouped = rows.filter(chosen).order_by().values("organization_id").annotate(day=Value(on), facts=facts)
        yield grouped.values_list("organization_id", "day", "facts")


def _count_members(on: date) -> JSONObject:
    """Build a JSON aggregate of member counts: all, formal, probationary, voting, floating, exempt and cadres."""
    cadres = Post.objects.on(on).filter(kind=PostKind.COUNTY_CADRE).values("person_id")
    exempt = Exemption.objects.on(on).values("person_id")
    formal = Q(standing=Standing.FORMAL)
    return JSONObject(
        members=Count("id"),
        formal_members=Count("id", filter=formal),
        probationary_members=Count("id", filter=Q(standing=Standing.PROBATIONARY)),
        voters=Count("id", filter=formal & ~Q(person__registration__in=WITHOUT_VOTE)),
        floating_members=Count("id", filter=is_absent(AbsenceKind.FLOATING, on)),
        exempt_members=Count("id", filter=Q(person_id__in=exempt)),
        leading_cadres=Count("id", filter=Q(person_id__in=cadres)),
    )
