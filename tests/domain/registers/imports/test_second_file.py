"""A register that was drafted from one file takes the next ones without overwriting or changing anything unasked."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun, Organization
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.registers.written import print_cell
from tests.domain.registers.imports.offering import keys, workbook
from tests.support.factories.orgs import SEED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PAY = ["姓名", "实发（元）"]
TRIPS = ["序号", "日期", "姓名", "里程"]


class Clerk:
    """Somebody who sends the files of one list, a second apart; the first makes the register."""

    def __init__(self, office: Organization) -> None:
        self.office = office
        self.by = SEED

    def offer(self, *rows, sheets=None, **answers) -> ImportRun:
        self.by = replace(self.by, at=self.by.at + timedelta(seconds=1))
        new = {} if Register.objects.exists() else {"new": "yes", "document": "管理办法"}
        said = {"register": "own", "organization": self.office.code, **new, **answers}
        given = {"where": WholeTree(), "by": self.by}
        file = workbook(*rows, **(sheets or {}))
        return import_runs.preview(kind="register", file=file, name="表.xlsx", answers=said, **given).run

    def send(self, *rows, **answers) -> ImportRun:
        return import_runs.apply_in_transaction(run=self.offer(*rows, **answers), where=WholeTree(), by=self.by)


@pytest.fixture
def clerk(cast) -> Clerk:
    return Clerk(cast.street)


def stored() -> list[str]:
    """The entries as their cells are shown."""
    fields = Register.objects.first().definition.typed_fields.values()
    rows = Entry.objects.standing().order_by("serial").values_list("values", flat=True)
    return [" ".join(print_cell(field, values) for field in fields) for values in rows]


def test_the_pay_of_two_people_is_asked_about_and_a_correction_is_asked_about_again(clerk):
    clerk.send(PAY, ["张三", 100], ["李四", 200])
    assert keys(clerk.offer(PAY, ["张三", 101], ["李四", 201])) == ["list"]
    clerk.send(PAY, ["张三", 101], ["李四", 201], list="correction")
    assert keys(clerk.offer(PAY, ["张三", 102], ["李四", 202])) == ["list"]
    clerk.send(PAY, ["张三", 102], ["李四", 202], list="things")
    assert keys(clerk.offer(PAY, ["张三", 103], ["李四", 203])) == []


def test_one_changed_row_is_a_correction_unless_the_title_begins_to_name_a_month(clerk):
    clerk.send(PAY, ["张三", 100], ["李四", 200], ["王五", 300])
    rows = [PAY, ["张三", 101], ["李四", 200], ["王五", 300]]
    assert keys(clerk.offer(*rows)) == keys(clerk.offer(PAY, ["张三", 101], gone="keep")) == []
    assert keys(clerk.offer(["2018年4月工资表"], *rows)) == ["list"]


def test_a_list_of_casual_workers_is_asked_about_although_few_of_them_return(clerk):
    names = ["张三", "李四", "王五", "赵六", "孙七", "周八", "吴九"]
    clerk.send(PAY, *([name, 100] for name in names[:6]))
    assert keys(clerk.offer(PAY, *([name, 200] for name in names[3:]))) == ["list"]


def test_a_column_of_months_belongs_to_the_key(clerk):
    heads = ["村名", "月份", "户数"]
    clerk.send(heads, ["东沟", "3月", 1], ["西坡", "3月", 2])
    clerk.send(heads, ["东沟", "4月", 3], ["西坡", "4月", 2])
    assert stored() == ["东沟 3月 1", "西坡 3月 2", "东沟 4月 3", "西坡 4月 2"]


def test_another_month_in_a_column_outside_the_key_is_asked_about(clerk):
    heads = ["村名", "月份", "户数"]
    clerk.send(heads, ["东沟", "3月", 1], ["西坡", "3月", 2], **{"key:B": "no"})
    assert keys(clerk.offer(heads, ["东沟", "4月", 1], **{"key:B": ""})) == ["list"]


def test_the_month_of_the_title_and_a_column_of_months_stay_apart(clerk):
    heads = ["村名", "月份", "户数"]
    clerk.send(["2018年3月走访表"], heads, ["东沟", "2月", 1], ["西坡", "3月", 2])
    clerk.send(["2018年4月走访表"], heads, ["东沟", "4月", 3])
    assert stored() == ["2018-03 东沟 2月 1", "2018-03 西坡 3月 2", "2018-04 东沟 4月 3"]


def test_journeys_become_a_journal_whose_earlier_file_can_be_corrected(clerk):
    march = [TRIPS, [1, date(2018, 3, 1), "张三", 10], [2, date(2018, 3, 2), "李四", 12]]
    clerk.send(*march)
    april = [TRIPS, [1, date(2018, 4, 1), "张三", 30]]
    assert keys(clerk.offer(*april)) == ["list"]
    clerk.send(*april, list="journal")
    corrected = [*march[:2], [2, date(2018, 3, 2), "李四", 21]]
    assert keys(clerk.offer(*corrected)) == ["gone"]
    clerk.send(*corrected, gone="remove")
    assert stored() == ["2018-03-01 张三 10", "2018-04-01 张三 30", "2018-03-02 李四 21"]


def test_a_year_alone_is_no_period_among_quarters(clerk):
    rows = [PAY, ["张三", 100], ["李四", 200]]
    clerk.send(["2018年第一季度补贴表"], *rows)
    assert keys(clerk.offer(["2018年补贴表"], *rows)) == ["period"]
    clerk.send(["2018年补贴表"], *rows[:2], period="第二季度")
    assert stored()[2:] == ["2018年第2季度 张三 100"]


@pytest.mark.parametrize(("own", "other"), [("面积（亩）", "面积（公顷）"), ("出口额（万美元）", "出口额（美元）")])
def test_a_unit_that_cannot_be_converted_is_asked_about(clerk, own, other):
    clerk.send(["名称", own], ["东沟", 10], ["西坡", 20])
    rows = [["名称", other], ["南湾", 3]]
    (question,) = clerk.offer(*rows).questions
    clerk.send(*rows, **{question["key"]: "-"})
    clerk.send(rows[0], ["北岭", 4], **{question["key"]: question["options"][1][0]})
    assert stored()[2:] == [f"南湾 3{other[-3:-1]}", "北岭 4"]


def test_the_only_unit_of_money_that_a_sheet_names_is_not_asked_about_again(clerk):
    rows = [["单位：万元、人"], ["名称", "工资"], ["东沟", 10], ["西坡", 20]]
    clerk.send(*rows)
    assert clerk.send(*rows).unchanged == 2


def test_a_journal_with_sections_takes_its_file_again(clerk):
    rows = [TRIPS, ["一、公务出行"], [1, date(2018, 3, 1), "张三", 10], [2, date(2018, 3, 2), "张三", 12]]
    rows += [["二、下乡走访"], [3, date(2018, 3, 5), "李四", 7], [4, date(2018, 3, 6), "李四", 8]]
    clerk.send(*rows)
    assert (Register.objects.get().definition.key, clerk.send(*rows).unchanged) == ("section", 4)


def test_an_import_that_only_removes_entries_can_be_undone(clerk):
    rows = [PAY, ["张三", 100], ["李四", 200]]
    clerk.send(*rows)
    undo_import(run=clerk.send(*rows[:2], gone="remove"), by=clerk.by)
    assert stored() == ["张三 100", "李四 200"]


def test_a_file_that_was_sent_twice_can_be_undone(clerk):
    rows = [PAY, ["张三", 100], ["李四", 200]]
    run = clerk.send(*rows)
    assert clerk.send(*rows).unchanged == 2
    undo_import(run=run, by=clerk.by)
    assert not Register.objects.exists()


@pytest.mark.parametrize(
    ("other", "name"), [(["任务名称", "途径", "经费来源"], "改名"), (["任务名称", "途径", "板块"], "需求")]
)
def test_a_sheet_that_the_draft_left_out_stays_out_until_it_is_picked(clerk, other, name):
    tasks = [["任务名称", "途径", "板块", "做法"], ["修路", "自办", "环境", "招标"], ["植树", "委托", "环境", "义务"]]
    needs = [other, ["购书", "自办", "服务"]]
    clerk.send(sheets={"任务": tasks, "需求": needs})
    sheets = {"任务": tasks, name: needs}
    assert clerk.offer(sheets=sheets).added == 0
    assert clerk.offer(sheets=sheets, **{f"table:{name}": "import"}).added == 1


@pytest.mark.parametrize(
    ("labels", "heading"), [([date(2018, 5, day) for day in (7, 8, 9)], "日期"), (["东门", "西门", "北门"], "A列")]
)
def test_a_full_column_without_a_heading_is_stored_and_found_again(clerk, labels, heading):
    rows = [["", "早班", "晚班"], *([label, "接待来访", "值守"] for label in labels)]
    clerk.send(*rows)
    definition = Register.objects.get().definition
    assert [definition.fields[code].label.zh for code in definition.keys] == [heading]
    rows[2][2] = "巡逻"
    run = clerk.offer(*rows)
    assert (run.added, run.changed) == (0, 1)
