"""A secretary holds the election of the branch."""

import re

import pytest

pytestmark = pytest.mark.slow


def test_a_committee_that_is_elected_again_keeps_its_posts(hand):
    hand.become("liuzhen")
    hand.tap(hand.page.locator("main a[href^='/elections/']"))
    election = hand.page.url
    hand.page.goto(f"{election}details/")
    hand.write("选举日期", "2018-05-31")
    hand.tap("保存")
    hand.tap("清点人数")
    hand.tap("保存")
    hand.tap("录入计票结果")
    for label in ("收回选票", "有效票", "刘真", "刘永宏", "吴玉丽", "张佳光", "曹燕"):
        hand.page.get_by_label(label, exact=True).fill("30")
    hand.write("谢雨安", "0")
    hand.tap("保存")
    hand.start_counting()
    hand.tap("填写委员分工")
    hand.tap("保存")
    hand.expect_text(re.compile("刘真书记.*组织委员", re.DOTALL))
    hand.took_at_most(clicks=2)


def test_the_second_secretary_of_the_demo_is_reminded_of_an_election(hand):
    hand.become("hanxiaofei")
    hand.tap(re.compile("筹备换届"))
    hand.tap("开始筹备")
    hand.expect_text("2018年10月16日")
    hand.took_at_most(clicks=2)
