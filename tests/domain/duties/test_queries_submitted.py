"""What a branch has handed in is done for it; from then on the office that lets it wait is the one behind."""

from datetime import date, timedelta

import pytest

from taizhang.domain.duties.explanations import parse_last_submission
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.queries import calculate_light, calculate_lights, calculate_lights_of, find_current_duties
from taizhang.domain.records.actions.reviews import send_back_record
from taizhang.kernel.measures import Light, Measure
from taizhang.kernel.periods import Period
from tests.domain.duties.counting import completion
from tests.support.factories.duties import people, stand
from tests.support.factories.records import DAY, branch

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
MAY = Period.parse("2018-M05")


@pytest.fixture
def place():
    return branch()


def owed(place, on: date = DAY):
    return next(each for each in find_current_duties(place.id, on) if each.institution == "L05")


def test_a_record_that_waits_is_done_for_the_branch_and_counts_in_no_rate(place):
    before = calculate_lights(["/"], DAY)[place.id]
    record = place.submit("L05")
    duty = owed(place)
    after = calculate_lights(["/"], DAY)[place.id]
    assert (duty.done, duty.submitted, duty.stood) == (True, True, "")
    assert (after.unfinished, after.owed) == (before.unfinished - 1, before.owed)
    assert after == calculate_light(find_current_duties(place.id, DAY), DAY)
    assert parse_last_submission(duty.last).record_id == record.pk
    assert parse_last_submission(duty.last).office == place.street.short_name
    theme_day = completion(place.place.path, MAY, on=DAY, by="institution")["L05"]
    assert theme_day == Measure(0, 1)


def test_what_is_sent_back_is_owed_again_with_the_reason_and_was_done_on_the_day_before(place):
    record = place.submit("L05")
    send_back_record(submission_id=record.submission_id, because="请补充党课题目", by=place.reviewer)
    next_day = DAY + timedelta(days=1)
    duty = owed(place, next_day)
    assert (duty.done, duty.submitted) == (False, False)
    assert (parse_last_submission(duty.last).record_id, parse_last_submission(duty.last).because) == (
        record.pk,
        "请补充党课题目",
    )
    assert owed(place, DAY).done


def test_what_waits_is_never_overdue(place):
    late = date(2018, 7, 1)
    overdue = Duty.objects.filter(organization=place.id, institution="L05")
    assert overdue.overdue(late).exists()
    place.submit("L05")
    assert not overdue.overdue(late).exists()


def test_a_duty_that_needs_two_gatherings_is_done_with_the_second(place):
    Duty.objects.filter(organization=place.id, institution="L05").update(needed=2)
    place.approved("L05")
    assert not owed(place, date(2018, 5, 17)).done
    place.submit("L05", title="再学习一次")
    assert owed(place, date(2018, 5, 17)).done


def test_an_office_answers_with_its_light_for_what_it_lets_wait_longer_than_a_week(place):
    for number in range(3):
        place.submit("L05", title=f"第{number}次")
    office = place.street.organization_id
    week = DAY + timedelta(days=7)
    later = DAY + timedelta(days=8)
    assert calculate_lights(["/"], week)[office].light is Light.GREEN
    line = calculate_lights(["/"], later)[office]
    assert (line.light, line.unfinished, line.reviews) == (Light.YELLOW, 3, 3)
    assert calculate_lights_of([office, place.id], later)[office] == line
    assert calculate_light(find_current_duties(office, later), later, reviews=3) == line
    assert office not in calculate_lights([place.place.path], later)


def test_lights_take_as_many_queries_however_much_waits(place, django_assert_num_queries):
    for number in range(3):
        place.submit("L05", title=f"第{number}次")
        people(stand(f"N{number}", under=place.street), 3)
        with django_assert_num_queries(2):
            calculate_lights(["/"], DAY + timedelta(days=9))
