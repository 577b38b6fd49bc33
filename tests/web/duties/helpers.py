"""Constants and steps that several test files share."""

from datetime import UTC, date, datetime

from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.periods import Period
from tests.support.scenarios.district import actor, gathering
from tests.support.snapshots import built_once

TODAY = date(2018, 5, 31)
# The month of a committee meeting, the day on which it was held, and the day on which it was submitted.
MEETINGS = {
    "entered_late": ("2018-M02", date(2018, 2, 20), date(2018, 4, 5)),
    "on_time": ("2018-M03", date(2018, 3, 31), date(2018, 5, 5)),
    "made_up": ("2018-M04", date(2018, 5, 4), date(2018, 5, 4)),
}


def morning(day: date) -> datetime:
    return datetime(day.year, day.month, day.day, 2, tzinfo=UTC)


def issue(cast, month: str) -> Duty:
    period = Period.parse(month)
    issue_duties(period=period, on=period.first, by=actor(cast.district_officer, morning(period.first)))
    return Duty.objects.get(organization=cast.first, institution="L02", occurrence=month)


@built_once
def hold_meetings(cast) -> dict[str, Duty]:
    duties = {}
    for code, (month, held_on, submitted_on) in MEETINGS.items():
        duties[code] = issue(cast, month)
        record = gathering(cast, "L02", held_on=held_on, at=morning(submitted_on), decision_duty_ids=(duties[code].pk,))
        approve_records(submission_ids=[record.submission_id], by=actor(cast.street_officer, morning(TODAY)))
    return duties
