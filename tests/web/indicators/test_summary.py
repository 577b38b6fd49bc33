"""The summary of a week or a month is a supplied table, and its workbook keeps the layout that programs read."""

from datetime import date

import pytest

from taizhang.domain.records.models import Activity, Draft
from taizhang.domain.reviews.models import Submission
from tests.support.scenarios.district import MOMENT, gathering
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


@pytest.mark.parametrize(("who", "address"), [("secretary", "/indicators/?table=summary"), ("street_officer", MAY)])
def test_every_number_is_the_number_of_rows_it_opens(life, signed_in, who, address):
    client = signed_in(who)
    table = read_table(client, address)
    counts = [number for number in table["*"] + table["L05"] if number.text.isdigit()]
    assert len(counts) == 20
    assert [add_up_rows(client, number.url) for number in counts] == [int(number.text) for number in counts]


def test_an_office_reads_all_below_it_and_nothing_beside(life, signed_in):
    assert read_table(signed_in("street_officer"), MAY)["*"][0].text == "3"
    assert signed_in("other_secretary").get(f"{MAY}&organization=HJ1").status_code == 404


def test_paper_and_workbook_hold_the_same_lines(life, signed_in):
    client = signed_in("secretary")
    sheet = read_sheet(client, f"{MAY}&layout=lines")
    assert (sheet.title, next(sheet.values)) == ("汇金一支部-2018-M05", ("类别", "项目", "数量", "总数", "占比"))
    lines = read_lines(client, MAY)
    present = sum(row.present for row in Activity.objects.filter(organization=life.first, held_on__month=5))
    assert lines["其中：审核通过"] == (1, 2, 0.5)
    assert lines["到会人次（占应到）"][:2] == (present, present + 1)
    former = read_sheet(client, f"{MAY}&layout=lines&version=0.12")
    assert (sheet["B9"].value, former["B9"].value, sheet.max_row - former.max_row) == ("补开", "逾期", 2)
    assert client.get(f"{MAY}&layout=lines&version=0.13&format=xlsx").status_code == 422
    paper = client.get(f"{MAY}&layout=lines&format=print").text
    assert [what for what in ("2018年5月", *lines) if what not in paper] == []


def test_a_duty_that_was_met_early_gives_no_rate(life, signed_in):
    assert read_lines(signed_in("secretary"), "/indicators/?table=summary&period=2018-Q2")["党课"] == (1, 1, None)


def test_points_are_those_of_the_days(life, signed_in):
    client = signed_in("secretary")
    assert read_lines(client, MAY)["本期活动所得积分"][0] > 0
    assert read_lines(client, "/indicators/?table=summary&period=2018-M04")["本期活动所得积分"][0] == 0


def test_it_opens_with_this_week_and_leads_to_the_ones_before(life, signed_in):
    page = signed_in("secretary").get("/indicators/?table=summary").text
    assert "2018年第20周" in page
    for period in ("2018-W19", "this_month", "last_month"):
        assert f"period={period}" in page


@pytest.mark.parametrize("query", ["period=2018-M13", "period=x", "period=2018-W99", "organization=NOBODY"])
def test_an_address_that_cannot_be_read_is_a_sentence(cast, signed_in, query):
    answer = signed_in("secretary").get(f"/indicators/?table=summary&{query}")
    assert answer.status_code in (404, 422)
    assert "请" in answer.text


def test_what_is_shown_as_of_a_day_opens_rows_as_of_that_day(life, signed_in):
    """The gathering of 3 May was recorded only on the 17th, so it does not count yet."""
    gathering(life, "L04", held_on=date(2018, 5, 7), at=MOMENT.replace(day=8))
    client = signed_in("secretary")
    held = read_table(client, f"{MAY}&on=2018-05-10")["*"][0]
    assert (held.text, add_up_rows(client, held.url)) == ("1", 1)


@pytest.mark.parametrize(("who", "budget"), [("district_officer", 15), ("secretary", 16)])
def test_the_page_asks_little(life, signed_in, django_assert_max_num_queries, who, budget):
    """A secretary sees only a part of the tree, so the page also compares that part with the place that it shows."""
    client = signed_in(who)
    client.get("/indicators/?table=summary")
    with django_assert_max_num_queries(budget):
        client.get(MAY)
