"""Completion: so many of so many, the same however it is grouped, and each number opens its rows."""

from datetime import UTC, date, datetime

import pytest

from taizhang.domain.duties import measures
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.indicators.due_so_far import count_due_so_far
from taizhang.domain.duties.models import Duty
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.measures import Measure
from taizhang.kernel.period_kind import Kind as PeriodKind
from taizhang.kernel.periods import Period
from tests.domain.duties.counting import completion, completions
from tests.support.factories.duties import MAY, actor, claimed, decision_duty, fulfil, pack, people, stand
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
END_OF_MAY = date(2018, 5, 31)
YEAR = Period.of_year(2018)


@pytest.fixture
@built_once
def tree(db):
    """A street with a community and three branches; January to May issued; the first branch did everything in May."""
    pack()
    district = stand("D", Kind.DISTRICT)
    street = stand("S", Kind.STREET, district)
    community = stand("C", Kind.COMMUNITY, street)
    first = stand("B1", under=community)
    second = stand("B2", under=community, category=Category.OFFICE)
    third = stand("B3", under=street)
    for branch in (first, second, third):
        people(branch, 5)
    for month in YEAR.split(PeriodKind.MONTH)[:5]:
        issue_duties(period=month, on=month.first, by=actor())
    meet(first, date(2018, 5, 16), "L05", "2018-M05")
    meet(first, date(2018, 5, 30), "L14", "2018-M05")
    meet(second, date(2018, 6, 11), "L14", "2018-M05")
    return {"district": district, "street": street, "community": community, "B1": first, "B2": second, "B3": third}


def meet(place, held_on: date, institution: str, occurrence: str) -> None:
    duty = Duty.objects.get(organization=place.organization, institution=institution, occurrence=occurrence)
    at = datetime(held_on.year, held_on.month, held_on.day, 10, tzinfo=UTC)
    fulfil(claims=[claimed(duty, held_on=held_on, at=at)], by=actor())


def test_the_whole_of_a_month(tree):
    assert completion("/d/", MAY, on=END_OF_MAY) == {"": Measure(2, 6)}
    assert completion("/d/", MAY, on=date(2018, 6, 11)) == {"": Measure(3, 6)}


def test_nothing_owed_is_not_nought(tree):
    assert completion("/x/", MAY, on=END_OF_MAY)[""].rate is None


def test_by_institution(tree):
    assert completion("/d/", MAY, on=END_OF_MAY, by="institution") == {
        "L05": Measure(1, 3),
        "L14": Measure(1, 3),
    }


def test_by_child_goes_down_one_step_at_a_time(tree):
    def below(path: str) -> dict[str, Measure]:
        return completion(path, MAY, on=END_OF_MAY, by="child")

    assert below("/d/") == {"/d/s/": Measure(2, 6)}
    assert below("/d/s/") == {"/d/s/b3/": Measure(0, 2), "/d/s/c/": Measure(2, 4)}
    assert below("/d/s/c/") == {"/d/s/c/b1/": Measure(2, 2), "/d/s/c/b2/": Measure(0, 2)}
    assert below("/d/s/c/b1/") == {"/d/s/c/b1/": Measure(2, 2)}


def test_by_category_and_organisation(tree):
    assert completion("/d/", MAY, on=END_OF_MAY, by="category") == {"A": Measure(2, 4), "C": Measure(0, 2)}
    by_organization = completion("/d/", MAY, on=END_OF_MAY, by="organization")
    assert by_organization[str(tree["B1"].organization_id)] == Measure(2, 2)


def test_by_month(tree):
    by_month = completion("/d/s/c/b1/", YEAR, on=END_OF_MAY, by="month", due_so_far=True)
    assert by_month["2018-M05"] == Measure(2, 2)
    assert by_month["2018-M03"] == Measure(0, 5)  # the quarter's three beside the month's two


def test_the_running_month_counts_whole_from_its_first_day():
    assert measures.find_last_counted_day(YEAR, date(2018, 5, 1)) == END_OF_MAY


@pytest.mark.parametrize("by", ["", "institution", "child", "month"])
@pytest.mark.parametrize("period", [MAY, YEAR, Period.parse("2018-W22")])
def test_the_measures_of_the_api_equal_a_count_of_the_rows(tree, period, by):
    on = date(2018, 5, 16)
    counted = count_due_so_far(Viewer(None, on, on), Placement.objects.get(path="/d/s/c/"), period, by)
    assert all(line.met == line.on_time + line.made_up + line.entered_late for line in counted.values())
    assert {key: (line.owed, line.met) for key, line in counted.items()} == {
        key: (each.met.denominator, each.met.numerator)
        for key, each in completions("/d/s/c/", period, on=on, by=by, due_so_far=True).items()
    }


def test_groups_add_up_to_the_whole(tree):
    whole = completion("/d/", YEAR, on=END_OF_MAY)[""]
    for by in ("institution", "child", "category", "organization", "month"):
        assert sum(completion("/d/", YEAR, on=END_OF_MAY, by=by).values(), Measure(0, 0)) == whole


def test_a_running_period_is_judged_by_what_is_due(tree):
    assert completion("/d/", MAY, on=date(2018, 5, 16), due_so_far=True) == {"": Measure(1, 3)}
    assert completion("/d/", MAY, on=date(2018, 5, 30), due_so_far=True) == {"": Measure(2, 4)}


def test_in_time_is_within_the_days_of_grace(tree):
    found = completions("/d/", MAY, on=date(2018, 6, 30), by="institution")
    assert (found["L14"].met, found["L14"].on_time) == (Measure(2, 3), Measure(1, 3))  # held a day after the grace


def test_a_waived_duty_leaves_the_denominator(tree):
    duty = Duty.objects.get(organization=tree["B3"].organization, institution="L05", occurrence="2018-M05")
    waive_duty(duty=duty, because="抢险", by=actor())
    assert completion("/d/", MAY, on=END_OF_MAY) == {"": Measure(2, 5)}


def test_a_decision_is_no_institution(tree):
    decision_duty(tree["B1"], due_on=date(2018, 5, 25))
    assert completion("/d/", MAY, on=END_OF_MAY) == {"": Measure(2, 6)}


def test_every_number_opens_its_rows(tree):
    for by in ("institution", "organization"):
        for key, measure in completion("/d/", MAY, on=END_OF_MAY, by=by).items():
            opened = measures.find_counted_duties("/d/", MAY, on=END_OF_MAY).filter(**{by: key})
            assert Measure(opened.met(END_OF_MAY).count(), opened.count()) == measure


def test_each_measure_is_one_query(tree, django_assert_num_queries):
    for by in ("", "institution", "child", "category", "organization", "month"):
        with django_assert_num_queries(1):
            completions("/d/", YEAR, on=END_OF_MAY, by=by)


def test_the_figures_of_the_default_pack(db):
    assert measures.life_institutions(END_OF_MAY) == 0
    pack()
    assert measures.life_institutions(END_OF_MAY) == 19
    assert measures.standards_categories(END_OF_MAY) == 4
    assert measures.programme_projects(END_OF_MAY) == 6
    assert measures.programme_mechanisms(END_OF_MAY) == 3
    assert measures.life_institutions(date(2017, 12, 31)) == 0
