"""An officer builds a table of statistics and opens the rows behind a number."""

import pytest
from playwright.sync_api import Page, expect

from tests.journeys.browser.page_checks import looked
from tests.support.scenarios.district import enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def list_faults(screen: Page) -> dict[str, list[str]]:
    return {place: faults for place, faults in looked(screen).items() if faults}


def open_menu(screen: Page, name: str) -> None:
    screen.locator(".tz-query summary", has_text=name).click()


def test_an_officer_asks_for_rows_and_columns_and_a_chart(district, live: str, screen: Page):
    enter(screen, live, district.street_officer)
    screen.goto(f"{live}/indicators/?i=members&by=branches")
    open_menu(screen, "列")
    screen.get_by_role("link", name="月份").click()
    expect(screen.locator("[data-key=HJ1] td").last).to_have_text("9")
    open_menu(screen, "显示")
    screen.get_by_role("link", name="折线图").click()
    expect(screen.locator(".tz-pivot-chart")).to_be_visible()
    open_menu(screen, "显示")
    assert list_faults(screen) == {}


def test_an_officer_builds_a_table_and_opens_a_number(district, live: str, screen: Page):
    enter(screen, live, district.street_officer)
    screen.goto(f"{live}/indicators/?table=new")
    screen.get_by_label("添加指标").fill("党支部数")
    screen.keyboard.press("Enter")
    screen.locator("tbody").get_by_role("link", name="汇金社区", exact=True).click()
    open_menu(screen, "指标")
    screen.get_by_role("link", name="全部指标").click()
    screen.get_by_role("link", name="设置条件 党员数").click()
    screen.get_by_label("人员类别").select_option("formal")
    screen.get_by_role("button", name="加入统计表").click()
    screen.locator("thead summary", has_text="正式党员数").click()
    expect(screen.get_by_text("仅限：正式党员")).to_be_visible()
    assert list_faults(screen) == {}
    screen.locator("[data-key=HJ1] td a").last.click()
    expect(screen.locator("h1")).to_contain_text("正式党员数：9")
    expect(screen.locator("tbody tr")).to_have_count(9)
