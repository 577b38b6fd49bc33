"""Index, list, entry, board, timeline and charts put first what needs a hand, for any register."""

import json
import re
from datetime import date

import pytest
from lxml.html import fromstring

from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.indicators.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.values.units import PLANNED
from taizhang.web.registers.lists import board
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once
from tests.web.doubts import read_confirmation
from tests.web.registers.helpers import at, list_names, said

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

LIST = "/registers/bridges/"
BRIDGES = """\
register: bridges
version: 1
title: {zh: 危桥改造}
basis: {document: 危桥改造办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street, unit]
key: name
fields:
  name: {type: text, required: true, label: {zh: 桥名}}
  cost: {type: money, label: {zh: 造价（元）}}
steps:
  listed: {label: {zh: 列入计划}}
  designed: {label: {zh: 设计}, by: {zh: 设计院}, evidence: [{zh: 图纸}], within: {after: listed, days: 30}}
  built: {label: {zh: 完工}, review: true, closes: true}
logs:
  spent:
    label: {zh: 每月支出}
    every: month
    fields:
      aim: {type: money, label: {zh: 计划支出（元）}}
      paid: {type: money, label: {zh: 实际支出（元）}}
lights:
  red: {if: cost > 500000000 or late(days=200)}
measures:
  costs: {label: {zh: 总造价（元）}, sum: cost}
"""


def text_of(page: str) -> str:
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", "", page))


def spend(bridge: Entry, month: int, aim: int, paid: int) -> None:
    add_log_rows(entry=bridge, log="spent", rows=[LogInput(date(2018, month, 1), {"aim": aim, "paid": paid})], by=SEED)


@pytest.fixture
@built_once
def bridges(town) -> dict[str, Entry]:
    """In the order of their numbers: red, late, due on 9 June, due on 19 June, and one without a deadline."""
    kept = register(text=BRIDGES)
    made = {}
    for name, cost, listed_on in (
        ("东桥", 690_000_000, None),
        ("南桥", 210_000_000, date(2018, 4, 1)),
        ("西桥", 120_000_000, date(2018, 5, 10)),
        ("北桥", 110_000_000, date(2018, 5, 20)),
        ("中桥", None, None),
    ):
        made[name] = entry(kept, town.street, date(2018, 1, 5), name=name, cost=cost)
        if listed_on:
            step_taken(made[name], "listed", listed_on)
    return made


def test_the_month_is_proposed_and_the_answer_says_how_amounts_were_read(town, bridges):
    street = browser_of(town.street_officer)
    bridge = bridges["南桥"]
    spend(bridge, 3, 300_000, 300_000)
    assert 'name="spent-on" value="2018年4月"' in said(street.get(at("entry", bridge.pk)))
    sent = {"spent-on": "2018年5月", "spent-aim": "3000万", "spent-paid": "2800"}
    question = street.post(at("logs", bridge.pk, "spent"), sent)
    assert "与同期计划数相差" in said(question, 422)
    page = said(street.post(at("logs", bridge.pk, "spent"), read_confirmation(question), follow=True))
    assert "计划支出（元） 30,000,000.00 · 实际支出（元） 2,800.00" in page and "2018年5月已填报" in page
    assert "已替换原有行" in said(
        street.post(at("logs", bridge.pk, "spent"), sent | {"spent-paid": "2800万"}, follow=True)
    )
    assert "3000多万" in said(street.post(at("logs", bridge.pk, "spent"), sent | {"spent-paid": "3000多万"}), 422)


def test_board_timeline_list_and_index_put_the_urgent_entries_first(town, bridges, monkeypatch):
    monkeypatch.setattr(board, "SHOWN", 2)
    street = browser_of(town.street_officer)
    for view in ("board", "timeline"):
        page = said(street.get(f"{LIST}?view={view}"))
        assert list_names(page) == ["东桥", "中桥", "南桥", "西桥"], view
        assert re.search(r'href="/registers/bridges/\?step=listed">另有1项', page), view
        assert list_names(said(street.get(f"{LIST}?view={view}&q=北"))) == ["北桥"], view
    assert "列入计划 进行中" in text_of(page) and "设计 应完成于 2018年6月9日" in text_of(page) and "今天" in page
    page = said(street.get(f"{LIST}?view=board"))
    assert page.count("tz-stage-empty") == 2 and "设计 本环节应于6月9日前完成" in text_of(page)

    # The list goes by light and then by deadline, and each of its numbers opens its rows.
    opened = {"": "东南西北中", "due=soon": "西北", "light=red": "东", "on=2018-04-20&due=soon": "南"}
    for query, names in opened.items():
        assert list_names(said(street.get(f"{LIST}?{query}"))) == [f"{name}桥" for name in names], query
    headings = fromstring(street.get(LIST).text).xpath("//thead//th")
    assert {"状态", "下一步期限"} & {heading.text_content().strip() for heading in headings} == {"状态"}
    assert "危桥改造5项 · 1项逾期 · 1项亮红灯" in text_of(said(street.get(at("registers"))))


def test_the_chart_has_months_in_one_unit_the_plan_and_a_bar_for_each_office(town, bridges):
    other = entry(bridges["东桥"].register, town.unit, date(2018, 1, 5), name="外桥")
    for bridge, month, aim, paid in (
        (bridges["东桥"], 2, 400_000, 300_000),
        (other, 2, 100_000, 100_000),
        (other, 4, 500_000, 340_000),
    ):
        spend(bridge, month, aim, paid)
    page = said(browser_of(town.district_officer).get(f"{LIST}?view=chart"))
    option = json.loads(re.search(r'<script type="application/json">(.*?)</script>', page)[1])
    assert option["yAxis"]["name"] == "万元"
    assert {series["name"]: series["data"] for series in option["series"]} == {
        "实际支出": [None, 40, None, 34, None],
        "计划支出": [None, 50, None, 50, None],
    }
    assert "2018年累计74万元，是同期“计划支出”100万元的74%" in page
    assert "30万元 · 75%" in page and f"?organization={town.street.code}" in page and "44万元 · 73%" in page


def test_what_is_spent_outside_a_plan_or_done_of_it_is_no_plan():
    plans = ["计划支出", "本月计划投资（元）", "年度目标", "预算"]
    others = ["计划外支出", "预算内资金", "目标完成数", "预算执行数", "已完成计划数", "超预算金额"]
    assert [label for label in [*plans, *others] if PLANNED.search(label)] == plans


def test_apartments_are_counted_as_free_let_and_ending(town):
    flats = register("talent-apartments")
    for name, let_until in (("101", None), ("102", "2018-06-30"), ("103", "2018-07-02")):
        flat = entry(flats, town.district, name=name, unit="区医院", let_until=let_until)
        for step in ("built", "allotted")[: 2 if let_until else 1]:
            step_taken(flat, step)
    assert measure_register(flats.code, DAY).values == {"apartments": 3, "free": 1, "let": 2, "ending": 1}
    entry(flats, town.district, name="东桥", tenant="孟书瑶")
    entry(flats, town.district, name="西桥", tenant="周建华")
    assert list_names(said(browser_of(town.district_officer).get(at("entries", flats.code), {"q": "书瑶"}))) == ["东桥"]
