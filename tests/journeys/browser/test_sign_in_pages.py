"""The pages before and beside the site for every eye and hand: the first day, and codes to sign in with."""

import re

import pytest
from django.core.cache import cache
from django.templatetags.static import static
from playwright.sync_api import Page, expect

from taizhang.domain.access.actions.recoveries import remove_second_factor
from taizhang.domain.access.roles import Role
from taizhang.web.ui.assets import HTMX_CONFIG
from tests.journeys.browser.page_checks import looked, seen
from tests.support.factories.access import app_code
from tests.support.factories.orgs import SEED
from tests.web.cast import hold, plant, someone
from tests.web.second_step import pass_second_step

pytestmark = [pytest.mark.browser, pytest.mark.slow]
CODES = "/accounts/2fa/"
PASSWORD = "绿水青山2018"


@pytest.fixture
def still(page: Page) -> Page:
    """A page on which nothing moves."""
    page.emulate_media(reduced_motion="reduce")
    return page


def wrong(found: dict[str, list[str]]) -> dict[str, list[str]]:
    return {what: said for what, said in found.items() if said}


def sign_in(page: Page, live: str) -> None:
    page.goto(live + "/accounts/login/")
    page.fill("input[name=login]", "wang")
    page.fill("input[name=password]", PASSWORD)
    page.press("input[name=password]", "Enter")
    page.wait_for_url(lambda url: "/login/" not in url)


def test_nobody_stumbles_over_the_first_day_nor_over_what_it_refuses(live, still: Page):
    assert wrong(seen(still, live + "/")) == {}
    assert still.url == live + "/setup/"
    still.evaluate("document.querySelector('main form').noValidate = true")
    still.locator("main form button").last.click()
    expect(still.locator("[aria-invalid=true]").first).to_be_visible()
    assert wrong(looked(still)) == {}


def test_nobody_stumbles_over_the_pages_of_codes_to_sign_in_with(live, still: Page):
    hold(someone("wang", password=PASSWORD), Role.SECRETARY, plant().east_first)
    sign_in(still, live)
    found = {}
    still.goto(live + CODES + "totp/activate/")
    if "reauthenticate" in still.url:
        found["password again"] = looked(still)
        still.fill("input[name=password]", PASSWORD)
        still.press("input[name=password]", "Enter")
        still.wait_for_url("**/totp/activate/")
    secret = still.locator(".tz-facts dd").inner_text().strip()
    found["switching on"] = looked(still)
    still.fill("input[name=code]", app_code(secret))
    still.press("input[name=code]", "Enter")
    still.wait_for_url(lambda url: "/activate/" not in url)
    for name in ("", "recovery-codes/", "recovery-codes/generate/", "totp/deactivate/"):
        found[name or "codes"] = seen(still, live + CODES + name)
    still.context.clear_cookies()
    cache.clear()  # a code is good once
    sign_in(still, live)
    assert still.url.startswith(live + CODES + "authenticate/")
    found["code"] = looked(still)
    assert {name: wrong(each) for name, each in found.items() if wrong(each)} == {}


def test_the_request_of_the_badge_does_not_replace_the_secret_that_an_administrator_scans(live, page: Page):
    account = someone("wang", password=PASSWORD)
    hold(account, Role.SYSTEM_ADMIN, plant().district)
    remove_second_factor(account=account, by=SEED)
    sign_in(page, live)
    if "reauthenticate" in page.url:
        page.fill("input[name=password]", PASSWORD)
        page.press("input[name=password]", "Enter")
    page.wait_for_url("**/totp/activate/")
    # Run the badge's script once more, because only then can the test wait for its end.
    page.locator("[data-badge]").first.evaluate(
        "async (badge, script) => (await import(script)).enhance(badge)", live + static("js/badge.js")
    )
    pass_second_step(page, "wang", PASSWORD)
    expect(page).not_to_have_url(re.compile("/activate/"))


def test_htmx_and_the_modules_start_with_the_generated_settings(live, page: Page):
    page.goto(live + "/accounts/login/")
    assert page.evaluate("htmx.config").items() >= HTMX_CONFIG.items()
    expect(page.locator("head style")).to_have_count(0)  # htmx adds its styles unless it has the settings in time.
    expect(page.locator("[data-theme-choice]")).to_be_visible()
