"""Whoever goes on a visit recounts; the organisation reads what was found; others see nothing of it."""

from datetime import date

import pytest
from django.urls import reverse

from taizhang.domain.inspections.models import Recount, Visit
from taizhang.domain.inspections.visits.actions.plans import create_plan
from taizhang.domain.inspections.visits.actions.visits import VisitEntry, plan_visit
from taizhang.kernel.ids import uuid7
from tests.support.factories.inspections import assignment
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of, gathering
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 5, 31)
WHY = "两人晚到，未在签到表上"


def at(name: str, *keys) -> str:
    return reverse(f"recounts:{name}", args=keys)


def said(response) -> str:
    return response.content.decode()


@pytest.fixture
@built_once
def visit(town) -> Visit:
    """The street comes to the first branch on the last day of May, after its theme day was recorded."""
    gathering(town, title="学习两会精神")
    plan = create_plan(office=town.street, year=2018, subject="三会一课", basis="年度计划", by=SEED)
    return plan_visit(plan=plan, entry=VisitEntry(town.first, DAY, "二人", "查看会议记录"), by=SEED)


def typed(visit: Visit, found: int, **more):
    activity = visit.organization.activities.get()
    return {"id": uuid7(), "activity": activity.pk, "found": found, **more}


def test_a_drawn_record_is_recounted_told_to_the_branch_and_undone(town, visit):
    browser = browser_of(town.street_officer)
    page = said(browser.get(at("visit", visit.pk)))
    assert "学习两会精神" in page
    assert "随机抽中" in page
    answer = browser.post(at("recounting", visit.pk), typed(visit, 7, words=WHY))
    assert answer.status_code == 303
    branch = browser_of(town.secretary)
    for address in (at("visit", visit.pk), at("recounts")):
        assert WHY in said(branch.get(address))
    assert "7 / 9" in said(branch.get(reverse("inspections:visit", args=[visit.pk])))
    undo = at("removal", visit.pk, Recount.objects.get().pk)
    assert undo in said(browser.get(at("visit", visit.pk)))
    assert browser.post(at("removal", visit.pk, uuid7())).status_code == 404
    assert [browser.post(undo).status_code for _twice in range(2)] == [303, 404]
    assert WHY not in said(branch.get(at("recounts")))


def test_what_is_refused_stands_again_as_it_was_typed(town, visit):
    browser = browser_of(town.street_officer)
    answer = browser.post(at("recounting", visit.pk), typed(visit, 7))
    assert answer.status_code == 422
    assert "写明登记人数与核实人数不一致的可能原因" in said(answer)
    assert 'value="7"' in said(answer)
    assert browser.post(at("recounting", visit.pk), typed(visit, 7) | {"found": "七"}).status_code == 422
    assert browser.post(at("recounting", visit.pk), typed(visit, 7) | {"activity": uuid7()}).status_code == 404
    assert not Recount.objects.exists()

    # The branch does not recount itself, and somebody without a post only on a visit of his own.
    other = browser_of(town.other_secretary)
    for stranger in (browser_of(town.secretary), other):
        assert stranger.post(at("recounting", visit.pk), typed(visit, 9)).status_code == 404
    assert other.get(at("visit", visit.pk)).status_code == 404
    assignment(visit, town.other_secretary.person)
    assert other.post(at("recounting", visit.pk), typed(visit, 9)).status_code == 303


def test_the_list_is_filtered_and_a_score_opens_it_by_organisation_and_period(town, visit):
    browser = browser_of(town.street_officer)
    browser.post(at("recounting", visit.pk), typed(visit, 7, words=WHY))
    for query, there in (
        ("?like=differ", True),
        ("?like=agree", False),
        ("?organization=HJ1&period=2018-Q2", True),
        ("?organization=HJ2", False),
        ("?period=2018-Q1", False),
        ("?drawn=1", True),
    ):
        assert (WHY in said(browser.get(at("recounts") + query))) is there, query
