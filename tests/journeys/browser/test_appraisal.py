"""A secretary enters and announces the grades; a member reads the own one on a phone."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.factories.appraisal import appraisal
from tests.support.scenarios.district import enter, gathering

pytestmark = [pytest.mark.browser, pytest.mark.parametrize("screen", ["phone"], indirect=True), pytest.mark.slow]


def test_a_member_reads_an_appraisal(district, live: str, screen: Page, photograph):
    sheet = appraisal(gathering(district, "L07"))
    enter(screen, live, district.secretary)
    screen.goto(f"{live}/appraisals/{sheet.pk}/sheet/")
    screen.locator(".tz-grade-seat > input:enabled + label", has_text="王师傅").click()
    screen.get_by_text("其他等次、自评、互评意见和参评人员").click()
    screen.get_by_label("王师傅 · 互评意见").fill("热心邻里")
    screen.get_by_role("button", name="保存，其余记为合格").click()
    screen.get_by_role("button", name="公布等次").click()
    expect(screen.get_by_text("评议等次已公布。")).to_be_visible()
    enter(screen, live, district.member)
    screen.goto(live + "/me/")
    screen.locator('main a[href="/me/appraisal/"]').click()
    expect(screen.get_by_text("优秀", exact=True)).to_be_visible()
    expect(screen.get_by_text("热心邻里")).to_be_visible()
    photograph("my-appraisal")
