"""The central procedure on a phone: a branch records a gathering, its street approves it, and the points follow."""

import pytest
from playwright.sync_api import Page, expect

from tests.journeys.browser.record_screens import go_to_answers
from tests.support.scenarios.district import enter

pytestmark = pytest.mark.browser


def test_a_theme_day_is_recorded_and_approved_and_earns_points(district, live: str, phone: Page):
    enter(phone, live, district.secretary)
    phone.goto(f"{live}/records/new/?institution=L05")
    phone.get_by_label("议题", exact=True).fill("学习党章")
    go_to_answers(phone)
    phone.get_by_role("button", name="提交审核").click()
    expect(phone.locator(".tz-states")).to_contain_text("待审核")

    enter(phone, live, district.street_officer)
    phone.goto(f"{live}/inbox/")
    phone.locator("#waiting").get_by_role("link", name="主题党日").click()
    phone.get_by_role("button", name="通过", exact=True).click()
    expect(phone.locator(".tz-undo")).to_contain_text("已通过")

    enter(phone, live, district.secretary)
    phone.goto(f"{live}/points/")
    expect(phone.locator("main")).to_contain_text("共2分：主题党日（党员活动日）2分")
