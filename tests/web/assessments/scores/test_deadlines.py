"""What is submitted in time counts, and slow reviewing costs the office instead of the branch.

The recording deadline of April's theme days is 31 May, and that of its other duties is 4 June.
"""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.urls import reverse

from taizhang.domain.assessments import facts
from taizhang.domain.assessments.actions.assessments import close_period, publish_results, publish_second_preview
from taizhang.domain.assessments.calculation import facts_of_result, recalculate_results, stored_results
from taizhang.domain.assessments.models import Stage
from taizhang.domain.duties.models import Duty, Explanation, Waiver
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.ids import uuid7
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring.scheme import COMMITTEE_KINDS
from tests.domain.assessments.quarter import result
from tests.support.scenarios.district import actor, browser_of, gathering

pytestmark = pytest.mark.slow
APRIL = Period.parse("2018-M04")
MAY = Period.parse("2018-M05")


def in_may(day):
    """Count the days on into June: the 35th is 4 June."""
    return datetime(2018, 5, 1, 2, tzinfo=UTC) + timedelta(days=day - 1)


def close(cast, day=2):
    return close_period(office=cast.district, period=APRIL, by=actor(cast.district_officer, in_may(day)))


def record(cast, day):
    return gathering(cast, "L02", held_on=date(2018, 4, 20), at=in_may(day))


def approve(cast, activity, day):
    approve_records(submission_ids=[activity.submission_id], by=actor(cast.street_officer, in_may(day)))


def take(step, cast, assessment, day):
    return step(assessment=assessment, by=actor(cast.district_officer, in_may(day)))


def read_fact(assessment, organization, measure):
    return facts_of_result(result(assessment, organization)).read(measure, APRIL)


@pytest.mark.parametrize(("closed", "recorded", "met"), [(2, 35, 1), (2, 36, 0), (38, 37, 1)])
def test_a_record_counts_if_it_came_by_its_deadline_or_before_the_closing(schemed, closed, recorded, met):
    activity = record(schemed, recorded)
    assessment = close(schemed, closed)
    approve(schemed, activity, 50)
    take(publish_second_preview, schemed, assessment, 51)
    assert read_fact(assessment, schemed.first, "duty:L02") == Measure(met, 1)
    assert read_fact(assessment, schemed.street, "duties_below").numerator == met
    assert take(publish_results, schemed, assessment, 52).revision == 1 + met
    assert recalculate_results(assessment) == stored_results(assessment)


def test_a_late_record_does_not_slip_in_beside_a_timely_one(schemed):
    assessment = close(schemed)
    approve(schemed, record(schemed, 4), 50)
    approve(schemed, gathering(schemed, "L05", held_on=date(2018, 4, 16), at=in_may(32)), 50)
    take(publish_second_preview, schemed, assessment, 51)
    assert Duty.objects.in_period(APRIL).met().count() == 2
    assert read_fact(assessment, schemed.first, "duty:*").numerator == 1


@pytest.mark.parametrize(("explained", "owed"), [(35, 0), (36, 1)])
def test_a_waiver_counts_if_it_was_requested_by_the_recording_deadline(schemed, explained, owed):
    assessment = close(schemed)
    duty = Duty.objects.in_period(APRIL).get(organization=schemed.first, institution="L02")
    Explanation.objects.create(duty=duty, words="支委外出", at=in_may(explained), answered_at=in_may(50))
    Waiver.objects.create(duty=duty, because="情况属实", at=in_may(50))
    take(publish_second_preview, schemed, assessment, 51)
    assert read_fact(assessment, schemed.first, "duty:L02") == Measure(0, owed)
    assert read_fact(assessment, schemed.first, "duty:L05") == Measure(0, 1)


def test_the_closing_page_names_what_can_still_be_recorded_and_what_awaits_review(schemed, settings):
    record(schemed, 4)
    office = browser_of(schemed.district_officer)
    address = reverse("scores:mine", query={"period": str(APRIL)})
    unrecorded = Duty.objects.in_period(APRIL).filter(due_on=APRIL.last, claims=None)
    settings.TODAY = date(2018, 6, 4)
    assert f">{len(unrecorded)}项任务尚未登记，仍在登记期限内，最晚至2018年6月4日" in office.get(address).text
    listed = office.get("/api/v1/duties", {"period": str(APRIL), "state": "recordable"}).json()["items"]
    assert {row["id"] for row in listed} == {str(duty.pk) for duty in unrecorded}
    settings.TODAY = date(2018, 6, 5)
    page = office.get(address).text
    assert "仍在登记期限内" not in page
    assert ">1项任务已登记，待审核" in page


