"""A log is a list with filters, totals and a sheet; the list of entries sorts by it, and says whose turn it is."""

import re
from datetime import date
from html import unescape

import pytest
from openpyxl import load_workbook

from taizhang.core.safeguards.doubts import collect_doubts
from taizhang.domain.registers.actions.entries.entries import change_entry
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows, remove_log_row
from taizhang.domain.registers.models import Entry, LogRow
from taizhang.web.registers.lists import sorting
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import actor, browser_of
from tests.support.snapshots import built_once
from tests.web.api.programs import program_of
from tests.web.registers.helpers import at, downloaded, fill, list_names, offered, read_inputs, said

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

LIST = "/registers/repairs/"
PAYMENTS = f"{LIST}logs/payments/"
APRIL = date(2018, 4, 2)
MAY = date(2018, 5, 2)
REPAIRS = """\
register: repairs
version: 1
title: {zh: 桥梁维修}
add_label: {zh: 新建工程}
basis: {document: 桥梁维修办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [district, street]
key: name
columns: [name, builder, cost, balance]
appended: [builder]
fields:
  name: {type: text, required: true, label: {zh: 桥名}}
  builder: {type: organization, party: {reports: [progress]}, label: {zh: 承建单位}}
  cost: {type: money, label: {zh: 造价（元）}}
  balance: {type: money, label: {zh: 未拨付（元）}, formula: cost - total(payments.amount)}
  members: {type: whole, known: members, label: {zh: 党员数}}
  share: {type: decimal, label: {zh: 参考值}, formula: cost * 1000 + members}
  grade: {type: choice, filled_by: district, label: {zh: 等次}, options: {good: {zh: 优良}, poor: {zh: 欠佳}}}
stages:
  building: {label: {zh: 施工阶段}, steps: [listed, built]}
  checking: {label: {zh: 验收阶段}, steps: [accepted]}
steps:
  listed: {label: {zh: 立项}}
  built: {label: {zh: 完工}}
  accepted: {label: {zh: 验收}, filled_by: district, fields: [grade], closes: true}
logs:
  payments:
    label: {zh: 拨款}
    review: true
    fields:
      amount: {type: money, label: {zh: 金额（元）}}
      way: {type: choice, label: {zh: 方式}, options: {bank: {zh: 转账}, cash: {zh: 现金}}}
      words: {type: text, label: {zh: 用途}}
  progress:
    label: {zh: 每月投资}
    add_label: {zh: 填报投资}
    every: month
    fields:
      actual: {type: money, label: {zh: 完成投资（元）}}
lights:
  red: [{if: count(payments) == 0, say: {zh: 尚未拨款}}]
"""


def pay(bridge: Entry, on: date, amount: int, by=SEED, **values) -> LogRow:
    return add_log_rows(entry=bridge, log="payments", rows=[LogInput(on, {"amount": amount, **values})], by=by)[0]


@pytest.fixture
@built_once
def repairs(town) -> dict[str, Entry]:
    """The street paid 300 for 东桥 and 90 for 南桥, where 500 wait, and nothing for 西桥. 北桥 is the district's."""
    kept = register(text=REPAIRS)
    costs = {"东桥": 1000, "南桥": 900, "西桥": None}
    made = {name: entry(kept, town.street, APRIL, name=name, cost=cost) for name, cost in costs.items()}
    made["北桥"] = entry(kept, town.district, APRIL, name="北桥", cost=50, builder=town.first.code)
    pay(made["东桥"], APRIL, 80, way="cash", words="护栏")
    pay(made["东桥"], MAY, 220, way="bank")
    pay(made["南桥"], APRIL, 90)
    pay(made["南桥"], MAY, 500, actor(town.street_officer))
    remove_log_row(row=pay(made["南桥"], MAY, 700), because="重复登记", by=SEED)
    pay(made["北桥"], APRIL, 7)
    for step in ("listed", "built"):
        step_taken(made["东桥"], step, MAY)
    return made


@pytest.fixture
def officer(town):
    return browser_of(town.district_officer)


def test_the_tab_of_a_log_filters_its_rows_and_adds_up_those_that_count(town, repairs, officer):
    expected = {
        "": ("南东北南东", "397"),
        "during=2018-M05": ("南东", "220"),
        "q=护栏": ("东", "80"),
        "state=waiting": ("南", ""),
        f"organization={town.street.code}&sort=field_amount": ("东南东南", "390"),
        "on=2018-04-30": ("北南东", "177"),
    }
    for query, (names, total) in expected.items():
        page = said(officer.get(f"{PAYMENTS}?{query}"))
        assert "".join(name[0] for name in list_names(page)) == names, query
        assert "".join(re.findall(r"合计： 金额（元） (\d+)", page)) == total, query
    assert "另有1条待审核" in officer.get(PAYMENTS, {"format": "print"}).text
    assert list_names(said(browser_of(town.secretary).get(PAYMENTS))) == ["北桥"]


