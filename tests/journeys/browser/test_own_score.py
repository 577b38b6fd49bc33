"""On a phone, a secretary's score opens with its causes, and the arithmetic is one click further."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.journeys.browser.loading import wait_until_loaded
from tests.support.factories.orgs import SEED
from tests.support.factories.schemes import publish_first_versions
from tests.support.scenarios.district import enter
from tests.web.axe import too_small, violations

pytestmark = [pytest.mark.browser, pytest.mark.slow]
TWO_SCREENS = 1688


def test_a_score_fits_two_screens_and_opens_its_whole_explanation(district, live: str, phone: Page):
    publish_first_versions(by=SEED)
    enter(phone, live, district.secretary)
    phone.goto(f"{live}/scores/")
    wait_until_loaded(phone)
    card = phone.locator("main .tz-card").first
    expect(card.locator(".tz-item").first).to_contain_text(re.compile(r"未登记\d+项"))
    assert phone.evaluate("document.documentElement.scrollHeight") <= TWO_SCREENS
    assert (violations(phone), too_small(phone)) == ([], [])
    card.get_by_role("link", name="得分构成").click()
    expect(phone.locator(".tz-score-leaf").first).to_be_visible()
