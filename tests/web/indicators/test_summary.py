"""The summary of a week or a month is a supplied table, and its workbook keeps the layout that programs read."""

import pytest

from taizhang.domain.records.models import Activity, Draft
from taizhang.domain.reviews.models import Submission
from tests.web.indicators.gatherings import life as life
from tests.web.indicators.reading import add_up_rows, read_sheet, read_table

pytestmark = pytest.mark.slow
MAY = "/indicators/?table=summary&period=2018-M05"


def read_lines(client, address: str) -> dict[str, tuple]:
    return {
        row[1]: row[2:] for row in read_sheet(client, f"{address}&layout=lines").iter_rows(min_row=2, values_only=True)
    }


def test_a_branch_reads_its_month_and_has_written_nothing_for_it(life, signed_in):
    written = Submission.objects.count(), Draft.objects.count()
    table = read_table(signed_in("secretary"), MAY)
    assert [number.text for number in table["*"][:3]] == ["2", "1", "1"]
    assert [table[code][0].text for code in ("L01", "L04", "L05")] == ["1", "1", "1"]
    assert "L07" not in table
    assert (Submission.objects.count(), Draft.objects.count()) == written
    assert signed_in("other_secretary").get(f"{MAY}&organization=HJ1").status_code == 404


@pytest.mark.parametrize(("who", "address"), [("secretary", "/indicators/?table=summary"), ("street_officer", MAY)])
def test_every_number_is_the_number_of_rows_it_opens(life, signed_in, who, address):
    client = signed_in(who)
    table = read_table(client, address)
    counts = [number for number in table["*"] + table["L05"] if number.text.isdigit()]
    assert len(counts) == 20
    assert [add_up_rows(client, number.url) for number in counts] == [int(number.text) for number in counts]


def test_paper_and_workbook_hold_the_same_lines(life, signed_in):
    client = signed_in("secretary")
    sheet = read_sheet(client, f"{MAY}&layout=lines")
    assert (sheet.title, next(sheet.values)) == ("汇金一支部-2018-M05", ("类别", "项目", "数量", "总数", "占比"))
    lines = read_lines(client, MAY)
    present = sum(row.present for row in Activity.objects.filter(organization=life.first, held_on__month=5))
    assert lines["其中：审核通过"] == (1, 2, 0.5)
    assert lines["到会人次（占应到）"][:2] == (present, present + 1)
    assert sheet["B9"].value == "补开"
    paper = client.get(f"{MAY}&layout=lines&format=print").text
    assert [what for what in ("2018年5月", *lines) if what not in paper] == []


def test_points_are_those_of_the_days_and_a_duty_that_was_met_early_gives_no_rate(life, signed_in):
    client = signed_in("secretary")
    quarter = read_lines(client, "/indicators/?table=summary&period=2018-Q2")
    assert quarter["党课"] == (1, 1, None)
    assert quarter["本期活动所得积分"][0] > 0
    assert read_lines(client, "/indicators/?table=summary&period=2018-M04")["本期活动所得积分"][0] == 0
