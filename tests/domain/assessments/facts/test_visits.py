"""What visits came to is the mark of visits, unless somebody typed one for the period."""

from datetime import UTC, date, datetime

import pytest

from taizhang.domain.assessments import facts
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period
from tests.support.factories import assessments, inspections, orgs

pytestmark = pytest.mark.django_db

YEAR, Q1, Q2, MAY, JUNE = (Period.parse(code) for code in ("2018", "2018-Q1", "2018-Q2", "2018-M05", "2018-M06"))
LATER = date(2018, 7, 31)
AT = datetime(2018, 6, 20, 2, tzinfo=UTC)


@pytest.fixture
def branch():
    return orgs.branch()


@pytest.fixture
def plan(branch):
    return inspections.plan()


def read(branch, period, on=LATER):
    return facts.load_only([branch.pk], 2018, on, measures=["mark:visit"]).facts(0).read("mark:visit", period)


def concluded(plan, branch, day, earned, possible=10000):
    return inspections.conclusion(inspections.visit(branch, day, plan), earned, possible)


def test_visits_held_in_a_period_are_added_in_whole_points(branch, plan):
    assert read(branch, Q2) is None
    concluded(plan, branch, date(2018, 6, 12), 8800, 9600)
    concluded(inspections.plan(year=2019), branch, date(2019, 6, 12), 5000)
    assert read(branch, JUNE) == read(branch, Q2) == read(branch, YEAR) == Measure(88, 96)
    assert read(branch, Q1) is None and read(branch, MAY) is None


def test_halves_of_a_point_are_counted_as_halves_for_the_whole_year(branch, plan):
    concluded(plan, branch, date(2018, 6, 12), 8850)
    concluded(plan, branch, date(2018, 9, 12), 9000)
    assert read(branch, Q2) == Measure(177, 200)
    assert read(branch, YEAR) == Measure(357, 400)


def test_a_typed_mark_goes_before_what_visits_of_its_period_came_to(branch, plan):
    concluded(plan, branch, date(2018, 6, 12), 8800)
    concluded(plan, branch, date(2018, 9, 12), 7000)
    assessments.mark(branch, at=AT, period="2018-Q2", numerator=95)
    assert read(branch, Q2) == Measure(95, 100)
    assert read(branch, Period.parse("2018-Q3")) == Measure(70, 100)
    assert read(branch, YEAR) == Measure(165, 200)
    assessments.mark(branch, at=AT, period="2018", numerator=60)
    assert read(branch, YEAR) == Measure(60, 100)
    assert read(branch, Q2) == Measure(95, 100)


def test_a_visit_counts_from_the_day_on_which_it_was_concluded_and_only_when_something_was_looked_at(branch, plan):
    concluded(plan, branch, date(2018, 6, 12), 0, 0)
    assert read(branch, Q2) is None
    found = concluded(plan, branch, date(2018, 9, 12), 9000)
    concluded_on = found.concluded_at.date()
    assert read(branch, Period.parse("2018-Q3"), concluded_on) == Measure(90, 100)
    assert read(branch, Period.parse("2018-Q3"), date(concluded_on.year, 1, 1)) is None
