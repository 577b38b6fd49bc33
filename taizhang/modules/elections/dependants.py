"""A confirmed election holds the approval of its meeting's record, because the posts have changed hands."""

from django.db.models import Q, QuerySet

from taizhang.core.dependants import Basis, Dependant, Refuse, declare
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import N_
from taizhang.kernel.workflow import State
from taizhang.modules.elections.models import Election


def find_unapproved(among: Q) -> QuerySet[Election]:
    """Find the confirmed elections whose record is no longer approved."""
    confirmed = Election.objects.filter(among, confirmed_on__isnull=False, activity__isnull=False)
    return confirmed.exclude(activity__submission__state=State.APPROVED)


declare(
    Dependant(
        code="elections.confirmed",
        bases=[Basis(Activity, "activity", verbs=["records.undo"])],
        find=find_unapproved,
        policy=Refuse(
            N_("This record was approved together with an election, which has changed the posts: {rows}."),
            N_("Revoke the approval of the election, which also revokes that of the record."),
        ),
        fault=N_("The election is approved, but its record is not. Approve the record, or revoke the election."),
        address=lambda election: f"/elections/{election.pk}/",
        label=lambda election: election.activity.title,
    )
)
