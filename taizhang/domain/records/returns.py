"""The deadline for correcting a record that was sent back, and whether its correction has begun."""

from datetime import date

from django.db.models import Exists, OuterRef, Q

from taizhang.domain.duties.models import Duty
from taizhang.domain.records.models import Activity, Claim, Draft
from taizhang.domain.records.sources import is_edited_at_source


def find_correction_day(activity: Activity, on: date) -> date | None:
    """Return the day by which a record that was sent back should be corrected.

    This is the earliest deadline, on or after the day `on`, among the unfinished duties that the record claims. Return
    None if there is no such deadline.
    """
    claimed = Claim.objects.filter(activity=activity).values("duty")
    duties = Duty.objects.filter(pk__in=claimed).unfinished(on).with_progress(on)
    return min((duty.last_day for duty in duties if duty.last_day >= on), default=None)


def is_edited_since_return() -> Q:
    """Build the condition that a returned record's draft or source has changed, so that its return must stay."""
    drafts = Draft.objects.filter(pk=OuterRef("pk"), updated_at__gt=OuterRef("submission__decided_at"))
    return Q(Exists(drafts)) | is_edited_at_source()
