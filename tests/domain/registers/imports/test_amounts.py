"""A value is stored as whoever made the sheet would read it aloud."""

from datetime import date

import pytest

from taizhang.kernel.errors import Refused
from tests.domain.registers.imports.offering import (
    WELLS,
    assemble_with_wells,
    entries,
    keys,
    misfits,
    offer,
    take_in,
    workbook,
)
from tests.support.factories.registers import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture(autouse=True)
def cast(db):
    return assemble_with_wells()


@pytest.mark.parametrize(
    ("above", "head", "cell", "yuan"),
    [
        ((), "造价（元）", 0.1 + 0.2, "0.3"),
        ((), "造价（元）", 10000 / 3, "3333.33"),
        ((), "造价（万元）", 850.5, "8505000"),
        ((["机井台账"], ["", "单位：万元"]), "造价", 12000, "120000000"),
        ((["机井台账（单位：千元）"],), "造价", 2, "2000"),
        ((["单位：万元"],), "造价（元）", 5, "5"),  # the heading stands closer
        ((["单位：万元"],), "造价", "100元", "100"),  # and the cell closest
        ((), "造价（元）", "¥1,020.00", "1020"),
        ((), "造价（元）", "3.5万元", "35000"),
        ((), "造价（元）", "1.2亿元", "120000000"),
        ((), "造价/万元", 2, "20000"),
        ((), "cost", 2, "2"),  # as programs name the field, and count
    ],
)
def test_an_amount_is_read_in_the_unit_closest_to_it(cast, above, head, cell, yuan):
    take_in(workbook(*above, ["机井名称", head], ["东井", cell]), cast.street)
    assert entries() == {"东井": {"cost": yuan}}


def test_the_unit_above_two_merged_headings_holds_for_both(cast):
    rows = [["机井名称", "资金（万元）", ""], ["", "造价", "借款"], ["东井", 3, 2], ["西井", 1, 0.5]]
    take_in(workbook(*rows, merged=["B1:C1", "A1:A2"]), cast.street)
    assert entries() == {"东井": {"cost": "30000", "loan": "20000"}, "西井": {"cost": "10000", "loan": "5000"}}


def test_amounts_without_any_unit_are_asked_about_once(cast):
    rows = [["机井名称", "借款"], ["东井", 12], ["西井", 8.5]]
    run = offer(workbook(*rows), cast.street)
    assert keys(run) == ["unit"]
    assert (run.questions[0]["rows"], run.questions[0]["example"]) == (2, "12、8.5")
    take_in(workbook(*rows), cast.street, unit="万元")
    assert entries() == {"东井": {"loan": "120000"}, "西井": {"loan": "85000"}}


def test_earlier_entries_prove_no_unit_but_an_answer_is_remembered(cast):
    take_in(workbook(["机井名称", "借款（万元）"], ["东井", 12], ["西井", 8.5]), cast.street)
    rows = [["机井名称", "借款"], ["东井", 12], ["西井", 8.5]]
    assert keys(offer(workbook(*rows), cast.street)) == ["unit"]
    take_in(workbook(*rows), cast.street, unit="万元")
    take_in(workbook(*rows, ["南井", 3]), cast.street)
    assert entries()["南井"] == {"loan": "30000"}


def test_below_several_units_each_column_is_asked_about_and_may_stay_as_written(cast):
    text = WELLS.replace("wells", "incomes").replace("造价（元）", "上年同期").replace("借款", "同比增减")
    register("incomes", text=text)
    rows = [["单位：万元、%"], ["机井名称", "上年同期", "同比增减"], ["东井", 6.55, -37.3]]
    last_year, change = offer(workbook(*rows), cast.street, "incomes").questions
    assert [value for value, _label in change["options"]][:3] == ["万元", "元", "-"]
    take_in(workbook(*rows), cast.street, "incomes", **{last_year["key"]: "万元", change["key"]: "-"})
    assert (entries("incomes"), misfits("incomes")) == ({"东井": {"cost": "65500"}}, {"东井": {"loan": "-37.3"}})


def test_cells_that_do_not_fit_are_kept_and_an_unknown_unit_is_refused(cast):
    rows = [["机井名称", "造价（元）", "深度", "完工期限", "工程状态"], ["东井", "未报", "不详", "尽快", "—"]]
    take_in(workbook(*rows), cast.street)
    assert misfits() == {"东井": {"cost": "未报", "depth": "不详", "due": "尽快"}}
    assert entries() == {"东井": {"state": "—"}}
    assert take_in(workbook(*rows), cast.street).unchanged == 1
    with pytest.raises(Refused, match="公斤"):
        offer(workbook(*rows), cast.street, **{"unit:B": "公斤"})


def test_another_currency_is_kept_as_text_with_its_unit(cast):
    take_in(workbook(["机井名称", "借款（美元）"], ["东井", 12]), cast.street)
    assert (entries(), misfits()) == ({"东井": {}}, {"东井": {"loan": "12美元"}})


def test_percentages_are_stored_as_the_field_counts(cast):
    rows = [["机井名称", "完成率（%）", "占比"], ["东井", (0.85, "0%"), (5 / 6, "0%")], ["西井", "12.5％", 0.5]]
    take_in(workbook(*rows), cast.street)
    assert entries() == {"东井": {"rate": "85", "share": "0.833333"}, "西井": {"rate": "12.5", "share": "0.5"}}


