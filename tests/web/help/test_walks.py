"""The tour by keyboard, in nobody's way; the guides on two sheets of paper."""

import re

import pytest
from lxml import html
from playwright.sync_api import Page, expect

from taizhang.domain.access.models import Account
from taizhang.domain.preferences.models import Tour
from taizhang.web.help.topics import load_posts
from tests.journeys.browser.loading import omit_badge
from tests.support.scenarios.district import browser_of, enter
from tests.web.axe import violations
from tests.web.help.helpers import PARTS

pytestmark = [pytest.mark.browser, pytest.mark.slow]
LEAF = re.compile(rb"/Type\s*/Page\b(?!s)")
FONT = re.compile(rb"/BaseFont\s*/\w+\+([\w-]+)")
FULLEST_SHEETS = 3
AT_A_DESK = ("district_office", "system_admin", "security_admin", "audit_admin")


def count_steps(screen):
    """Return the number of steps of the running tour, which leaves out a step whose place is not on the page."""
    expect(screen.locator("[data-tour-bar]")).to_be_visible()
    return int(screen.locator("[data-tour-count]").inner_text().split("/")[1])


def test_every_post_is_shown_at_least_three_places(served, live, page, phone):
    for screen in (page, phone):
        omit_badge(screen).emulate_media(reduced_motion="reduce")  # Each click would wait for the scrolling to end.
    for post in load_posts():
        screen: Page = page if post.code in AT_A_DESK else phone
        enter(screen, live, getattr(served, PARTS[post.code]))
        screen.goto(live + post.start)
        screen.locator("[data-tour-start]").click()
        expect(screen.locator(".tz-tour-here")).to_have_count(1)
        steps = count_steps(screen)
        assert steps >= 3, post.code
        for _step in range(steps - 1):
            screen.locator("[data-tour-next]").dispatch_event("click")
            expect(screen.locator(".tz-tour-here")).to_be_visible()


def test_the_tour_by_keyboard(served, live, page):
    enter(omit_badge(page), live, served.secretary)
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


def test_a_guide_is_two_sheets_of_paper_and_help_is_for_every_eye(served, live, page):
    omit_badge(page)
    for language in ("en", "zh-hans"):
        enter(page, live, served.secretary, language)
        for code in choose_fullest_guides(served.secretary, language):
            page.goto(f"{live}/help/guides/{code}/")
            # Only paper uses the font, and printing without a window does not wait for it.
            page.evaluate("Promise.all([...document.fonts].map((font) => font.load()))")
            printed = page.pdf(format="A4")
            assert len(LEAF.findall(printed)) == 2, (code, language)
            assert b"Arimo-Regular" in FONT.findall(printed)  # it comes along: the letters of a machine may be wider
    assert violations(page) == []
    for address in ("/help/", "/help/record/"):
        page.goto(live + address)
        assert violations(page) == [], address


def choose_fullest_guides(reader: Account, language: str) -> set[str]:
    """Choose the posts whose guides have the sheets with the most text, since printing is slow."""
    browser = browser_of(reader)
    browser.cookies["django_language"] = language
    sheets = []
    for post in load_posts():
        guide = html.fromstring(browser.get(f"/help/guides/{post.code}/").text)
        first, second = guide.find_class("tz-guide-page")
        sheets += [(len(" ".join(sheet.text_content().split())), post.code) for sheet in (first, second)]
    return {code for _length, code in sorted(sheets)[-FULLEST_SHEETS:]}
