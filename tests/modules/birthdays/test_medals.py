"""The list of members who complete 50 years in the Party."""

from datetime import date

import pytest
from lxml import html

from taizhang.modules.birthdays.medals import find_last_joining_day, find_next_founding_day
from tests.support.factories.orgs import person
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import browser_of

ADDRESS = "/people/birthdays/fifty-years/"


def test_the_default_is_the_next_first_of_july_and_a_leap_day_counts_on_the_28th():
    assert [find_next_founding_day(date(2018, 7, day)).year for day in (1, 2)] == [2018, 2019]
    assert find_last_joining_day(date(2018, 2, 28)) == date(1968, 2, 29)


@pytest.mark.django_db
def test_the_list_has_those_with_50_years_and_no_medal(town):
    def veteran(name, joined_on=date(1960, 3, 8), branch=town.first, **values):
        return person(branch, name=name, born_on=date(1938, 1, 2), joined_on=joined_on, **values)

    def honour(member, name):
        values = {"member": str(member.pk), "level": "national", "given_by": "党中央", "awarded_on": date(2018, 3, 1)}
        return entry(register("honours"), town.street, honour=name, **values)

    veteran("恰满", date(1968, 7, 1))
    veteran("差一", date(1968, 7, 2))
    veteran("知月", date(1968, 7, 1), joined_month_only=True)
    veteran("邻支", branch=town.second)
    veteran("停籍", registration="suspended")
    honour(veteran("已领"), "“光荣在党50年”纪念章")
    honour(veteran("别奖"), "建厂50周年纪念章")
    step_taken(honour(veteran("误登"), "光荣在党五十年"), "withdrawn")
    names = ("恰满", "差一", "知月", "邻支", "停籍", "已领", "别奖", "误登")

    def list_names(account, **query):
        page = browser_of(account).get(ADDRESS, query).text
        return {name for name in names if name in page}

    assert list_names(town.secretary) == {"恰满", "知月", "别奖", "误登"}
    assert list_names(town.street_officer, until="2018-07-02") == {"恰满", "差一", "知月", "邻支", "别奖", "误登"}
    veteran("去年", date(1967, 7, 1))
    veteran("新近", date(1967, 7, 2))
    names += ("去年", "新近")
    assert list_names(town.secretary, is_new="1") == {"恰满", "知月", "新近"}
    page = browser_of(town.secretary).get(ADDRESS).text
    assert "共6人，其中截止日前一年内新满50年的3人" in page
    rows = {row[0].text_content().strip(): row.text_content() for row in html.fromstring(page).xpath("//tbody/tr")}
    assert "新满50年" in rows["新近"] and "51" in rows["去年"] and "新满50年" not in rows["去年"]
    assert "截至2018年7月1日" in page and "1960年3月8日" in page and "纪念章的1人未列入" in page
    assert page.count("只登记到月") == 1
    assert browser_of(town.secretary).get(ADDRESS, {"format": "xlsx", "until": "0001-01-01"}).status_code < 500
