"""Rows and columns on the page, in files, on the wall and for programs."""

import json
import re

import pytest

from tests.web.indicators.gatherings import life as life
from tests.web.indicators.helpers import find_link, run_count
from tests.web.indicators.reading import add_up_rows, open_page, read_sheet, read_table

pytestmark = pytest.mark.slow
QUERY = "i=gatherings.held&organization=410103010005&period=2018&by=branches&columns=month"
PIVOT = f"/indicators/?{QUERY}"
ATTENDANCE = "/indicators/?i=gatherings.attendance&organization=410103010005&by=branches"
HELD = {
    "*": ["暂无数据", "暂无数据", "暂无数据", "1", "3", "4"],
    "HJ1": ["暂无数据", "暂无数据", "暂无数据", "1", "2", "3"],
    "HJ2": ["暂无数据", "暂无数据", "暂无数据", "0", "1", "1"],
}


def read_texts(client, address):
    return {key: [number.text for number in row] for key, row in read_table(client, address).items()}


def list_marks(client, address):
    return re.findall(r'<td class="tz-pivot-(amber|red)"', open_page(client, address).text)


def test_the_page_the_api_and_the_command_have_the_same_cells(life, signed_in, capsys):
    client = signed_in("district_officer")
    assert read_texts(client, f"{PIVOT}&empty=show") == {key: [row[-1], *row[:-1]] for key, row in HELD.items()}
    answer = client.get(f"/api/v1/indicators/table?{QUERY}&shares=row").json()
    rows = (answer["total"], *answer["items"])
    assert {row["key"]: [value["text"] for value in row["values"]] for row in rows} == HELD
    assert [column["key"] for column in answer["columns"]][-2:] == ["2018-M05", "*"]
    assert answer["total"]["shares"][-3:] == [0.25, 0.75, None]
    run_count(
        "gatherings.held --organization 410103010005 --period 2018 --by branches --columns month --shares row --json"
    )
    assert json.loads(capsys.readouterr().out) == answer


def test_each_cell_opens_its_rows_and_rows_and_columns_can_be_exchanged(life, signed_in):
    client = signed_in("street_officer")
    running = read_table(client, PIVOT.replace("held", "held+in:year"))["HJ1"]
    assert [add_up_rows(client, cell.url) for cell in running] == [3, 1, 3]
    april = read_table(client, PIVOT.replace("held", "held+in:M05") + "&empty=show")["HJ1"][-2]
    assert (april.text, add_up_rows(client, april.url)) == ("暂无数据", 0)

    exchanged = find_link(client.get(PIVOT).text, "行列互换")
    assert read_texts(client, exchanged)["2018-M05"] == ["3", "2", "1"]

    # Columns of zeros are folded.
    assert read_texts(client, PIVOT.replace("=month", "=institution"))["*"] == ["4", "1", "1", "3"]


def test_the_workbook_has_grouped_headings(life, signed_in):
    sheet = read_sheet(signed_in("street_officer"), PIVOT)
    _title, _scope, terms, months, _total, first, *_rest = sheet.values
    assert (terms[1], months[-3:], first[-3:]) == ("活动次数（次）", ("4月", "5月（未结束）", "合计"), (1, 2, 3))
    assert "B3:G3" in sheet.merged_cells


@pytest.mark.parametrize("address", ["/indicators/?format=print&", "/wall/?", "/reports/tables/new/?"])
def test_paper_the_wall_and_reports_take_the_columns(life, signed_in, address):
    page = open_page(signed_in("street_officer"), address + QUERY).text
    assert "columns=month" in page if "reports" in address else "5月（未结束）" in page


def test_a_question_with_two_groupings_gets_rows_and_columns(life, signed_in):
    texts = read_texts(signed_in("street_officer"), "/search/?q=汇金社区各支部今年每月的活动次数")
    assert texts["HJ1"][:3] == ["3", "1", "2"]


def test_rates_are_coloured_by_thresholds_with_a_legend(life, signed_in):
    client = signed_in("street_officer")
    assert list_marks(client, ATTENDANCE) == []
    assert list_marks(client, f"{ATTENDANCE}&below=99&below=95") == ["amber", "red"]
    assert "低于95%" in client.get(f"{ATTENDANCE}&below=99&below=95").text
    assert list_marks(client, "/indicators/?i=members+probationary+share&by=branches") == []


def test_thresholds_that_cannot_be_read_are_refused(life, signed_in):
    client = signed_in("street_officer")
    for thresholds in ("below=90", "below=x&below=1", "below=101&below=1", "below=nan&below=1"):
        assert client.get(f"{ATTENDANCE}&{thresholds}").status_code == 422, thresholds


def test_only_the_own_screen_is_sorted(life, signed_in):
    client = signed_in("street_officer")
    address = f"{ATTENDANCE}&sort=-1"
    assert list(read_table(client, address)) == ["*", "HJ2", "HJ1"]
    assert read_sheet(client, address)["A5"].value == "汇金一支部"
    wall = open_page(client, address.replace("/indicators/", "/wall/")).text
    assert wall.index(">94.4%<") < wall.index(">100.0%<")
    savings = re.findall(r'name="query" value="([^"]+)"', client.get(address).text)
    assert savings
    assert not any("sort" in query for query in savings)


@pytest.mark.parametrize(("view", "drawn"), [("line", '"type": "line"'), ("bars", '"type": "bar"')])
def test_a_chart_is_drawn_when_it_is_chosen(life, signed_in, view, drawn):
    client = signed_in("street_officer")
    assert drawn not in client.get(PIVOT).text
    assert drawn in client.get(f"{PIVOT}&view={view}").text
    if view == "bars":
        compared = client.get(f"{ATTENDANCE}&period=2018-M05&compare=previous&view=bars").text
        crowded = client.get(f"{PIVOT.replace('columns=month', 'columns=institution')}&view=bars").text
        assert (compared.count(drawn), crowded.count(drawn)) == (2, 1)  # Too many colours leave only the totals.


@pytest.mark.parametrize(("grouping", "cause"), [("institution", "institution"), ("units", "单位")])
def test_a_grouping_that_fits_nothing_says_why_and_shows_the_totals(life, signed_in, grouping, cause):
    client = signed_in("street_officer")
    address = f"/indicators/?i=members&by={grouping}"
    assert read_texts(client, address) == {"*": ["16"]}
    assert cause in client.get(address).text.partition("tz-pivot-totals")[0].rpartition("</nav>")[2]


@pytest.mark.parametrize(
    ("query", "first"),
    [
        ("table=life", "活动次数"),
        ("table=life&compare=previous", "任务完成率"),
        ("table=members&compare=previous", "党员数"),
        ("i=gatherings.attendance&i=duties.rate&by=children&compare=previous", "到会率"),
    ],
)
def test_a_wide_table_begins_with_its_rate_on_the_page(life, signed_in, query, first):
    page = open_page(signed_in("street_officer"), f"/indicators/?{query}").text
    assert re.search(r"<summary><span>([^<]+)", page.partition("<thead>")[2])[1] == first
