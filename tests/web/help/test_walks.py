"""The tour by keyboard, in nobody's way; the guides on two sheets of paper."""

import re

import pytest
from playwright.sync_api import Page, expect

from taizhang.domain.preferences.models import Tour
from taizhang.web.help.topics import load_posts
from tests.journeys.browser.loading import omit_badge
from tests.support.scenarios.district import enter
from tests.web.axe import violations
from tests.web.help.helpers import PARTS

pytestmark = [pytest.mark.browser, pytest.mark.slow]
LEAF = re.compile(rb"/Type\s*/Page\b(?!s)")
FONT = re.compile(rb"/BaseFont\s*/\w+\+([\w-]+)")


def count_steps(screen):
    """Return the number of steps of the running tour, which leaves out a step whose place is not on the page."""
    expect(screen.locator("[data-tour-bar]")).to_be_visible()
    return int(screen.locator("[data-tour-count]").inner_text().split("/")[1])


@pytest.mark.parametrize("size", ["page", "phone"])
def test_every_post_is_shown_at_least_three_places(served, live, size, request):
    screen: Page = request.getfixturevalue(size)
    screen.emulate_media(reduced_motion="reduce")  # Each click would wait for the scrolling to end.
    for post in load_posts():
        enter(screen, live, getattr(served, PARTS[post.code]))
        screen.goto(live + post.start)
        screen.locator("[data-tour-start]").click()
        expect(screen.locator(".tz-tour-here")).to_have_count(1)
        steps = count_steps(screen)
        assert steps >= 3, post.code
        for _step in range(steps - 1):
            screen.locator("[data-tour-next]").click()
            expect(screen.locator(".tz-tour-here")).to_be_visible()


def test_the_tour_by_keyboard(served, live, page):
    enter(page, live, served.secretary)
    page.goto(live)
    page.locator("[data-tour-start]").press("Enter")
    expect(page.locator("[data-tour-bar]")).to_be_focused()
    assert violations(page) == []
    page.keyboard.press("Escape")
    expect(page.locator("[data-tour-bar]")).to_be_hidden()
    expect(page.locator("[data-tour-start]")).to_be_focused()
    expect(page.locator(".tz-tour-here")).to_have_count(0)
    assert not Tour.objects.exists()
    page.keyboard.press("Enter")
    steps = count_steps(page)
    for _step in range(steps - 1):
        page.locator("[data-tour-next]").press("Enter")
    expect(page.locator("[data-tour-count]")).to_have_text(f"{steps} / {steps}")
    with page.expect_response("**/ending/"):
        page.locator("[data-tour-next]").press("Enter")
    expect(page.locator("[data-tour]")).to_be_hidden()
    page.reload()
    expect(page.locator("[data-tour]")).to_have_count(0)


def test_pages_of_help_are_for_every_eye(served, live, page):
    enter(omit_badge(page), live, served.secretary)
    for address in (
        "/help/",
        "/help/record/",
        "/help/tours/secretary/",
        "/help/guides/secretary/",
        "/help/institutions/L05/",
    ):
        page.goto(live + address)
        assert violations(page) == [], address


@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_a_guide_is_two_sheets_of_paper(served, live, page, language):
    enter(omit_badge(page), live, served.secretary, language)
    sheets = {}
    fonts = set()
    for post in load_posts():
        page.goto(f"{live}/help/guides/{post.code}/")
        printed = page.pdf(format="A4")
        sheets[post.code] = len(LEAF.findall(printed))
        fonts |= set(FONT.findall(printed))
    assert sheets == {post.code: 2 for post in load_posts()}
    assert b"Arimo-Regular" in fonts  # it comes along: the letters of a machine may be wider
