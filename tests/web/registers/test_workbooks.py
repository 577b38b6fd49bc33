"""Workbooks in and out: an office's own keeps its headings and units, and what is wrong in one is said."""

from io import BytesIO

import pytest
from openpyxl import Workbook, load_workbook

from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.actions.import_runs import apply_in_transaction
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.models import Entry
from taizhang.kernel.tables.limits import MOST_ROWS
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import actor, browser_of
from tests.web.registers.helpers import at, downloaded, offered, said, workbook

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def officer(town):
    return browser_of(town.district_officer)


def test_an_office_gets_its_list_back_with_its_own_headings_order_and_units(town, officer):
    found = register()
    file = BytesIO()
    book = Workbook()
    for row in (
        ["二七区重大项目台账", None],
        ["序号", "总投资（万元）", "项目级别", "联络员", "项目名称", "招商签约时间"],
        [1, 900, "省重点", "张三", "产业园", "2018年3月1日"],
        [2, 50.5, "区重点", "李四", "停车楼", None],
    ):
        book.active.append(row)
    book.active.title = "汇总"
    book.save(file)
    file.seek(0)
    file.name = "重大项目.xlsx"
    apply_in_transaction(run=offered(officer, found.code, file, town.district), where=WholeTree(), by=SEED)
    assert Entry.objects.get(name="产业园").step == "signed"
    sheet = load_workbook(downloaded(officer.get(at("workbook", found.code)))).active
    rows = [[cell.value for cell in row] for row in sheet]
    assert (sheet.title, rows[0][0]) == ("汇总", "二七区重大项目台账")
    assert rows[1] == ["序号", "总投资（万元）", "项目级别", "联络员", "项目名称", "招商签约时间"]
    assert [row[:3] + row[4:5] for row in rows[2:]] == [[1, 900, "省重点", "产业园"], [2, 50.5, "区重点", "停车楼"]]
    assert rows[2][5].date().isoformat() == "2018-03-01"


def test_the_next_file_brings_the_steps_that_were_taken_since(town, officer):
    made = entry(register(), town.street, name="产业园", tier="district", investment=5)
    step_taken(made, "signed")
    heads = ["项目名称", "项目级别", "招商签约日期", "规划实施日期"]
    file = workbook(heads, ["产业园", "区重点", "2018-05-31", "2018-05-31"])
    run = offered(officer, "investment-projects", file, town.street)
    assert (run.refused, run.changed) == ([], 1)
    apply_in_transaction(run=run, where=WholeTree(), by=SEED)
    assert Entry.objects.get().step == "planned"
    moved = offered(officer, "investment-projects", workbook(heads, ["产业园", "区重点", "2018-04-01"]), town.street)
    assert "2018年5月31日" in moved.refused[0]["message"]


def test_a_step_that_the_office_above_confirms_is_not_imported_by_the_one_below(town, officer):
    register()
    rows = (["项目名称", "项目级别", "开工建设日期"], ["产业园", "区重点", "2018-05-30"])
    below = offered(browser_of(town.street_officer), "investment-projects", workbook(*rows), town.street)
    assert "开工建设" in below.refused[0]["message"]
    above = offered(officer, "investment-projects", workbook(*rows), town.street)
    assert (above.refused, above.added) == ([], 1)


def test_rows_pasted_with_their_headings_are_a_file_too(town, officer):
    register()
    pasted = "项目名称\t项目级别\t总投资（万元）\r\n产业园\t省重点\t90\r\n停车楼\t区重点\t5"
    sent = {"pasted": pasted, "organization": town.street.code}
    assert officer.post(at("upload", "investment-projects"), sent).status_code == 303
    run = ImportRun.objects.latest("offered_at")
    assert (run.refused, run.added) == ([], 2)
    nothing = officer.post(at("upload", "investment-projects"), {"organization": town.street.code})
    assert "请选择文件" in said(nothing, 422)


def test_a_name_twice_and_too_many_rows_are_refused_with_the_reason(town, officer):
    register()
    double = workbook(["项目名称", "项目级别"], ["甲", "区重点"], ["甲", "区重点"])
    twice = offered(officer, "investment-projects", double, town.street)
    assert "两次" in twice.refused[0]["message"]
    many = workbook(["项目名称", "项目级别"], ["甲", "区重点"], *[[]] * (MOST_ROWS - 1), ["乙", "区重点"])
    answer = officer.post(at("upload", "investment-projects"), {"file": many, "organization": town.street.code})
    assert "50,000" in said(answer, 422)


def test_a_heading_that_nobody_knows_is_asked_about_once(town, officer):
    register()
    heads = ["工程叫法", "级别（省市区）", "总投资（万元）"]
    answer = {"meaning:A": "name", "column:tier": "级别（省市区）"}
    run = offered(officer, "investment-projects", workbook(heads, ["产业园", "省重点", 90]), town.street)
    assert [question["key"] for question in run.questions] == ["headings"]
    assert "工程叫法" in said(officer.get(f"/imports/{run.pk}/"))
    given = {"where": WholeTree(), "by": actor(town.district_officer)}
    import_runs.answer(run=run, answers=answer, **given)
    assert (run.refused, run.questions, run.added) == ([], [], 1)
    apply_in_transaction(run=run, **given)
    assert Entry.objects.get().values["investment"] == "900000"
    later = offered(officer, "investment-projects", workbook(heads, ["产业园", "省重点", 95]), town.street)
    assert (later.questions, later.changed) == ([], 1)


def test_a_cover_sheet_before_the_table_raises_no_question(town, officer):
    register()
    book = Workbook()
    file = BytesIO()
    for row in (["封面", "说明"], ["制表", "张三"]):
        book.active.append(row)
    table = book.create_sheet("台账")
    for row in (["项目名称", "项目级别"], ["产业园", "区重点", "已签约", "进展顺利"]):
        table.append(row)
    book.save(file)
    file.seek(0)
    file.name = "台账.xlsx"
    run = offered(officer, "investment-projects", file, town.street)
    assert (run.refused, run.questions, run.added) == ([], [], 1)
