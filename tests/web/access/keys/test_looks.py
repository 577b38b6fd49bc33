"""The pages of keys, on a phone, as axe-core sees them."""

import re
from datetime import date

import pytest
from playwright.sync_api import Page, expect

from taizhang.domain.access.roles import Permission
from tests.journeys.browser.loading import omit_badge
from tests.support.factories import access
from tests.support.scenarios.district import district, enter
from tests.support.scenarios.people import PASSWORD
from tests.web.axe import too_small, violations

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def look(phone: Page) -> None:
    assert violations(phone) == []
    assert too_small(phone) == []
    assert phone.evaluate("document.documentElement.scrollWidth") <= phone.viewport_size["width"]


def test_a_key_is_made_by_hand_and_nobody_stumbles(live, phone, settings):
    settings.TODAY = date(2018, 5, 31)
    cast = district()
    access.made_key(cast.reloaded("secretary"), Permission.ORGS_VIEW)
    omit_badge(phone)
    enter(phone, live, cast.reloaded("secretary"))
    phone.goto(f"{live}/me/keys/")
    look(phone)
    phone.goto(f"{live}/me/keys/new/")
    if phone.locator("[name=password]").count():
        phone.fill("[name=password]", PASSWORD)
        phone.locator("main form.tz-card button").first.click()
    look(phone)
    phone.fill("[name=name]", "月报汇总程序")
    phone.locator("[name=permissions]").first.check()
    phone.locator("main form.tz-card button").first.click()
    expect(phone.locator("[name=secret]")).to_have_value(re.compile("^tz_"))
    look(phone)
    enter(phone, live, cast.reloaded("security_admin"))
    phone.goto(f"{live}/keys/")
    look(phone)
