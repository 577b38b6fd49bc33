"""Where three offices inspect side by side, each user finds and changes only what concerns them."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse

from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.inspections.draws.sampling import DrawRequest
from taizhang.domain.inspections.models import Conclusion, ObservationTour, Picture, Visit
from taizhang.web.inspections import lookups
from taizhang.web.inspections.lists import VisitFilter
from taizhang.web.inspections.rounds import lookups as round_lookups
from taizhang.web.inspections.views.inspectors import find_staff
from taizhang.web.inspections.views.visits import find_pictures
from tests.domain.refusals import refused
from tests.support.factories import access, inspections, orgs
from tests.support.factories.orgs import DAY, NOW
from tests.support.scenarios.district import browser_of, gathering
from tests.support.snapshots import built_once
from tests.web.inspections.helpers import list_links, open_page, read_last_cells, request_of

pytestmark = pytest.mark.slow


@pytest.fixture
@built_once
def year(town):
    """The district, the street and the unit each have a plan with a round, and visits in it.

    The district visits the second branch today, and the joint branch without notice. The street visits the first
    branch and the community, and the unit its own branch.
    """
    district_round, street_round, unit_round = (
        inspections.round(inspections.plan(office), first_on=DAY) for office in (town.district, town.street, town.unit)
    )
    secret_round = inspections.round(district_round.plan, "unannounced")
    return SimpleNamespace(
        district_plan=district_round.plan,
        street_plan=street_round.plan,
        unit_plan=unit_round.plan,
        district_round=district_round,
        secret_round=secret_round,
        street_round=street_round,
        unit_round=unit_round,
        to_second=inspections.visit(town.second, DAY, round=district_round),
        secret=inspections.visit(town.joint, round=secret_round),
        to_first=inspections.visit(town.first, DAY, round=street_round),
        to_community=inspections.visit(town.community, round=street_round),
        to_unit_branch=inspections.visit(town.unit_branch, round=unit_round),
    )


def test_a_user_finds_the_plans_rounds_and_visits_that_concern_organisations_within_reach(town, year):
    branch, street = request_of(town.secretary), request_of(town.street_officer)
    assert set(lookups.find_visible_visits(branch)) == {year.to_first}
    assert set(lookups.find_visible_plans(branch)) == {year.street_plan}
    assert set(lookups.find_visible_rounds(branch)) == {year.street_round}

    assert set(lookups.find_visible_visits(street)) == {year.to_first, year.to_community, year.to_second}
    assert set(lookups.find_visible_plans(street)) == {year.street_plan, year.district_plan}
    assert set(lookups.find_visible_rounds(street)) == {year.street_round, year.district_round}
    assert [round_lookups.find_round(street, each.pk) for each in (year.street_round, year.district_round)] == [
        year.street_round,
        year.district_round,
    ]


def test_an_office_changes_only_its_own_rounds_and_visits(town, year):
    street = request_of(town.street_officer)
    assert [lookups.find_visit(street, visit.pk).is_own for visit in (year.to_first, year.to_second)] == [True, False]
    assert [round_lookups.may_plan(street, each) for each in (year.street_round, year.district_round)] == [True, False]
    for find in (lookups.find_own_visit, lookups.find_reportable_visit):
        assert find(street, year.to_community.pk) == year.to_community
        with refused("inspections.visit.unknown"):
            find(street, year.to_second.pk)
    with refused("rounds.round.unknown"):
        round_lookups.find_own_round(street, year.district_round.pk)

    for plan, is_own in ((year.street_plan, True), (year.district_plan, False)):
        page = open_page(town.street_officer, reverse("inspections:plan", args=[plan.pk]))
        assert (reverse("inspections:arranging", args=[plan.pk]) in list_links(page)) is is_own


def test_an_inspector_fills_in_the_checklist_of_the_assigned_visit_only(town, year):
    inspections.assignment(year.to_second, town.secretary.person)
    inspections.assignment(year.to_first, town.other_secretary.person)
    inspector = request_of(town.secretary)
    assert lookups.find_assigned_visit(inspector, year.to_second.pk) == year.to_second
    with refused("inspections.visit.unknown"):
        lookups.find_assigned_visit(inspector, year.to_first.pk)


def test_the_lists_of_plans_and_rounds_count_the_visits_of_each_and_are_searched(town, year):
    plans = [reverse("inspections:plan", args=[plan.pk]) for plan in (year.street_plan, year.district_plan)]
    assert read_last_cells(open_page(town.street_officer, "/visits/plans/")) == dict(zip(plans, "21", strict=True))
    assert list(read_last_cells(open_page(town.street_officer, "/visits/plans/?q=五里堡"))) == plans[:1]
    rounds = [reverse("rounds:round", args=[each.pk]) for each in (year.street_round, year.district_round)]
    assert read_last_cells(open_page(town.street_officer, "/visits/rounds/")) == dict(zip(rounds, "21", strict=True))
    assert [VisitFilter(year=number).apply(Visit.objects.all()).count() for number in (2018, 2019)] == [5, 0]


def test_an_office_is_offered_the_organisations_below_it_and_the_staff_who_are_not_on_its_own_list(town, year):
    page = open_page(town.street_officer, reverse("inspections:arranging", args=[year.street_plan.pk]))
    below = (town.community, town.first, town.second, town.joint)
    assert set(page.xpath(".//input[@name='organization']/@value")) == {organization.code for organization in below}

    officer = town.street_officer.person
    inspections.inspector(town.district, officer)
    assert find_staff(town.street.pk, DAY) == [officer]
    inspections.inspector(town.street, officer)
    assert find_staff(town.street.pk, DAY) == []


def test_the_draws_of_each_round_are_numbered_and_opened_by_themselves(town, year):
    one = DrawRequest({"A": 1}, each=0)
    autumn = inspections.round(year.district_plan, "random", first_on=date(2018, 10, 8), last_on=date(2018, 10, 31))
    winter = inspections.round(year.street_plan, "random", first_on=date(2018, 12, 3), last_on=date(2018, 12, 28))
    replaced, again = inspections.draw(autumn, one), inspections.draw(autumn, one, because="骰子没有掷成")
    only = inspections.draw(winter, one)
    district = request_of(town.district_officer)
    found = [round_lookups.find_draw(district, draw.pk) for draw in (replaced, again, only)]
    assert [(draw.number, draw.latest) for draw in found] == [(1, 2), (2, 2), (1, 1)]
    assert [round_lookups.find_own_round(district, each.pk).drawn for each in (autumn, year.secret_round)] == [
        True,
        False,
    ]


def test_a_tour_is_seen_by_its_host_and_its_stops_from_the_day_it_was_planned(town):
    through_joint = inspections.observation_tour(town.joint)
    inspections.observation_tour(town.community, on=DAY)
    at_joint = access.account(orgs.person(town.joint))
    access.grant(at_joint, Role.SECRETARY, town.joint, Reach.OWN)
    assert list(lookups.find_visible_tours(request_of(at_joint))) == [through_joint]
    assert lookups.find_visible_tours(request_of(town.street_officer)).count() == 2
    ObservationTour.objects.exclude(pk=through_joint.pk).update(planned_at=NOW + timedelta(days=1))
    assert list(lookups.find_visible_tours(request_of(town.street_officer))) == [through_joint]


def test_a_withdrawn_picture_is_neither_shown_nor_served(town, year):
    shown, withdrawn = inspections.picture(year.to_first), inspections.picture(year.to_first)
    Picture.objects.filter(pk=withdrawn.pk).update(taken_back_at=NOW)
    assert find_pictures(year.to_first) == {"": [shown]}
    answer = browser_of(town.street_officer).get(reverse("inspections:picture", args=[year.to_first.pk, withdrawn.pk]))
    assert answer.status_code == 404


def test_an_office_reopens_and_recounts_its_own_visit_and_not_that_of_another(town, year):
    street = browser_of(town.street_officer)
    inspections.conclusion(year.to_first)
    inspections.conclusion(year.to_second)
    Conclusion.objects.update(words="总体良好")
    reopened = street.post(reverse("inspections:reopening", args=[year.to_first.pk]), follow=True)
    assert "总体良好</textarea>" in reopened.text
    assert list(Visit.objects.made()) == [year.to_second]

    for visit, is_offered in ((year.to_first, True), (year.to_second, False)):
        gathering(town, of=visit.organization)
        page = open_page(town.street_officer, reverse("recounts:visit", args=[visit.pk]))
        assert (reverse("recounts:recounting", args=[visit.pk]) in list_links(page)) is is_offered
