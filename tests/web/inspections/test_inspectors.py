"""An office keeps the list of those whom it sends on visits, and says who goes; nobody is sent to his own."""

from datetime import date

import pytest
from django.urls import reverse

from taizhang.domain.inspections.models import Assignment, Inspector, Visit
from taizhang.domain.inspections.visits.actions.plans import create_plan
from taizhang.domain.inspections.visits.actions.visits import VisitEntry, plan_visit
from tests.support.factories.inspections import inspector, observation
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 6, 5)


def at(name: str, *keys) -> str:
    return reverse(f"inspections:{name}", args=keys)


def said(response) -> str:
    return response.content.decode()


@pytest.fixture
def visit(town) -> Visit:
    """A visit of the street to the first branch, to come."""
    plan = create_plan(office=town.street, year=2018, subject="组织生活", basis="年度计划", by=SEED)
    return plan_visit(plan=plan, entry=VisitEntry(town.first, DAY, "街道党建办一人", "查看会议记录"), by=SEED)


def test_somebody_is_added_to_the_inspectors_sent_no_more_and_taken_back(town, visit):
    browser = browser_of(town.street_officer)
    page = at("inspectors", visit.plan_id)
    officer = town.street_officer.person
    assert "暂无督查人员" in said(browser.get(page))
    assert str(officer.pk) in said(browser.get(page))  # works for the office, belongs elsewhere
    assert officer.name in said(browser.post(page, {"person": officer.pk}, follow=True))
    there = Inspector.objects.get()
    Inspector.objects.update(starts_on=date(2018, 5, 2))  # else it is a slip of the same day, and leaves nothing
    answer = browser.post(at("release", visit.plan_id, there.pk), follow=True)
    assert at("return", visit.plan_id, there.pk) in said(answer) and "暂无督查人员" in said(answer)
    browser.post(at("return", visit.plan_id, there.pk))
    assert Inspector.objects.get().ends_on is None
    assert browser.post(page, {"person": "查无此人"}).status_code == 422


def test_who_goes_is_chosen_from_the_list_and_one_of_them_leads(town, visit):
    first, second = (inspector(town.street, account.person) for account in (town.street_officer, town.leader))
    browser = browser_of(town.street_officer)
    page = at("visit", visit.pk)
    assert first.person.name in said(browser.get(page))
    chosen = {"goes": [first.person_id, second.person_id], "leads": second.person_id}
    assert browser.post(at("assignment", visit.pk), chosen).status_code == 303
    assert {(one.person_id, one.leads) for one in Assignment.objects.all()} == {
        (first.person_id, False),
        (second.person_id, True),
    }
    visit.refresh_from_db()
    assert second.person.name in visit.visitors


def test_nobody_is_sent_to_his_own(town, visit):
    own = inspector(town.street, town.secretary.person)
    browser = browser_of(town.street_officer)
    assert "需要回避" in said(browser.get(at("visit", visit.pk)))
    assert "应当回避" in said(browser.post(at("assignment", visit.pk), {"goes": own.person_id}, follow=True))
    assert not Assignment.objects.exists()


def test_who_is_visited_does_not_choose(town, visit):
    browser = browser_of(town.secretary)
    assert at("assignment", visit.pk) not in said(browser.get(at("visit", visit.pk)))
    assert browser.post(at("assignment", visit.pk), {}).status_code == 403
    assert browser.get(at("inspectors", visit.plan_id)).status_code == 403


def test_who_goes_is_told_at_home(town, visit):
    goes = inspector(town.street, town.other_secretary.person)
    browser_of(town.street_officer).post(at("assignment", visit.pk), {"goes": goes.person_id})
    assert f"/field/#{visit.pk}" in said(browser_of(town.other_secretary).get("/"))


def test_an_inspector_prints_what_is_known(town, visit):
    goes = inspector(town.street, town.street_officer.person)
    browser = browser_of(town.street_officer)
    browser.post(at("assignment", visit.pk), {"goes": goes.person_id})
    observation(visit, "K1.1", "partly")
    sheet = said(browser.get(at("sheet", visit.pk)))
    assert goes.person.name in sheet and '<span class="tz-ticked">部分符合</span>' in sheet
    assert browser_of(town.secretary).get(at("sheet", visit.pk)).status_code == 404


def test_visits_are_found_by_words(town, visit):
    browser = browser_of(town.street_officer)
    for words, there in (("会议记录", True), ("汇金", True), ("huijin", True), ("党费", False)):
        assert (at("visit", visit.pk) in said(browser.get(at("visits"), {"q": words}))) is there
