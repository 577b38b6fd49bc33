"""Amounts are read in the unit that the sheet names, wherever it names it."""

from decimal import Decimal

import pytest

from taizhang.kernel.tables.cells import Percent, Sheet
from taizhang.kernel.tables.sheets import find_tables
from taizhang.kernel.tables.units import find_factor, find_unit, find_unit_above
from taizhang.kernel.tables.values import read_amount, read_percentage
from taizhang.kernel.tables.vocabulary import Item


@pytest.mark.parametrize(
    ("heading", "unit"),
    [
        *(
            ("总投资（万元）", "万元"),
            ("总投资(百万元)", "百万元"),
            ("投资额/亿元", "亿元"),
            ("金额【元】", "元"),
            ("投资万元", "万元"),
            ("金额（人民币万元）", "万元"),
            ("单元", ""),
            ("万达出资", ""),
        ),
        *(
            ("完成率（%）", "%"),
            ("总投资", ""),
            ("服务人次（万人）", ""),
            ("项目名称", ""),
            ("合同额（万美元）", "万美元"),
        ),
    ],
)
def test_a_heading_names_its_unit(heading, unit):
    assert find_unit(heading) == unit


@pytest.mark.parametrize(
    ("lines", "unit"),
    [
        *(
            (["重大项目表", "单位：万元"], "万元"),
            (["单位:个、亿元"], "亿元"),
            (["（金额单位：元）"], "元"),
            (["项目表（万元）"], "万元"),
            (["金额单位：人民币千元"], "千元"),
            (["单位：%、万元"], "万元"),
            (["填报单位：元通社区　单位：万元"], "万元"),
            (["单位：元 填报人：测甲"], "元"),
            (["填报单位：万寿路街道"], ""),
            (["金额：萬元"], "万元"),
            (["资金以万元计"], "万元"),
        ),
        *((["填报单位：淮河路街道"], ""), (["单位：二七区万元里社区"], ""), (["共投资3万元的项目"], ""), ([], "")),
    ],
)
def test_a_line_above_the_table_names_the_unit(lines, unit):
    assert find_unit_above(lines) == unit


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ([["重大项目表（单位：万元）"]], []),
        ([["单位：", "万元"]], []),
        ([["填报单位：淮河路街道　填报时间：2018年5月　单位：万元"]], []),
        ([], [["注：表中金额单位均为万元"]]),
        ([], [["填表人：测甲", "单位：万元"]]),
    ],
)
def test_the_unit_may_stand_anywhere_around_the_table(before, after):
    columns = (Item("name", "项目"), Item("budget", "总投资"))
    sheet = Sheet("台账", [*before, ["项目", "总投资"], ["甲园", 12], ["乙园", 30], *after])
    (table,) = find_tables([sheet], columns, (("name",),), ("name",))
    assert (len(table.entries), table.units["budget"]) == (2, "万元")


def test_only_yuan_can_be_counted_in_yuan():
    assert (find_factor("百万元"), find_factor("万"), find_factor("万美元"), find_factor("%")) == (
        10**6,
        10**4,
        None,
        None,
    )


@pytest.mark.parametrize(
    ("cell", "yuan"),
    [
        *(
            ("100元", "100"),
            ("¥1,020.00", "1020"),
            ("3.5万元", "35000"),
            ("1.2亿", "120000000"),
            ("人民币100元整", "100"),
        ),
        *((12.5, "125000"), ("12.5", "125000"), (0.1 + 0.2, "3000"), ("无", "0")),
    ],
)
def test_a_cell_counts_in_its_own_unit_else_in_that_of_its_column(cell, yuan):
    assert read_amount(cell, "万元") == Decimal(yuan)


@pytest.mark.parametrize("cell", ["3万美元", "50元/人", "若干", Percent(0.5)])
def test_what_is_no_amount_is_refused(cell):
    with pytest.raises(ValueError):
        read_amount(cell)


@pytest.mark.parametrize(("cell", "number"), [(Percent(0.85), "85"), ("12.5％", "12.5"), (85, "85"), ("85", "85")])
def test_a_percentage_is_read_as_it_is_shown(cell, number):
    assert read_percentage(cell) == Decimal(number)
