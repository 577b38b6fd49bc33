"""A form is filled with at most two clicks for each column, and by the next office with three clicks in all."""

from datetime import date

import pytest
from playwright.sync_api import expect

from taizhang.domain.orgs.models.person import Sex
from tests.support.factories import orgs
from tests.support.factories.filling import BRANCHES, blank_form, read_rows
from tests.support.scenarios.district import enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]


class Mouse:
    """Counts clicks. Choosing a file, or an option of a list, takes two."""

    def __init__(self, page, live, account, content):
        self.page = page
        self.clicks = 2
        enter(page, live, account)
        page.goto(f"{live}/filling/")
        page.locator("input[type=file]").set_input_files({"name": "表.xlsx", "mimeType": "", "buffer": content})
        self.button = page.get_by_role("button", name="下载填好的表")
        expect(self.button).to_be_visible()

    def choose(self, heading, words):
        self.clicks += 2
        self.page.get_by_label(f"“{heading}”的来源").first.click()
        expect(self.page.get_by_label("搜索数据来源")).to_be_visible()
        with self.page.expect_response(lambda response: "words=" in response.url):
            self.page.get_by_label("搜索数据来源").fill(words)
        self.page.get_by_role("dialog").get_by_role("button", name=words).first.click()

    def confirm(self):
        self.clicks += 1
        self.page.get_by_role("button", name="全部确认").click()
        expect(self.page.get_by_role("button", name="全部确认")).to_have_count(0)

    def download(self):
        self.clicks += 1
        with self.page.expect_download() as download:
            self.button.click()
        return read_rows(download.value.path().read_bytes())


def test_a_table_of_branches_is_filled_and_the_next_office_reuses_its_sources(district, live, page):
    branch = orgs.branch(district.street, name="绿云支部")
    orgs.person(branch, sex=Sex.FEMALE, ethnicity="03", born_on=date(1990, 2, 3), education="本科")
    expected = ("绿云支部", 1, 1, 1, 1, 1, 1)
    content = blank_form([*BRANCHES, "汉族以外"])
    first = Mouse(page, live, district.street_officer, content)
    expect(page.get_by_role("button", name="汉族以外", exact=True)).to_be_visible()
    first.choose("汉族以外", "少数民族")
    expect(page.get_by_text("未识别")).to_have_count(0)
    first.confirm()
    assert expected in [row[1:] for row in first.download()]
    assert first.clicks <= 2 * len(expected)

    second = Mouse(page, live, district.district_officer, content)
    assert expected in [row[1:] for row in second.download()]
    assert second.clicks <= 3


def test_a_quotient_follows_typed_cells_which_survive_a_reload_and_go_with_the_download(district, live, page):
    mouse = Mouse(page, live, district.secretary, blank_form(["党支部", "报名", "到场", "比值"], [()]))
    page.get_by_role("button", name="全部手工填写").click()
    expect(page.locator(".tz-drawn-grid input")).to_have_count(3)
    page.get_by_label("“比值”的来源").click()
    page.get_by_role("button", name="相除").click()
    for heading in ("到场", "报名"):
        page.get_by_role("cell", name=heading, exact=True).click()
    page.get_by_role("button", name="= 到场 ÷ 报名").click()
    expect(page.locator(".tz-drawn-grid input")).to_have_count(2)
    page.get_by_label("汇金社区第一支部 · 报名").fill("8")
    page.get_by_label("汇金社区第一支部 · 到场").fill("6")
    page.keyboard.press("Tab")
    expect(page.get_by_role("cell", name="0.75")).to_be_visible()
    page.reload()
    page.get_by_label("汇金社区第一支部 · 到场").fill("4")
    assert [row[1:] for row in mouse.download()] == [(8, 4, 0.5)]
