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


def test_each_thing_that_lights_a_branch_is_closed_by_the_branch_at_once(place):
    for number in range(3):
        decision_duty(place.place, title=f"第{number}件", decided_on=DAY, due_on=DAY + timedelta(days=number))
    secretary = place.recorder.later(MORNING)
    assert calculate_lights(["/"], LATER)[place.id].light is Light.RED
    lit = {duty.pk: duty for duty in left(place, LATER)}
    while lit:
        _key, duty = lit.popitem()
        if duty.source_id:
            close_decision(duty=duty, done_on=LATER, words="已办完", by=secretary)
        else:
            explain_duties(duty=duty, words="当月没有开成", by=secretary)
        assert {each.pk for each in left(place, LATER)} == set(lit)
    assert calculate_lights(["/"], LATER)[place.id].light is Light.GREEN


def test_what_lights_an_office_is_closed_by_the_office(place):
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
