"""The same file a month later: each difference is said, and decided with one answer."""

from datetime import date

import pytest

from taizhang.domain.registers.models import Entry, Register
from tests.domain.registers.imports.offering import assemble_with_wells, entries, keys, offer, take_in, workbook
from tests.support.factories.registers import entry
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
    entry(Register.objects.get(), cast.unit, name="邻井")  # Another office's well is never missing from the file.
    return cast


@pytest.fixture(autouse=True)
def cast(db):
    return import_may()


def test_rows_that_a_filter_hides_are_not_gone_and_one_open_matter_stands_once_in_a_file(cast):
    run = offer(workbook(HEADS, *MAY, ["东井", "K9", 1, "在建"], hidden=5), cast.street, hidden="skip")

    assert (run.unchanged, run.questions) == (3, [])
    assert [(each["row"], each["column"]) for each in run.refused] == [(6, "机井名称")]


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


def test_a_renamed_column_and_missing_rows_are_asked_about_though_most_rows_are_new(cast):
    run = offer(workbook([*HEADS[:3], "工程进展"], [*MAY[0][:3], "完工"], ["中井", "K5", 5, "在建"]), cast.street)
    assert keys(run) == ["column:state", "gone"]


def test_a_corrected_name_an_emptied_cell_and_a_missing_row_are_each_decided_with_one_answer(cast):
    june = [HEADS, ["东井", "K1", None, "在建"], ["西井（1期）", *MAY[1][1:]], MAY[2]]

    asked = {each["key"]: each["example"] for each in offer(workbook(*june), cast.street).questions}
    assert asked == {"names": "西井（一期） → 西井（1期）", "emptied": "东井 · 造价（元）: 100", "gone": "北井"}

    take_in(workbook(*june), cast.street, names="same", emptied="keep", gone="finish")
    steps = dict(Entry.objects.active().values_list("name", "step"))
    assert steps == {"东井": "", "西井（1期）": "", "南井": "", "北井": "closed", "邻井": ""}
    assert entries()["东井"]["cost"] == "100"
