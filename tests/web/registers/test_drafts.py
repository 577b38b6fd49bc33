"""The page on which a workbook becomes a register: what does not fit is said, and nothing stays half made."""

from html import unescape
from io import BytesIO

import pytest
from openpyxl import Workbook

from taizhang.domain.orgs.actions.import_runs import apply_in_transaction
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.registers.written import find_misfit
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import at, said, workbook

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def officer(town):
    return browser_of(town.district_officer)


def sent(officer, **sheets) -> str:
    """Upload a workbook with these sheets; return the address of its draft."""
    book = Workbook()
    file = BytesIO()
    book.remove(book.active)
    for title, rows in sheets.items():
        sheet = book.create_sheet(title)
        for row in rows:
            sheet.append(row)
    book.save(file)
    file.seek(0)
    file.name = "防汛物资.xlsx"
    return officer.post(at("publication"), {"file": file}).url


def filled(**changes: str) -> dict[str, str]:
    return {"document": "防汛预案", "title": "防汛物资", "ends_on": "2018-12-31", **changes}


def correct(officer, draft: str, key: str, answer: str) -> str:
    """Click a choice on the page of a draft; return that page again."""
    officer.get(draft)
    clicked = officer.post(f"/imports/{draft.split('/')[-2]}/answers/", {"key": key, "answer": answer, "next": draft})
    assert clicked.url.startswith(draft)
    return said(officer.get(draft))


def test_a_cell_that_does_not_fit_the_chosen_type_is_stored_as_marked_text(officer):
    draft = sent(officer, 台账=[["物资名称", "数量"], ["水泵", 2], ["沙袋", "若干"]])
    assert "建立台账并导入2行" in correct(officer, draft, "type:B", "number")
    assert "若干" in said(officer.get(officer.post(draft, filled()).url))
    assert find_misfit(Entry.objects.get(name="沙袋").values, "shu_liang") == "若干"


def test_a_question_is_asked_before_anything_is_published(officer):
    draft = sent(officer, 台账=[["项目", "总投资"], ["产业园", 12000]])
    assert "12000 万元" in said(officer.post(draft, filled()), 422)
    assert not Register.objects.exists()
    correct(officer, draft, "unit", "万元")
    officer.post(draft, filled())
    assert Entry.objects.get().values["zong_tou_zi"] == "120000000"


def test_the_definition_of_a_draft_can_be_corrected_and_takes_the_rows_along(officer):
    draft = sent(officer, 台账=[["物资名称", "存放地点"], ["沙袋", "东仓库"]])
    page = said(officer.get(draft))
    text = unescape(page.split("<textarea")[1].split(">", 1)[1].split("</textarea")[0])
    corrected = {"text": text.replace("document:", "document: 防汛预案"), "draft": draft.split("/")[-2]}
    assert "防汛预案" in said(officer.post(at("publication"), corrected))
    assert officer.post(at("publication"), {**corrected, "publish": "1"}).status_code == 303
    run = ImportRun.objects.get()
    assert (run.refused, run.questions, run.added) == ([], [], 1)


def test_columns_are_left_out_people_are_members_and_the_last_day_is_chosen(town, officer):
    name = town.secretary.person.name
    draft = sent(officer, 台账=[["物资名称", "保管人", "备注"], ["沙袋", name, "旧"]])
    correct(officer, draft, "type:B", "person")
    correct(officer, draft, "meaning:C", "-")
    assert "十年" in said(officer.post(draft, filled(ends_on="2018-01-31")), 422)
    officer.post(draft, filled(ends_on="2019-06-30"))
    assert Entry.objects.get().values == {"wu_zi_ming": "沙袋", "bao_guan_ren": str(town.secretary.person_id)}
    assert str(Register.objects.get().ends_on) == "2019-06-30"


def test_a_file_without_a_table_asks_where_its_headings_are(officer):
    file = BytesIO("物资\n沙袋\n水泵".encode())
    file.name = "说明.csv"
    draft = officer.post(at("publication"), {"file": file}).url
    assert "表头" in said(officer.post(draft, filled()), 422)
    correct(officer, draft, "headings", "1")
    officer.post(draft, filled())
    assert sorted(Entry.objects.values_list("name", flat=True)) == ["水泵", "沙袋"]


def test_undoing_the_import_takes_its_new_register_away(officer):
    draft = sent(officer, 台账=[["物资名称", "存放地点"], ["沙袋", "东仓库"]])
    assert officer.post(draft, filled()).status_code == 303
    undo_import(run=ImportRun.objects.get(), by=SEED)
    assert not Register.objects.exists()


def test_a_list_that_is_a_register_already_is_named(officer):
    rows = [["物资名称", "存放地点"], ["沙袋", "东仓库"]]
    officer.post(sent(officer, 台账=rows), filled())
    assert "防汛物资" in Register.objects.get().title_zh
    assert "可能与此重复" in said(officer.get(sent(officer, 台账=rows)))


def test_a_workbook_becomes_a_register_and_the_next_one_updates_it(town, officer):
    rows = [["序号", "阵地名称", "等次", "投资（万元）", "建成日期"]]
    rows += [[n, f"第{n}服务中心", "AB"[n % 2], 10 * n, f"2018年{n}月1日"] for n in range(1, 7)]
    draft = officer.post(at("publication"), {"file": workbook(*rows)}).url
    page = said(officer.get(draft))
    assert "type: money" in page and "type: day" in page and "type: choice" in page
    assert "请填写" in said(officer.post(draft, {"title": "社区阵地"}), 422)
    typed = {"document": "阵地建设管理办法", "title": "社区阵地", "ends_on": "2018-12-31"}
    correct(officer, draft, "meaning:E", "-")
    made = officer.post(draft, typed)
    assert "第6服务中心" in said(officer.get(made.url))
    assert "jian_cheng_ri_qi" not in Register.objects.get().definition.fields
    code = Register.objects.get().code
    for file, added, changed in ((rows, 0, 0), ([*rows[:6], [6, "第6服务中心", "A", 99, "2018年6月1日"]], 0, 1)):
        sent = officer.post(at("upload", code), {"file": workbook(*file), "organization": town.district.code})
        run = ImportRun.objects.latest("offered_at")
        assert (run.refused, run.questions, run.added, run.changed) == ([], [], added, changed)
        assert sent.status_code == 303
        apply_in_transaction(run=run, where=WholeTree(), by=SEED)
    assert Entry.objects.get(name="第6服务中心").values["tou_zi"] == "990000"