def test_codes_keep_their_zeros_and_days_their_day(cast):
    rows = [["机井名称", "编号", "完工期限"], ["东井", (123, "000000"), date(2018, 6, 30)]]
    take_in(workbook(*rows), cast.street)
    assert entries() == {"东井": {"code": "000123", "due": "2018-06-30"}}


def test_months_in_a_column_of_days_are_offered_as_the_first_once(cast):
    rows = [
        ["机井名称", "完工期限", "开工日期"],
        ["东井", "2018年8月", "2018年4月"],
        ["西井", "2018.9", date(2018, 4, 9)],
    ]
    run = offer(workbook(*rows), cast.street)
    assert [(each["key"], each["rows"]) for each in run.questions] == [("months:due", 2), ("months:step:begun", 1)]
    take_in(workbook(*rows), cast.street, **{"months:due": "first", "months:step:begun": "first"})
    assert entries()["东井"] == {"due": "2018-08-01"}


@pytest.mark.parametrize("cell", [100, "100", "100元"])
def test_a_number_merged_over_rows_counts_once(cast, cell):
    rows = [["机井名称", "造价（元）"], ["东井", cell], ["西井", ""]]
    take_in(workbook(*rows, merged=["B2:B3"]), cast.street)
    assert entries() == {"东井": {"cost": "100"}, "西井": {}}


@pytest.mark.parametrize(("answer", "rate"), [("share", "85"), ("percent", "0.85")])
def test_numbers_up_to_one_below_percentages_are_asked_about(cast, answer, rate):
    rows = [["机井名称", "完成率（%）"], ["东井", 0.85], ["西井", 1]]
    run = offer(workbook(*rows), cast.street)
    assert [(each["key"], each["example"]) for each in run.questions] == [("share:rate", "0.85、1")]
    take_in(workbook(*rows), cast.street, **{"share:rate": answer})
    assert entries()["东井"] == {"rate": rate}


def test_the_unit_of_the_field_is_not_taken_for_that_of_the_file(cast):
    assert keys(offer(workbook(["机井名称", "造价"], ["东井", 12]), cast.street)) == ["unit"]


def test_a_column_may_name_the_unit_of_each_row(cast):
    take_in(workbook(["机井名称", "造价", "金额单位"], ["东井", 12, "万元"], ["西井", 500, "元"]), cast.street)
    assert entries() == {"东井": {"cost": "120000"}, "西井": {"cost": "500"}}


def test_other_numbers_count_in_the_unit_of_their_heading_and_never_in_that_of_money(cast):
    take_in(workbook(["单位：万元"], ["机井名称", "深度（万米）", "占比"], ["东井", 0.03, 2]), cast.street)
    assert entries() == {"东井": {"depth": 300, "share": "2"}}


@pytest.mark.parametrize(("answer", "count"), [("total", 3), ("entry", 4)])
def test_a_row_that_equals_the_sum_of_the_others_is_asked_about(cast, answer, count):
    rows = [["机井名称", "造价（元）"], ["东井", 100], ["西井", 100], ["南井", 100], ["五里堡", 300]]
    assert keys(offer(workbook(*rows), cast.street)) == ["total:五里堡"]
    assert take_in(workbook(*rows), cast.street, **{"total:五里堡": answer}).added == count


@pytest.mark.parametrize(
    ("cell", "day"), [("2018年6月底", "2018-06-30"), ("2018年6月20日前", "2018-06-20"), ("01/02/2018", "2018-02-01")]
)
def test_a_deadline_is_read_as_offices_write_it_and_in_the_order_of_its_column(cast, cell, day):
    take_in(workbook(["机井名称", "完工期限"], ["东井", cell], ["西井", "25/02/2018"]), cast.street)
    assert entries()["东井"] == {"due": day}


def test_the_year_of_days_without_one_is_asked_once(cast):
    rows = [["机井名称", "完工期限"], ["东井", "6月30日"], ["西井", "11.10"], ["南井", "9月底前"]]
    assert keys(offer(workbook(*rows), cast.street)) == ["year:due"]
    take_in(workbook(*rows), cast.street, **{"year:due": "2018"})
    assert [values["due"] for values in entries().values()] == ["2018-06-30", "2018-11-10", "2018-09-30"]


def test_month_and_day_as_a_number_are_not_taken_for_year_and_month(cast):
    take_in(workbook(["机井名称", "完工期限"], ["东井", 10.12]), cast.street)
    assert misfits() == {"东井": {"due": "10.12"}}


@pytest.mark.parametrize(("beside", "due"), [(2018.07, "2018-10-01"), (2018.7, None)])
def test_the_other_months_of_a_column_tell_october_from_january(cast, beside, due):
    take_in(
        workbook(["机井名称", "完工期限"], ["东井", 2018.1], ["西井", beside]), cast.street, **{"months:due": "first"}
    )
    assert (entries()["东井"].get("due"), bool(misfits())) == (due, due is None)


@pytest.mark.parametrize("cells", [("0.85", "1"), (0.85, 1.05)])
def test_shares_are_asked_about_as_texts_and_beyond_one_too(cast, cells):
    rows = [["机井名称", "完成率（%）"], *zip(("东井", "西井"), cells, strict=True)]
    assert keys(offer(workbook(*rows), cast.street)) == ["share:rate"]
    take_in(workbook(*rows), cast.street, **{"share:rate": "share"})
    assert entries()["东井"] == {"rate": "85"}
