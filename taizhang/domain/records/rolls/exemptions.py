"""Queries for branches with unusually many members exempt from attendance, which an office must confirm.

Unconfirmed exempt members count as expected in the attendance rate. Both the roster and the stored rolls are read, so
it does not matter how an exemption was entered, or that it was lifted after the gathering. Rolls, quorums and members'
own figures never depend on the confirmation.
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
from taizhang.domain.orgs.tree.past_places import ended_before
from taizhang.domain.records.entries.entry import ABSENCE_REASONS, list_translations
from taizhang.domain.records.models import Activity, Attendance
from taizhang.domain.records.models.activity import (
    ACTIVE_STATES,
    SEVERAL_EXEMPT,
    UNUSUALLY_EXEMPT,
    ActivityQuerySet,
    Presence,
)
from taizhang.domain.records.rolls.attendance import ROSTER_TABLES

SICK_LEAVE = ABSENCE_REASONS["1"]
REPEATED_LEAVES = 2  # This many days with sick leave within `RECENT` count as repeated.
RECENT = timedelta(days=100)


def is_exempt(on: date) -> Q:
    """Return the filter for rows whose `person` need not attend gatherings on the day `on`, on any ground."""
    return (
        Q(person__in=Exemption.objects.on(on).values("person"))
        | Q(person__in=PastAbsence.objects.on(on).values("person"))
        | Q(person__floating_since__lte=on)
        | Q(person__lost_contact_on__lte=on)
        | Q(person__registration__in=(Registration.SUSPENDED, Registration.EXPELLED))
    )


def has_unconfirmed(on: date) -> Q:
    """Build a filter for records with so many exempt members that an office must confirm it, but has not by `on`."""
    follows_refusal = _is_refused(on) & Q(recorded_at__gte=select_decided("at", on))
    return SEVERAL_EXEMPT & (UNUSUALLY_EXEMPT | follows_refusal) & _exceeds_ceiling(on)


# This and the next function are cached, because building the subqueries takes longer than running them.
@lru_cache(maxsize=8)
def select_expected(on: date) -> Any:
    """Return an SQL expression for the number expected at a gathering, including unconfirmed exempt members."""
    return F("expected") + _select_unconfirmed(on)


@lru_cache(maxsize=8)
def select_present(on: date) -> Any:
    """Return an SQL expression for the number present at a gathering, including unconfirmed exempt members."""
    return F("present") + Least("exempt_present", _select_unconfirmed(on), output_field=IntegerField())


def select_decided(column: str, on: date) -> Subquery:
    """Return a subquery for `column` of the `ExemptionDecision` in force for the outer row's organisation."""
    decisions = ExemptionDecision.objects.active(on).filter(organization=OuterRef("organization"))
    return Subquery(decisions.values(column)[:1])


def find_latest_places(on: date) -> QuerySet[Placement]:
    """Select each organisation's placement on `on`, or its last placement if it has ended.

    Ended organisations are included because the records of a merged branch still count.
    """
    return Placement.objects.on(on) | Placement.objects.filter(ended_before(on))


def find_undecided_records(on: date) -> ActivityQuerySet:
    """Select this and last year's records with unusually many exempt members on which no office has decided."""
    records = Activity.objects.active().filter(UNUSUALLY_EXEMPT, held_on__gte=date(on.year - 1, 1, 1))
    return records.filter(_is_undecided(on), recorded_at__gte=Coalesce(select_decided("at", on), "recorded_at"))


def may_be_waiting(on: date) -> Q:
    """Build a cheap pre-filter for the organisations whose number of exempt members may await confirmation.

    It matches every organisation that does await one, so a list needs to count the members of only these.
    """
    return (
        Q(organization__in=_list_unusual_rosters(on))
        | Q(organization__in=Activity.objects.filter(UNUSUALLY_EXEMPT).values("organization"))
        | Q(organization__in=ExemptionDecision.objects.filter(confirmed=False).values("organization"))
    )


def find_waiting_shares(places: QuerySet[Placement], on: date) -> QuerySet[Any]:
    """Filter `places` to the organisations whose number of exempt members awaits an office's decision.

    Each is annotated with the numbers `exempt` and `members`, and with `since`, when it began to wait.
    """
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
    """Select the member counts of a person's branch, if it has many exempt members that no office has confirmed.

    The row has the number `exempt`. Either `is_waiting` is true, or `because` gives the office's reason for refusing to
    confirm.
    """
    members = Membership.objects.on(on).order_by()
    rosters = _count_rosters(
        members.filter(organization__in=members.filter(person=person_id).values("organization")), on
    )
    rosters = rosters.filter(SEVERAL_EXEMPT & (UNUSUALLY_EXEMPT | _is_refused(on)) & _exceeds_ceiling(on))
    unconfirmed: QuerySet[Any, Any] = rosters.annotate(
        is_waiting=_is_undecided(on), because=select_decided("because", on)
    )
    return unconfirmed


def find_sick_leaves() -> QuerySet[Attendance]:
    """Select the `Attendance` rows of expected members who were on sick leave."""
    lines = Attendance.objects.filter(counts=True, presence=Presence.LEAVE)
    return lines.filter(reason__iregex="|".join(sorted({SICK_LEAVE, *list_translations(SICK_LEAVE)})))


def is_often_sick(on: date) -> Q:
    """Return the filter for rows whose `person` has recently been on sick leave repeatedly, and is not exempt."""
    own = Q(person=OuterRef("person"))
    leaves = find_sick_leaves().filter(
        own, activity__held_on__range=(on - RECENT, on), activity__submission__state__in=ACTIVE_STATES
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
    """Build a filter for the organisations whose exempt members an office has refused to confirm.

    After a refusal, even a smaller share of exempt members needs confirmation. A branch therefore cannot evade the
    refusal by lifting only some of the exemptions.
    """
    return Q(Exact(select_decided("confirmed", on), False))


def _exceeds_ceiling(on: date) -> Q:
    return Q(exempt__gt=Coalesce(select_decided("ceiling", on), 0))


def _is_undecided(on: date) -> Q:
    return _exceeds_ceiling(on) & ~Q(exempt=Coalesce(select_decided("exempt", on), 0))
