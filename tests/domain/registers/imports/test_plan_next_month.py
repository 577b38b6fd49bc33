"""The same file a month later: each difference is said, and decided with one answer."""

from datetime import date

import pytest

from taizhang.domain.registers.models import Entry
from tests.domain.registers.imports.offering import assemble_with_wells, entries, keys, offer, take_in, workbook
from tests.support.scenarios.people import Cast
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
HEADS = ["机井名称", "编号", "造价（元）", "工程状态"]
MAY = [
    ["东井", "K1", 100, "在建"],
    ["西井（一期）", "K2", 200, "在建"],
    ["南井", "K3", 300, "在建"],
    ["北井", "K4", 4, "在建"],
]


@built_once
def import_may() -> Cast:
    cast = assemble_with_wells()
    take_in(workbook(HEADS, *MAY), cast.street)
    return cast


@pytest.fixture(autouse=True)
def cast(db):
    return import_may()


def test_the_same_file_changes_nothing(cast):
    run = take_in(workbook(HEADS, *MAY), cast.street)
    assert (run.added, run.changed, run.unchanged) == (0, 0, 4)


def test_a_column_with_a_new_name_is_asked_about_once(cast):
    heads = [*HEADS[:3], "工程进展", "备注栏"]
    june = [[*row[:3], "完工", "无误"] for row in MAY]
    run = offer(workbook(heads, *june), cast.street)
    assert keys(run) == ["column:state"]
    assert [value for value, _label in run.questions[0]["options"]] == ["工程进展", "备注栏", "-"]
    take_in(workbook(heads, *june), cast.street, **{"column:state": "工程进展"})
    assert {each["state"] for each in entries().values()} == {"完工"}
    july = take_in(workbook(heads, *june), cast.street)  # another person need not answer again
    assert july.unchanged == 4


def test_another_spelling_of_a_name_is_the_same_matter(cast):
    june = [["西井 (一期)", "K2", 250, "在建"], *(row for row in MAY if row[1] != "K2")]
    run = take_in(workbook(HEADS, *june), cast.street)
    assert (run.added, run.changed) == (0, 1)
    assert entries()["西井（一期）"]["cost"] == "250"


def test_a_corrected_name_is_asked_about(cast):
    june = [["西大井（一期）", "K2", 200, "在建"], *(row for row in MAY if row[1] != "K2")]
    run = offer(workbook(HEADS, *june), cast.street)
    assert [(each["key"], each["example"]) for each in run.questions] == [("names", "西井（一期） → 西大井（一期）")]
    take_in(workbook(HEADS, *june), cast.street, names="same")
    assert set(entries()) == {"东井", "西大井（一期）", "南井", "北井"}


@pytest.mark.parametrize(("answer", "left"), [("keep", 4), ("remove", 3), ("finish", 4)])
def test_rows_that_are_gone_are_kept_removed_or_finished(cast, answer, left):
    run = offer(workbook(HEADS, *MAY[:3]), cast.street)
    assert [(each["key"], each["rows"], each["example"]) for each in run.questions] == [("gone", 1, "北井")]
    take_in(workbook(HEADS, *MAY[:3]), cast.street, gone=answer)
    assert len(entries()) == left
    assert Entry.objects.get(name="北井").step == ("closed" if answer == "finish" else "")
    assert take_in(workbook(HEADS, *MAY[:3]), cast.street).unchanged == 3  # and is not asked about again


@pytest.mark.parametrize(("answer", "cost"), [("keep", "100"), ("clear", None)])
def test_emptied_cells_empty_the_register_only_when_told_so(cast, answer, cost):
    june = [["东井", "K1", None, "在建"], *MAY[1:]]
    run = offer(workbook(HEADS, *june), cast.street)
    assert [(each["key"], each["example"]) for each in run.questions] == [("emptied", "东井 · 造价（元）: 100")]
    take_in(workbook(HEADS, *june), cast.street, emptied=answer)
    assert entries()["东井"].get("cost") == cost


def test_a_list_of_corrections_lacks_nothing(cast):
    run = take_in(workbook(["机井名称", "造价（元）"], ["东井", 150]), cast.street)
    assert (run.changed, len(entries())) == (1, 4)


def test_rows_that_a_filter_hides_are_not_gone(cast):
    assert take_in(workbook(HEADS, *MAY, hidden=5), cast.street).unchanged == 3


def test_a_new_matter_may_have_the_name_of_a_finished_one(cast):
    heads = ["机井名称", "造价（元）", "开工日期", "销号日期"]
    days = [date(2018, 2, 1), date(2018, 2, 6)]
    take_in(workbook(heads, ["路灯井", 100, *days]), cast.street)
    run = take_in(workbook(heads, ["路灯井", 999, None, None]), cast.street)
    assert run.added == 1
    year = workbook(heads, ["路灯井", 999, date(2018, 5, 2), None], ["路灯井", 120, *days])
    assert take_in(year, cast.street).changed == 2
    costs = Entry.objects.filter(name="路灯井").order_by("serial").values_list("step", "values__cost")
    assert list(costs) == [("closed", "120"), ("begun", "999")]


def test_without_days_it_is_asked_whether_a_finished_matter_is_meant(cast):
    take_in(workbook(["机井名称", "销号日期"], ["东井", date(2018, 5, 6)]), cast.street)
    june = workbook(["机井名称", "造价（元）"], ["东井", 7])
    assert keys(offer(june, cast.street)) == ["again"]


def test_one_open_matter_stands_once_in_a_file(cast):
    run = offer(workbook(HEADS, *MAY, ["东井", "K9", 1, "在建"]), cast.street)
    assert [(each["row"], each["column"]) for each in run.refused] == [(6, "机井名称")]


def test_a_renamed_column_and_missing_rows_are_asked_about_though_most_rows_are_new(cast):
    run = offer(workbook([*HEADS[:3], "工程进展"], [*MAY[0][:3], "完工"], ["中井", "K5", 5, "在建"]), cast.street)
    assert keys(run) == ["column:state", "gone"]


def test_a_number_in_a_name_may_be_written_in_other_digits(cast):
    run = offer(workbook(HEADS, MAY[0], ["西井（1期）", *MAY[1][1:]], *MAY[2:]), cast.street)
    assert keys(run) == ["names"]
