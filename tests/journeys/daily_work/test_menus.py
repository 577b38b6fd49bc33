"""The menus of the demo's people: short, and with something behind every entry and tab."""

import pytest
from lxml import html

from tests.journeys.daily_work.hand import Hand

pytestmark = pytest.mark.slow
MEMBERS_AFFAIRS = ("/registers/joining-the-party/", "/registers/transfers/")  # where the first entry is added
TO_DO_PAGE = "/inbox/"  # Everybody has it, in the menu or in the top bar, and it is meant to be emptied.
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


def test_the_menus_of_a_secretary_a_leader_and_a_member_are_short_and_lead_to_no_empty_page(hand):
    for username, most_entries in (("liuzhen", 15), ("tandecheng", 5), ("tianyulin", 15)):
        hand.sign_in(username)
        pages = read_menu_pages(hand, hand.fetch("/"))
        subjects = set(pages["/"].xpath(ENTRIES)) - {TO_DO_PAGE}
        assert len(subjects) <= most_entries, username
        assert username != "liuzhen" or 1 < len(pages) <= 18
        empty = {url for url, page in pages.items() if page.xpath(EMPTY_STATE) and not page.xpath(CONTENT)}
        assert empty <= {TO_DO_PAGE, *MEMBERS_AFFAIRS}, username
