"""A roster on its way through the pages, on a desk and in a hand."""

import io
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from taizhang.domain.orgs.models import ImportRun, Person
from tests.domain.orgs.imports.offering import BORN, member, sheet, workbook
from tests.journeys.browser.loading import omit_badge
from tests.support.factories.orgs import id_number
from tests.web.axe import too_small, violations

pytestmark = [pytest.mark.browser, pytest.mark.slow]


@pytest.fixture
def signed_in(live: str):
    """A page of either size in which the street's officer is signed in."""
    from tests.support.scenarios.people import assemble
    from tests.web.cast import browser_of

    client = browser_of(assemble().street_officer)

    def enter(page: Page) -> Page:
        page.context.add_cookies([{"name": "sessionid", "value": client.cookies["sessionid"].value, "url": live}])
        omit_badge(page).goto(f"{live}/settings/?view=imports")
        return page

    return enter


def choose(page: Page, file: io.BytesIO, name: str = "名册.xlsx") -> None:
    page.set_input_files("input[type=file]", {"name": name, "mimeType": "", "buffer": file.getvalue()})
    page.get_by_role("button", name="上传并预览").click()


def sound(page: Page, size: str) -> None:
    """Nothing is wider than the screen, nothing stops other eyes, and on a phone nothing is missed by a thumb."""
    assert page.evaluate("document.documentElement.scrollWidth <= window.innerWidth + 1")
    assert violations(page) == []
    assert size == "page" or too_small(page) == []


def test_a_roster_is_sent_previewed_and_imported(phone, signed_in):
    page = signed_in(phone)
    sound(page, "phone")
    choose(page, workbook(*(member(serial) for serial in range(60))))
    expect(page.get_by_role("button", name="确认导入60项")).to_be_visible(timeout=20_000)
    sound(page, "phone")
    expect(page.locator("main")).to_contain_text("999***********")
    page.get_by_role("button", name="确认导入60项").click()
    expect(page.get_by_text("文件内容已全部导入")).to_be_visible(timeout=20_000)
    assert Person.objects.filter(born_on=BORN).count() == 60


def test_wrong_rows_are_shown_and_come_back_as_a_sheet(phone, signed_in, tmp_path):
    page = signed_in(phone)
    choose(page, workbook(member(1), member(2, name="", joined_on="昨天"), member(3, branch="无此支部"), member(3)))
    expect(page.get_by_text("无此支部").first).to_be_visible(timeout=20_000)
    sound(page, "phone")
    with page.expect_download() as download:
        page.get_by_role("link", name="下载更正表").click()
    assert download.value.suggested_filename == "名册（更正表）.xlsx"
    assert Path(download.value.path()).read_bytes().startswith(b"PK")
    page.get_by_role("button", name="放弃导入").click()
    expect(page.get_by_text("未导入任何内容").first).to_be_visible()


def test_a_file_that_is_none_is_a_sentence_on_the_page(page, signed_in):
    page = signed_in(page)
    choose(page, io.BytesIO(b"%PDF-1.7\n"))
    expect(page.get_by_text("PDF").first).to_be_visible()
    assert not ImportRun.objects.exists()


def test_a_sheet_is_corrected_with_clicks_and_saved(page, signed_in):
    heads = ["同志", "公民身份号码", "所在支部", "人员类别"]
    rows = [[member(each)["name"], id_number(each, BORN), "汇金社区第一支部", "正式党员"] for each in range(60)]
    page = signed_in(page)
    choose(page, sheet([["名单"], heads, *rows]))
    expect(page.get_by_role("button", name="导入", exact=True)).to_be_disabled(timeout=20_000)
    page.get_by_label("A 列").select_option("meaning:党员名册!A2=name")
    expect(page.get_by_role("button", name="确认导入60项")).to_be_visible(timeout=20_000)
    page.get_by_role("link", name="展开第13至60行").click()
    row = page.get_by_label("第40行", exact=True)
    row.evaluate("chip => chip.scrollIntoView({block: 'center', behavior: 'instant'})")
    row.focus()
    height = row.bounding_box()["y"]
    row.select_option(label="不导入")
    expect(page.get_by_role("button", name="确认导入59项")).to_be_visible(timeout=20_000)
    expect(row).to_be_focused()
    assert row.bounding_box()["y"] == pytest.approx(height, abs=2)
    sound(page, "page")
    page.get_by_role("button", name="确认导入59项").click()
    expect(page.get_by_text("有部分内容未导入")).to_be_visible(timeout=20_000)
    assert Person.objects.filter(born_on=BORN).count() == 59
