"""Next month before it begins, and decisions with a day."""

import re

import pytest
from playwright.sync_api import expect

from tests.journeys.daily_work.hand import Hand

pytestmark = pytest.mark.slow
TITLE = "商量活动室维修"
DECISION = "更换活动室的灯管"


def test_all_six_of_next_months_sheets_are_printed(hand: Hand):
    """Collective study needs no sheet, because the roll of a course has met that duty."""
    hand.become("liuzhen")
    hand.tap("打印下月记录表")
    hand.page.wait_for_url("**/paper/sheets/**")
    hand.page.evaluate("window.print = () => { document.body.dataset.printed = 'yes' }")
    hand.tap("打印")
    expect(hand.page.locator("body")).to_have_attribute("data-printed", "yes")
    expect(hand.page.locator(".tz-blank-rules li")).to_have_count(6)
    hand.expect_text("主题党日")
    hand.took_at_most(clicks=2)


def test_a_decision_is_closed(hand: Hand):
    record_and_approve_a_decision(hand)
    hand.become("liuzhen")
    hand.start_counting()
    hand.tap(re.compile(f"^办结.*{DECISION}"))
    hand.write("办理情况", "已全部换好")
    hand.tap("办结")
    hand.expect_text("已全部换好")
    hand.took_at_most(clicks=2, characters=5)


def record_and_approve_a_decision(hand: Hand) -> None:
    page = hand.page
    hand.become("liuzhen")
    hand.tap("登记组织生活")
    hand.tap(page.locator(".tz-kind", has=page.locator("input[data-name=党小组会]")))
    hand.write(page.locator("[name=title]"), TITLE)
    page.locator("#outcome details").evaluate_all("parts => parts.forEach(part => { part.open = true })")
    hand.write(page.locator("#outcome input[name$=text]"), DECISION)
    hand.write(page.locator("#outcome input[type=date]"), "2018-06-15")
    hand.tap("提交审核")
    hand.expect_text("已送淮河路街道审核")
    hand.become("liangdong", "/reviews/")
    hand.tap(page.locator("#list").get_by_role("link", name=TITLE))
    hand.tap("通过")
    hand.expect_text("已通过")
