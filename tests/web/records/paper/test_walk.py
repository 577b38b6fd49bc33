"""Printed sheets: eighty people with long names fit on A4."""

import re
from datetime import date

import pytest
from playwright.sync_api import Page

from taizhang.domain.orgs.actions.people import PersonEntry, register_people
from tests.journeys.browser.loading import omit_badge
from tests.support.factories.orgs import FOUNDED, SEED, id_number

pytestmark = [pytest.mark.browser, pytest.mark.slow]
A4 = {"format": "A4", "print_background": False, "prefer_css_page_size": True}


@pytest.fixture
def signed_in(live: str, settings):
    """A page in which the secretary of a branch of eighty is signed in."""
    from tests.support.scenarios.district import district
    from tests.web.cast import browser_of

    settings.TODAY = date(2018, 5, 18)
    cast = district()
    names = [
        *("欧阳建国", "阿卜杜热西提·麦麦提明", "王伟", "王伟"),
        *(f"刘{'甲乙丙丁戊己庚'[n // 10]}{'一二三四五六七八九十'[n % 10]}" for n in range(67)),
    ]
    people = [
        PersonEntry(name, cast.first, starts_on=FOUNDED, id_number=id_number(300 + serial))
        for serial, name in enumerate(names)
    ]
    register_people(entries=people, by=SEED, allow_fictional=True)
    client = browser_of(cast.secretary)

    def enter(page: Page, address: str) -> Page:
        page.context.add_cookies([{"name": "sessionid", "value": client.cookies["sessionid"].value, "url": live}])
        omit_badge(page).goto(f"{live}{address}")
        return page

    return enter


def test_each_sheet_prints_on_leaves_of_its_own_eighty_people_on_two_and_a_small_meeting_on_one(signed_in, page):
    signed_in(page, "/paper/sheets/?organization=HJ1&period=2018-M05")
    assert (page.locator(".tz-blank").count(), leaves(page.pdf(**A4))) == (2, 3)


def leaves(pdf: bytes) -> int:
    """How many pages a document has."""
    return len(re.findall(rb"/Type /Page\b", pdf))
