"""The indicators of elections follow confirmations, and agree with the list of terms."""

from datetime import date, timedelta
from functools import partial

import lxml.html
import pytest

from taizhang.domain.orgs.actions.organizations import update_description
from taizhang.domain.orgs.models import Organization
from taizhang.modules.elections.actions.confirmation import confirm_election
from taizhang.modules.elections.models import Election
from tests.modules import indicator_steps
from tests.modules.dues.steps import BY, acting_on
from tests.modules.elections import stages
from tests.modules.indicator_steps import NO_DATA, lock, read
from tests.support.scenarios.district import actor, browser_of

pytestmark = [pytest.mark.usefixtures("db", "demo_day"), pytest.mark.slow]
JULY = date(2018, 7, 5)
count = partial(indicator_steps.count, "elections", "held due pending overdue soon rate unknown")


def test_an_election_counts_from_its_day_once_it_is_confirmed():
    scene = stages.submitted()
    assert count(scene.town.street) == ["0", "2", "2", "0", "2", NO_DATA, "3"]
    scene.held.do(confirm_election, by=scene.officer())
    assert count(scene.town.street, "2018", JULY) == ["1", "2", "1", "1", "1", "50.0%", "3"]
    assert count(scene.town.street, "2018-Q1") == ["0", "0", "0", "0", "2", NO_DATA, "3"]


def test_an_unknown_term_is_not_zero_and_an_entered_election_counts():
    town = stages.submitted().town
    assert count(town.joint) == [*[NO_DATA] * 6, "1"]
    update_description(organization=town.joint, facts={"elected_on": date(2018, 3, 1)}, by=BY)
    assert count(town.joint) == ["1", "1", "0", "0", "0", "100.0%", "0"]


def test_a_confirmation_an_hour_after_the_lock_leaves_the_quarter_as_it_was():
    scene = stages.submitted()
    lock("2018-Q2", JULY)
    scene.held.do(confirm_election, by=actor(scene.town.street_officer, acting_on(JULY).at + timedelta(hours=1)))
    assert count(scene.town.street, "2018-Q2", JULY) == ["0", "2", "2", "2", "2", "0.0%", "3"]
    assert count(scene.town.street, "2018", JULY)[0] == "1"


def test_the_list_of_terms_has_the_same_organisations():
    town = stages.submitted().town
    update_description(organization=town.joint, facts={"elected_on": date(2014, 3, 1)}, by=BY)
    assert count(town.street)[3:5] == ["1", "3"]
    office = browser_of(town.street_officer)
    for state, number in (("overdue", 1), ("due", 3)):
        page = lxml.html.fromstring(office.get("/elections/", {"state": state}).text)
        assert len(page.xpath("//main//tbody/tr")) == number


def test_an_election_that_is_confirmed_later_changes_no_earlier_number_of_any_branch():
    scene = stages.confirmed()
    town = scene.town
    Election.objects.create(organization=town.second, held_on=date(2018, 4, 10), seats=3, cancelled_on=date(2018, 4, 9))
    scene.other.call_roll().count().assign().submit().do(confirm_election, by=acting_on(JULY))
    assert [read("elections.held", branch).text for branch in (town.first, town.second)] == ["1", "0"]


def test_a_corrected_day_takes_the_place_of_the_day_of_the_confirmed_election():
    town = stages.confirmed().town
    Organization.objects.filter(pk=town.first.pk).update(elected_on=date(2018, 4, 20))
    assert read("elections.held", town.first, "2018-M05").text == "0"


def test_the_last_election_is_not_known_before_the_earliest_recorded_one():
    town = stages.confirmed().town
    assert [read("elections.unknown", town.first, year).text for year in ("2014", "2015")] == ["1", "0"]
