"""Find unusual shares of members who need not attend, and count attendance without the unconfirmed ones.

Both the roster and the frozen rolls are read, so it does not matter how an exemption was entered, or that it was lifted
after the gathering. Rolls, quorums and the members' own numbers never depend on the confirmation.
"""

from datetime import date, timedelta
from functools import lru_cache
from typing import Any
from uuid import UUID

from django.db.models import Case, Count, Exists, F, IntegerField, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Coalesce, Greatest, Least
from django.db.models.lookups import Exact, GreaterThanOrEqual

from taizhang.core.cache import cached
from taizhang.core.days import end_of_day
from taizhang.domain.orgs.models import Exemption, ExemptionDecision, Membership, PastAbsence, Placement
from taizhang.domain.orgs.models.person import Registration
from taizhang.domain.orgs.past_places import ended_before
from taizhang.domain.records.attendance import ROSTER_TABLES
from taizhang.domain.records.entry import ABSENCE_REASONS, list_translations
from taizhang.domain.records.models import (
    SEVERAL_EXEMPT,
    STANDING_STATES,
    UNUSUALLY_EXEMPT,
    Activity,
    ActivityQuerySet,
    Attendance,
    Presence,
)

SICK_LEAVE = ABSENCE_REASONS["1"]
REPEATED_LEAVES = 2  # days with sick leave, within the following time
RECENT = timedelta(days=100)


def is_exempt(on: date) -> Q:
    """Return the condition that the person of a row counts on no roll of a day, on whichever ground."""
    return (
        Q(person__in=Exemption.objects.on(on).values("person"))
        | Q(person__in=PastAbsence.objects.on(on).values("person"))
        | Q(person__floating_since__lte=on)
        | Q(person__lost_contact_on__lte=on)
        | Q(person__registration__in=(Registration.SUSPENDED, Registration.EXPELLED))
    )


def has_unconfirmed(on: date) -> Q:
    """Return the condition that the exempt members of a record need a confirmation, and lack it on a day."""
    follows_refusal = _is_refused(on) & Q(recorded_at__gte=select_decided("at", on))
    return SEVERAL_EXEMPT & (UNUSUALLY_EXEMPT | follows_refusal) & _exceeds_ceiling(on)


@lru_cache(maxsize=8)  # as the next one: building the subqueries takes longer than running them
def select_expected(on: date) -> Any:
    """Select how many were expected at a gathering for the rate of attendance, which includes the unconfirmed."""
    return F("expected") + _select_unconfirmed(on)


@lru_cache(maxsize=8)
def select_present(on: date) -> Any:
    """Select how many of these came."""
    return F("present") + Least("exempt_present", _select_unconfirmed(on), output_field=IntegerField())


def select_decided(column: str, on: date) -> Subquery:
    """Select a column of the decision that applies to the organisation of a row."""
    decisions = ExemptionDecision.objects.standing(on).filter(organization=OuterRef("organization"))
    return Subquery(decisions.values(column)[:1])


def find_latest_places(on: date) -> QuerySet[Placement]:
    """Find where each organisation stands, or last stood: the records of a merged branch still count."""
    return Placement.objects.on(on) | Placement.objects.filter(ended_before(on))


def find_undecided_records(on: date) -> ActivityQuerySet:
    """Find the records of this year and the last whose unusual share no decision has answered."""
    records = Activity.objects.standing().filter(UNUSUALLY_EXEMPT, held_on__gte=date(on.year - 1, 1, 1))
    return records.filter(_is_undecided(on), recorded_at__gte=Coalesce(select_decided("at", on), "recorded_at"))


def may_be_waiting(on: date) -> Q:
    """Return a cheap condition that all waiting organisations meet, so that a home page counts only their rosters."""
    return (
        Q(organization__in=_list_unusual_rosters(on))
        | Q(organization__in=Activity.objects.filter(UNUSUALLY_EXEMPT).values("organization"))
        | Q(organization__in=ExemptionDecision.objects.filter(confirmed=False).values("organization"))
    )


