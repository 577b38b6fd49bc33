"""What a draft selects: its periods, problems, examples and annexes."""

from datetime import date

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.reports.actions.reports import draft_report
from taizhang.domain.reports.documents import find_kind
from taizhang.domain.reports.schedule import list_periods
from taizhang.domain.reports.typesetting.document import Table, plain_text, unpack_document
from taizhang.kernel.periods import Period
from tests.web.district import actor, browser_of, gathering
from tests.web.reports.test_editor import list_printed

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
    assert "存在问题" not in list_printed(report)  # Nothing is overdue yet.
    assert "每期只有一份报告" in browser_of(town.district_officer).get(report.get_absolute_url()).text


def test_problems_name_the_overdue_duties_and_the_three_requirements_with_most(town):
    printed = list_printed(write(town, "2018-M04"))
    total, *lines = printed[printed.index("存在问题") + 1 : printed.index("说明")]
    assert total.startswith(f"有{Duty.objects.filter(due_on__month=4).count()}项任务已过期限")
    assert len(lines) == 3
    assert lines[0] == "主题党日（党员活动日）：应完成4项，逾期4项。"


def test_the_author_chooses_among_approved_gatherings_whose_titles_stay_text(town):
    chosen, other, waiting = (
        gathering(town, title=title, held_on=date(2018, 5, day))
        for day, title in ((14, "义诊{{members}}"), (15, "例行学习"), (16, "义诊待审"))
    )
    approve_records(submission_ids=[chosen.submission_id, other.submission_id], by=actor(town.street_officer))
    report = write(town, "2018-M05")
    assert "近期活动" not in list_printed(report)
    office = browser_of(town.district_officer)
    address = f"/reports/{report.pk}/examples/"
    page = office.get(address, {"q": "汇金 义诊"}).text
    assert [str(record.pk) in page for record in (chosen, other, waiting)] == [True, False, False]
    assert office.post(address, {"records": waiting.pk}).status_code == 422
    for _repeat in range(2):
        office.post(address, {"records": chosen.pk})
    printed = list_printed(report)
    assert printed[printed.index("近期活动") + 1 : printed.index("存在问题")] == [
        "5月14日，汇金社区第一支部：义诊｛｛members｝｝。"
    ]


def test_a_long_table_keeps_its_streets_in_the_text_and_the_other_units_in_an_annex(town, monkeypatch):
    assert not unpack_document(write(town, "2018-M05").content).annexes
    monkeypatch.setattr("taizhang.domain.reports.fields.annexes.MOST_ROWS", 1)
    report = write(town, "2018-M04")
    document = unpack_document(report.content)
    [streets] = [block for block in document.blocks if isinstance(block, Table)]
    names = [[plain_text(row[0]) for row in table.rows] for table in (streets, *document.annexes[-1].blocks)]
    assert names == [["五里堡街道"], ["区教育局"]]
    assert "详见附件《按制度统计》。" in list_printed(report)
    assert "区教育局" in browser_of(town.district_officer).get(report.get_absolute_url()).text.split("附件：")[-1]
