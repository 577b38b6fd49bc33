"""A scheme from the version in force to the next: weights edited, the district tried out, published from a quarter."""

import pytest
from playwright.sync_api import Page, expect

from taizhang.domain.assessments.models import SchemeDraft, SchemeVersion
from tests.support.factories.assessments import mark
from tests.support.factories.schemes import published
from tests.support.scenarios.district import MOMENT, enter

pytestmark = [pytest.mark.browser, pytest.mark.parametrize("screen", ["phone"], indirect=True), pytest.mark.slow]


def press(screen: Page, name: str) -> None:
    screen.get_by_role("button", name=name, exact=True).click()


def test_weights_edited_tried_out_and_published_from_the_next_quarter(district, live: str, screen: Page, photograph):
    published()
    mark(district.first, period="2018-Q2", measure="mark:visit", numerator=95, denominator=100, at=MOMENT)
    enter(screen, live, district.district_officer)
    screen.goto(live + "/settings/?view=schemes")
    photograph("schemes")
    screen.get_by_role("link", name="季度考核办法").click()
    photograph("scheme")
    press(screen, "起草新版本")
    _edit(screen)
    photograph("scheme-draft")
    press(screen, "有变化的党组织及原因")
    expect(screen.locator("#list")).to_contain_text("实地督查 +38.00")
    photograph("scheme-what-if")
    screen.locator("#list tbody th a").first.click()
    expect(screen.get_by_role("heading", name="各项得分构成")).to_be_visible()
    photograph("scheme-two-trees")
    screen.go_back()
    screen.get_by_role("link", name="修改和发布").click()
    expect(screen.get_by_label("起始考核期")).to_have_value("2018-07-01")
    press(screen, "发布")
    expect(screen.get_by_text("第2版 已发布")).to_be_visible()
    version = SchemeVersion.objects.get(version=2)
    assert str(version.valid_from) == "2018-07-01"
    assert [part["weight"] for part in version.content["trees"][0]["tree"]["weighted"]] == [20, 80]
    assert not SchemeDraft.objects.exists()


def _edit(screen: Page) -> None:
    """One weight alone is a problem named at once; with the other the district is tried out beside the sheet."""
    screen.get_by_label("台账 · 权重").fill("20")
    expect(screen.get_by_role("row", name="季度得分合计").first).to_contain_text("尚差40")
    expect(screen.get_by_text("现行：60")).to_be_visible()
    effect = screen.locator("#effect")
    expect(effect).to_contain_text("改正之前不能试算")
    screen.get_by_label("实地督查 · 权重").fill("80")
    expect(effect).to_contain_text("1个党组织等次上升")
