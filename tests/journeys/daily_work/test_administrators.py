"""The tasks of the three administrators: an account, a role, and a search in the audit trail."""

import pytest
from playwright.sync_api import Locator

from tests.journeys.daily_work.hand import Hand

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def first_line(hand: Hand, card: str) -> tuple[str, Locator]:
    """The name and the button of the first person who waits for a task."""
    line = hand.page.locator(".tz-task", has=hand.page.get_by_role("link", name=card)).locator(".tz-held").first
    return line.locator("b").inner_text(), line.get_by_role("button")


def test_a_new_secretary_gets_account_slip_and_role_from_two_people(hand):
    hand.become("hejianzhen")
    name, button = first_line(hand, "待开通的账号")
    hand.tap(button)
    hand.expect_text("登录码")
    hand.expect_text(name)
    hand.become("liuyujie")
    hand.tap(f"授予角色 {name}")
    hand.expect_text(f"{name}：已授予")
    hand.took_at_most(clicks=2)


def test_the_auditor_sees_who_changed_what(hand):
    hand.become("sundelin")
    hand.open_from_menu("审计日志")
    hand.write(hand.page.locator("main input[type=search]"), "梁东")
    hand.tap("筛选")
    hand.expect_text("全部清除")
    hand.expect_text("梁东")
    hand.took_at_most(clicks=2, characters=2)
