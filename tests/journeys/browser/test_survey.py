"""A resident scans the poster, answers five questions on a phone, asks for a lamp and follows the request."""

import pytest
from playwright.sync_api import Page, expect

from taizhang.domain.ballots.models import Count
from tests.support.factories import surveys
from tests.web.axe import too_small, violations

pytestmark = [pytest.mark.browser, pytest.mark.parametrize("screen", ["phone"], indirect=True), pytest.mark.slow]
GRADES = ("满意", "比较满意", "一般", "不满意", "不了解")


def test_a_resident_answers_a_survey_on_a_phone(district, live: str, screen: Page, photograph):
    screen.goto(f"{live}/survey/{surveys.opened(district.first).link}/")
    for number, grade in enumerate(GRADES):
        screen.get_by_role("group").nth(number).get_by_role("radio", name=grade, exact=True).check()
    photograph("survey-questions")
    assert (violations(screen), too_small(screen)) == ([], [])
    screen.get_by_role("button", name="提交答卷").click()
    expect(screen.get_by_text("本机提交的答卷已计入")).to_be_visible()
    counts = Count.objects.order_by("question__position").values_list("votes", flat=True)
    assert list(counts) == [{"satisfied": 1}, {"fairly": 1}, {"neutral": 1}, {"dissatisfied": 1}, {}]
    screen.get_by_label("您希望办理的事项").fill("请修三号楼的路灯。")
    screen.get_by_role("button", name="提交诉求").click()
    code = screen.locator(".tz-case-code").inner_text()
    photograph("survey-receipt")
    screen.get_by_role("link", name="查看办理进展").click()
    expect(screen.locator("[name=code]")).to_have_value(code)
    screen.locator("[name=code]").press("Enter")
    expect(screen.get_by_text("走访办件")).to_be_visible()
