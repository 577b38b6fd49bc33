"""Finding something in a list, and acting on all of its rows."""

import re

import pytest

pytestmark = pytest.mark.slow


def test_the_auditor_sees_who_changed_what(hand):
    hand.become("sundelin")
    hand.open_from_menu("审计日志")
    hand.write(hand.page.locator("main input[type=search]"), "梁东")
    hand.tap("筛选")
    hand.expect_text("全部清除")
    hand.expect_text("梁东")
    hand.took_at_most(clicks=2, characters=2)


def test_the_street_sends_one_record_back_and_approves_all_others(hand):
    hand.become("liangdong")
    hand.open_from_menu("审核")
    hand.tap(hand.page.locator("#list").get_by_role("link", name=re.compile("研究本月支部工作安排|立足")))
    hand.tap(hand.page.get_by_text("退回……"))
    hand.write("退回意见", "请补充议题和讨论的内容。")
    hand.tap("退回")
    hand.tap("全部通过……")
    hand.tap(re.compile(r"^通过\d+条"))
    hand.expect_text("已通过")
    hand.took_at_most(clicks=6, characters=12)
    hand.tap("撤销")
    hand.expect_text("已撤")
