"""Lists and forms keep their width in English too, whose words are the longest, on a desk and in a hand."""

import pytest

from tests.journeys.browser.loading import omit_badge
from tests.journeys.browser.page_checks import DESK, PHONE, SETTLED
from tests.support.scenarios.district import district, enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]
PAGES = [
    *(
        ("district_officer", each)
        for each in (
            "/",
            "/organizations/",
            "/people/",
            "/people/new/",
            "/settings/?view=packs",
            "/settings/?view=policies",
        )
    ),
    *(("secretary", each) for each in ("/", "/records/new/", "/organizations/HJ1/", "/help/", "/calendar/")),
]


def test_no_page_grows_sideways_in_english(live, settings, demo_day, phone):
    cast = district()
    omit_badge(phone)
    wide = {}
    for part, address in PAGES:
        enter(phone, live, getattr(cast, part), "en")
        phone.set_viewport_size(PHONE)
        phone.goto(live + address)
        for size in (PHONE, DESK):
            phone.set_viewport_size(size)
            phone.evaluate(SETTLED, "light")
            width = phone.evaluate("document.documentElement.scrollWidth")
            if width > size["width"]:
                wide[address, size["width"]] = width
    assert wide == {}
