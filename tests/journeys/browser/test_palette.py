"""The palette in a real browser: opened by keys, walked by keys, heard by a screen reader; recent words stay there."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.scenarios.district import enter
from tests.web.axe import too_small, violations

pytestmark = [pytest.mark.browser, pytest.mark.slow]


@pytest.fixture
def seat(district, live: str, screen: Page) -> Page:
    """A screen of either size before which the street's officer sits."""
    enter(screen, live, district.street_officer)
    screen.goto(f"{live}/people/")
    return screen


def test_keys_open_it_find_and_follow(seat: Page):
    seat.keyboard.press("/")
    box = seat.locator("#palette input[type=search]")
    expect(box).to_be_focused()
    expect(seat.locator("#palette [data-hints]")).to_contain_text("hjsq")
    box.fill("hj1")
    expect(seat.locator("#palette [role=option][aria-selected=true]")).to_have_count(1)
    assert violations(seat) == []
    if seat.viewport_size["width"] < 500:
        assert [one for one in too_small(seat) if "palette" in one] == []
    first = box.get_attribute("aria-activedescendant")
    seat.keyboard.press("ArrowDown")
    expect(box).not_to_have_attribute("aria-activedescendant", first)
    seat.keyboard.press("ArrowUp")
    expect(box).to_have_attribute("aria-activedescendant", first)
    seat.keyboard.press("Enter")
    seat.wait_for_url("**/organizations/HJ*/")
    seat.keyboard.press("Control+k")
    expect(seat.locator("#palette [data-words]")).to_have_text(["hj1"])
    seat.keyboard.press("Escape")
    expect(seat.locator("#palette")).to_be_hidden()


def test_a_slow_answer_and_a_lost_connection_are_announced_and_an_identity_number_is_not_kept(seat: Page):
    seat.keyboard.press("Control+k")
    # The examples come from the same address as the results, so they must arrive before a request is held back.
    expect(seat.locator("#palette [data-hints]")).to_contain_text("hjsq")
    held = []
    seat.route("**/search/suggestions/", lambda route: held.append(route), times=1)
    box = seat.locator("#palette input[type=search]")
    status = seat.locator("#palette [role=status]")
    box.fill("xyzzy")
    expect(status).to_contain_text("正在查找")
    held.pop().continue_()
    expect(status).to_contain_text("未找到")
    expect(box).to_have_attribute("aria-expanded", "false")

    seat.context.set_offline(True)
    box.fill("hj")
    expect(status).to_contain_text("无法连接服务器")
    seat.context.set_offline(False)

    box.fill("410103010")
    seat.locator("#palette [data-all]").click()
    seat.wait_for_url("**/search/")
    expect(seat.locator("#hits")).to_contain_text("五里堡街道")
    assert seat.evaluate("localStorage.getItem('recent-searches')") is None
