"""What the ledger says, without IDs and history, to compare it before and after something was done and undone."""

from datetime import date
from typing import Any

from django.db.models import Sum

from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.outcomes import with_outcome
from taizhang.domain.orgs.models import Membership, Placement, Post
from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.actions.records import take_snapshot
from taizhang.domain.records.models import Activity, Correction


def read_ledger(on: date) -> dict[str, Any]:
    """The duties with their outcomes, the points, the records with their open requests, the posts and the tree."""
    duties = with_outcome(Duty.objects.all(), on)
    points = (
        PointEntry.objects.order_by().values_list("organization", "person", "institution").annotate(sum=Sum("amount"))
    )
    records = Activity.objects.active().select_related("submission")
    return {
        "duties": set(duties.values_list("organization__code", "institution", "occurrence", "due_on", "outcome")),
        "points": set(points.exclude(sum=0)),
        "records": {record.pk: _read_record(record) for record in records},
        "corrections": set(Correction.objects.open().values_list("pk", "state")),
        "posts": set(Post.objects.values_list("organization", "person", "kind", "starts_on", "ends_on")),
        "members": set(Membership.objects.values_list("organization", "person", "starts_on", "ends_on")),
        "tree": set(Placement.objects.on(on).values_list("organization", "parent", "name")),
    }


def _read_record(record: Activity) -> dict[str, Any]:
    claims = set(record.claims.values_list("duty__institution", "duty__occurrence", "stated_at"))
    return take_snapshot(record) | {"duties": claims, "state": record.submission.state}
