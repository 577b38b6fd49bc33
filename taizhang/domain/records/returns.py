"""Find by when a returned record is to be corrected."""

from datetime import date

from taizhang.domain.duties.models import Duty
from taizhang.domain.records.models import Activity, Claim


def find_correction_day(activity: Activity, on: date) -> date | None:
    """Return the first day after which another of the record's duties is overdue; None if none is still in time."""
    claimed = Claim.objects.filter(activity=activity).values("duty")
    duties = Duty.objects.filter(pk__in=claimed).unfinished(on).with_progress(on)
    return min((duty.last_day for duty in duties if duty.last_day >= on), default=None)
