"""Typing in a report: with an input method, by pasting, and with numbers from the list."""

import pytest
from playwright.sync_api import Page, expect

from taizhang.domain.reports.documents import report_wording
from taizhang.domain.reports.wording import wording_as_text
from tests.journeys.browser.helpers import draft_april
from tests.support.scenarios.district import enter
from tests.web.axe import violations

pytestmark = [pytest.mark.browser, pytest.mark.slow]
PASTE = """([plain, rich]) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", plain);
  clipboardData.setData("text/html", rich);
  document.activeElement.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""


def compose(page: Page, pinyin: str, characters: str) -> None:
    """Type as an input method does: letters first, which the characters then replace."""
    session = page.context.new_cdp_session(page)
    for length in range(1, len(pinyin) + 1):
        session.send(
            "Input.imeSetComposition", {"text": pinyin[:length], "selectionStart": length, "selectionEnd": length}
        )
    session.send("Input.insertText", {"text": characters})


def insert_indicator(page: Page, name: str) -> None:
    page.locator(".tz-inserts summary", has_text="更多指标").click()
    expect(page.locator("#terms summary").first).to_be_visible()
    page.get_by_label("指标名称").fill(name)
    page.get_by_role("button", name="查找指标").click()
    page.get_by_role("button", name=name).click()


def add_to_first_problem(page: Page, characters: str) -> None:
    problem = page.locator("#problems .tz-typed").first
    problem.click()
    problem.evaluate("element => getSelection().collapse(element, element.childNodes.length)")
    compose(page, "pinyin", characters)


def test_an_author_types_in_the_report_itself(district, live: str, page: Page):
    report = draft_april(district)
    before = wording_as_text(report_wording(report)).splitlines()
    enter(page, live, district.street_officer)
    page.goto(f"{live}/reports/{report.pk}/")
    text = page.get_by_role("textbox", name="正文")
    problems, plans = (text.locator("[data-hint]").nth(number) for number in (1, 2))

    plans.click()
    page.evaluate(
        PASTE, ["<b>补课</b>{{duties.met}}\n〖制度事项·已完成〗\n【表：各项制度完成情况】", "<b>补课</b><img src=x>"]
    )
    problems.click()
    compose(page, "yuqi", "逾期")
    page.locator(".tz-inserts summary", has_text="制度事项").click()
    page.get_by_role("button", name="逾期未完成").click()
    compose(page, "ci", "次。")
    page.keyboard.press("Shift+Home")
    page.keyboard.press("Control+c")
    page.keyboard.press("End")
    page.keyboard.press("Control+v")
    expect(problems.locator("[data-field]")).to_have_count(2)
    insert_indicator(page, "女党员占比")
    add_to_first_problem(page, "请重视。")
    assert violations(page) == []
    page.get_by_role("button", name="核稿").first.click()
    expect(page.get_by_text("文字已")).to_be_visible()

    report.refresh_from_db()
    assert report.passed_to_id
    after = wording_as_text(report_wording(report)).splitlines()
    assert [line for line in after if line not in before] == [
        "逾期{{duties.overdue}}次。" * 2 + "{{members+female+share}}",
        "<b>补课</b>｛｛duties.met｝｝",
        "【制度事项·已完成】",
        "［表：各项制度完成情况］",
    ]
    assert [line[:3] for line in before if line not in after] == ["（选填"] * 2
    assert [point.text[-5:] for point in report_wording(report).points if point.is_reworded] == ["。请重视。"]
