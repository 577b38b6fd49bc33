"""Receive signals: let recorded facts meet the duties that are owed again, and points follow judgements."""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

from django.dispatch import receiver

from taizhang.core.actor import Actor
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.signals import duties_judged, waivers_withdrawn
from taizhang.domain.records.actions.facts import follow_duties
from taizhang.domain.records.actions.points import follow_outcomes, follow_points_of_facts
from taizhang.domain.records.models import Claim


@receiver(waivers_withdrawn, dispatch_uid="taizhang.facts-of-waived-duties")
def follow_withdrawn_waivers(duties: Sequence[Duty], by: Actor, **more: Any) -> None:
    """Meet the duties whose facts were recorded while they were waived."""
    follow_duties(duties=Duty.objects.filter(pk__in=[duty.pk for duty in duties]), by=by)


@receiver(duties_judged, dispatch_uid="taizhang.points-of-judged-duties")
def follow_judgements(duty_ids: set[UUID], by: Actor, **more: Any) -> None:
    """Revise the points that were earned for these duties."""
    follow_outcomes(activity_ids=Claim.objects.filter(duty__in=duty_ids).values_list("activity", flat=True), by=by)
    follow_points_of_facts(duty_ids, by)
