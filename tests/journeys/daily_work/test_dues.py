"""The dues of a village, whose members are all farmers."""

import pytest
from playwright.sync_api import expect

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def test_a_village_assesses_all_its_farmers_at_once(hand):
    hand.become("hanxiaofei")
    hand.open_from_menu("党费")
    hand.tap("核定党费")
    hand.choose(hand.page.get_by_label("默认交纳类别"), "农民")
    hand.choose("已交至月份", "2018年5月")
    hand.tap("保存")
    expect(hand.page.locator("main tbody tr", has_text="已交至2018年5月")).to_have_count(12)
    hand.took_at_most(clicks=7)
