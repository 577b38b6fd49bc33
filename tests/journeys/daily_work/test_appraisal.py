"""A branch appraises its members on a phone, and a member finds out where the own points come from."""

import re

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.slow
PHONE = {"width": 390, "height": 844}


def test_an_appraisal_on_a_phone(hand):
    page = hand.page
    page.set_viewport_size(PHONE)
    hand.become("wuyuli", "/appraisals/")
    hand.tap("开始民主评议")
    hand.tap("提交审核")
    hand.tap(re.compile("填写评议表"))
    hand.tap("打开评议表")
    hand.tap("填写评议表")
    save = hand.find("保存，其余记为合格")
    expect(save).to_be_in_viewport()
    seats = page.locator(".tz-grade-seat > input:enabled + label")
    for place in range(5):
        hand.tap(seats.nth(place))
    expect(page.locator("[data-excellent-count] b")).to_have_text(re.compile(r"5 / \d+"))
    hand.tap(save)
    hand.tap("公布等次")
    hand.expect_text("评议等次已公布")
    hand.took_at_most(clicks=12)


def test_a_member_sees_the_gatherings_behind_the_own_points(hand):
    hand.become("tianyulin")
    row = hand.page.locator(".tz-mine-lines a[href^='/me/points/']")
    points = row.locator("b").inner_text()
    expect(hand.page.locator(".tz-mine-lines li").nth(6)).to_have_count(0)
    hand.tap(row)
    expect(hand.page.locator(".tz-figure-value")).to_have_text(points)
    hand.tap(hand.page.locator("main .tz-fold > summary"))
    expect(hand.page.locator("#parts a[href^='/records/']").first).to_be_visible()
    hand.took_at_most(clicks=2)
