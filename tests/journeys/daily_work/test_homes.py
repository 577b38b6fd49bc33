"""What a home answers at once, or after a click or two."""

import re

import pytest
from playwright.sync_api import expect

from tests.journeys.browser.loading import wait_until_loaded
from tests.journeys.browser.page_checks import HEIGHT

pytestmark = pytest.mark.slow


def test_the_meeting_that_is_due_today_is_recorded(hand):
    hand.become("liuzhen")
    hand.tap(hand.page.locator(".tz-task", has_text="今天到期").get_by_role("link", name="登记"))
    hand.tap("提交审核")
    hand.expect_text("已送淮河路街道审核")
    hand.took_at_most(clicks=2)


def test_the_light_says_why_it_is_what_it_is(hand):
    hand.become("liuzhen")
    expect(hand.page.locator(".tz-year li").first).to_be_in_viewport()
    hand.tap(hand.page.locator("summary", has_text="查看依据"))
    expect(hand.page.get_by_role("link", name="完整规则")).to_be_visible()
    hand.took_at_most(clicks=1)


def test_a_branch_sees_its_score_and_what_would_improve_it(hand):
    hand.become("liuzhen")
    hand.tap(hand.page.locator("main a[href^='/scores/']").first)
    hand.expect_text("前办结")
    hand.took_at_most(clicks=1)


def test_a_street_helps_a_yellow_branch(hand):
    hand.become("liangdong")
    branch = hand.page.locator("#concerns li", has_text="需重点指导").first
    code = branch.get_by_role("link").first.get_attribute("href").split("/")[2]
    expect(branch).to_contain_text(re.compile(r"再办结\d+项可转为绿灯"))
    hand.tap(branch.get_by_role("link", name="安排实地督查"))
    hand.expect_text("安排实地督查")
    expect(hand.page).to_have_url(re.compile(f"/visits/.*organization={code}"))
    hand.took_at_most(clicks=1)


def test_the_district_sees_who_is_behind_and_in_what(hand):
    hand.become("lijiayan")
    expect(hand.find("个别单位审核滞后")).to_be_in_viewport()
    expect(hand.find("支委会登记不全")).to_be_in_viewport()
    expect(hand.page.locator(".tz-units li", has_text="淮河路")).to_be_in_viewport(ratio=1)
    hand.took_at_most(clicks=0)


def test_the_homes_of_the_demo_fit_their_screens(hand):
    for username, width, most in (("lijiayan", 1280, 800), ("liangdong", 1280, 800), ("liuzhen", 390, 1688)):
        hand.page.set_viewport_size({"width": width, "height": 800})
        hand.become(username)
        wait_until_loaded(hand.page)
        assert hand.page.evaluate(HEIGHT) <= most, username


def test_a_circular_is_sent_to_all_secretaries(hand):
    hand.become("lijiayan")
    hand.tap("发送通知")
    hand.write("标题", "关于六月主题党日的提示")
    hand.write("正文", "六月十六日是党员活动日。学习内容由各支部自行安排，不要求报送材料。")
    hand.tap("测算基层用时")
    hand.tap(re.compile("^发给"))
    hand.expect_text("关于六月主题党日的提示")
    hand.took_at_most(clicks=3, characters=44)
