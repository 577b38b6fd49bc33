"""A visitor who does only what the demo's banner says carries a meeting and a subsidy from the branch upwards."""

import re

import pytest
from playwright.sync_api import expect

pytestmark = [pytest.mark.browser, pytest.mark.slow]
CENTRE = re.compile("^(审核“街道考评”：)?兴华街社区党群服务中心")
TOPIC = "走访慰问困难党员"


def go_on(hand, name, title):
    hand.tap(hand.find(f"下一步：{name}", within=".tz-story"))
    expect(hand.page.locator(".tz-story")).to_contain_text(title)


def read_score(hand):
    address = hand.find(re.compile("得分"), within=".tz-story").get_attribute("href")
    return float(re.search(r"\d+\.\d\d", hand.fetch(address).xpath("string(//main)"))[0])


def record_and_report_the_meeting(hand):
    hand.page.goto(f"{hand.address}/accounts/login/")
    hand.tap("开始体验")
    expect(hand.page.locator(".tz-story")).to_contain_text(TOPIC)
    score = read_score(hand)
    hand.tap(hand.page.locator(".tz-task", has_text="5月支委会").locator(".tz-button"))
    hand.write("议题", TOPIC)
    hand.tap("下一步")
    hand.tap("下一步")
    hand.tap("提交审核")
    hand.expect_text("已送淮河路街道审核")

    go_on(hand, "梁东", "街道审核记录")
    hand.tap("支委会")
    hand.tap(re.compile("通过$"))
    hand.expect_text("已通过")

    go_on(hand, "刘真", "台账和得分随之更新")
    assert score < read_score(hand) == 100

    go_on(hand, "李佳艳", "上级党建办起草月报")
    hand.tap("生成报告")
    hand.expect_text("二七区2018年5月基层党建工作情况")


def hand_on_the_subsidy(hand):
    go_on(hand, "梁东", "街道考评奖补申请")
    hand.tap(CENTRE)
    hand.choose(hand.page.get_by_label("街道考评等次"), "B")
    hand.tap(re.compile("^提交"))
    hand.expect_text("待淮河路街道审核“街道考评”")

    go_on(hand, "王辉", "同事审核后上报")
    hand.tap(CENTRE)
    hand.tap("通过")
    hand.expect_text("兴华街社区党群服务中心：街道已考评，等次为B")

    go_on(hand, "李佳艳", "上级党建办复核定级")
    hand.tap(CENTRE)
    hand.choose(hand.page.get_by_label("核定等次"), "B")
    hand.write("审定造价", "1000000")
    hand.tap(re.compile("^提交"))
    hand.expect_text("60万")


def test_the_story_can_be_followed_to_its_end(hand):
    record_and_report_the_meeting(hand)
    hand_on_the_subsidy(hand)

    go_on(hand, "刘真", "支部打印工作手册")
    with hand.page.expect_download() as download:
        hand.tap(hand.find(re.compile("工作手册"), within=".tz-story"))
    assert download.value.path().read_bytes().startswith(b"%PDF")

    go_on(hand, "李佳艳", "填写报表")
    hand.expect_text("示例表格")
    hand.took_at_most(clicks=27, characters=15)
