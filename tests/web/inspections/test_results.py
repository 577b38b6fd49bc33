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

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 5, 30)


def at(name: str, *keys) -> str:
    return reverse(f"inspections:{name}", args=keys)


def said(response) -> str:
    return response.content.decode()


@pytest.fixture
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
    answer = browser.post(at("conclusion", visit.pk), {"words": "会议记录要如实"}, follow=True)
    assert "已作出结论" in said(answer)
    assert (Conclusion.objects.get().earned, Conclusion.objects.get().possible) == (600, 600 + 800 + 400)
    assert Notice.objects.filter(kind="visit-concluded").exists()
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


def test_the_branch_reads_its_result_in_full_once_it_is_concluded_and_changes_nothing(town, visit):
    branch = browser_of(town.secretary)
    officer = browser_of(town.street_officer)
    seen = observation(visit, "K2.1", "unmet")
    Observation.add(
        visit=visit, item="K2.2", seen="partly", words="有一次没写明谁去办", person_id=seen.person_id,
        made_at=seen.made_at, skew_seconds=0, received_at=seen.received_at,
    )  # fmt: skip
    assert "有一次没写明谁去办" not in said(branch.get(at("visit", visit.pk)))
    officer.post(at("conclusion", visit.pk), {"words": "再去看一次"})
    page = said(branch.get(at("visit", visit.pk)))
    for words in ("再去看一次", "有一次没写明谁去办", "因K2.1不符合，不得分", "未查看，不计入"):
        assert words in page
    assert at("reopening", visit.pk) not in page
    for name in ("conclusion", "reopening", "observing"):
        assert branch.post(at(name, visit.pk)).status_code == 404
    assert browser_of(town.other_secretary).get(at("visit", visit.pk)).status_code == 404


def test_the_list_says_which_visits_are_not_reported_yet(town, visit):
    browser = browser_of(town.street_officer)
    for state, there in (("missing", True), ("made", False), ("coming", False), ("cancelled", False)):
        assert (at("visit", visit.pk) in said(browser.get(at("visits") + f"?state={state}"))) is there
    assert "尚无结论" in said(browser.get(at("visits")))
    browser.post(at("conclusion", visit.pk), {"words": "只是帮忙"})
    assert at("visit", visit.pk) in said(browser.get(at("visits") + "?state=made"))
    assert at("visit", visit.pk) not in said(browser.get(at("visits") + "?state=missing"))
