"""No light is lit by what is recorded or cannot be closed: whatever lights it, whoever it belongs to turns it off."""

from datetime import UTC, date, datetime, time, timedelta

import pytest

from taizhang.domain.duties.actions.waivers import answer_explanations, explain_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.queries import calculate_lights, find_current_duties
from taizhang.domain.records.actions.decisions import close_decision
from taizhang.kernel.measures import Light
from tests.support.factories.duties import decision_duty
from tests.support.factories.records import DAY, branch

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LATER = date(2018, 7, 20)  # all that was owed in May is over
MORNING = datetime.combine(LATER, time(1), UTC)


@pytest.fixture
def place():
    return branch()


def left(place, on: date) -> list[Duty]:
    """What lights the light of a branch."""
    return [duty for duty in find_current_duties(place.id, on) if not duty.done]


def test_whatever_lights_an_office_or_a_branch_is_closed_by_itself(place):
    office = place.street.organization_id
    late = LATER + timedelta(days=8)
    secretary, reviewer = (who.later(MORNING) for who in (place.recorder, place.reviewer))
    before = calculate_lights(["/"], late)[office].unfinished
    owed = [duty for duty in left(place, LATER) if duty.standard_id]
    for duty in owed:
        explain_duties(duty=duty, words="当月没有开成", by=secretary)
    assert calculate_lights(["/"], late)[office].unfinished > before
    answer_explanations(duties=[duty.pk for duty in owed], words="按未开展记", noted=True, by=reviewer)
    assert calculate_lights(["/"], late)[office].unfinished == before
    assert calculate_lights(["/"], late)[place.id].light is Light.GREEN

    # Decisions light the branch until it closes them.
    decisions = [decision_duty(place.place, decided_on=DAY, due_on=DAY) for _number in range(3)]
    assert calculate_lights(["/"], late)[place.id].light is Light.YELLOW
    for duty in decisions:
        close_decision(duty=duty, done_on=LATER, words="已办完", by=secretary)
    assert left(place, late) == []
