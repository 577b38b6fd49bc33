"""Duties of a locked year leave the light and the to-do list."""

from datetime import UTC, date, datetime

import pytest

from taizhang.domain.duties.actions.seals import JudgedScope, lift_seals, seal_duties
from taizhang.domain.duties.queries import calculate_lights, calculate_lights_of, find_current_duties, find_open_duties
from taizhang.domain.orgs.kinds import Kind
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from tests.support.factories.duties import decision_duty, stand
from tests.support.factories.records import branch

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
BEFORE = date(2019, 1, 17)
LOCKED = date(2019, 1, 18)
LIFTED = date(2019, 1, 25)


@pytest.fixture
def place():
    return branch()


def actor_on(place, day):
    return place.reviewer.later(datetime(day.year, day.month, day.day, 2, tzinfo=UTC))


def lock(place, office, period="2018"):
    return seal_duties(
        office=office.organization,
        period=Period.parse(period),
        label=period,
        source_id=uuid7(),
        judged=JudgedScope(),
        by=actor_on(place, LOCKED),
    )


def count_everywhere(place, on):
    """Count the unfinished duties in the list, in both calculations of the light, and on the record form."""
    return {
        len(find_current_duties(place.id, on)),
        calculate_lights(["/"], on)[place.id].unfinished,
        calculate_lights_of([place.id], on)[place.id].unfinished,
        find_open_duties(on).filter(organization=place.id).count(),
    }


def test_missed_duties_leave_on_the_day_of_the_lock_of_their_year_and_return_when_it_is_lifted(place):
    lock(place, place.street, "2018-Q2")
    lock(place, stand("OTHER", Kind.STREET))
    (missed,) = count_everywhere(place, LOCKED)
    assert missed > 0

    seal = lock(place, place.street)
    lift_seals(source_id=seal.source_id, by=actor_on(place, LIFTED))
    assert [count_everywhere(place, day) for day in (LOCKED, LIFTED)] == [{0}, {missed}]
    assert len(find_current_duties(place.id, BEFORE)) == missed

    # A decision of the locked year is still to be carried out.
    decision = decision_duty(place.place)
    assert list(find_current_duties(place.id, LOCKED)) == [decision]
