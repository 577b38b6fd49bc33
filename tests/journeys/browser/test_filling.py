"""Three forms are filled with at most two clicks for each column, and by the next office with three clicks in all."""

from datetime import date
from unittest.mock import ANY

import pytest
from playwright.sync_api import expect

from taizhang.domain.burden.models import CollectionForm
from taizhang.domain.orgs.models.person import Sex
from tests.support.factories import orgs
from tests.support.factories.filling import BRANCHES, PROJECTS, ROSTER, blank_form, read_rows, upload
from tests.support.factories.registers import entry, register
from tests.support.scenarios.district import actor, enter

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


def test_a_roster_a_table_of_branches_and_a_list_of_projects(district, live, page):
    branch = orgs.branch(district.street, name="绿云支部")
    orgs.person(
        branch, name="马小燕", sex=Sex.FEMALE, ethnicity="03", born_on=date(1990, 2, 3), education="本科", job="教师"
    )
    values = {"name": "物流园", "tier": "district", "investment": 12_345_600, "lead": "高峰"}
    entry(register(), district.street, date(2018, 5, 2), **values)
    forms = [
        (ROSTER, "干什么", "工作岗位", ("马小燕", "女", ANY, "绿云支部", "教师")),
        (BRANCHES, "汉族以外", "少数民族", ("绿云支部", 1, 1, 1, 1, 1, 1)),
        (PROJECTS, "包抓人", "责任领导", ("物流园", "区重点", 1234.56, "高峰")),
    ]
    for headings, unknown, words, expected in forms:
        content = blank_form([*headings, unknown])
        first = Mouse(page, live, district.street_officer, content)
        expect(page.get_by_role("button", name=unknown, exact=True)).to_be_visible()
        first.choose(unknown, words)
        expect(page.get_by_text("未识别")).to_have_count(0)
        if headings is not ROSTER:
            first.confirm()
        assert expected in [row[1:] for row in first.download()]
        assert first.clicks <= 2 * len(expected)

        second = Mouse(page, live, district.district_officer, content)
        expect(page.get_by_text("已沿用赵敏")).to_be_visible()
        assert expected in [row[1:] for row in second.download()]
        assert second.clicks <= 3


def test_the_cost_of_publishing_follows_the_audience_before_a_basis_is_typed(district, live, page):
    run = upload(blank_form([*BRANCHES, "活动室面积"]), actor(district.district_officer))
    enter(page, live, district.district_officer)
    page.goto(f"{live}/filling/{run.pk}/")
    page.get_by_role("button", name="全部确认").click()
    page.get_by_role("link", name="下发给下级填报").click()
    expect(page.get_by_role("button", name="下发给")).not_to_have_text("下发给4家")
    page.get_by_label("填报单位").select_option("branches")
    expect(page.get_by_role("button", name="下发给")).to_have_text("下发给4家")
    assert not CollectionForm.objects.exists()
    page.get_by_label("依据文件").fill("二七组〔2018〕21号")
    page.get_by_label("条款").fill("第二条")
    page.get_by_role("button", name="下发给").click()
    expect(page.get_by_text("已下发给4家")).to_be_visible()


def test_typed_cells_survive_a_reload_and_the_last_one_goes_with_the_download(district, live, page):
    mouse = Mouse(page, live, district.street_officer, blank_form(["党支部", "面积"]))
    page.get_by_role("button", name="全部手工填写").click()
    expect(page.locator(".tz-drawn-grid input")).to_have_count(3)
    page.reload()
    with page.expect_response("**/cells/"):
        page.get_by_label("汇金社区第一支部 · 面积").fill("80")
        page.keyboard.press("Tab")
    page.reload()
    page.get_by_label("汇金社区第二支部 · 面积").fill("合用")
    assert [row[1] for row in mouse.download()] == [80, "合用", None]
    page.get_by_label("汇金社区第一支部 · 面积").fill("90")
    assert [row[1] for row in mouse.download()] == [90, "合用", None]


def test_a_quotient_is_clicked_together_and_follows_what_is_typed(district, live, page):
    Mouse(page, live, district.secretary, blank_form(["党支部", "报名", "到场", "比值"], [()]))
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
