"""Whose layout a workbook has: one's own, else the complete one; and what the offices below find in it."""

import pytest
from openpyxl import load_workbook

from taizhang.domain.orgs.actions.import_runs import apply_in_transaction
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.registers.models import Entry, Layout
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import entry, register
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import at, downloaded, offered, workbook

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
YARDS = """
register: yards
version: 1
title: {zh: 楼院改造台账, en: Yards}
basis: {document: 楼院改造办法, clause: 第三条}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [district, street, unit]
key: name
fields:
  name: {type: text, required: true, label: {zh: 楼院名称}}
  budget: {type: money, label: {zh: 预算金额（元）}}
  paid: {type: money, label: {zh: 已付金额（元）}}
  rest: {type: money, label: {zh: 未付金额（元）}, formula: budget - paid}
  households: {type: whole, label: {zh: 户数}}
logs:
  dues: {every: month, label: {zh: 物业费}, fields: {amount: {type: money, label: {zh: 金额（元）}}}}
"""
TITLE = "五里堡街道2018年楼院改造台账"
HEADS = ["序号", "楼院名称", "预算金额（万元）", "已付金额（万元）", "未付金额（万元）"]


@pytest.fixture
def officer(town):
    return browser_of(town.district_officer)


@pytest.fixture
def street(town):
    """The street's officer, whose own list was taken in."""
    browser = browser_of(town.street_officer)
    register(text=YARDS)
    take_in(browser, workbook([TITLE], HEADS, [1, "梅院", 12.5, 2.25, 10.25], [2, "兰院", 100, 40, 60]), town.street)
    return browser


def take_in(browser, file, organization) -> None:
    run = offered(browser, "yards", file, organization)
    assert (run.refused, run.questions) == ([], [])
    apply_in_transaction(run=run, where=WholeTree(), by=SEED)


def cells(browser, query: str = "") -> list[list[object]]:
    sheet = load_workbook(downloaded(browser.get(at("workbook", "yards") + query))).active
    return [[cell.value for cell in row] for row in sheet]


def test_an_office_finds_what_is_calculated_below_its_own_heading(street):
    title, heads, *rows = cells(street)
    assert (title[0], heads) == (TITLE, HEADS)
    assert rows == [[1, "梅院", 12.5, 2.25, 10.25], [2, "兰院", 100, 40, 60]]


def test_the_district_gets_every_column_and_reads_whose_entry_it_is(town, street, officer):
    title, heads, *rows = cells(officer)
    assert title[0] == "楼院改造台账 2018"
    assert heads == ["序号", "所属组织", "楼院名称", "预算金额（元）", "已付金额（元）", "户数", "未付金额（元）"]
    assert rows[0] == [1, "五里堡街道", "梅院", 125000, 22500, None, 102500]
    assert cells(officer, "?empty=1")[0][0] == "楼院改造台账 2018"
    run = offered(officer, "yards", downloaded(officer.get(at("workbook", "yards"))), town.district)
    assert (run.refused, run.questions, run.added, run.changed, run.unchanged) == ([], [], 0, 0, 2)
    apply_in_transaction(run=run, where=WholeTree(), by=SEED)
    assert cells(street)[0][0] == TITLE  # the street keeps its own


def test_who_asks_for_the_list_of_an_office_gets_it_in_that_offices_layout(town, street, officer):
    assert cells(officer, f"?organization={town.street.code}")[:2][1] == HEADS


def test_a_list_of_corrections_does_not_become_the_layout(town, street):
    take_in(street, workbook(["楼院名称", "户数"], ["梅院", 30]), town.street)
    assert Entry.objects.get(name="梅院").values["households"] == 30
    assert cells(street)[1] == HEADS


def test_nor_does_it_where_the_entries_were_typed(town, officer):
    entry(register(text=YARDS), town.street, name="竹院", budget=5, paid=1, households=9)
    take_in(officer, workbook(["楼院名称", "户数"], ["竹院", 10]), town.street)
    assert not Layout.objects.exists()


def test_a_layout_without_offices_names_them_once_there_are_several(town, officer):
    yards = register(text=YARDS)
    take_in(officer, workbook(["楼院名称", "预算金额（万元）"], ["菊院", 3]), town.district)
    entry(yards, town.street, name="荷院", budget=10000)
    assert cells(officer) == [
        ["楼院名称", "预算金额（万元）", "所属组织"],
        ["菊院", 3, "二七区委"],
        ["荷院", 1, "五里堡街道"],
    ]
    run = offered(officer, "yards", downloaded(officer.get(at("workbook", "yards"))), town.district)
    assert (run.refused, run.questions, run.added, run.changed, run.unchanged) == ([], [], 0, 0, 2)


def test_amounts_stand_in_the_unit_that_a_line_above_the_table_names(town, officer):
    register(text=YARDS)
    above = [["楼院改造台账"], ["单位：万元"], ["楼院名称", "预算金额", "未付金额"]]
    take_in(officer, workbook(*above, ["菊院", 3.5, 3.5], ["荷院", 20, 20]), town.district)
    assert Entry.objects.get(name="菊院").values["budget"] == "35000"
    assert cells(officer)[1:4] == [["单位：万元", None, None], above[2], ["菊院", 3.5, 3.5]]


def test_columns_of_months_hold_what_the_log_has(town, officer):
    register(text=YARDS)
    rows = [["2018年楼院物业费（单位：元）"], ["楼院名称", "4月", "5月"], ["菊院", 300, 320.5], ["荷院", 200, None]]
    take_in(officer, workbook(*rows), town.district)
    assert cells(officer) == [[*rows[0], None, None], *rows[1:]]
    run = offered(officer, "yards", downloaded(officer.get(at("workbook", "yards"))), town.district)
    assert (run.refused, run.questions, run.added, run.changed, run.unchanged) == ([], [], 0, 0, 2)
