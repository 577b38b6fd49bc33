"""What a visit came to is read in full by whoever was visited, and concluded by whoever came."""

from datetime import date

import pytest
from django.urls import reverse

from taizhang.domain.inspections.models import Conclusion, Observation, Visit
from taizhang.domain.inspections.visits.actions.plans import create_plan
from taizhang.domain.inspections.visits.actions.visits import VisitEntry, plan_visit
from taizhang.domain.notices.models import Notice
from taizhang.kernel.ids import uuid7
from tests.support.factories.inspections import assignment, observation
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 5, 30)


def at(name: str, *keys) -> str:
    return reverse(f"inspections:{name}", args=keys)


def said(response) -> str:
    return response.content.decode()


@pytest.fixture
@built_once
def visit(town) -> Visit:
    """A visit of the street to the branch of the secretary, made yesterday; the officer of the street went."""
    yesterday = SEED.later(SEED.at.replace(day=29))
    plan = create_plan(office=town.street, year=2018, subject="组织生活", basis="年度计划", by=yesterday)
    entry = VisitEntry(town.first, DAY, "街道党建办一人", "查看会议记录")
    made = plan_visit(plan=plan, entry=entry, by=yesterday)
    assignment(made, town.street_officer.person)
    return made


def test_an_inspector_answers_the_checklist_at_a_computer_and_concludes(town, visit):
    browser = browser_of(town.street_officer)
    page = at("visit", visit.pk)
    assert at("observing", visit.pk) in said(browser.get(page))
    form = {
        "sent": str(uuid7()),
        "seen-K1.1": "met",
        "seen-K2.1": "unmet",
        "seen-K2.2": "met",
    }
    form["words-K2.1"] = "两名到会党员都说不记得有这次活动"
    for _time in range(2):
        assert browser.post(at("observing", visit.pk), form).status_code == 303
    assert Observation.objects.count() == 3
    branch = browser_of(town.secretary)
    assert form["words-K2.1"] not in said(branch.get(page))
    answer = browser.post(at("conclusion", visit.pk), {"words": "会议记录要如实"}, follow=True)
    assert "已作出结论" in said(answer)
    assert (Conclusion.objects.get().earned, Conclusion.objects.get().possible) == (600, 600 + 800 + 400)
    assert Notice.objects.filter(kind="visit-concluded").exists()
    # The branch reads its result in full once it is concluded, and changes nothing.
    result = said(branch.get(page))
    assert "会议记录要如实" in result and form["words-K2.1"] in result and at("reopening", visit.pk) not in result
    for name in ("conclusion", "reopening", "observing"):
        assert branch.post(at(name, visit.pk)).status_code == 404
    assert browser.post(at("reopening", visit.pk)).status_code == 303
    assert not Notice.objects.filter(kind="visit-concluded").exists()
    assert not Conclusion.objects.exists() and Observation.objects.count() == 3


def test_another_answer_follows_the_first(town, visit):
    browser = browser_of(town.street_officer)
    first = observation(visit, "K2.2", "partly")
    assert browser.post(at("observing", visit.pk), {"seen-K2.2": "partly", "seen-K2.4": ""}).status_code == 303
    assert Observation.objects.count() == 1
    assert browser.post(at("observing", visit.pk), {"seen-K2.2": "met"}).status_code == 303
    assert Observation.objects.exclude(pk=first.pk).get().replaces == [first.pk]


def test_an_answer_that_the_checklist_does_not_offer_is_refused_beside_its_item(town, visit):
    form = {"seen-K1.1": "n/a", "seen-K2.2": "met"}
    answer = browser_of(town.street_officer).post(at("observing", visit.pk), form)
    assert answer.status_code == 422
    assert "K1.1" in said(answer).split('class="tz-wrong"')[1].split("</p>")[0]
    assert Observation.objects.get().item == "K2.2"
