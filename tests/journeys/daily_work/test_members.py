"""A branch records its gatherings and looks after its members; a member looks after the own data."""

import re
from io import BytesIO

import pytest
from PIL import Image
from playwright.sync_api import expect

pytestmark = pytest.mark.slow


def test_a_theme_day_with_a_lecture_two_away_a_decision_and_a_photo(hand):
    hand.become("wuyuli")
    page = hand.page
    photo = BytesIO()
    Image.new("RGB", (8, 8)).save(photo, "PNG")
    hand.tap("登记组织生活")
    for kind in ("主题党日", "党课"):
        with page.expect_response("**/records/preview/"):
            hand.tap(page.locator(".tz-kind", has=page.locator(f"input[data-name={kind}]")))
    hand.write("主讲人", "刘真")
    for name, reason in (("曹燕", "病假"), ("郭子超", "外出")):
        seat = page.locator(".tz-seat", has_text=name)
        seat.hover()  # on the way to the click
        hand.tap(seat.locator(".tz-why", has_text=reason))
    hand.write(page.locator("#outcome input[name$=text]"), "联系物业清理楼道杂物")
    hand.tap("半个月内")
    expect(page.locator("#outcome input[type=date]")).to_have_value("2018-06-15")
    hand.attach(page.locator("#files input[type=file]"), "活动.png", photo.getvalue())
    hand.tap("提交审核")
    hand.expect_text("已送淮河路街道审核")
    for words in ("曹燕", "病假", "郭子超", "外出", "6月15日"):
        hand.expect_text(words)
    hand.took_at_most(clicks=9, characters=12)


def test_a_returned_record_takes_only_what_is_missing(hand):
    missing = "研究积极分子培养情况"
    hand.become("hanxiaofei")
    hand.tap(re.compile("^修改"))
    hand.write("议题", missing)
    hand.tap("提交审核")
    hand.expect_text("已送樱桃沟景区管委会审核")
    hand.took_at_most(clicks=2, characters=len(missing))


def test_who_has_not_been_talked_to(hand):
    hand.become("liuzhen")
    link = hand.find(re.compile("今年未登记谈心"))
    count = int(re.search(r"\d+", link.inner_text())[0])
    hand.tap(link)
    expect(hand.page.locator("#list tbody tr")).to_have_count(count)
    hand.expect_text("未登记，去登记")
    hand.took_at_most(clicks=1)


def test_a_secretary_rings_a_member(hand):
    hand.become("liuzhen")
    hand.open_from_menu("党员")
    hand.tap("拨打电话 曹燕")
    number = hand.page.locator("main tr", has_text="曹燕").locator("a[href^='tel:']")
    expect(number).to_have_text(re.compile(r"\d{11}"))
    hand.took_at_most(clicks=2)


def test_a_member_sees_who_may_see_the_own_data(hand):
    hand.become("tianyulin")
    hand.tap("信息可见范围")
    expect(hand.page.locator("#seers").get_by_text("支部书记").first).to_be_in_viewport()
    hand.took_at_most(clicks=1)


def test_a_member_corrects_the_own_number_at_once(hand):
    hand.become("tianyulin")
    hand.tap("修改电话")
    hand.write("新号码", "13912345678")
    hand.tap("保存")
    hand.expect_text("您的电话已改为 139****5678")
    hand.took_at_most(clicks=2, characters=11)
