"""Questions about numbers can name an organisation that has since ended, moved or been renamed."""

from datetime import date

import pytest

from taizhang.domain.orgs.actions.placements import merge_organizations, move_organization, rename_organization
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of
from tests.web.search.box import ask_box, read_headline

pytestmark = pytest.mark.slow

CHANGE = {"on": date(2018, 5, 10), "because": "调整", "by": SEED}


@pytest.fixture
def office(town):
    return browser_of(town.street_officer)


@pytest.mark.parametrize("name", ["HJ1", "汇金社区第一支部", "汇金一支部"])
def test_a_merged_branch_has_the_numbers_of_its_time(town, office, name):
    merge_organizations(organization=town.first, into=town.second, **CHANGE)
    answer = ask_box(office, f"{name} 4月有多少党员")
    assert answer.findtext(".//h2") == "截至2018年4月30日，党员数：9人"
    assert "存续至" not in answer.text_content()


def test_a_later_number_of_a_merged_branch_names_its_last_day(town, office):
    merge_organizations(organization=town.first, into=town.second, **CHANGE)
    answer = ask_box(office, "汇金一支部有多少党员")
    [address] = answer.xpath(".//p[@class='tz-actions']/a/@href")
    assert "存续至2018年5月9日" in answer.text_content()
    assert "存续至2018年5月9日" in office.get(address).text


def test_a_branch_that_moved_away_has_no_later_numbers_for_its_former_office(town, office):
    move_organization(organization=town.second, under=town.unit, **CHANGE)
    assert read_headline(office, "汇金二支部4月有多少党员").endswith("党员数：4人")
    answer = ask_box(office, "汇金二支部有多少党员")
    assert answer.findtext(".//h2").endswith("党员数：暂无数据")
    assert "已调整隶属关系" in answer.text_content()
    assert read_headline(browser_of(town.district_officer), "汇金二支部有多少党员").endswith("党员数：4人")


def test_an_earlier_name_leads_to_its_organisation_until_another_takes_it(town, office):
    rename_organization(organization=town.first, name="先锋支部", short_name="", **CHANGE)
    answer = ask_box(office, "汇金社区第一支部有多少党员")
    assert answer.findtext(".//h2").endswith("党员数：9人")
    assert "先锋支部" in answer.text_content()
    rename_organization(organization=town.second, name="汇金社区第一支部", short_name="", **CHANGE)
    assert read_headline(office, "汇金社区第一支部有多少党员").endswith("党员数：4人")


def test_an_ended_branch_of_another_office_cannot_be_named(town, office):
    merge_organizations(organization=town.unit_branch, into=town.second, **CHANGE)
    assert read_headline(office, "JYJ1 4月有多少党员") == "仅识别出部分内容"
