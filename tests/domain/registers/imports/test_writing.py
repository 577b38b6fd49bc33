"""A file is taken in as a whole: refused before anything is written, named with its row, and undone again."""

from datetime import date

import pytest
from django.core import serializers

from taizhang.domain.duties.models import Duty, Fulfilment, Waiver
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.registers.actions.entries import remove_entry, restore_entry
from taizhang.domain.registers.models import Entry, LogRow, StepTaken
from taizhang.kernel.errors import Refused
from tests.domain.registers.imports.offering import WELLS, entries, offer, take_in, workbook
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import register, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LIMITED = WELLS.replace("tested: {label: {zh: 试水}}", "tested: {label: {zh: 试水}, within: {after: begun, days: 99}}")
CHECKED = f"{LIMITED}checks:\n  loan: {{label: {{zh: 借款不超过造价}}, refuse_if: loan > cost}}\n"
HEADS = ["机井名称", "造价（元）", "借款（元）", "开工日期", "试水日期", "4月抽水量"]
MAY = [
    ["东井", 100, 50, date(2018, 3, 5), None, 3],
    ["西井", 200, 50, date(2018, 3, 9), None, 4],
    ["南井", 300, 9, None, None, 5],
]


@pytest.fixture(autouse=True)
def wells(cast):
    return register(text=CHECKED)


def test_days_out_of_order_are_named_before_anything_is_written(cast):
    rows = [["东井", 1, 0, date(2018, 3, 5), date(2018, 4, 2)], ["西井", 1, 0, date(2018, 3, 9), date(2018, 3, 2)]]
    run = offer(workbook(HEADS[:5], *rows, ["南井", 1, 0, date(2018, 6, 9)]), cast.street)
    assert [(each["row"], each["column"]) for each in run.refused] == [(3, "试水日期"), (4, "开工日期")]
    assert "2018年3月9日" in run.refused[0]["message"]
    assert "1年1月1日" not in run.refused[1]["message"]
    assert entries() == {}


def test_a_rule_of_the_register_that_a_row_breaks_is_named_with_the_row(cast):
    run = offer(workbook(HEADS, *MAY[:2], ["北井", 5, 6]), cast.street)
    assert [each["row"] for each in run.refused] == [4]
    assert entries() == {}


def test_a_step_before_a_dated_one_is_done_on_an_unknown_day_until_a_file_has_it(cast):
    def read_steps():
        return [(taken.step, taken.day, taken.before_start) for taken in StepTaken.objects.standing()]

    tested_on = date(2018, 4, 2)
    take_in(workbook(HEADS[:5], ["东井", 1, 0, None, tested_on]), cast.street)
    assert read_steps() == [("begun", None, True), ("tested", tested_on, True)]
    take_in(workbook(HEADS[:5], ["东井", 1, 0, date(2018, 3, 5), tested_on]), cast.street)
    assert read_steps() == [("begun", date(2018, 3, 5), True), ("tested", tested_on, True)]


def stored() -> dict[str, str]:
    """Everything that an import touches, as it is stored."""
    models = (Entry, StepTaken, LogRow, Duty, Waiver, Fulfilment)
    return {model.__name__: serializers.serialize("json", model.objects.order_by("pk")) for model in models}


def test_an_import_with_steps_months_and_missing_rows_can_be_undone(cast):
    take_in(workbook(HEADS, *MAY), cast.street)
    before = stored()
    june = [
        ["东井", 120, None, date(2018, 3, 5), date(2018, 3, 20), 4],
        ["西井", 200, 50, date(2018, 3, 9), None, 4],
        ["新井", 1],
    ]
    run = take_in(workbook(HEADS, *june), cast.street, gone="remove", emptied="clear")
    assert (run.added, run.changed, run.unchanged) == (1, 1, 1)
    assert set(entries()) == {"东井", "西井", "新井"}
    undo_import(run=run, by=SEED)
    assert stored() == before
    assert take_in(workbook(HEADS, *MAY), cast.street).unchanged == 3


def test_of_sheets_with_the_same_entries_one_counts(cast):
    sheets = {"4月": [HEADS, *MAY], "5月": [HEADS, ["东井", 150], *MAY[1:]]}
    run = offer(workbook(**sheets), cast.street)
    assert [(each["key"], [name for name, _label in each["options"]]) for each in run.questions] == [
        ("sheet", ["5月", "4月"])
    ]
    take_in(workbook(**sheets), cast.street, sheet="5月")
    assert entries()["东井"] == {"cost": "150"}


def test_rows_below_one_merged_name_are_one_matter(cast):
    rows = [["机井名称", "工程状态", "造价（元）"], ["东井", "打井", 5], ["", "装泵", ""], ["西井", "打井", 6]]
    take_in(workbook(*rows, merged=["A2:A3", "C2:C3"]), cast.street)
    assert entries() == {"东井": {"state": "打井；装泵", "cost": "5"}, "西井": {"state": "打井", "cost": "6"}}
    several = workbook(*rows[:2], ["", "装泵", 7], merged=["A2:A3"])
    assert [(each["row"], each["column"]) for each in offer(several, cast.street).refused] == [(3, "造价（元）")]


def test_a_new_word_of_a_choice_is_asked_about(cast):
    text = WELLS.replace("wells", "pumps").replace(
        "state: {type: text,", "state: {type: choice, options: {on: {zh: 在建}, done: {zh: 完工}},"
    )
    register("pumps", text=text)
    rows = [["机井名称", "工程状态"], ["东井", "在建"], ["西井", "已竣工"], ["南井", "已竣工"]]
    run = offer(workbook(*rows), cast.street, "pumps")
    assert [(each["key"], each["rows"]) for each in run.questions] == [("word:state:已竣工", 2)]
    take_in(workbook(*rows), cast.street, "pumps", **{"word:state:已竣工": "done"})
    assert [each["state"] for each in entries("pumps").values()] == ["on", "done", "done"]


def test_two_columns_with_one_heading_fill_the_fields_with_their_numbers(cast):
    text = WELLS.replace("wells", "teams").replace(
        "  state:",
        "  phone: {type: text, label: {zh: 联系电话}}\n  phone2: {type: text, label: {zh: 联系电话2}}\n  state:",
    )
    register("teams", text=text)
    take_in(workbook(["机井名称", "联系电话", "深度", "联系电话"], ["东井", "1", 3, "2"]), cast.street, "teams")
    assert entries("teams") == {"东井": {"phone": "1", "depth": 3, "phone2": "2"}}


def owed() -> int:
    return Duty.objects.filter(waiver=None, fulfilment=None).count()


def test_nothing_is_owed_any_more_for_what_is_finished_or_removed(cast):
    take_in(workbook(HEADS, *MAY), cast.street)
    assert owed() == 2
    ended = [["东井", date(2018, 3, 5), date(2018, 4, 1)], ["西井", date(2018, 3, 9), None], ["南井", None, None]]
    take_in(workbook(["机井名称", "开工日期", "销号日期"], *ended), cast.street)
    assert owed() == 1
    west = Entry.objects.get(name="西井")
    remove_entry(entry=west, because="重复登记", by=SEED)
    assert owed() == 0
    restore_entry(entry=west, by=SEED)
    assert owed() == 1


def test_an_import_is_not_undone_once_a_step_rests_on_its_values(cast):
    take_in(workbook(HEADS, *MAY), cast.street)
    run = take_in(workbook(HEADS, ["东井", 120, *MAY[0][2:]], *MAY[1:]), cast.street)
    step_taken(Entry.objects.get(name="东井"), "tested")
    with pytest.raises(Refused, match="later entries build on it: 东井"):
        undo_import(run=run, by=SEED)
