"""A period without data is not offered, and its report says that there is nothing."""

from dataclasses import replace

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.reports.actions.reports import change_wording, draft_report
from taizhang.domain.reports.documents import find_kinds, report_wording
from taizhang.domain.reports.files import find_differences
from taizhang.domain.reports.schedule import list_periods
from taizhang.domain.reports.typesetting.document import Paragraph, unpack_document
from taizhang.kernel.periods import Period
from tests.support.factories import inspections
from tests.support.scenarios.district import actor, browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
EMPTY = ("survey-results", "observation-tour", "supervision-circular", "rectification-list")


def test_every_kind_that_looks_back_names_what_it_needs():
    assert [kind.code for kind in find_kinds().values() if not kind.ahead and not kind.needs] == []


def test_only_periods_with_data_are_offered(town):
    office = browser_of(town.district_officer)
    listed = office.get("/reports/").text
    assert 'name="kind" value="monthly-report"' in listed
    assert 'name="period" value="2018-M04"' in listed
    for kind in EMPTY:
        assert f'name="kind" value="{kind}"' not in listed
        assert "暂无可用数据" in office.get("/reports/new/", {"kind": kind}).text
    inspections.finding(inspections.visited(town.first))
    form = office.get("/reports/new/", {"kind": "supervision-circular"}).text
    assert ('value="2018-M05"' in form, 'value="2018-M04"' in form) == (True, False)


def test_one_query_finds_the_months_with_duties_and_stops_at_the_first_of_each(town):
    with CaptureQueriesContext(connection) as queries:
        periods = list_periods(find_kinds()["monthly-report"], [town.district.code], actor(town.district_officer).on)
    assert {"2018-M04", "2018-M05"} <= set(map(str, periods))
    [sql] = [query["sql"] for query in queries if '"duties_waiver"' in query["sql"]]
    assert "COUNT(" not in sql


def test_the_report_of_an_empty_period_says_so_and_keeps_what_its_author_adds(town):
    kind = "supervision-circular"
    by = actor(town.district_officer)
    period = Period.containing(by.on, find_kinds()[kind].period).previous
    report = draft_report(kind=kind, office=town.district, period=period, by=by)
    wording = report_wording(report)
    added = Paragraph(("另行安排。",))
    report = change_wording(report=report, wording=replace(wording, blocks=(*wording.blocks, added)), by=by)
    sentence, *rest = unpack_document(report.content).blocks
    assert "没有" in sentence.text
    assert rest == [added]
    assert not find_differences(report, by.on)
    assert browser_of(town.district_officer).get(report.get_absolute_url()).status_code == 200
