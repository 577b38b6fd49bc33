"""From an empty installation of a county-level city to the list of what comes next; no page takes it for a 区."""

import re

import pytest
from playwright.sync_api import expect

from taizhang.web.ui.navigation import MENU
from tests.journeys.browser.founded import set_up_district
from tests.journeys.browser.page_checks import seen
from tests.support.scenarios.district import browser_of, enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]
CITY = {"name": "中共沁阳市委员会", "short_name": "沁阳市委", "code": "410882"}
MORE = ["/help/", "/schemes/shipped/", "/organizations/410882/", "/packs/national/1/", "/packs/national/1/L05/"]
OTHERS = re.compile(r"二七|(?<!社)区[委直级里]|全区|本区(?!划)")  # another district, or a 区 where there is a 市


def test_the_office_of_a_new_city_is_led_from_step_to_step(live, screen, photograph):
    enter(screen, live, set_up_district(**CITY)["district_office"])
    screen.goto(live)
    steps = screen.locator(".tz-begin > li")
    expect(steps).to_have_count(14)
    expect(screen.locator(".tz-step-done")).to_have_text([re.compile("当年节假日"), re.compile("制度清单")])
    photograph("new-district")
    screen.click(".tz-begin .tz-button-primary")
    expect(screen).to_have_url(f"{live}/settings/?view=imports")


def test_its_first_pages_are_for_every_eye_and_hand(live, page):
    page.emulate_media(reduced_motion="reduce")
    enter(page, live, set_up_district(**CITY)["district_office"])
    for address in ("/", "/packs/shipped/", "/schemes/shipped/"):
        assert {what: wrong for what, wrong in seen(page, live + address).items() if wrong} == {}, address


def test_no_page_of_a_new_city_speaks_of_another_district(db):
    found = {}
    opened = set()
    for role, account in set_up_district(**CITY).items():
        client = browser_of(account)
        for address in [item.url for item in MENU] + MORE:
            response = client.get(address, follow=True)
            if response.status_code == 200:
                opened.add(response.request["PATH_INFO"])
                found[f"{role} {address}"] = OTHERS.findall(response.text)
    assert opened >= {*MORE, "/accounts-admin/", "/grants/", "/audit/"}
    assert {page: words for page, words in found.items() if words} == {}
