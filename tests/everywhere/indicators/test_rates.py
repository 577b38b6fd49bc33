"""Rates that would mean “too early” or “almost no data” are withheld or explained."""

from datetime import date, time

import pytest

from taizhang.domain.orgs.actions.organizations import update_description
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.names import placement
from taizhang.kernel.periods import Period
from tests.everywhere.indicators.laws.rates import check_rates
from tests.modules.dues.steps import BY, assess
from tests.modules.indicator_steps import NO_DATA, TODAY, read
from tests.support.factories import orgs
from tests.support.scenarios.district import gathering

pytestmark = pytest.mark.slow


def check(organization, period="2018", today=TODAY):
    return check_rates(placement(organization, today), Period.parse(period), today)


def list_texts(number):
    return [note.text for note in number.notes]


def test_a_yearly_target_in_may_is_progress_against_the_elapsed_time(town):
    gathering(town, "L05", starts_at=time(10), ends_at=time(12))
    numbers = check(town.first)
    assert numbers["study.rate"].text == NO_DATA
    [note] = list_texts(numbers["study.rate"])
    assert "10月" in note
    assert numbers["study.progress"].text == "5.0%"  # 18 of 360 hours
    [note] = list_texts(numbers["study.progress"])
    assert "41.4%" in note  # of the year has elapsed
    assert "67.0%" in "".join(list_texts(check(town.street, "2018-Q2")["tours.coverage"]))


def test_a_target_is_judged_without_a_note_once_its_year_is_over(town):
    numbers = check(town.first, today=date(2019, 1, 10))
    assert (numbers["study.rate"].text, list_texts(numbers["study.rate"])) == ("0.0%", [])


def test_an_office_has_no_rate_while_hardly_any_of_its_branches_has_the_data(town):
    assess(orgs.person(town.first), on=date(2018, 1, 5))
    update_description(organization=town.first, facts={"elected_on": date(2018, 3, 1)}, by=BY)
    orgs.branch(town.street)  # The district had four branches.
    assert check(town.district)["dues.rate"].text == "0.0%"  # one of five
    orgs.branch(town.street)
    numbers = check(town.district)
    for code in ("dues.rate", "elections.rate"):
        assert numbers[code].value is None
        assert "五分之一" in str(numbers[code].gap)
    assert read("dues.due", town.district).text == "200.00"
    assert [check(town.first)[code].text for code in ("dues.rate", "elections.rate")] == ["0.0%", "100.0%"]


def test_a_detail_that_hardly_anybody_has_gives_a_count_but_no_share(town):
    Person.objects.update(sex=0)
    Person.objects.filter(account=town.member).update(sex=2)
    assert check(town.first)["members+female+share"].text == NO_DATA
    assert read("members+female", town.first).value == 1
    Person.objects.filter(account=town.secretary).update(sex=1)
    assert check(town.first)["members+female+share"].text == "11.1%"
