"""Update the sums of dues that a record has copied from payments."""

from django.db.models import Exists, OuterRef

from taizhang.core.actions import Note, note
from taizhang.core.actor import Actor
from taizhang.core.models import AuditEntry
from taizhang.domain.records.actions.records import compare_snapshots, take_snapshot
from taizhang.domain.records.dues import Dues
from taizhang.domain.records.models import Activity
from taizhang.domain.records.queries import calculate_digests

REVISION = "records.revise"
COPIED = "copied"  # The key that marks a revision's audit entry as made by the program, and not by a person.


def has_typed_dues() -> Exists:
    """Build the condition that a person has revised a record's sums of dues, which are then no longer a copy."""
    revisions = AuditEntry.objects.filter(subject_id=OuterRef("pk"), verb=REVISION, details__before__has_key="dues")
    return Exists(revisions.exclude(details__has_key=COPIED))


def copy_dues(activity: Activity, dues: Dues, by: Actor) -> None:
    """Store new sums of dues in a record, and show the change in its history. The state of its review stays."""
    audited = AuditEntry.objects.filter(subject_id=activity.pk, verb__startswith="records.", details__has_key="sha256")
    audited_hash = audited.order_by("number").values_list("details__sha256", flat=True).last()
    was_intact = audited_hash in (None, calculate_digests([activity.pk])[activity.pk])
    before = take_snapshot(activity)
    activity.dues_owed, activity.dues_paid = dues
    activity.save(update_fields=["dues_owed", "dues_paid"])
    # A new hash for a record that was altered directly in the database would hide that from `taizhang verify`.
    new_hash = calculate_digests([activity.pk])[activity.pk] if was_intact else audited_hash
    changes = compare_snapshots(before, take_snapshot(activity))
    note(Note(REVISION, activity, by, details={**changes, "sha256": new_hash, COPIED: True}))