def find_waiting_shares(places: QuerySet[Placement], on: date) -> QuerySet[Any]:
    """Keep the organisations that await a decision, with the numbers `exempt` and `members`, and the moment `since`."""
    own = Q(organization=OuterRef("organization"))
    members = Membership.objects.on(on).filter(own).order_by()
    roster = _count_rosters(members, on).filter(
        SEVERAL_EXEMPT & (UNUSUALLY_EXEMPT | _is_refused(on)) & _is_undecided(on)
    )
    records = find_undecided_records(on).filter(own).annotate(members=F("expected") + F("exempt")).order_by("-exempt")
    approvals = members.filter(person__exemptions__isnull=False).values(at=F("person__exemptions__approved_at"))
    moments = (records.order_by("recorded_at").values("recorded_at"), approvals.order_by("-at"))
    numbers = {
        name: Greatest(roster.values(name)[:1], records.values(name)[:1], output_field=IntegerField())
        for name in ("exempt", "members")
    }
    since = Least(*(Subquery(rows[:1]) for rows in moments), Value(end_of_day(on - timedelta(days=1))))
    return places.annotate(**numbers, since=Greatest(since, select_decided("at", on))).filter(exempt__isnull=False)


def find_unconfirmed_roster(person_id: UUID, on: date) -> QuerySet[Any, Any]:
    """Count the `exempt` of a member's branch, if they lack a confirmation: it `is_waiting`, or was refused."""
    members = Membership.objects.on(on).order_by()
    rosters = _count_rosters(
        members.filter(organization__in=members.filter(person=person_id).values("organization")), on
    )
    rosters = rosters.filter(SEVERAL_EXEMPT & (UNUSUALLY_EXEMPT | _is_refused(on)) & _exceeds_ceiling(on))
    found: QuerySet[Any, Any] = rosters.annotate(is_waiting=_is_undecided(on), because=select_decided("because", on))
    return found


def find_sick_leaves() -> QuerySet[Attendance]:
    """Find the lines of rolls on which an expected member was on sick leave."""
    lines = Attendance.objects.filter(counts=True, presence=Presence.LEAVE)
    return lines.filter(reason__iregex="|".join(sorted({SICK_LEAVE, *list_translations(SICK_LEAVE)})))


def is_often_sick(on: date) -> Q:
    """Return the condition that the person of a row has lately been on sick leave repeatedly, and is not exempt."""
    own = Q(person=OuterRef("person"))
    leaves = find_sick_leaves().filter(
        own, activity__held_on__range=(on - RECENT, on), activity__submission__state__in=STANDING_STATES
    )
    days = leaves.order_by().values("person").annotate(days=Count("activity__held_on", distinct=True)).values("days")
    exemptions = Exemption.objects.between(on, date.max).filter(own)
    return Q(GreaterThanOrEqual(Subquery(days), REPEATED_LEAVES), ~Exists(exemptions))


@cached(*ROSTER_TABLES)
def _list_unusual_rosters(on: date) -> list[UUID]:
    rosters = _count_rosters(Membership.objects.on(on).order_by(), on).filter(UNUSUALLY_EXEMPT)
    return sorted(roster["organization"] for roster in rosters)


def _count_rosters(members: QuerySet[Any], on: date) -> QuerySet[Any, Any]:
    rosters = members.values("organization").annotate(exempt=Count("pk", filter=is_exempt(on)), members=Count("pk"))
    counted: QuerySet[Any, Any] = rosters.alias(expected=F("members") - F("exempt"))
    return counted


def _select_unconfirmed(on: date) -> Case:
    unconfirmed = F("exempt") - Coalesce(select_decided("accepted", on), 0)
    return Case(When(has_unconfirmed(on), then=unconfirmed), default=0, output_field=IntegerField())


def _is_refused(on: date) -> Q:
    """After a refusal, a smaller share needs confirmation too, so that keeping a part of it gains nothing."""
    return Q(Exact(select_decided("confirmed", on), False))


def _exceeds_ceiling(on: date) -> Q:
    return Q(exempt__gt=Coalesce(select_decided("ceiling", on), 0))


def _is_undecided(on: date) -> Q:
    return _exceeds_ceiling(on) & ~Q(exempt=Coalesce(select_decided("exempt", on), 0))
