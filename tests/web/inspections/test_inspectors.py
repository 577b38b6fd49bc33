"""An office keeps the list of those whom it sends on visits, and says who goes; nobody is sent to his own."""

from datetime import date

import pytest
from django.urls import reverse

from taizhang.domain.inspections.models import Assignment, Inspector, Visit
from taizhang.domain.inspections.visits.actions.plans import create_plan
from taizhang.domain.inspections.visits.actions.visits import VisitEntry, plan_visit
from taizhang.kernel.ids import uuid7
from tests.support.factories.inspections import inspector, observation
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 6, 5)


def at(name: str, *keys) -> str:
    return reverse(f"inspections:{name}", args=keys)


def said(response) -> str:
    return response.content.decode()


@pytest.fixture
@built_once
def visit(town) -> Visit:
    """A visit of the street to the first branch, to come."""
    plan = create_plan(office=town.street, year=2018, subject="组织生活", basis="年度计划", by=SEED)
    return plan_visit(plan=plan, entry=VisitEntry(town.first, DAY, "街道党建办一人", "查看会议记录"), by=SEED)


def test_somebody_is_added_to_the_inspectors_sent_no_more_and_taken_back(town, visit):
    browser = browser_of(town.street_officer)
    page = at("inspectors", visit.plan_id)
    officer = town.street_officer.person
    theirs = inspector(town.district, officer)
    assert browser.post(at("release", visit.plan_id, theirs.pk)).status_code == 404
    assert "暂无督查人员" in said(browser.get(page))
    assert str(officer.pk) in said(browser.get(page))  # works for the office, belongs elsewhere
    assert officer.name in said(browser.post(page, {"person": officer.pk}, follow=True))
    there = Inspector.objects.get(organization=town.street)
    assert browser.post(at("release", visit.plan_id, uuid7())).status_code == 404
    Inspector.objects.update(starts_on=date(2018, 5, 2))  # else it is a slip of the same day, and leaves nothing
    answer = browser.post(at("release", visit.plan_id, there.pk), follow=True)
    assert at("return", visit.plan_id, there.pk) in said(answer) and "暂无督查人员" in said(answer)
    browser.post(at("return", visit.plan_id, there.pk))
    assert Inspector.objects.get(pk=there.pk).ends_on is None
    assert browser.post(page, {"person": "查无此人"}).status_code == 422


def test_the_office_chooses_who_goes_and_they_are_told_and_print_what_is_known(town, visit):
    accounts = (town.secretary, town.street_officer, town.other_secretary)
    own, first, second = (inspector(town.street, account.person).person for account in accounts)
    browser = browser_of(town.street_officer)
    branch = browser_of(town.secretary)
    choosing = at("assignment", visit.pk)
    assert branch.post(choosing, {}).status_code == branch.get(at("inspectors", visit.plan_id)).status_code == 403
    browser.post(choosing, {"team": own.name})
    assert not Assignment.objects.exists()

    browser.post(choosing, {"team": f"{second.name}、{first.name}"})
    assert {(one.person, one.leads) for one in Assignment.objects.all()} == {(first, False), (second, True)}
    assert f"/field/#{visit.pk}" in said(browser_of(town.other_secretary).get("/"))

    observation(visit, "K1.1", "partly")
    sheet = said(browser.get(at("sheet", visit.pk)))
    assert first.name in sheet and '<span class="tz-ticked">部分符合</span>' in sheet
    assert branch.get(at("sheet", visit.pk)).status_code == 404
    for name in ("visit", "sheet", "observing"):
        assert browser.get(at(name, uuid7())).status_code == 404


def test_visits_are_found_by_words(town, visit):
    browser = browser_of(town.street_officer)
    for words, there in (("会议记录", True), ("huijin", True), ("党费", False)):
        assert (at("visit", visit.pk) in said(browser.get(at("visits"), {"q": words}))) is there
