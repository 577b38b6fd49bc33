"""The first day of a district in a real browser: set up, open an account, give a role, verify the trail."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.journeys.browser.founded import set_up_district
from tests.journeys.browser.loading import omit_badge
from tests.support.scenarios.district import enter
from tests.web.axe import too_small, violations
from tests.web.first_day import fill_set_up, finish_set_up, sign_in

pytestmark = [pytest.mark.browser, pytest.mark.slow]
COMMITTEE = {"name": "中共二七区委", "short_name": "二七区委", "code": "410103"}
AXE_ON_A_PHONE = ("/grants/", "/audit/1/")  # one list, and the page that no test checks on a desk


def clean(page: Page) -> None:
    """Nothing on this page stops anyone; nothing is cut off."""
    page.wait_for_load_state("load")
    assert violations(page) == []
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


def test_a_district_is_set_up_and_its_administrators_do_their_work(live: str, page: Page) -> None:
    fill_set_up(page, live, **COMMITTEE)
    slips = finish_set_up(page)
    clean(page)
    page.locator("main").get_by_role("link", name="登录").click()
    clean(page)
    sign_in(page, live, *slips["system_admin"])
    page.goto(f"{live}/accounts-admin/new/")
    clean(page)
    page.fill("[name=name]", "周建华")
    page.check("[name=new_person]")
    page.fill("[name=username]", "zhou")
    page.click("main .tz-button-primary")
    password = page.locator("dd").nth(2).inner_text()
    page.goto(f"{live}/accounts-admin/?q=zhou")
    clean(page)
    sign_in(page, live, *slips["security_admin"])
    page.goto(f"{live}/grants/new/")
    page.fill("[name=username]", "zhou")
    page.check("[name=role][value=leader]")
    page.fill("[name=organization]", "410103")
    clean(page)
    page.click("main form .tz-button-primary")
    expect(page.locator("main")).to_contain_text("周建华")
    clean(page)
    sign_in(page, live, "zhou", password)
    page.goto(f"{live}/search/?q=eqqw")
    expect(page.locator("#hits")).to_contain_text("中共二七区委")
    page.keyboard.press("Control+k")
    page.locator("#palette input[type=search]").fill("eqqw")
    expect(page.locator("#palette a[role=option]").first).to_contain_text("中共二七区委")
    clean(page)
    sign_in(page, live, *slips["audit_admin"])
    page.goto(f"{live}/audit/")
    page.click(".tz-head .tz-button-primary")
    expect(page.locator("main .tz-alert-good")).to_be_visible()
    clean(page)


def test_the_list_is_filtered_without_a_reload_and_the_address_says_so(live: str, page: Page) -> None:
    enter(omit_badge(page), live, set_up_district(**COMMITTEE)["audit_admin"])
    page.goto(f"{live}/audit/?verb=grants.give")  # a short list has a filter above it once it is filtered
    page.evaluate("window.same = true")
    page.click(".tz-filter-more summary")
    page.select_option("[name=verb]", "accounts.open")
    expect(page).to_have_url(re.compile("verb=accounts.open"))
    expect(page.locator("#list tbody tr")).to_have_count(4)
    assert page.evaluate("window.same")
    page.select_option("[name=verb]", "grants.give")
    expect(page).to_have_url(re.compile("verb=grants.give"))
    expect(page.locator("#list")).to_have_count(1)
    expect(page.locator(".tz-chip")).to_have_count(1)


def test_on_a_phone_every_target_fits_a_thumb(live: str, phone: Page) -> None:
    accounts = set_up_district(**COMMITTEE)
    omit_badge(phone)
    for role, paths in {
        "system_admin": ("/accounts-admin/", "/accounts-admin/new/", "/accounts/2fa/"),
        "security_admin": ("/grants/", "/grants/new/"),
        "audit_admin": ("/audit/", "/audit/1/"),
        "district_office": ("/search/?q=eq", "/audit/"),  # The second is a refusal.
    }.items():
        enter(phone, live, accounts[role])
        for path in paths:
            phone.goto(live + path)
            assert phone.url == live + path
            assert too_small(phone) == [], path
            assert phone.evaluate("document.documentElement.scrollWidth") <= phone.viewport_size["width"], path
            assert path not in AXE_ON_A_PHONE or violations(phone) == [], path
