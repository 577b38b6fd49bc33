"""Columns of months fill the rows of monthly logs."""

from datetime import date

import pytest

from taizhang.domain.registers.models import LogRow
from taizhang.domain.registers.written import give_out, list_misfits
from tests.domain.registers.imports.offering import WELLS, assemble_with_wells, offer, take_in, workbook
from tests.support.factories.registers import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture(autouse=True)
def cast(db):
    return assemble_with_wells()


def rows(log: str) -> list[tuple]:
    found = LogRow.objects.filter(log=log, removed_at=None).order_by("entry__serial", "on")
    return [
        (row.entry.name, row.on.month, *(value for _code, value in sorted(give_out(row.values).items())))
        for row in found
    ]


def test_a_column_for_each_month_fills_a_log_with_one_field(cast):
    heads = ["机井名称", *(f"{month}月" for month in range(1, 13))]
    take_in(workbook(heads, ["东井", 5, "", 7], ["西井", "", 3]), cast.street)
    assert rows("water") == [("东井", 1, 5), ("东井", 3, 7), ("西井", 2, 3)]
    run = take_in(workbook(heads, ["东井", 5, "", 8], ["西井", "", 3]), cast.street)
    assert (run.changed, run.unchanged) == (1, 1)
    assert rows("water") == [("东井", 1, 5), ("东井", 3, 8), ("西井", 2, 3)]


def test_months_to_come_are_passed_over_and_said(cast):
    run = take_in(workbook(["机井名称", "5月", "2018-07"], ["东井", 5, 6]), cast.street)
    assert (run.added, rows("water")) == (1, [("东井", 5, 5)])


@pytest.mark.parametrize(
    "heads",
    [
        [["机井名称", "4月计划支出（万元）", "4月实际支出（万元）"]],
        [["机井名称", "2018年4月计划支出（万元）", "2018年4月实际支出（万元）"]],
        [["资金表（2018年4月）"], ["单位：万元"], ["机井名称", "计划支出", "本月实际支出"]],
    ],
)
def test_a_month_stands_in_the_heading_or_in_the_title(cast, heads):
    take_in(workbook(*heads, ["东井", 2, 1.5]), cast.street)
    assert rows("money") == [("东井", 4, "15000", "20000")]


def test_a_wrong_month_is_named_with_its_heading(cast):
    checked = "every: month, fields: {litres: {type: whole, least: 0,"
    register(
        "tanks", text=WELLS.replace("wells", "tanks").replace("every: month, fields: {litres: {type: whole,", checked)
    )
    run = offer(workbook(["机井名称", "4月抽水量"], ["东井", "很多"]), cast.street, "tanks")
    assert [(each["row"], each["column"]) for each in run.refused] == [(2, "4月抽水量")]
    take_in(workbook(["机井名称", "4月抽水量", "5月抽水量"], ["东井", "很多", "—"]), cast.street)
    assert [list_misfits(row.values) for row in LogRow.objects.all()] == [{"litres": "很多"}]


def test_the_file_of_another_year_says_so_in_its_title(cast):
    take_in(workbook(["2017年抽水台账"], ["机井名称", "11月"], ["东井", 5]), cast.street)
    assert LogRow.objects.get().on == date(2017, 11, 1)


def months() -> list[str]:
    """The months of the rows of the log, in the order of their values."""
    found = sorted(LogRow.objects.all(), key=lambda row: int(row.values["litres"]))
    return [f"{row.on:%y-%m}" for row in found]


@pytest.mark.parametrize(
    ("above", "heads", "meant"),
    [
        ("抽水台账", "11月 12月 1月", "17-11 17-12 18-01"),
        ("2018年抽水台账", "10月 11月 12月 1月 2月 3月", "17-10 17-11 17-12 18-01 18-02 18-03"),
        ("2018年抽水台账", "2月 1月 12月", "18-02 18-01 17-12"),
        ("2016—2017年度抽水台账", "12月 1月", "16-12 17-01"),
        ("抽水台账（截至2017年1月）", "11月 12月 1月", "16-11 16-12 17-01"),
        ("2017年抽水台账", "2017年12月 1月 2月", "17-12 18-01 18-02"),
        ("2017年抽水台账", "12月 1月（2017年）", "16-12 17-01"),
        ("2017年抽水台账", "5月 4月 3月", "17-05 17-04 17-03"),
        ("2017年抽水台账", "3月 1月 2月", "17-03 17-01 17-02"),
        ("2017年抽水台账", "1月 12月", "17-01 17-12"),
        ("2018年抽水台账", "2017年5月 4月 5月", "17-05 18-04 18-05"),
    ],
)
def test_order_titles_and_today_say_in_which_year_a_month_lies(cast, above, heads, meant):
    columns = heads.split()
    take_in(workbook([above], ["机井名称", *columns], ["东井", *range(1, len(columns) + 1)]), cast.street)
    assert months() == meant.split()


def test_years_may_stand_above_their_months(cast):
    lines = [["机井名称", "2016年", "", "2017年"], ["", "11月", "12月", "1月"], ["东井", 1, 2, 3]]
    take_in(workbook(*lines, merged=["A1:A2", "B1:C1"]), cast.street)
    assert months() == ["16-11", "16-12", "17-01"]


def test_months_that_are_still_empty_may_lie_ahead(cast):
    take_in(workbook(["机井名称", "4月", "8月", "12月", "3月"], ["东井", 1]), cast.street)
    assert months() == ["18-04"]


def test_a_year_that_may_be_the_first_or_the_second_is_asked(cast):
    lines = [["2017年抽水台账"], ["机井名称", "11月", "12月", "1月"], ["东井", 1, 2, 3]]
    (question,) = offer(workbook(*lines), cast.street).questions
    assert question["options"] == [["2017", "2017–2018"], ["2016", "2016–2017"]]
    take_in(workbook(*lines), cast.street, **{question["key"]: "2016"})
    assert months() == ["16-11", "16-12", "17-01"]


def test_each_sheet_is_about_its_own_month(cast):
    heads = ["机井名称", "本月抽水量"]
    take_in(workbook(**{"4月": [heads, ["东井", 1]], "5月": [heads, ["西井", 2]]}), cast.street)
    assert months() == ["18-04", "18-05"]
