"""When all branches record, the daily pages use prepared statements and overviews are not counted each time."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.core.cache import caches
from django.utils import timezone

from taizhang.core import cache, cache_states
from taizhang.core.cache import SUBTREE, cached, count_overview
from taizhang.core.statements import execution
from taizhang.domain.access import policy
from taizhang.domain.orgs.actions.placements import move_organization
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.models import Activity
from taizhang.domain.registers.actions.steps.steps import return_step
from taizhang.web.ui import clock
from tests.domain.registers.helpers import send
from tests.domain.registers.offices import acting, standing
from tests.support.factories.audit import act
from tests.support.plugins.statements import write_prepared_call
from tests.support.response_texts import BADGE
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.web.cached_counts_helpers import ANEW

pytestmark = pytest.mark.slow
NOTE = re.compile(r"统计于\d\d:\d\d:\d\d")
OVERVIEW_AGE = cache.OVERVIEW_AGE
counted = []


@cached(SUBTREE)
def count_records(path):
    counted.append(path)
    return Activity.objects.filter(organization__placements__path__startswith=path).count()


@cached(SUBTREE)
def double_records(path):
    return 2 * count_records(path)


def path_of(organization):
    return Placement.objects.get(organization=organization).path


@pytest.fixture(autouse=True)
def real_overviews(cached_pages, monkeypatch):
    monkeypatch.setattr(cache, "OVERVIEW_AGE", OVERVIEW_AGE)
    counted.clear()


@pytest.fixture
def overview(town):
    """Return what the street's overview counts for its officer, when it has just missed the second of two records."""

    def count(function=count_records):
        with count_overview(town.street_officer.person_id) as shown:
            return function(path_of(town.street)), shown.counted_at is not None

    assert count() == (0, False)
    gathering(town)
    assert count() == (1, False)  # A single record on a quiet day shows at once.
    gathering(town)
    assert count() == (1, True)
    return count


def test_the_daily_pages_are_the_same_with_ordinary_querysets(town, monkeypatch):
    approved = gathering(town)
    gathering(town, "L09")
    gathering(town, of=town.second, by=town.other_secretary)
    approve_records(submission_ids=[approved.submission_id], by=actor(town.street_officer))
    secretary = browser_of(town.secretary)
    visits = [(secretary, "/"), (secretary, "/ledger/?view=duties"), (browser_of(town.street_officer), "/inbox/")]

    def read():
        caches["counts"].clear()
        return [ANEW.sub("", BADGE.sub("", browser.get(address, follow=True).text)) for browser, address in visits]

    unprepared = []
    monkeypatch.setattr(
        execution, "write_prepared_call", lambda steps: write_prepared_call(steps) or unprepared.append(steps[0])
    )
    prepared = read()
    assert unprepared == []

    monkeypatch.setattr(execution, "write_prepared_call", lambda _steps: None)
    assert read() == prepared


def test_a_record_and_its_approval_outdate_only_the_counts_at_and_above_its_branch(town):
    paths = [path_of(one) for one in (town.district, town.street, town.first, town.second, town.unit)]
    assert list(map(count_records, paths)) == [0, 0, 0, 0, 0]
    counted.clear()
    approve_records(submission_ids=[gathering(town).submission_id], by=actor(town.street_officer))
    assert list(map(count_records, paths)) == [1, 1, 1, 0, 0]
    assert counted == paths[:3]

    # Any other action outdates every subtree.
    act()
    count_records(paths[-1])
    assert counted == [*paths[:3], paths[-1]]


def test_a_record_outdates_the_counts_of_the_office_that_its_branch_has_left(town):
    today = clock.today()
    move_organization(
        organization=town.first, under=town.unit, on=today, because="调整", by=actor(town.district_officer)
    )
    paths = [path_of(one) for one in (town.street, town.unit, town.second)]
    before = list(map(cache_states.read_subtree_state, paths))
    gathering(town)
    after = list(map(cache_states.read_subtree_state, paths))
    assert [old != new for old, new in zip(before, after, strict=True)] == [True, True, False]


def test_the_search_for_the_last_change_of_a_subtree_is_bounded(town, monkeypatch):
    monkeypatch.setattr(cache_states, "SEARCHED_ENTRIES", 2)
    before = cache_states.read_subtree_state(path_of(town.unit))
    gathering(town)
    assert cache_states.read_subtree_state(path_of(town.unit)) != before


def test_an_overview_is_at_most_thirty_seconds_old(overview):
    with time_machine.travel(timezone.now() + timedelta(seconds=30)):
        assert overview() == (2, False)


def test_an_overview_includes_the_last_action_of_its_reader(town, overview):
    approve_records(submission_ids=[Activity.objects.first().submission_id], by=actor(town.street_officer))
    assert overview() == (2, False)


def test_an_overview_follows_any_action_but_a_record_at_once(overview):
    act()
    assert overview() == (2, False)


def test_other_pages_get_no_older_count(town, overview):
    assert count_records(path_of(town.street)) == 2


def test_no_new_count_rests_on_an_older_one(overview):
    assert overview(double_records) == (4, False)


@pytest.mark.parametrize(
    ("address", "headers"), [("/organizations/", {}), ("/wall/?part=subjects", {"HX-Request": "true"})]
)
def test_a_page_or_a_part_with_older_counts_shows_their_time(town, address, headers):
    browser = browser_of(town.district_officer)
    notes = []
    for _visit in range(3):
        notes.append(len(NOTE.findall(browser.get(address, headers=headers).text)))
        gathering(town)
    assert notes == [0, 0, 1]


def test_the_badge_follows_a_step_of_another_branch_that_a_colleague_returns(town):
    letter = send(town, branch=town.second.code)
    browser = browser_of(town.other_secretary)
    browser.post("/notices/reading/")  # An unopened notice would outdate the badge by itself.
    waiting = int(browser.get("/inbox/?badge").text)
    gathering(town)  # A record of another branch leaves the badge cached.
    assert "/inbox/?badge" not in browser.get("/ledger/?view=records").text
    return_step(step=standing(letter, "received"), because="本人未来报到", by=acting(town.district_officer))
    assert "/inbox/?badge" in browser.get("/ledger/?view=records").text
    assert int(browser.get("/inbox/?badge").text) == waiting - 1


def test_the_query_of_the_account_brings_the_state_of_its_subtree(town):
    path = path_of(town.first)
    policy.find_account(town.secretary.pk, clock.today())
    for of, by in ((town.first, town.recorder), (town.second, town.other_secretary)):
        gathering(town, of=of, by=by)
        states = policy.find_account(town.secretary.pk, clock.today()).cache_states
        assert states[path] == cache_states.read_subtree_state(path)
    assert states[path] != states[cache.ALL_FACTS]