def test_programs_read_the_same_rows_and_totals(town, repairs):
    program = program_of(town.reloaded("district_officer"))
    rows = "registers/repairs/logs/payments/rows"
    answer = program.get(f"{rows}?since=2018-05-01&limit=1").json()
    assert [(row["entry_name"], row["state"]) for row in answer["items"]] == [("南桥", "waiting")]
    assert answer["totals"] == {"amount": "220"} and answer["next"]
    assert program.get(f"{rows}?where=way:cash").json()["totals"] == {"amount": "80"}
    assert program.get(f"{rows}?where=colour:red").json()["code"] == "registers.field"

    # A party reads only the rows of the entry that names it.
    assert program_of(town.reloaded("secretary")).get(rows).json()["totals"] == {"amount": "7"}


def test_entries_sort_by_logs_and_calculated_fields_with_missing_values_last(repairs, officer):
    expected = {
        "-total-payments.amount&on=2018-04-30": "南东北西",
        "-day-payments": "东北南西",
        "count-payments": "西北南东",
        "-balance&stage=building": "南北西",
        "share&turn=mine&task=step.accepted": "东",
    }
    for sort, names in expected.items():
        assert "".join(name[0] for name in list_names(said(officer.get(f"{LIST}?sort={sort}")))) == names, sort


def test_a_sorted_list_has_pages_and_skips_what_is_no_number(repairs, officer, monkeypatch):
    monkeypatch.setattr(sorting, "SIZE", 3)
    monkeypatch.setattr(sorting, "KEYS_AT_ONCE", 3)
    repairs["北桥"].log_rows.update(values={"amount": "待定"})
    page = said(officer.get(LIST, {"sort": "-total-payments.amount"}))
    following = said(officer.get(LIST + unescape(re.search(r'href="(\?[^"]*after=[^"]+)"', page)[1])))
    assert (list_names(page), list_names(following)) == (["东桥", "南桥", "北桥"], ["西桥"])


@pytest.mark.parametrize(("address", "head"), [("?format=xlsx&sort=-total-payments.amount", 0), ("workbook/", 1)])
def test_a_workbook_has_a_sheet_for_each_log_and_imports_unchanged(town, repairs, officer, address, head):
    file = downloaded(officer.get(LIST + address))
    book = load_workbook(file)
    assert book.sheetnames == ["桥梁维修", "拨款", "每月投资"]
    assert [(row[1], row[3]) for row in book["拨款"].values][1:] == [
        ("东桥", 80),
        ("南桥", 90),
        ("北桥", 7),
        ("东桥", 220),
    ]
    headings, *rows = list(book.active.values)[head:]
    # The export of the list ends with the fields that the list does not show.
    assert headings[-1] == ("承建单位" if head else "等次")
    if not head:
        first = dict(zip(headings, rows[0], strict=True))
        assert (first["亮灯"], first["拨款合计（元）"], first["待办情况"]) == ("绿灯", 300, "待区委党建办验收")
    file.seek(0)
    run = offered(officer, "repairs", file, town.district)
    assert (run.rows, run.added, run.changed, run.refused, run.questions) == (4, 0, 0, [], [])


def test_neither_a_filter_nor_a_workbook_gives_away_a_decision_before_its_step(town, repairs, officer):
    change_entry(entry=repairs["东桥"], values={"grade": "poor"}, by=SEED)
    for browser, knows in ((officer, True), (browser_of(town.street_officer), False)):
        assert not list_names(said(browser.get(LIST, {"field_grade": "poor"})))
        for address in ("workbook/", "?format=xlsx", "?format=xlsx&columns=grade"):
            rows = load_workbook(downloaded(browser.get(LIST + address))).active.values
            assert any("欠佳" in row for row in rows) is knows


def test_a_party_reads_and_types_in_one_unit_and_is_asked_about_an_odd_amount(town, repairs):
    party = browser_of(town.secretary)
    key = repairs["北桥"].pk
    party.post(at("logs", key, "progress"), {"progress-on": "2018-04", "progress-actual": "2000万"})
    page = said(party.get(at("entry", key)))
    assert "20,000,000" in page and "（万元）" not in page and "填报投资" in page
    assert at("logs", key, "payments") not in page
    question = said(fill(party, {f"{key}-actual": "2000"}, code="repairs"), 422)
    assert "填的是2000元" in question
    back = party.post(at("period_filling", "repairs", "progress"), read_inputs(question) | {"corrects_doubts": "1"})
    assert f"{key}-actual" in said(back, 422) and "上期20,000,000" in said(back, 422)
    assert fill(party, {f"{key}-actual": "1800万"}, code="repairs").status_code == 303
    assert "38,000,000" in said(party.get(f"{LIST}logs/progress/?show=all"))


def test_an_entry_that_is_far_from_the_others_is_questioned(repairs):
    with collect_doubts() as doubts:
        for cost in (90_000, 9_000_000):
            change_entry(entry=repairs["西桥"], values={"cost": cost}, by=SEED)
    assert [doubt.values["number"] for doubt in doubts] == ["9000000元"]
