"""The menus of the demo's people: short, and with something behind every entry and tab."""

from collections.abc import Iterator

import pytest
from lxml import html

from tests.journeys.daily_work.hand import PASSWORD, Hand

pytestmark = pytest.mark.slow
BRANCH_POSTS = ("liuzhen", "wuyuli", "hanxiaofei", "liuqiuhuan")
MEMBERS_AFFAIRS = ("/registers/joining-the-party/", "/registers/transfers/")  # where the first entry is added
LEADER_WITHOUT_REPORTS = ("zhangjiaguang", "/reports/")  # Every leader has the same five entries.
ENTRIES = "//ul[@class='tz-nav']/li/a/@href | //nav[@class='tz-tabbar']/a[not(@class)]/@href"
TABS = "//nav[contains(@class, 'tz-subject-tabs')]//a/@href"
EMPTY_STATE = "//main//*[contains(concat(' ', @class, ' '), ' tz-empty ')]"
CONTENT = "//main//tbody/tr | //main//form[@method='post']//input[not(@type='hidden')] | //main//section//li"


def read_menu_pages(hand: Hand, home: html.HtmlElement) -> dict[str, html.HtmlElement]:
    """Fetch every page to which an entry or a tab leads."""
    pages = {"/": home}
    waiting = set(home.xpath(f"{ENTRIES} | {TABS}")) - {"/"}
    while waiting:
        address = waiting.pop()
        pages[address] = hand.fetch(address)
        waiting |= set(pages[address].xpath(f"{ENTRIES} | {TABS}")) - pages.keys()
    return pages


def sign_in_as_each_post(hand: Hand) -> Iterator[tuple[str, html.HtmlElement]]:
    """Sign in as each person of the sign-in page, and yield the username and home of the first who holds each post."""
    posts = set()
    for username in map(str, hand.fetch("/accounts/login/").xpath("//button[@name='username']/@value")):
        hand.sign_in(username)
        home = hand.fetch("/")
        if (post := tuple(home.xpath("//*[@class='tz-menu-who']/small/text()"))) not in posts:
            posts.add(post)
            yield username, home


def test_every_menu_is_short_and_leads_to_no_empty_page(hand):
    empty = []
    seen = set()
    for username, home in sign_in_as_each_post(hand):
        seen.add(username)
        pages = read_menu_pages(hand, home)
        assert len(set(pages["/"].xpath(ENTRIES))) <= (5 if username == "tandecheng" else 15), username
        assert len(pages) <= 18 or username not in BRANCH_POSTS, username
        empty += [(username, url) for url, page in pages.items() if page.xpath(EMPTY_STATE) and not page.xpath(CONTENT)]
    assert [(username, url) for username, url in empty if url not in MEMBERS_AFFAIRS] == [LEADER_WITHOUT_REPORTS]
    assert seen >= {*BRANCH_POSTS, "tandecheng", "tianyulin"}


def test_a_leader_signs_in_with_the_password_and_sees_the_scores_below_with_one_click(hand):
    hand.page.goto(f"{hand.address}/accounts/login/")
    hand.page.fill("input[name=login]", "tandecheng")
    hand.page.fill("input[name=password]", PASSWORD)
    hand.page.press("input[name=password]", "Enter")
    hand.page.wait_for_url(lambda url: "/login/" not in url)
    hand.open_from_menu("督查考核")
    hand.expect_text("淮河路街道")
    hand.took_at_most(clicks=1)


def test_a_secretary_signs_in_with_a_tap_and_reads_how_scores_are_calculated(hand):
    hand.page.goto(f"{hand.address}/accounts/login/")
    hand.page.locator("button[value='liuzhen']").dispatch_event("click")  # also if it is folded away
    hand.page.wait_for_url(lambda url: "/login/" not in url)
    hand.open_from_menu("考核")
    hand.tap("考核办法")
    hand.expect_text("季度")
    hand.took_at_most(clicks=2)
