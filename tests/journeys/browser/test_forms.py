"""A form from its sending to its answer, on a desk: whatever a page asks for can be sent from it."""

import pytest
from playwright.sync_api import Page, expect

from taizhang.domain.burden.models import Answer
from tests.support.factories import burden
from tests.support.scenarios.district import actor, enter

pytestmark = [pytest.mark.browser, pytest.mark.parametrize("screen", ["page"], indirect=True), pytest.mark.slow]


def test_a_form_is_sent_filled_and_withdrawn(district, live: str, screen: Page, photograph):
    questions = (burden.QuestionEntry(label="活动室面积"), burden.QuestionEntry(label="党员总数"))
    by = actor(district.district_officer)
    form = burden.collection_form(by, owner=district.district, title="活动室调查表", questions=questions)
    enter(screen, live, district.district_officer)
    screen.goto(live + f"/forms/{form.pk}/")
    screen.get_by_role("link", name="下发", exact=True).click()
    screen.locator("[name=due_on]").fill("2018-05-30")
    photograph("form-cost")
    screen.get_by_role("button", name="下发给").click()
    expect(screen.get_by_text("已下发给").first).to_be_visible()
    enter(screen, live, district.secretary)
    screen.goto(live + "/filling/")
    screen.get_by_role("link", name="活动室调查表").first.click()
    expect(screen.get_by_text("党员总数", exact=True)).to_be_visible()
    screen.get_by_label("活动室面积").fill("很大")
    screen.get_by_role("button", name="提交").click()
    expect(screen.get_by_label("活动室面积")).to_have_value("很大")
    screen.get_by_label("活动室面积").fill("120")
    photograph("form-answer")
    screen.get_by_role("button", name="提交").click()
    expect(screen.get_by_text("已填报").first).to_be_visible()
    assert Answer.objects.submitted().get().organization == district.first
    enter(screen, live, district.district_officer)
    screen.goto(live + f"/forms/{form.pk}/")
    screen.get_by_label("理由").fill("并入年报")
    screen.get_by_role("button", name="撤回").click()
    expect(screen.get_by_text("并入年报").first).to_be_visible()
