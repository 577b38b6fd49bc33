"""The author of a draft decides about its points, and the next issue says what became of its demands."""

import html
import json
import re
from datetime import UTC, date, datetime

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty
from taizhang.domain.insights.insight import Section
from taizhang.domain.notices.circulars import Audience
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.reports.actions import reports as actions
from taizhang.domain.reports.actions.templates import publish_template, upload_template
from taizhang.domain.reports.documents import find_kind, report_wording
from taizhang.domain.reports.files import build_signed_document, find_differences
from taizhang.domain.reports.points.edits import PointEdits, PointMove, apply_edits
from taizhang.domain.reports.points.point import Demand, Point
from taizhang.domain.reports.wording import parse_wording
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period
from tests.support.factories.duties import judgement
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.support.snapshots import built_once, once_built
from tests.web.reports.helpers import list_printed

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
MAY_31 = datetime(2018, 5, 31, 2, tzinfo=UTC)
JULY = datetime(2018, 7, 2, 2, tzinfo=UTC)
STREET = "五里堡街道"


@pytest.fixture(autouse=True)
def files(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path


@pytest.fixture
@built_once
def records(town):
    """Three records that the street has let wait for two weeks."""
    return [gathering(town, title=f"学习{day}", held_on=date(2018, 5, day)) for day in (14, 15, 16)]


@pytest.fixture
def may(town, records):
    return once_built("the district's draft of May", lambda: write(town, "2018-M05"))


def write(town, period, at=MAY_31):
    by = actor(town.district_officer, at)
    return actions.draft_report(kind="monthly-report", office=town.district, period=Period.parse(period), by=by)


def sign(town, report, at=MAY_31):
    report = actions.approve_report(report=report, by=actor(town.street_officer, at))
    return actions.sign_report(report=report, by=actor(town.leader, at))


def find(report, section, key):
    report.refresh_from_db()
    return next(point for point in report_wording(report).points if (point.section, point.key) == (section, key))


def read_text(report):
    return "\n".join(list_printed(report))


def save(town, report, move="", **texts):
    """Send the form of a draft as its page holds it, with some texts changed and one button pressed."""
    browser = browser_of(town.district_officer)
    address = f"/reports/{report.pk}/wording/"
    page = browser.get(address).text
    form = dict(re.findall(r'<textarea[^>]* name="(.*?)"[^>]*>(.*?)</textarea>', page, re.DOTALL))
    form |= dict(re.findall(r'name="(title|shown)" value="(.*?)"', page))
    form = {name: html.unescape(value) for name, value in form.items()}
    assert not move or f'value="{move}"' in page
    return browser.post(address, form | {name: change(form[name]) for name, change in texts.items()} | {"move": move})


def test_a_draft_judges_names_its_problems_and_asks_for_each(town, may):
    printed = list_printed(may)
    assert "个别单位审核滞后" in printed[printed.index("总体情况") + 1]
    assert f"个别单位审核滞后。{STREET}有3条记录尚未审核，均已超过一周" in read_text(may)
    assert f"及时审核记录。{STREET}要于6月7日前完成积压记录的审核。" in printed
    citation = may.citations.get(key=find(may, Section.PROBLEMS, "slow_review").build_field("waiting"))
    assert "学习15" in browser_of(town.district_officer).get(f"/reports/numbers/{citation.pk}/").text
    save(town, may)
    assert list_printed(may) == printed
    assert not any(point.is_reworded for point in report_wording(may).points)


def test_a_dropped_problem_leaves_the_judgement_and_the_demands_and_can_come_back(town, may):
    before = list_printed(may)
    point = find(may, Section.PROBLEMS, "slow_review")
    save(town, may, f"drop:{point.id}")
    assert not re.search("审核滞后|积压", read_text(may))
    actions.refresh_numbers(report=may, by=actor(town.district_officer, MAY_31))
    assert "积压" not in read_text(may)
    save(town, may, f"add:{point.id}")
    assert list_printed(may) == before


def test_a_judgement_does_not_deny_the_problems_that_were_dropped(town, may):
    moves = {point.id: PointMove.DROP for point in report_wording(may).points if point.section is Section.PROBLEMS}
    by = actor(town.district_officer, MAY_31)
    actions.change_wording(report=may, wording=report_wording(may), edits=PointEdits(moves=moves), by=by)
    assert "问题" not in read_text(may)


def test_a_swap_brings_the_next_point_and_a_drop_does_not(town, records, monkeypatch):
    monkeypatch.setattr("taizhang.domain.reports.points.drafting.MOST_POINTS", {Section.PROBLEMS: 1})
    Duty.objects.filter(due_on__month=4).delete()  # A long silence would be printed besides.
    may = write(town, "2018-M05")
    first, second, *_others = (point for point in report_wording(may).points if point.section is Section.PROBLEMS)
    save(town, may, f"drop:{first.id}")
    assert "存在问题" not in list_printed(may)
    save(town, may, f"add:{first.id}")
    save(town, may, f"swap:{first.id}")
    assert [find(may, Section.PROBLEMS, point.key).is_shown for point in (first, second)] == [False, True]


def test_an_anonymous_unit_is_named_neither_in_the_text_nor_in_the_file_nor_in_the_next_issue(town, may):
    save(town, may, f"hide-names:{find(may, Section.PROBLEMS, 'long_silence').id}")
    save(town, may, f"hide-names:{find(may, Section.PROBLEMS, 'slow_review').id}")
    assert "个别单位有3条记录尚未审核" in read_text(may)
    assert "有关单位要于6月7日前完成积压记录的审核" in read_text(may)
    assert STREET not in read_text(may)
    numbers = json.loads(build_signed_document(sign(town, may)).attachment)["numbers"]
    assert [number for number in numbers if number["key"].startswith("point-") and STREET in number["what"]] == []
    june = read_text(write(town, "2018-M06", JULY))
    assert "5月通报的有关单位积压记录共3条，目前仍未审核。" in june


def test_a_reworded_point_keeps_its_numbers_alive_and_says_when_it_no_longer_holds(town, may, records):
    point = find(may, Section.PROBLEMS, "slow_review")
    save(town, may, **{point.id: lambda text: text.replace("尚未审核", "久拖未审")})
    approve_records(submission_ids=[records[0].submission_id], by=actor(town.street_officer, MAY_31))
    actions.refresh_numbers(report=may, by=actor(town.district_officer, MAY_31))
    assert "有2条记录久拖未审" in read_text(may)
    assert "记录已有变化，请核对本条" in browser_of(town.district_officer).get(may.get_absolute_url()).text
    save(town, may, f"reset:{point.id}")
    assert "条记录" not in read_text(may)


@pytest.mark.parametrize(
    ("typed", "day"),
    [
        ("请于6月7日前审核。", date(2018, 6, 7)),
        ("请于6月15日之前审核5月15日提交的记录。", date(2018, 6, 15)),
        ("6月底前办结。", date(2018, 6, 30)),
        ("1月5日前办结。", date(2019, 1, 5)),
        ("请尽快审核。", None),
        ("请于5月20日前审核。", None),
        ("请于6月31日前审核。", None),
        ("6月5日前审核一半，6月9日前审核完。", None),
    ],
)
def test_the_last_day_of_a_reworded_demand_is_the_one_in_its_text(typed, day):
    asked = Demand("reviews", "waiting", date(2018, 6, 7), "", is_assigned=True)
    point = Point(Section.REQUIREMENTS, "slow_review", "要于6月7日前审核。", "", demand=asked)
    edits = PointEdits({point.id: typed})
    if day is None:
        with pytest.raises(Refused, match="one last day"):
            apply_edits([point], edits, date(2018, 5, 31))
    else:
        assert apply_edits([point], edits, date(2018, 5, 31))[0].demand.due_on == day


def test_signed_points_are_frozen_and_the_next_issue_counts_their_rows_again(town, may, records):
    missing = may.citations.get(key=find(may, Section.PROBLEMS, "long_silence").build_field("missing"))
    signed = list_printed(sign(town, may))
    later = actor(town.street_officer, JULY)
    approve_records(submission_ids=[record.submission_id for record in records[:2]], by=later)
    waive_duty(duty=Duty.objects.get(pk=missing.keys[0]), because="支部调整", by=actor(town.district_officer, JULY))
    assert list_printed(may) == signed
    assert ("3", "1") in [(number.then, number.today) for number in find_differences(may, JULY.date())]
    june = write(town, "2018-M06", JULY)
    assert f"5月通报的{STREET}积压记录共3条，已处理2条，仍有1条未审核。" in read_text(june)
    assert f"连续未登记任务（按当期名单）共{missing.count}项，免办1项，仍有{missing.count - 1}项未登记。" in read_text(
        june
    )
    still_open = june.citations.get(key=find(june, Section.FOLLOW_UP, "slow_review").build_field("open"))
    assert still_open.keys == [records[2].pk]
    assert "学习16" in browser_of(town.district_officer).get(f"/reports/numbers/{still_open.pk}/").text
    issued = actions.issue_report(report=sign(town, june, JULY), audience=Audience(), by=later)
    assert "上期要求落实情况\n5月通报" in issued.circular.text


def test_a_draft_reads_each_list_once_and_follows_only_the_rows_of_the_last_issue(town, may):
    sign(town, may)
    with CaptureQueriesContext(connection) as queries:
        write(town, "2018-M06", JULY)
    sent = [query["sql"] for query in queries]
    lists = [sql for sql in sent if '"org_path", ' in sql and '"test_results"' in sql]
    assert len(lists) == len(set(lists))
    assert any('"duties_duty"."id" IN (SELECT unnest(' in sql for sql in lists)
    searches_for_silence = [sql for sql in sent if "DATE_TRUNC('month', MIN(" in sql]
    assert len(searches_for_silence) == 1


def test_a_draft_or_a_recalled_issue_has_asked_for_nothing(town, may):
    june = write(town, "2018-M06", JULY)
    assert "上期要求落实情况" not in list_printed(june)
    actions.recall_report(report=sign(town, may), because="数字有误", by=actor(town.leader, JULY))
    actions.refresh_numbers(report=june, by=actor(town.district_officer, JULY))
    assert "上期要求落实情况" not in list_printed(june)


def test_an_own_template_can_use_the_points_each_in_a_line_of_its_own(town, records):
    def upload(text):
        kind = find_kind("monthly-report")
        by = actor(town.district_officer)
        return upload_template(kind=kind, office=town.district, wording=parse_wording("情况", text, []), by=by)

    with pytest.raises(Refused, match="cannot stand within a sentence"):
        upload("问题是{{insights.problems}}")
    with pytest.raises(Refused, match="no document field"):
        upload("{{point-0123456789.missing}}")
    publish_template(template=upload("一、短板\n{{ insights.problems }}"), by=actor(town.district_officer))
    heading, *points = list_printed(write(town, "2018-M05"))
    assert heading == "短板"
    assert any(point.startswith("个别单位审核滞后。") for point in points)
    assert not any("要于" in point for point in points)


def test_a_draft_warns_of_a_last_day_that_has_passed_until_it_is_counted_again(town):
    april = write(town, "2018-M04", datetime(2018, 5, 17, 2, tzinfo=UTC))
    browser = browser_of(town.district_officer)
    assert "完成期限5月28日已过" in browser.get(april.get_absolute_url()).text
    browser.post(f"/reports/{april.pk}/renewal/")
    assert "已过，" not in browser.get(april.get_absolute_url()).text


def test_an_issued_demand_is_on_the_list_once_and_ends_with_its_rows(town, may, records):
    def count_lines():
        return len(re.findall(r">[^<]*审核积压记录", browser_of(town.street_officer).get("/").text))

    point = find(may, Section.REQUIREMENTS, "slow_review")
    save(town, may, **{point.id: lambda text: text.replace("6月7日", "6月5日")})
    signed = sign(town, may)
    assert not count_lines()
    actions.issue_report(report=signed, audience=Audience(), by=actor(town.district_officer, MAY_31))
    duty = Duty.objects.get(title__contains="积压记录")
    assert (duty.organization, duty.due_on) == (town.street, date(2018, 6, 5))
    assert duty.title == "审核积压记录"
    assert count_lines() == 1
    reviewer = actor(town.street_officer, MAY_31)
    approve_records(submission_ids=[record.submission_id for record in records[:2]], by=reviewer)
    assert count_lines() == 1
    approve_records(submission_ids=[records[2].submission_id], by=reviewer)
    assert not count_lines()


def test_a_dropped_demand_is_not_given_and_a_recall_withdraws_the_others(town, may):
    save(town, may, f"drop:{find(may, Section.REQUIREMENTS, 'slow_review').id}")
    by = actor(town.district_officer, MAY_31)
    issued = actions.issue_report(report=sign(town, may), audience=Audience(), by=by)
    given = Duty.objects.filter(standard=None)
    assert {duty.title for duty in given.unfinished()} == {"补齐未登记的任务记录"}
    actions.recall_report(report=issued, because="数字有误", by=actor(town.leader, MAY_31))
    assert not given.unfinished()


def test_a_second_document_repeats_a_day_that_is_still_running_and_adds_no_assignment(town, may):
    actions.issue_report(report=sign(town, may), audience=Audience(), by=actor(town.district_officer, MAY_31))
    monday = datetime(2018, 6, 4, 2, tzinfo=UTC)
    by = actor(town.district_officer, monday)
    weekly = actions.draft_report(kind="weekly-bulletin", office=town.district, period=Period.parse("2018-W22"), by=by)
    added = PointEdits(moves={find(weekly, Section.PROBLEMS, "slow_review").id: PointMove.ADD})
    actions.change_wording(report=weekly, wording=report_wording(weekly), edits=added, by=by)
    assert f"{STREET}要于6月7日前" in read_text(weekly)
    actions.issue_report(report=sign(town, weekly, monday), audience=Audience(), by=by)
    assert Duty.objects.filter(title__contains="积压记录").count() == 1


def test_an_ignored_demand_keeps_its_day_and_is_remembered_when_an_issue_omits_it(town, may):
    actions.issue_report(report=sign(town, may), audience=Audience(), by=actor(town.district_officer, MAY_31))
    june = write(town, "2018-M06", JULY)
    repeated = "要立即完成积压记录的审核。有关单位的审核滞后问题已连续两期通报，仍未整改（原定期限为6月7日）。"
    assert repeated in read_text(june)
    by = actor(town.district_officer, JULY)
    dropped = PointEdits(moves={find(june, Section.PROBLEMS, "slow_review").id: PointMove.DROP})
    actions.change_wording(report=june, wording=report_wording(june), edits=dropped, by=by)
    actions.issue_report(report=sign(town, june, JULY), audience=Audience(), by=by)
    assert Duty.objects.get(organization=town.street, title="补齐未登记的任务记录").due_on == date(2018, 6, 11)
    asked = june.citations.get(key=find(june, Section.REQUIREMENTS, "long_silence").build_field("missing"))
    Duty.objects.filter(pk=asked.keys[0]).delete()
    july = read_text(write(town, "2018-M07", JULY.replace(month=8)))
    assert "此前通报的积压记录仍有3条未审核，原定期限最早为6月7日。" in july
    assert f"共{asked.count}项，仍有{asked.count - 1}项未登记，另有1项因党组织撤并或调整不再统计。" in july


def test_a_doubted_duty_is_in_the_sentence_and_the_annex_and_stays_there_after_a_save(town, may):
    judgement(Duty.objects.get(organization=town.second, institution="L05", occurrence="2018-M05"))
    actions.refresh_numbers(report=may, by=actor(town.district_officer, MAY_31))
    save(town, may)
    assert "应完成任务10项，待审核1项，未登记8项，存疑1项，完成率" in read_text(may)
    assert may.citations.filter(key__startswith="units[", key__endswith=".doubted", text="1").count() == 1
