"""Questions about numbers can name an organisation that has since ended, moved or been renamed."""

from datetime import date

import pytest

from taizhang.domain.orgs.actions.placements import merge_organizations, move_organization
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of
from tests.web.search.box import ask_box, read_headline

pytestmark = pytest.mark.slow

CHANGE = {"on": date(2018, 5, 10), "because": "调整", "by": SEED}


@pytest.fixture
def office(town):
    return browser_of(town.street_officer)


def test_a_merged_branch_has_the_numbers_of_its_time_for_its_own_office(town, office):
    merge_organizations(organization=town.first, into=town.second, **CHANGE)
    assert read_headline(office, "汇金一支部 4月有多少党员") == "截至2018年4月30日，党员数：9人"
    assert "存续至2018年5月9日" in ask_box(office, "HJ1 有多少党员").text_content()
    assert "9人" not in read_headline(browser_of(town.other_secretary), "HJ1 4月有多少党员")


def test_a_branch_that_moved_away_has_no_later_numbers_for_its_former_office(town, office):
    move_organization(organization=town.second, under=town.unit, **CHANGE)
    assert read_headline(office, "汇金二支部4月有多少党员").endswith("党员数：4人")
    answer = ask_box(office, "汇金二支部有多少党员")
    assert answer.findtext(".//h2").endswith("党员数：暂无数据")
    assert "已调整隶属关系" in answer.text_content()
    assert read_headline(browser_of(town.district_officer), "汇金二支部有多少党员").endswith("党员数：4人")
