"""An office reminds the branches whose records are missing."""

import re

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.slow


def test_the_district_copies_who_is_missing_and_sees_whom_to_ring(hand):
    hand.become("lijiayan")
    hand.tap(hand.page.locator(".tz-unit", has_text="侯寨"))
    expect(hand.find(re.compile("^拨打")).first).to_be_in_viewport()
    hand.tap("复制名单")
    expect(hand.find("已复制")).to_be_visible()
    hand.took_at_most(clicks=2)


def test_the_progress_table_of_a_phone_opens_at_the_running_month(hand):
    hand.become("lijiayan")
    hand.page.set_viewport_size({"width": 390, "height": 844})
    hand.tap("按月份查看")
    expect(hand.page.get_by_role("columnheader", name="5月", exact=True)).to_be_in_viewport(ratio=0.9)
    hand.took_at_most(clicks=1)
