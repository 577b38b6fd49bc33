"""Declare what is built on visits and on findings of false records."""

from collections.abc import Sequence

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from taizhang.core.actor import Actor, system_actor
from taizhang.core.dependants import Basis, Dependant, Follow, Refuse, declare
from taizhang.domain.inspections.findings.models import Finding
from taizhang.domain.inspections.visits.models import Visit
from taizhang.domain.records.actions.reviews import recall_record
from taizhang.domain.records.false_records import FalseRecord
from taizhang.domain.records.models import Activity, Draft
from taizhang.kernel.errors import N_
from taizhang.kernel.workflow import State


def find_findings_of_cancelled_visits(among: Q) -> QuerySet[Finding]:
    """Find the findings that were made on a visit which is said not to have taken place."""
    return Finding.objects.active().filter(among, visit__in=Visit.objects.cancelled())


def find_cleared_returns(among: Q) -> QuerySet[Activity]:
    """Find the records that are returned only because they were named as false, although they no longer are.

    A record that its recorder has begun to change stays with them.
    """
    is_false = Exists(FalseRecord.objects.active().filter(activity=OuterRef("pk")))
    is_edited = Exists(Draft.objects.filter(pk=OuterRef("pk"), updated_at__gt=OuterRef("submission__decided_at")))
    returned = Activity.objects.filter(submission__state=State.RETURNED, false_records__at=F("submission__decided_at"))
    return returned.filter(among, ~is_false, ~is_edited)


def recall_returns(records: Sequence[Activity], by: Actor) -> None:
    """Let returned records await review again. The system does it, because an inspector need not be their reviewer."""
    for record in records:
        recall_record(submission_id=record.submission_id, by=system_actor(by.at, by.channel))


def _match_named_records(keys: set[str]) -> Q:
    return Q(pk__in=FalseRecord.objects.filter(finding_id__in=keys).values("activity"))


declare(
    Dependant(
        code="inspections.visit-has-findings",
        bases=[Basis(Visit, "visit", verbs=["visits.cancel"])],
        find=find_findings_of_cancelled_visits,
        policy=Refuse(N_("Findings were made on this visit: {rows}."), N_("Withdraw them first.")),
        address=lambda finding: f"/findings/{finding.pk}/",
        label=lambda finding: finding.number,
    )
)
declare(
    Dependant(
        code="findings.returned-records",
        bases=[Basis(Finding, _match_named_records, verbs=["findings.clear-records"])],
        find=find_cleared_returns,
        policy=Follow(recall_returns),
    )
)
