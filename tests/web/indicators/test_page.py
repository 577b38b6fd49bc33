"""The page of statistics: its controls, files, saved tables and refusals."""

import re
from datetime import date
from html import unescape
from urllib.parse import parse_qs, urlencode, urlsplit

import pytest

from taizhang.domain.indicators import layouts
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.supplied import EMPTY, TABLES, find_supplied
from tests.web.indicators.gatherings import life as life
from tests.web.indicators.helpers import find_link
from tests.web.indicators.reading import open_page, read_sheet, read_table

pytestmark = pytest.mark.slow
HELD = "/indicators/?i=gatherings.held"
BAD = {
    "i=nothing": "nothing",
    "i=members&add=党员身高": "身高",
    "i=gatherings.held+female": "“女”",
    "i=members+share": "党员数",
    "i=members&compare=best": "best",
    "i=members&period=4月": "4月",
    "i=members&since=2018-05-02": "2018-05-02",
    "i=members&since=2018-05-02&until=2018-05-01": "2018年5月1日",
    "i=members&period=2010-01-01..2018-05-01&by=week": "60",
    "i=members&organization=410103": "410103",
    "i=dues.owing+female": "欠交",
    "i=members&table=life": "只能指定其中一种",
    "table=nothing": "nothing",
}


def test_every_supplied_table_shows_all_its_indicators_to_an_office(life, signed_in):
    client = signed_in("street_officer")
    for code in TABLES.keys() - {EMPTY}:
        totals = read_table(client, f"/indicators/?table={code}&columns=none")["*"]
        assert len(totals) == len(find_supplied(code).codes.split()), code
    assert "columns=none" in client.get("/indicators/?table=institutions").text


def test_a_month_leads_to_its_year_with_a_line_and_an_organisation_to_those_below_it(life, signed_in):
    client = signed_in("secretary")
    address = find_link(client.get(HELD).text.partition(">列 <")[0], "月份")
    table = read_table(client, address)
    assert [table[key][0].text for key in ("*", "2018-M04", "2018-M05")] == ["3", "1", "2"]
    assert '"type": "line"' in client.get(address).text

    office = signed_in("street_officer")
    table = read_table(office, find_link(office.get(f"{HELD}&by=communities").text, "汇金社区"))
    assert [(key, numbers[0].text) for key, numbers in table.items()] == [("*", "3"), ("HJ1", "2"), ("HJ2", "1")]


@pytest.mark.parametrize("code", ["members+age:36-45+among:female+share", "gatherings.held+L05+in:M04+per:branch"])
def test_the_form_of_conditions_keeps_all_that_a_column_has(cast, signed_in, code):
    page = open_page(signed_in("secretary"), f"/indicators/catalogue/?{urlencode({'choose': code})}").text
    chosen = [code.partition("+")[0], *re.findall(r'<option value="([^"]+)" selected', page)]
    assert Catalogue(date(2018, 5, 17)).parse("+".join(chosen)).code == code


def test_conditions_that_single_out_a_member_are_offered_only_with_the_rows(cast, signed_in):
    address = "/indicators/catalogue/?choose=dues.owing"
    assert ['value="female"' in open_page(signed_in(who), address).text for who in ("secretary", "leader")] == [
        True,
        False,
    ]


def test_bad_input_names_its_cause_and_gives_no_number(life, signed_in):
    client = signed_in("street_officer")
    for query, cause in BAD.items():
        response = client.get(f"/indicators/?{query}")
        assert response.status_code in (404, 422), query
        assert cause in response.text.partition('role="alert"')[2].partition("</main>")[0], query
        assert "/indicators/rows/" not in response.text


def test_an_indicator_is_added_by_words_or_by_choices_and_a_part_of_a_name_is_completed(cast, signed_in):
    client = signed_in("secretary")
    for added, codes in (
        ("add=女党员占比", ["gatherings.held", "members+female+share"]),
        ("add=members&add=&add=female&add=share&instead=gatherings.held", ["members+female+share"]),
    ):
        address = client.get(f"{HELD}&period=last_month&{added}").url
        assert parse_qs(urlsplit(address).query) == {"i": codes, "period": ["last_month"]}
    page = client.get(f"{HELD}&add=党费").text
    assert parse_qs(urlsplit(find_link(page, "实收党费")).query)["i"] == ["gatherings.held", "dues.paid"]


@pytest.mark.parametrize(
    ("query", "offered", "expected"),
    [
        ("add=累计活动次数", "今年活动次数", {"i": ["gatherings.held", "gatherings.held+in:year"]}),
        ("i=出勤律", "到会率", {"i": ["gatherings.held", "gatherings.attendance"]}),
        ("add=学历", "党员数（按学历）", {"i": ["gatherings.held", "members"], "columns": ["schooling"]}),
    ],
)
def test_a_refused_indicator_offers_the_nearest_above_the_menus(cast, signed_in, query, offered, expected):
    above = signed_in("secretary").get(f"{HELD}&{query}").text.partition('class="tz-query"')[0]
    assert parse_qs(urlsplit(find_link(above, offered)).query) == {**expected, "period": ["this_month"]}


def test_a_cumulative_count_needs_no_question_where_both_readings_agree(cast, signed_in):
    browser = signed_in("secretary")
    queries = ("period=2018", "period=2018&by=month", "period=2018-Q2")
    assert [browser.get(f"/indicators/?i=累计活动次数&{query}").status_code for query in queries] == [200, 422, 422]


def test_a_table_beyond_the_limit_is_refused_also_as_a_file(cast, signed_in, monkeypatch):
    monkeypatch.setattr(layouts, "MOST_CELLS", 2)
    assert signed_in("leader").get(f"{HELD}&by=branches&format=xlsx").status_code == 422


def test_a_column_that_cannot_be_read_stays_text_and_can_be_removed(life, signed_in):
    client = signed_in("secretary")
    page = client.get(f"{HELD}&i=<u>gone").text
    assert "<u>" not in page
    removal = unescape(re.search(r'href="([^"]+)" aria-label="移除“&lt;u', page)[1])
    assert read_table(client, removal)["*"][0].text == "2"


def test_the_workbook_has_numbers_units_and_notes(life, signed_in):
    address = f"{HELD}&i=gatherings.attendance&by=children&organization=410103010005&compare=previous"
    sheet = read_sheet(signed_in("street_officer"), address)
    _title, scope, headings, _total, first, second, *notes = sheet.values
    assert scope[0] == "汇金社区 · 2018年5月"
    assert (headings[1], headings[6]) == ("活动次数（次）", "到会率增减（百分点）")
    assert first == ("汇金一支部", 2, 1, 1, 0.944, 1, -5.6)
    assert second[4:] == (1, "暂无数据", "—")
    assert sheet["E5"].number_format == "0.0%"
    assert "所统计的活动中，有2次的记录尚待审核。" in [row[0] for row in notes]


def test_a_saved_table_follows_the_calendar_unless_it_is_fixed(life, signed_in, settings):
    client = signed_in("secretary")
    queries = re.findall(r'name="query" value="([^"]+)"', client.get(f"{HELD}&period=2018-M05").text)
    following, fixed = (
        client.post("/me/filters/", {"address": "/indicators/", "name": name, "query": unescape(query)}).url
        for name, query in zip(("=每月", "五月"), queries, strict=True)
    )
    settings.TODAY = date(2018, 6, 2)
    assert [read_table(client, address)["*"][0].text for address in (following, fixed)] == ["0", "2"]
    title = read_sheet(client, following)["A1"]
    assert (title.value, title.data_type) == ("=每月", "s")
