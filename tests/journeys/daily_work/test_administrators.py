"""The administrators confirm what the register already says."""

import pytest
from playwright.sync_api import Locator, expect

from tests.journeys.daily_work.hand import Hand

pytestmark = pytest.mark.slow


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


def test_the_rights_of_a_leaver_end(hand):
    hand.become("liuyujie")
    name, button = first_line(hand, "离任人员的授权")
    hand.tap(button)
    hand.expect_text(f"{name}：已终止")
    hand.took_at_most(clicks=1)
    hand.become("hejianzhen")
    expect(hand.find(f"停用账号 {name}")).to_be_visible()
