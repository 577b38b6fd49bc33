"""What a draft selects: its periods, problems, examples and annexes."""

from datetime import date

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.reports.actions.reports import change_wording, draft_report
from taizhang.domain.reports.documents import find_kind
from taizhang.domain.reports.schedule import list_periods
from taizhang.domain.reports.typesetting.document import Table, plain_text, unpack_document
from taizhang.domain.reports.wording import parse_wording
from taizhang.kernel.periods import Period
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.web.reports.helpers import list_printed

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def write(town, period):
    return draft_report(
        kind="monthly-report", office=town.district, period=Period.parse(period), by=actor(town.district_officer)
    )


def test_the_running_month_is_offered_and_months_before_the_records_are_not(town):
    periods = list_periods(find_kind("monthly-report"), [town.district.code], date(2018, 5, 17))
    assert list(map(str, periods)) == ["2018-M04", "2018-M05"]
    report = write(town, "2018-M05")
    assert "2018年5月17日" in list_printed(report)[-1]
    assert list_printed(report)[1].startswith("5月尚未结束，暂不评价任务完成情况。")
    assert "存在问题" not in list_printed(report)  # Nothing is due yet.
    assert "每期只有一份报告" in browser_of(town.district_officer).get(report.get_absolute_url()).text


def reword(town, report, text):
    tables = [block for block in find_kind(report.kind).wording.blocks if isinstance(block, Table)]
    return change_wording(report=report, wording=parse_wording("情况", text, tables), by=actor(town.district_officer))


def test_an_own_template_can_list_the_three_requirements_with_most_overdue_duties(town):
    text = "{{duties.overdue}}项\n{{gaps.name}}：应完成{{gaps.owed}}项，逾期{{gaps.overdue}}项。"
    total, *lines = list_printed(reword(town, write(town, "2018-M04"), text))
    assert total == f"{Duty.objects.filter(due_on__month=4).count()}项"
    assert len(lines) == 3
    assert lines[0] == "主题党日（党员活动日）：应完成4项，逾期4项。"


def test_the_author_chooses_among_approved_gatherings_whose_titles_stay_text(town):
    chosen, other, waiting = (
        gathering(town, title=title, held_on=date(2018, 5, day))
        for day, title in ((14, "义诊{{members}}"), (15, "例行学习"), (16, "义诊待审"))
    )
    approve_records(submission_ids=[chosen.submission_id, other.submission_id], by=actor(town.street_officer))
    report = write(town, "2018-M05")
    assert "主要成效" not in list_printed(report)
    office = browser_of(town.district_officer)
    address = f"/reports/{report.pk}/examples/"
    page = office.get(address, {"q": "汇金 义诊"}).text
    assert [str(record.pk) in page for record in (chosen, other, waiting)] == [True, False, False]
    assert office.post(address, {"records": waiting.pk}).status_code == 422
    for _repeat in range(2):
        office.post(address, {"records": chosen.pk})
    printed = list_printed(report)
    examples = [line for line in printed if "义诊" in line]
    assert examples == ["5月14日，汇金社区第一支部：义诊｛｛members｝｝（领学原文）。"]
    assert "义诊" in printed[printed.index("主要成效") + 1]


def test_a_long_table_keeps_its_streets_in_the_text_and_the_other_units_in_an_annex(town, monkeypatch):
    may = write(town, "2018-M05")
    supplied = unpack_document(may.content)
    assert [annex.title for annex in supplied.annexes] == ["各项制度完成情况", "四类组织完成情况", "各单位完成情况"]
    assert not [block for block in supplied.blocks if isinstance(block, Table)]
    text = "【表：各项制度完成情况】\n【表：各单位完成情况】"
    assert not unpack_document(reword(town, may, text).content).annexes
    monkeypatch.setattr("taizhang.domain.reports.fields.annexes.MOST_ROWS", 1)
    report = reword(town, write(town, "2018-M04"), text)
    document = unpack_document(report.content)
    [streets] = [block for block in document.blocks if isinstance(block, Table)]
    names = [[plain_text(row[0]) for row in table.rows] for table in (streets, *document.annexes[-1].blocks)]
    assert names == [["五里堡街道"], ["区教育局"]]
    assert "详见附件《各项制度完成情况》。" in list_printed(report)
    assert "区教育局" in browser_of(town.district_officer).get(report.get_absolute_url()).text.split("附件：")[-1]
