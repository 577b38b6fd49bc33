"""Columns of months fill the rows of monthly logs."""

import pytest

from taizhang.domain.registers.models import LogRow
from taizhang.domain.registers.written import give_out
from tests.domain.registers.imports.offering import assemble_with_wells, offer, take_in, workbook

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


def test_columns_of_months_fill_their_logs_and_months_to_come_are_passed_over(cast):
    heads = ["机井名称", "3月抽水量", "5月抽水量", "2018年7月抽水量", "4月计划支出（万元）", "4月实际支出（万元）"]

    take_in(workbook(heads, ["东井", 5, 7, 6, 2, 1.5], ["西井", "", 3]), cast.street)

    assert rows("water") == [("东井", 3, 5), ("东井", 5, 7), ("西井", 5, 3)]
    assert rows("money") == [("东井", 4, "15000", "20000")]


def months() -> list[str]:
    """The months of the rows of the log, in the order of their values."""
    found = sorted(LogRow.objects.all(), key=lambda row: int(row.values["litres"]))
    return [f"{row.on:%y-%m}" for row in found]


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
