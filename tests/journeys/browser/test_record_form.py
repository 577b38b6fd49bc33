"""The record form follows what is typed, sends few drafts and previews and smaller photos, and loses nothing."""

from io import BytesIO

import pytest
from PIL import ExifTags, Image
from playwright.sync_api import expect

from taizhang.domain.records.evidence import store
from taizhang.domain.records.models import Draft, Evidence
from tests.support.factories.elections import add_members
from tests.support.plugins.ready_pages import wait_until_ready
from tests.support.scenarios.district import enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]
TURNED = 6  # The camera was held upright.


@pytest.fixture
def form(district, live, page):
    """The form of a theme day, on a page whose clock stands still."""
    enter(page, live, district.secretary)
    page.clock.install(time=0)
    page.goto(f"{live}/records/new/?institution=L05")
    wait_until_ready(page)
    page.clock.pause_at(3600)
    return page


def picture(name, size, orientation=1):
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation] = orientation
    content = BytesIO()
    Image.effect_noise(size, 40).save(content, "JPEG", exif=exif, quality=95)
    return {"name": name, "mimeType": "image/jpeg", "buffer": content.getvalue()}


def expect_draft(form, state):
    expect(form.locator("[data-draft-status]")).to_have_attribute("data-state", state)


def saved_topics():
    return Draft.objects.get().body["topics"][0]


def test_a_draft_is_sent_every_half_minute_and_on_leaving_and_a_preview_only_if_it_can_change(form):
    previews = []
    form.on("request", lambda request: previews.append(request) if "/preview/" in request.url else None)
    for name, text in (("title", "五月主题党日"), ("place", "会议室"), ("topics", "第一")):
        form.fill(f"[name={name}]", text)
        form.locator(f"[name={name}]").blur()
        form.clock.run_for(400)
    form.clock.run_for(800)
    expect_draft(form, "saved")
    expect(form.locator("#preview")).not_to_contain_text("议题")
    form.clock.run_for(100)  # htmx finishes inserting the preview in a timer.
    assert ["topics=%E7%AC%AC" in request.post_data for request in previews] == [True]

    form.get_by_label("议题").fill("第二")
    form.clock.run_for(28_000)
    expect_draft(form, "waiting")
    assert saved_topics() == "第一"
    form.clock.run_for(2000)
    expect_draft(form, "saved")
    assert saved_topics() == "第二"

    form.get_by_label("议题").fill("切换到微信")
    form.evaluate("Object.defineProperty(document, 'hidden', { value: true, configurable: true })")
    form.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect_draft(form, "saved")
    assert saved_topics() == "切换到微信"

    form.get_by_label("议题").fill("退出之前")
    form.locator("summary:visible").first.click()
    expect_draft(form, "saved")
    assert saved_topics() == "退出之前"


def test_the_title_the_roll_and_a_vote_follow_the_input_which_outlasts_a_lost_connection(district, live, page):
    add_members(district.first, 12)  # A roll of 21 has a search field.
    enter(page, live, district.secretary)
    page.goto(f"{live}/records/new/?institution=L05")
    for code in ("L04", "L01"):
        page.locator(f".tz-kind[data-code={code}]").click()
    expect(page.get_by_label("主讲人")).to_be_visible()
    expect(page.get_by_label("活动名称")).to_have_value("主题党日、党课、党员大会")
    expect(page.locator("#preview")).to_contain_text("应到21人，实到21人")

    search = page.locator("[data-record-roll] [data-find]")
    search.fill("王师傅")
    seat = page.locator(".tz-seat:visible")
    expect(seat).to_have_count(1)
    search.press("Enter")
    seat.get_by_text("缺席").click()
    expect(page.locator("#preview")).to_contain_text("应到21人，实到20人")

    page.locator("summary", has_text="表决").click()
    page.get_by_role("spinbutton", name="赞成").fill("10")
    present, passed = (page.locator("[data-quorum]").nth(number) for number in (0, 1))
    expect(present).to_contain_text("应到会有表决权21人，实到20人")
    expect(passed).to_contain_text("至少11票")

    decisions = page.locator("#outcome [data-record-rows]").first
    decisions.locator("[name$='-0-text']").fill("更换灯管")
    decisions.locator("[data-row-add]").click()
    expect(decisions.locator("[name$='-1-text']")).to_be_focused()
    expect(decisions.locator("[name$='-1-text']")).to_have_value("")

    page.context.set_offline(True)
    page.get_by_label("议题").fill("网络断了也不丢")
    page.locator("summary:visible").first.click()  # This sends the draft without waiting half a minute.
    expect_draft(page, "kept")
    address = page.url
    another = page.context.new_page()
    page.close()
    another.context.set_offline(False)
    another.goto(address)
    expect(another.get_by_label("议题")).to_have_value("网络断了也不丢")
    expect_draft(another, "saved")


def test_a_large_photo_is_sent_smaller_and_the_message_is_copied_over_plain_http(district, live, page):
    photo = picture("会场.jpg", (2400, 1800), TURNED)
    others = [picture("长截图.jpg", (300, 2400)), picture("小图.jpg", (400, 300))]
    page.add_init_script("Object.defineProperty(navigator, 'clipboard', {value: undefined})")  # as without HTTPS
    enter(page, live, district.secretary)
    page.goto(f"{live}/records/new/?institution=L05")
    page.get_by_label("议题").fill("学习党章")
    files = page.get_by_label("照片和附件")
    original = page.get_by_label("上传原图")
    expect(original).to_be_hidden()
    files.set_input_files([photo, *others])
    original.check()
    assert files.evaluate("input => input.files[0].size") == len(photo["buffer"])
    original.uncheck()
    expect(page.locator("[data-draft-status]")).to_contain_text("所选文件尚未上传")
    page.get_by_role("button", name="提交审核").click()
    expect(page.locator(".tz-states")).to_contain_text("待审核")

    stored = {file.name: store.place(file.sha256) for file in Evidence.objects.all()}
    assert [stored[other["name"]].read_bytes() for other in others] == [other["buffer"] for other in others]
    with Image.open(stored["会场.jpg"]) as sent:
        assert sent.size == (1500, 2000)
    assert not Draft.objects.exists()

    page.get_by_role("button", name="复制简讯").click()
    expect(page.get_by_role("button", name="已复制")).to_be_visible()
    message = page.get_by_label("发给支部群的简讯")
    copied = message.input_value()
    message.fill("")
    message.press("Control+V")
    assert copied
    expect(message).to_have_value(copied)
