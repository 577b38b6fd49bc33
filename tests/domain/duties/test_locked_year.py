"""Duties of a locked year leave the light and the to-do list."""

from datetime import UTC, date, datetime

import pytest

from taizhang.domain.duties.actions.seals import JudgedScope, lift_seals, seal_duties
from taizhang.domain.duties.queries import calculate_lights, calculate_lights_of, find_current_duties, find_open_duties
from taizhang.domain.orgs.kinds import Kind
from taizhang.kernel.ids import uuid7
from taizhang.kernel.measures import Light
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


def test_missed_duties_leave_on_the_day_of_the_lock_and_return_when_it_is_lifted(place):
    (missed,) = count_everywhere(place, BEFORE)
    assert calculate_lights(["/"], BEFORE)[place.id].light is Light.RED
    seal = lock(place, place.street)
    lift_seals(source_id=seal.source_id, by=actor_on(place, LIFTED))
    assert [count_everywhere(place, day) for day in (BEFORE, LOCKED, LIFTED)] == [{missed}, {0}, {missed}]
    assert calculate_lights(["/"], LOCKED)[place.id].light is Light.GREEN


def test_duties_whose_grace_reached_into_january_do_not_return_a_year_later(place):
    day = date(2020, 1, 4)
    assert count_everywhere(place, day) != {0}
    lock(place, place.street)
    assert count_everywhere(place, day) == {0}


def test_a_decision_of_a_locked_year_is_still_to_be_carried_out(place):
    decision = decision_duty(place.place)
    lock(place, place.street)
    assert list(find_current_duties(place.id, LOCKED)) == [decision]


def test_a_locked_quarter_or_the_year_of_another_office_changes_nothing(place):
    missed = count_everywhere(place, LOCKED)
    lock(place, place.street, "2018-Q2")
    lock(place, stand("OTHER", Kind.STREET))
    assert count_everywhere(place, LOCKED) == missed != {0}
