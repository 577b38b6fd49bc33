"""The wall screen in a browser."""

from datetime import UTC, datetime

import pytest
from playwright.sync_api import expect

from tests.people import assemble
from tests.web.district import enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def test_a_screen_in_another_time_zone_shows_the_time_of_the_district(live, browser):
    officer = assemble().district_officer
    with browser.new_context(locale="zh-CN", timezone_id="UTC") as context:
        page = context.new_page()
        enter(page, live, officer)
        page.clock.set_fixed_time(datetime(2018, 5, 18, 7, 24, tzinfo=UTC))
        page.goto(f"{live}/wall/")
        expect(page.locator(".tz-wall-asof")).to_contain_text("15:24")
