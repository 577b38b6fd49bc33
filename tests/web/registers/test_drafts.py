"""The page on which a workbook becomes a register: what does not fit is said, and nothing stays half made."""

from html import unescape
from io import BytesIO

import pytest
from openpyxl import Workbook

from taizhang.domain.orgs.actions.import_runs import apply_in_transaction
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.models import Entry, Register
from tests.factories.orgs import SEED
from tests.web.district import browser_of
from tests.web.registers.test_views import at, said, workbook

pytestmark = pytest.mark.django_db


@pytest.fixture
def officer(town):
    return browser_of(town.district_officer)


def sent(officer, **sheets) -> str:
    """Upload a workbook with these sheets; return the address of its draft."""
    book, file = Workbook(), BytesIO()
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
    return {"document": "防汛预案", "title": "防汛物资", "key": "0", "ends_on": "2018-12-31", **changes}


def test_a_type_that_a_cell_does_not_fit_is_refused_and_no_register_stays(officer):
    rows = [[f"第{number}种", number] for number in range(1, 120)]
    draft = sent(officer, 台账=[["物资名称", "数量"], *rows, ["沙袋", "若干"]])
    page = said(officer.post(draft, filled(**{"column-1": "number"})), 422)
    assert "第121行“数量”" in page and "若干" in page
    assert not Register.objects.exists()
    assert "第120种" not in page and "建好台账并导入这120行" in page
    assert "沙袋" in said(officer.get(officer.post(draft, filled()).url))
    assert Entry.objects.get(name="沙袋").values["shu_liang"] == "若干"


def test_what_is_unclear_is_asked_on_the_page_of_the_import(officer):
    heads, rows = ["物资名称", "存放地点"], [["沙袋", "东仓库"], ["救生衣", "西仓库"]]
    draft = sent(officer, **{"4月": [heads, *rows], "5月": [heads, *rows, ["水泵", "东仓库"]]})
    asked = officer.post(draft, filled())
    run = ImportRun.objects.get()
    assert asked.url == f"/imports/{run.pk}/" and [each["key"] for each in run.questions] == ["sheet"]
    assert Register.objects.get().title_zh == "防汛物资" and not Entry.objects.exists()


def test_the_definition_of_a_draft_can_be_corrected_and_takes_the_rows_along(officer):
    draft = sent(officer, 台账=[["物资名称", "存放地点"], ["沙袋", "东仓库"]])
    page = said(officer.get(draft))
    text = unescape(page.split("<textarea")[1].split(">", 1)[1].split("</textarea")[0])
    corrected = {"text": text.replace("document:", "document: 防汛预案"), "draft": draft.split("/")[-2]}
    assert "防汛预案" in said(officer.post(at("publication"), corrected))
    assert officer.post(at("publication"), {**corrected, "publish": "1"}).status_code == 303
    run = ImportRun.objects.get()
    assert (run.refused, run.questions, run.added) == ([], [], 1)


def test_amounts_without_any_unit_are_asked_for_theirs(officer):
    draft = sent(officer, 台账=[["项目", "总投资"], ["产业园", 12000]])
    assert "没有写单位的金额按" in said(officer.get(draft))
    officer.post(draft, filled(unit="万元"))
    assert Entry.objects.get().values["zong_tou_zi"] == "120000000"


def test_columns_are_left_out_by_a_tick_people_are_members_and_the_last_day_is_chosen(town, officer):
    name = town.secretary.person.name
    draft = sent(officer, 台账=[["物资名称", "保管人", "备注"], ["沙袋", name, "旧"]])
    assert "去掉勾" in said(officer.post(draft, filled(**{"omitted-0": "on"})), 422)
    assert "十年" in said(officer.post(draft, filled(ends_on="2018-01-31")), 422)
    officer.post(draft, filled(ends_on="2019-06-30", **{"column-1": "person", "omitted-2": "on"}))
    assert Entry.objects.get().values == {"wu_zi_ming": "沙袋", "bao_guan_ren": str(town.secretary.person_id)}
    assert str(Register.objects.get().ends_on) == "2019-06-30"


def test_a_file_without_a_table_says_what_is_missing(officer):
    file = BytesIO("只有一句话".encode())
    file.name = "说明.csv"
    assert "表头" in said(officer.post(at("publication"), {"file": file}), 422)
    assert ImportRun.objects.get().state == "cancelled"


def test_a_list_that_is_a_register_already_is_named(officer):
    rows = [["物资名称", "存放地点"], ["沙袋", "东仓库"]]
    officer.post(sent(officer, 台账=rows), filled())
    assert "防汛物资" in Register.objects.get().title_zh
    assert "看起来是同一份清单" in said(officer.get(sent(officer, 台账=rows)))


def test_a_workbook_becomes_a_register_and_the_next_one_updates_it(town, officer):
    rows = [["序号", "阵地名称", "等次", "投资（万元）", "建成日期"]]
    rows += [[n, f"第{n}服务中心", "AB"[n % 2], 10 * n, f"2018年{n}月1日"] for n in range(1, 7)]
    draft = officer.post(at("publication"), {"file": workbook(*rows)}).url
    page = said(officer.get(draft))
    assert "type: money" in page and "type: day" in page and "type: choice" in page
    assert "请填写" in said(officer.post(draft, {"title": "社区阵地", "key": "1"}), 422)
    typed = {"document": "阵地建设管理办法", "title": "社区阵地", "ends_on": "2018-12-31"}
    made = officer.post(draft, {**typed, "key": "1", "omitted-0": "on", "omitted-4": "on"})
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
