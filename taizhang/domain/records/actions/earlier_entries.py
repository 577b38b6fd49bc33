"""Counting earlier records and facts towards duties that were issued after them.

The audit entry of the calling action covers these changes.
"""

from collections.abc import Iterator, Sequence
from uuid import UUID

from django.db.models import Exists, Max, Min, OuterRef
from django.db.models.functions import Greatest

from taizhang.core.actor import Actor
from taizhang.core.database.bulk import insert_many
from taizhang.domain.duties.models.duty import DutyQuerySet
from taizhang.domain.records.actions.claims import count_claims
from taizhang.domain.records.actions.doubts import mark_claims
from taizhang.domain.records.actions.facts import check_duties_against_facts
from taizhang.domain.records.actions.points import update_record_points
from taizhang.domain.records.entries.context import CandidateDuty, ClaimableDuties, PacksByDay
from taizhang.domain.records.models import Activity, Claim
from taizhang.domain.records.models.false_record import is_false


def count_earlier_entries(duties: DutyQuerySet, by: Actor) -> None:
    """Meet `duties` from existing records of gatherings, and then from other data such as payments of dues."""
    _count_earlier_records(duties, by)
    check_duties_against_facts(duties=duties, by=by)


def _count_earlier_records(duties: DutyQuerySet, by: Actor) -> None:
    """Add claims on `duties` for the gatherings that are already recorded. Approved ones meet the duties."""
    claimed_duties = Claim.objects.filter(activity__in=Activity.objects.active(), duty=OuterRef("pk"), declined=False)
    duties = duties.unfinished().filter(~Exists(claimed_duties), standard__isnull=False)
    days = duties.aggregate(first=Min("first_on"), last=Max(Greatest("last_on", "grace_until")))
    if days["first"] is None:
        return
    recorded = Activity.objects.active().filter(~is_false(), held_on__range=(days["first"], days["last"]))
    # Most duties are issued before their period begins, so that no gathering can count for them yet.
    held_since = Activity.objects.filter(organization=OuterRef("organization"), held_on__gte=OuterRef("first_on"))
    rows = duties.filter(Exists(held_since)).order_by("due_on", "id").values_list(*CandidateDuty._fields)
    begun = [CandidateDuty(*row) for row in rows]
    if not begun:
        return
    recorded = recorded.filter(
        organization__in={duty.organization_id for duty in begun},
        institutions__overlap=sorted({duty.institution for duty in begun}),
    )
    activities = list(recorded.select_related("submission").defer("minutes").order_by("held_on", "id"))
    claimed = set(Claim.objects.filter(activity__in=recorded).values_list("activity_id", "duty__institution"))
    claims = list(_build_claims(activities, ClaimableDuties.of(begun), claimed))
    insert_many(Claim, claims)
    if doubtful := {claim.activity.pk: claim.activity for claim in claims if claim.activity.doubts}:
        mark_claims(doubtful, PacksByDay.load(), by)
    count_claims(duty_ids={claim.duty_id for claim in claims}, by=by)
    update_record_points(activity_ids={claim.activity.pk for claim in claims}, by=by)


def _build_claims(
    activities: Sequence[Activity], candidates: ClaimableDuties, claimed: set[tuple[UUID, str]]
) -> Iterator[Claim]:
    """Yield a claim on the default duty for each requirement of `activities`.

    Pairs of record ID and requirement code that are in `claimed` are skipped.
    """
    for activity in activities:
        for code in activity.institutions:
            duty = candidates.find_default_duty(activity.organization_id, code, activity.held_on)
            if duty is not None and (activity.pk, code) not in claimed:
                candidates.take([] if code in activity.declined_institutions else [duty])
                yield Claim(activity=activity, duty_id=duty.id)
