"""Lists and forms keep their width in English too, whose words are the longest, on a desk and in a hand."""

import pytest

from tests.journeys.browser.loading import omit_badge
from tests.journeys.browser.page_checks import DESK, PHONE, SETTLED
from tests.support.scenarios.district import district, enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]
PAGES = {
    "district_officer": ("/", "/people/", "/people/new/", "/settings/?view=policies"),
    "secretary": ("/", "/records/new/", "/calendar/"),
}


def test_no_page_grows_sideways_in_english(live, settings, demo_day, phone):
    cast = district()
    omit_badge(phone)
    wide = {}
    for part, addresses in PAGES.items():
        enter(phone, live, getattr(cast, part), "en")
        for address in addresses:
            phone.set_viewport_size(PHONE)
            phone.goto(live + address)
            for size in (PHONE, DESK):
                phone.set_viewport_size(size)
                phone.evaluate(SETTLED, "light")
                width = phone.evaluate("document.documentElement.scrollWidth")
                if width > size["width"]:
                    wide[address, size["width"]] = width
    assert wide == {}