@pytest.mark.parametrize("reviews_first", [True, False])
def test_publishing_stops_at_unreviewed_records_and_takes_them_in_once_approved(schemed, reviews_first):
    assessment = close(schemed)
    activity = record(schemed, 4)
    take(publish_second_preview, schemed, assessment, 21)
    office = browser_of(schemed.district_officer)
    address = f"/scores/assessments/{assessment.pk}/"
    assert "publication/" not in office.get(address).text
    assert office.post(f"{address}publication/").status_code == 422
    if reviews_first:
        approve(schemed, activity, 25)
        assert "汇金" in office.get(f"{address}?confirm=1").text.partition("随之变化")[2]
    office.post(f"{address}publication/", {} if reviews_first else {"unreviewed": "on"})
    assert read_fact(assessment, schemed.first, "duty:L02") == Measure(int(reviews_first), 1)
    assert assessment.stage == Stage.PUBLISHED
    assert "locking/" not in office.get(address).text
    assert "locking/" in office.get(f"{address}?confirm=1").text


@pytest.mark.parametrize(
    ("approved", "today", "expected"), [(11, 20, (1, 1)), (12, 20, (0, 1)), (20, 11, (0, 0)), (20, 12, (0, 1))]
)
def test_an_office_has_seven_days_for_a_review(schemed, approved, today, expected):
    approve(schemed, record(schemed, 4), approved)
    table = facts.load("/", 2018, date(2018, 5, today), measures=["reviewing"])
    assert table.facts(table.places[schemed.street.pk]).read("reviewing", MAY) == Measure(*expected)
    assert table.facts(table.places[schemed.community.pk]).read("reviewing", MAY) == Measure(0, 0)


def test_a_committee_that_is_loaded_alone_has_the_duties_of_its_branches(schemed):
    approve(schemed, record(schemed, 4), 5)
    owed = Duty.objects.in_period(APRIL).filter(organization__in=[schemed.first, schemed.second]).count()
    table = facts.load_only([schemed.community.pk], 2018, MAY.last, measures=["duties_below"])
    assert table.facts(0).read("duties_below", APRIL) == Measure(1, owed)


@pytest.mark.parametrize(("day", "remedy"), [(35, ""), (36, "到得分页提出"), (55, "请联系考核单位更正")])
def test_the_form_says_when_a_record_no_longer_counts(schemed, settings, day, remedy):
    close(schemed, 33)
    settings.TODAY = in_may(day).date()
    typed = {"id": uuid7(), "organization": "HJ1", "institutions": "L02", "held_on": "2018-04-20", "title": "支委会"}
    page = browser_of(schemed.secretary).post(reverse("records:preview"), typed).text
    assert ("不再计入2018年4月考核" in page) is bool(remedy)
    assert remedy in page


@pytest.mark.parametrize(("owed", "grade"), [(["L02"], ""), (["L02", "L05"], "poor")])
def test_a_month_of_one_duty_has_a_score_but_no_grade(schemed, owed, grade):
    Duty.objects.in_period(APRIL).filter(organization=schemed.first).exclude(institution__in=owed).delete()
    assessment = close(schemed)
    own = result(assessment, schemed.first)
    assert (own.units, own.grade) == (0, grade)
    assert result(assessment, schemed.second).group_size == len(owed)
    page = browser_of(schemed.secretary).get("/scores/HJ1/2018-M04/").text
    assert ("计分任务不足2项" in page) is (not grade)


def test_a_score_names_the_duties_that_await_review_until_they_are_approved(schemed):
    activity = record(schemed, 1)
    secretary = browser_of(schemed.secretary)
    note = ">1项到期任务已登记、待审核"
    assert ">待审核1项" in secretary.get("/scores/").text
    assert note in browser_of(schemed.street_officer).get("/scores/?view=below").text
    assert ">待审核1项" not in browser_of(schemed.other_secretary).get("/scores/").text
    close(schemed)
    assert note in secretary.get("/scores/HJ1/2018-M04/").text
    approve(schemed, activity, 3)
    assert ">待审核1项" not in secretary.get("/scores/").text


def test_every_kind_but_the_branches_is_judged_as_a_committee():
    assert set(Kind.values) - set(COMMITTEE_KINDS) == {Kind.BRANCH, Kind.JOINT_BRANCH, Kind.TEMPORARY_BRANCH}
