"""One gathering recorded once: from the branch's home through review to duties, points and ledgers up the tree."""

import pytest
from playwright.sync_api import Locator, Page, expect

from taizhang.domain.duties.models import Duty
from tests.journeys.browser.helpers import sign_in
from tests.support.plugins.ready_pages import wait_until_ready
from tests.support.scenarios.district import enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]
MOST_INPUTS = 12  # typed or tapped beyond what is prefilled
MOST_CLICKS = 3  # to review one record


class Hand:
    """Counts everything that is typed or tapped."""

    def __init__(self) -> None:
        self.count = 0

    def tap(self, target: Locator) -> None:
        self.count += 1
        target.click()

    def type(self, target: Locator, text: str) -> None:
        self.count += 1
        target.fill(text)


def kind(screen: Page, code: str) -> Locator:
    """The card of an institution."""
    return screen.locator(f".tz-kind[data-code={code}]")


def record(screen: Page, hand: Hand) -> None:
    """A theme day that is also a lecture and a general meeting; two were not there."""
    follows = screen.locator("#preview")
    expect(screen.get_by_label("日期")).to_have_value("2018-05-16")
    expect(kind(screen, "L05").locator("input")).to_be_checked()
    hand.tap(kind(screen, "L04"))
    hand.tap(kind(screen, "L01"))
    hand.type(screen.get_by_label("主讲人"), "周建华")
    hand.type(screen.get_by_label("议题"), "学习党的十九大报告\n讨论3号楼楼道灯")
    seats = screen.locator(".tz-seat")
    hand.tap(seats.nth(0).locator("> label"))
    hand.tap(seats.nth(0).get_by_text("公出"))
    hand.tap(seats.nth(1).locator("> label"))
    hand.tap(seats.nth(1).get_by_text("缺席"))
    expect(follows).to_contain_text("应到9人，实到7人")
    for name in ("主题党日", "党课", "党员大会"):
        expect(follows).to_contain_text(name)
    expect(screen.get_by_label("活动名称")).to_have_value("主题党日、党课、党员大会")


def test_one_gathering_recorded_once_and_every_ledger_follows(district, live, screen, photograph):
    sign_in(screen, live, "zhou")
    photograph("1-home")
    theme_day = Duty.objects.get(organization=district.first, institution="L05", occurrence="2018-M05")
    screen.locator(f".tz-task a[href$='duty={theme_day.pk}']").click()
    hand = Hand()
    record(screen, hand)
    photograph("2-record")
    hand.tap(screen.get_by_role("button", name="提交审核"))
    assert hand.count <= MOST_INPUTS
    expect(screen.locator(".tz-states")).to_contain_text("待审核")
    photograph("3-recorded")
    address = screen.url

    enter(screen, live, district.street_officer)
    screen.goto(live)
    hand = Hand()
    hand.tap(screen.locator("main a[href^='/reviews/']:visible").first)
    hand.tap(screen.get_by_role("link", name="主题党日、党课、党员大会"))
    photograph("4-review")
    hand.tap(screen.get_by_role("button", name="通过", exact=True))
    assert hand.count <= MOST_CLICKS
    expect(screen.locator(".tz-undo")).to_contain_text("已通过")
    photograph("5-approved")

    screen.goto(address)
    expect(screen.locator(".tz-states")).to_contain_text("审核通过")
    expect(screen.locator("main")).to_contain_text("已随审核通过生效")
    photograph("6-posted")
    for account in (district.secretary, district.street_officer, district.district_officer):
        enter(screen, live, account)
        screen.goto(f"{live}/ledger/?view=duties&period=2018&state=done&organization=HJ1")
        met = screen.locator("#list tbody tr")
        expect(met).to_have_count(3)
        expect(screen.locator("#list")).to_contain_text("主题党日、党课、党员大会")  # once, as it is that of all rows
    photograph("7-ledger")


def test_what_was_typed_without_a_connection_comes_back(district, live, screen, photograph):
    enter(screen, live, district.secretary)
    screen.goto(f"{live}/records/new/")
    wait_until_ready(screen)  # Its modules could not be fetched later.
    screen.context.set_offline(True)
    screen.get_by_label("议题").fill("网络断了也不丢")
    expect(screen.locator("[data-draft-status]")).to_contain_text("连接中断")
    address = screen.url
    another = screen.context.new_page()
    screen.close()
    screen.context.set_offline(False)
    another.goto(address)
    expect(another.get_by_label("议题")).to_have_value("网络断了也不丢")
    expect(another.locator("[data-draft-status]")).to_contain_text("已保存")


def test_how_many_a_vote_takes_follows_what_is_typed_and_tapped(district, live, screen, photograph):
    enter(screen, live, district.secretary)
    screen.goto(f"{live}/records/new/")
    kind(screen, "L01").click()
    screen.locator("summary", has_text="表决").click()
    screen.get_by_role("spinbutton", name="赞成").fill("5")
    passed = screen.locator("[data-quorum]").nth(1)
    expect(passed).to_contain_text("至少5票")
    screen.get_by_role("spinbutton", name="赞成").fill("4")
    expect(passed).to_contain_text("至少5票")
    for number in range(5):
        screen.locator(".tz-seat > label").nth(number).click()
    enough = screen.locator("[data-quorum]").first
    expect(enough).to_contain_text("未达到")
    expect(enough).to_contain_text("应到会有表决权9人，实到4人")
    photograph("8-vote")
