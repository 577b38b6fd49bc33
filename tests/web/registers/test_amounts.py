"""Amounts as offices write them, totals of what can be added up, and deadlines where one looks for them."""

import re
from datetime import date

import pytest

from taizhang.domain.registers.models import Entry
from tests.domain.registers.helpers import YARDS
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def officer(town):
    return browser_of(town.district_officer)


def text_of(page: str) -> str:
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", " ", page.split("<main")[1]))


def test_amounts_have_two_decimals_and_only_what_can_be_is_added_up(town, officer):
    ages = "  age: {type: whole, label: {zh: 年龄}}\n  paid:"
    found = register(text=YARDS.replace("  paid:", ages, 1))
    entry(found, town.street, name="菊院", budget="1000.1", paid=100, age=80)
    entry(found, town.street, name="荷院", budget=500, age=70)
    page = text_of(officer.get("/registers/yards/").content.decode())
    assert "合计： 预算 1,500.10元 · 已付 100元 · 未付 1,400.10元 " in page
    assert "1,000.10" in page and "未付合计" in page
    one = text_of(officer.get(f"/registers/entries/{Entry.objects.get(name='荷院').pk}/").content.decode())
    assert "500.00" in one and "（缺“已付（元）”" in one


def test_all_overdue_items_include_the_deadlines_of_registers(cast):
    officer = browser_of(cast.street_officer)
    made = entry(register(), cast.street, name="甲园", tier="provincial", investment=5)
    step_taken(made, "signed", date(2018, 1, 10))
    home = officer.get("/").content.decode()
    link = re.search(r'href="(/ledger/\?view=duties&amp;[^"]*state=overdue[^"]*)"', home)
    assert link
    assert "甲园 · 规划实施" in officer.get(link[1].replace("&amp;", "&")).content.decode()


def test_a_project_says_its_delay_once_what_it_lacks_and_who_is_not_notified(town, officer):
    made = entry(register(), town.street, name="甲园", tier="provincial", investment=5)
    step_taken(made, "signed", date(2018, 1, 10))
    for view in ("", "board"):
        page = text_of(officer.get("/registers/investment-projects/", {"view": view}).text)
        assert page.count("已逾期51天") == 1 and "未填写项目类别" in page
    assert "系统不通知该单位" in officer.get(f"/registers/entries/{made.pk}/").text
