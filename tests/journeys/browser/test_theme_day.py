"""The theme day of the 16th on a phone: done once it is handed in, sent back with a reason, mended and approved."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, expect

from taizhang.domain.access.models import Account
from taizhang.domain.duties.models import Duty
from tests.support.scenarios.district import enter, gathering

pytestmark = [pytest.mark.browser, pytest.mark.parametrize("screen", ["phone"], indirect=True), pytest.mark.slow]
REASON = "请补充学习的主要内容"


@pytest.fixture
def home(district, live: str, screen: Page) -> Callable[[Account], Locator]:
    """Opens somebody's first page, and answers the theme day of May as it stands there."""
    duty = Duty.objects.get(organization=district.first, institution="L05", occurrence="2018-M05")

    def opened(account: Account) -> Locator:
        enter(screen, live, account)
        screen.goto(f"{live}/")
        return screen.locator(".tz-task, .tz-duty", has=screen.locator(f"a[href='/duties/{duty.pk}/']"))

    return opened


def hand_in(screen: Page, photograph: Callable[[str], None]) -> None:
    """Nothing need be typed; afterwards the page says who has it, and offers a message for the chat group."""
    expect(screen.get_by_label("日期")).to_have_value("2018-05-16")
    photograph("theme-day-2-form")
    screen.get_by_role("button", name="提交审核").click()
    expect(screen.locator("main")).to_contain_text("已送五里堡街道审核")
    expect(screen.get_by_role("button", name="复制简讯")).to_be_in_viewport()
    photograph("theme-day-3-handed-in")


def review(screen: Page) -> Locator:
    """From the first page of an office to the record that waits."""
    screen.get_by_role("link", name="审核", exact=True).first.click()
    screen.locator("#list").get_by_role("link", name="主题党日").click()
    return screen.get_by_role("button", name="通过", exact=True)


def send_back(screen: Page, photograph: Callable[[str], None]) -> None:
    """With the reason, in the same place."""
    photograph("theme-day-5-review")
    screen.get_by_text("退回……").click()
    screen.get_by_label("退回意见").fill(REASON)
    screen.get_by_label("涉及栏目").select_option("topics")
    photograph("theme-day-6-reason")
    screen.get_by_role("button", name="退回", exact=True).click()
    expect(screen.locator(".tz-undo")).to_contain_text("已退回")


def mend(screen: Page, photograph: Callable[[str], None]) -> None:
    """The reason stands before everything else and leads into the form."""
    reason = screen.locator(".tz-task, .tz-alert", has_text=REASON)
    expect(reason).to_be_in_viewport()
    photograph("theme-day-7-sent-back")
    reason.get_by_role("link", name="修改").click()
    expect(screen.locator("#questioned").get_by_text(REASON)).to_be_in_viewport()
    expect(screen.get_by_label("议题")).to_be_in_viewport()
    photograph("theme-day-8-mending")
    screen.get_by_label("议题").fill("学习党的十九大报告")
    screen.get_by_role("button", name="提交审核").click()
    expect(screen.locator("main")).to_contain_text("已送五里堡街道审核")


@pytest.mark.parametrize("safe", [True, False], ids=["https", "http"])
def test_the_message_is_copied_where_browsers_keep_their_clipboard_from_a_page_too(district, live, screen, safe):
    if not safe:
        screen.add_init_script("Object.defineProperty(navigator, 'clipboard', {value: undefined})")
    enter(screen, live, district.secretary)
    screen.goto(f"{live}/records/{gathering(district).pk}/")
    screen.get_by_role("button", name="复制简讯").click()
    expect(screen.get_by_role("button", name="已复制")).to_be_visible()
    message = screen.get_by_label("发给支部群的简讯")
    copied = message.input_value()
    if not message.is_visible():
        screen.get_by_text("发给支部群的简讯").first.click()
    message.fill("")
    message.press("Control+V")
    assert copied
    expect(message).to_have_value(copied)


def test_a_theme_day_is_done_once_handed_in_and_mended_when_sent_back(district, home, screen, photograph):
    theme_day = home(district.secretary)
    record = "登记"
    photograph("theme-day-1-owed")
    theme_day.get_by_role("link", name=record).click()
    hand_in(screen, photograph)
    theme_day = home(district.secretary)
    expect(theme_day).to_contain_text("待五里堡街道审核")
    expect(theme_day.get_by_role("link", name=record)).to_have_count(0)
    photograph("theme-day-4-done")

    home(district.street_officer)
    review(screen)
    expect(screen.get_by_label("核实情况")).to_be_visible()  # The record has no topic yet.
    send_back(screen, photograph)
    expect(home(district.secretary)).to_have_count(0)  # the returned record stands for the duty
    mend(screen, photograph)
    expect(home(district.secretary)).to_contain_text("待五里堡街道审核")

    home(district.street_officer)
    approve = review(screen)
    expect(approve).to_be_in_viewport()  # within reach of the thumb
    expect(screen.locator(".tz-changes")).to_contain_text("学习党的十九大报告")
    photograph("theme-day-9-mended")
    approve.click()
    expect(screen.locator(".tz-undo")).to_contain_text("已通过")
    expect(home(district.secretary)).to_contain_text("已完成")
    photograph("theme-day-10-met")
