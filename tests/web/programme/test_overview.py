"""The overview shows the programme of the day with the numbers of the ledger."""

from copy import deepcopy
from datetime import UTC, date, datetime

import pytest

from taizhang.domain.duties.actions.packs import publish_pack
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.packfile.pack import build_pack, load_pack_file
from taizhang.domain.inspections.tours.actions import StopEntry, TourEntry, plan_tour, record_stop
from taizhang.domain.reports.actions.reports import approve_report, draft_report, sign_report
from taizhang.domain.years.actions import lock_year
from taizhang.kernel.periods import Period
from taizhang.packs import NATIONAL
from tests.support.factories import duties
from tests.support.factories.reports import hand
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.support.scenarios.people import assemble
from tests.support.snapshots import once_built
from tests.web.programme.reading import Overview

pytestmark = pytest.mark.slow


def meet_theme_day(organization):
    duties.fulfilment(Duty.objects.get(organization=organization, institution="L05", occurrence="2018-M05"))


def test_the_year_adds_up_for_the_district_for_a_project_and_for_a_street(town):
    meet_theme_day(town.unit_branch)
    gathering(town, "L05")
    owed = Duty.objects.filter(standard__isnull=False, due_on__lte=date(2018, 5, 31)).count()
    page = Overview(town.district_officer)
    assert f"完成率1/{owed}项任务1项待审核{owed - 2}项未登记" in page.text
    assert page.read_lines()["主题党日"] == "12.5%"  # of four branches in April and May
    assert page.read_lines("融合")["制度任务完成率"] == "0.0%"
    assert Overview(town.district_officer, "/overview/projects/vanguard/").read_lines()["主题党日"] == "50.0%"

    assert "完成率0/14项任务" in Overview(town.street_officer).text
    assert browser_of(town.street_officer).get(f"/overview/?organization={town.unit.code}").status_code == 404


def test_a_leader_finds_the_month_on_the_overview_with_the_rows_behind_it(town):
    meet_theme_day(town.second)
    gathering(town, "L05")
    owed = Duty.objects.filter(standard__isnull=False).in_period(Period.parse("2018-M05")).count()
    [address] = Overview(town.leader, "/").main.xpath(".//*[@hx-trigger='load']/@hx-get")
    page = Overview(town.leader, address)
    assert f"合计11{owed - 2}" in page.text
    assert "主题党日112" in page.text
    assert page.text == Overview(town.district_officer, address).text.replace("设置工作体系", "")
    [street] = page.main.xpath(".//ul[@class='tz-units']/li/a[1][contains(., '五里堡街道')]/@href")
    assert f"view=duties&period=2018-M05&organization={town.street.code}" in street
    assert "重点关注" in Overview(town.leader, "/?view=month").text


def test_a_monthly_report_is_due_and_then_missing_until_it_is_signed(town, settings):
    settings.TODAY = date(2018, 6, 5)
    draft = draft_report(kind="monthly-report", office=town.district, period=Period.parse("2018-M05"), by=hand())
    assert Overview(town.district_officer).read_lines()["党建月报"] == "5月待印发缺1期"
    sign_report(report=approve_report(report=draft, by=hand()), by=hand())
    assert Overview(town.district_officer).read_lines()["党建月报"] == "5月已签发缺1期"


def test_a_demo_that_is_still_loading_misses_no_reports(town, settings, tmp_path):
    settings.DEMO = True
    settings.INCOMPLETE_DEMO_MARK = tmp_path / "demo.incomplete"
    settings.INCOMPLETE_DEMO_MARK.touch()
    assert Overview(town.district_officer).read_lines()["党建月报"] == "正在加载"
    settings.INCOMPLETE_DEMO_MARK.unlink()
    assert Overview(town.district_officer).read_lines()["党建月报"] == "4月待印发"


def test_a_tour_is_missing_after_its_quarter_until_it_is_recorded(town, settings):
    entry = TourEntry(held_on=date(2018, 6, 1), participants="各街道书记", route=[town.community.pk])
    tour = plan_tour(office=town.district, host=town.street, entry=entry, by=actor(town.district_officer))
    assert Overview(town.district_officer).read_lines()["季度观摩"].startswith("定于6月1日·")
    settings.TODAY = date(2018, 7, 2)
    assert Overview(town.district_officer).read_lines()["季度观摩"] == "第3季度待安排1次未登记"
    record_stop(stop=tour.stops.get(), entry=StopEntry(seen="党群服务中心"), by=hand())
    assert Overview(town.district_officer).read_lines()["季度观摩"] == "第3季度待安排"


def test_a_locked_year_keeps_its_numbers_and_its_programme(town, settings):
    settings.TODAY = date(2019, 3, 5)
    lock_year(office=town.district, year=2018, by=hand(at=datetime(2019, 3, 1, tzinfo=UTC)))
    before = Overview(town.district_officer, "/overview/?period=2018").text
    assert "2019年3月1日" in before
    browser_of(town.district_officer).post("/overview/programme/projects/spark/removal/")
    gathering(town, "L05", at=datetime(2019, 3, 2, tzinfo=UTC))
    assert Overview(town.district_officer, "/overview/?period=2018").text == before
    assert "1项待审核" in Overview(town.district_officer, "/overview/?period=2018&on=2019-03-05").text
    assert "星火" not in Overview(town.district_officer).text


def test_a_county_has_a_page_without_rules_and_with_only_the_national_ones(db, settings):
    cast = once_built("cast", assemble)
    settings.TODAY = date(2026, 12, 16)
    assert "/settings/?view=packs" in Overview(cast.district_officer).main.xpath(".//a/@href")
    publish_pack(pack_file=load_pack_file(NATIONAL), by=hand(at=datetime(2026, 12, 1, tzinfo=UTC)))
    page = Overview(cast.district_officer)
    assert "2026年基层党建工作" in page.text
    assert "本年度暂无到期任务" in page.text
    assert page.list_cards() == ["党组织和党员", "组织生活", "督查整改"]
    assert page.read_lines()["党支部"] == "4个"


def test_a_pack_that_an_earlier_release_stored_gets_the_supplied_lines(db, settings):
    cast = once_built("cast", assemble)
    settings.TODAY = date(2018, 5, 31)
    content = deepcopy(dict(duties.pack_file().content))
    del content["headings"]
    for part in (*content["mechanisms"], *content["projects"]):
        for key in ("shows", "leader", "registers"):
            part.pop(key, None)
    publish_pack(pack_file=build_pack(content), by=duties.actor())
    page = Overview(cast.district_officer)
    assert "六大工程" in page.text
    assert "牵头" not in page.text
    assert list(page.read_lines("工作推进")) == ["专项周报", "党建月报", "例会点评", "季度观摩"]
