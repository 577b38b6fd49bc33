"""Registers at a desk and on a phone: an office's own workbook, a project's gates, pasted cells."""

from datetime import date
from io import BytesIO

import pytest
from openpyxl import Workbook
from playwright.sync_api import Page, expect

from taizhang.domain.registers.models import Entry
from tests.journeys.browser.helpers import confirm, press
from tests.support.factories.registers import entry, log_row, register, step_taken
from tests.support.scenarios.district import enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def workbook(*rows) -> dict[str, object]:
    book = Workbook()
    file = BytesIO()
    book.active.append(["二七区建筑工地台账（2018年）"])
    for row in [["序号", "工地名称", "等次", "总投资（万元）", "开工日期"], *rows]:
        book.active.append(row)
    book.save(file)
    return {"name": "建筑工地.xlsx", "mimeType": "", "buffer": file.getvalue()}


def take(screen: Page, live: str, found: Entry, step: str, on: date) -> None:
    """Take the next step of an entry on its page."""
    screen.goto(f"{live}/registers/entries/{found.pk}/")
    screen.locator(".tz-step-form").get_by_label("办理日期", exact=True).first.fill(on.isoformat())
    screen.locator(".tz-step-form > button", has_text=step).click()
    expect(screen.locator(".tz-step-menu > summary", has_text=step)).to_be_visible()


def test_an_office_makes_a_register_of_its_workbook_once_it_names_the_basis(district, live, screen, photograph):
    rows = [[n, f"第{n}号工地", "AB"[n % 2], 100 * n, f"2018年{n}月1日"] for n in range(1, 6)]
    enter(screen, live, district.district_officer)
    screen.goto(f"{live}/registers/")
    screen.get_by_role("link", name="新建台账").first.click()
    screen.set_input_files("input[type=file]", workbook(*rows))
    expect(screen.get_by_label("依据文件")).to_be_focused()
    photograph("register-draft")
    press(screen, "建立台账并导入5行")
    expect(screen.get_by_role("alert")).to_contain_text("依据文件")
    screen.get_by_label("依据文件").fill("建筑工地管理办法")
    press(screen, "建立台账并导入5行")
    expect(screen.locator("#list")).to_contain_text("第5号工地")
    photograph("register-of-a-workbook")
    expect(screen.get_by_text("总投资（万元）").first).to_be_attached()
    if screen.viewport_size["width"] > 1000:  # each cell stands below its heading
        row = screen.locator("#list tbody tr").first
        assert row.evaluate("row => new Set([...row.cells].map(cell => cell.offsetTop)).size") == 1
    assert Entry.objects.count() == 5
    assert Entry.objects.get(name="第5号工地").values["zong_tou_zi"] == "5000000"


def test_a_project_passes_its_gates_and_its_light_changes(district, live, screen, photograph, settings):
    values = {"name": "智能终端产业园", "kind": "industry", "tier": "provincial", "investment": 9_000_000_000}
    project = entry(register(), district.street, date(2018, 5, 18), **values)
    step_taken(project, "signed", date(2018, 5, 18))
    log_row(project, date(2018, 5, 18), planned=100, actual=60)
    enter(screen, live, district.street_officer)
    screen.goto(f"{live}/registers/entries/{project.pk}/")
    expect(screen.locator("main")).to_contain_text("红")
    photograph("project-red")
    screen.get_by_text("批量填写").first.click()
    screen.locator("[name=progress-pasted]").fill("2018-05-01\t100\t98")
    press(screen, "保存")
    expect(screen.locator("main")).to_contain_text("绿")
    for step in ("规划实施", "土地出让", "开工建设"):
        take(screen, live, project, step, date(2018, 5, 18))
    confirm(screen, live, project, district.district_officer, district.street_officer)
    screen.goto(f"{live}/registers/investment-projects/?view=board")
    photograph("project-board")
    assert Entry.objects.get().step == "started"


def test_cells_copied_in_a_spreadsheet_fill_the_table(district, live, screen, photograph, settings):
    found = register()
    entry(found, district.street, name="甲园", tier="district", investment=5)
    enter(screen, live, district.street_officer)
    screen.goto(f"{live}/registers/{found.code}/grid/")
    copied = "\n".join(f"新园{number}\t重大产业招商\t区重点\t{number}00" for number in range(1, 6))
    paste = """(cell, text) => {
        const copied = new DataTransfer();
        copied.setData("text/plain", text);
        cell.dispatchEvent(new ClipboardEvent("paste", { clipboardData: copied, bubbles: true, cancelable: true }));
    }"""
    screen.locator("[name=new-0-name]").evaluate(paste, copied)
    photograph("register-grid")
    press(screen, "保存")
    expect(screen.locator("main")).to_contain_text("新园5")
    assert Entry.objects.get(name="新园5").values == {
        "name": "新园5",
        "kind": "industry",
        "tier": "district",
        "investment": "500",
    }
