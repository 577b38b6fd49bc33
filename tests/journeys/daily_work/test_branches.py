"""The tasks of a branch: those of its secretary, its recorder and a member."""

import re
from io import BytesIO

import pytest
from PIL import Image
from playwright.sync_api import expect

from tests.journeys.daily_work.hand import Hand

pytestmark = [pytest.mark.browser, pytest.mark.slow]
PHONE = {"width": 390, "height": 844}


def test_a_theme_day_with_a_lecture_two_away_a_decision_and_a_photo(hand):
    hand.become("wuyuli")
    page = hand.page
    photo = BytesIO()
    Image.new("RGB", (8, 8)).save(photo, "PNG")
    hand.tap("登记组织生活")
    for kind in ("主题党日", "党课"):
        hand.tap(page.locator(".tz-kind", has=page.locator(f"input[data-name={kind}]")))
    hand.tap("下一步")
    hand.write("议题", "学习党章")
    hand.write("主讲人", "刘真")
    hand.tap("下一步")
    for name in ("曹燕", "郭子超"):
        hand.tap(page.locator(".tz-seat", has_text=name))
    hand.tap("下一步")
    hand.tap(page.locator("[data-more]"))
    hand.tap(page.locator("#decisions > summary"))
    hand.write(page.locator("#decisions input[name$=text]"), "联系物业清理楼道杂物")
    hand.tap("半个月内")
    hand.tap("下一步")
    expect(page.locator("[data-answer=decisions]")).to_contain_text("2018年6月15日")
    hand.attach(page.locator("#files input[type=file]"), "活动.png", photo.getvalue())
    hand.tap("提交审核")
    hand.expect_text("已送淮河路街道审核")
    for words in ("请假：曹燕、郭子超", "6月15日"):
        hand.expect_text(words)
    hand.took_at_most(clicks=15, characters=16)


def test_an_appraisal_on_a_phone(hand):
    page = hand.page
    page.set_viewport_size(PHONE)
    hand.become("wuyuli", "/appraisals/")
    hand.tap("开始民主评议")
    hand.tap("下一步")  # The form warns once of the missing topics.
    hand.tap("下一步")
    hand.tap("下一步")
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
    hand.took_at_most(clicks=15)


def test_all_six_of_next_months_sheets_are_printed(hand: Hand):
    """Collective study needs no sheet, because the roll of a course has met that duty."""
    hand.become("liuzhen")
    hand.tap(hand.page.locator("#later > summary"))
    hand.tap("打印下月记录表")
    hand.page.wait_for_url("**/paper/sheets/**")
    hand.page.evaluate("window.print = () => { document.body.dataset.printed = 'yes' }")
    hand.tap("打印")
    expect(hand.page.locator("body")).to_have_attribute("data-printed", "yes")
    expect(hand.page.locator(".tz-blank-rules li")).to_have_count(6)
    hand.expect_text("主题党日")
    hand.took_at_most(clicks=3)


def test_a_secretary_rings_a_member(hand):
    hand.become("liuzhen")
    hand.open_from_menu("党员")
    hand.tap("拨打电话 曹燕")
    number = hand.page.locator("main tr", has_text="曹燕").locator("a[href^='tel:']")
    expect(number).to_have_text(re.compile(r"\d{11}"))
    hand.took_at_most(clicks=2)


def test_a_village_assesses_all_its_farmers_at_once(hand):
    hand.become("hanxiaofei")
    hand.open_from_menu("党费")
    hand.tap("核定党费")
    hand.choose(hand.page.get_by_label("默认交纳类别"), "农民")
    hand.choose("已交至月份", "2018年5月")
    hand.tap("保存")
    expect(hand.page.locator("main tbody tr", has_text="已交至2018年5月")).to_have_count(12)
    hand.took_at_most(clicks=7)


def test_a_member_corrects_the_own_number_at_once(hand):
    hand.become("tianyulin")
    hand.tap("修改电话")
    hand.write("新号码", "13912345678")
    hand.tap("保存")
    hand.expect_text("您的电话已改为 139****5678")
    hand.took_at_most(clicks=2, characters=11)
