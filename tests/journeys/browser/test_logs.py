"""Logs at a desk and on a phone: a month for all projects, a wrong row, a payment with its second person."""

from datetime import date

import pytest
from playwright.sync_api import expect

from taizhang.domain.access.roles import Role
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from tests.domain.registers.logs_helpers import TEXT
from tests.journeys.browser.helpers import paste, press
from tests.support.factories.access import account, grant
from tests.support.factories.registers import entry, log_row, register
from tests.support.scenarios.district import actor, enter
from tests.web.registers.helpers import APRIL, month, projects

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def test_an_office_pastes_the_month_of_all_its_projects(district, live, screen, photograph):
    for made in projects(district, "智能终端产业园", "冷链物流园", "老旧小区改造"):
        log_row(made, APRIL, planned=1_200_000, actual=980_000)
    enter(screen, live, district.street_officer)
    screen.goto(f"{live}/registers/investment-projects/")
    screen.get_by_role("link", name="每月投资", exact=True).click()
    screen.get_by_role("link", name="填报投资").click()
    first = screen.get_by_label("智能终端产业园 计划投资")
    paste(first, "100万\t90万\r\n80万\t不详\r\n")
    paste(first, "老旧小区改造\t5万\t4万\r\n")
    press(screen, "保存")
    wrong = screen.get_by_label("冷链物流园 完成投资")
    expect(wrong).to_have_attribute("aria-invalid", "true")
    photograph("period-table")
    wrong.fill("70万")
    press(screen, "保存")
    expect(screen.get_by_text("已保存3行")).to_be_visible()
    assert month() == {
        "智能终端产业园": ["1000000", "900000"],
        "冷链物流园": ["800000", "700000"],
        "老旧小区改造": ["50000", "40000"],
    }


def test_a_payment_is_corrected_by_one_person_and_confirmed_by_another(district, live, screen, photograph):
    made = entry(register("grants", text=TEXT), district.street, APRIL, name="党员夜校", granted=1000)
    colleague = grant(account(), Role.DISTRICT_OFFICE, district.district).person.account
    rows = [LogInput(date(2018, 3, 2), {"amount": 500, "purpose": "场地租金"})]
    add_log_rows(entry=made, log="payments", rows=rows, by=actor(colleague))
    enter(screen, live, district.district_officer)
    screen.goto(f"{live}/registers/entries/{made.pk}/")
    press(screen, "确认")
    screen.locator("#log-payments").get_by_role("link", name="修改").click()
    screen.get_by_label("金额").fill("50")
    screen.get_by_label("更正理由").fill("多写了一个零")
    photograph("log-row-correction")
    press(screen, "修改")
    enter(screen, live, colleague)
    screen.goto(f"{live}/registers/entries/{made.pk}/")
    expect(screen.get_by_text("多写了一个零")).to_be_visible()
    photograph("log-row-waiting")
    press(screen, "确认")
    expect(screen.locator("#log-payments tbody")).to_contain_text("更正")
    assert made.log_rows.standing().get().values["amount"] == "50"
