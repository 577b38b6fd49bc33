"""The record form sends few drafts and previews and smaller photos, and loses nothing by it."""

from io import BytesIO

import pytest
from PIL import ExifTags, Image
from playwright.sync_api import expect

from taizhang.domain.records.evidence import store
from taizhang.domain.records.models import Draft, Evidence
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


def test_a_draft_is_sent_every_half_minute_and_before_the_page_is_left(form):
    form.get_by_label("议题").fill("第一")
    form.clock.run_for(2000)
    expect_draft(form, "saved")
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


def test_only_an_input_that_can_change_what_follows_asks_for_a_preview(form):
    previews = []
    form.on("request", lambda request: previews.append(request) if "/preview/" in request.url else None)
    for name, text in (("title", "五月主题党日"), ("place", "会议室"), ("topics", "学习党章")):
        form.fill(f"[name={name}]", text)
        form.locator(f"[name={name}]").blur()
        form.clock.run_for(400)
    form.wait_for_load_state("networkidle")
    expect(form.locator("#preview")).not_to_contain_text("议题")
    assert ["topics=%E5%AD%A6" in request.post_data for request in previews] == [True]


@pytest.mark.parametrize("wants_original", [False, True])
def test_a_large_photo_is_sent_smaller_unless_the_original_is_wanted(form, wants_original):
    photo = picture("会场.jpg", (2400, 1800), TURNED)
    others = [picture("长截图.jpg", (300, 2400)), picture("小图.jpg", (400, 300))]
    form.clock.resume()
    form.get_by_label("议题").fill("学习党章")
    choice = form.get_by_label("上传原图")
    expect(choice).to_be_hidden()
    form.get_by_label("照片和附件").set_input_files([photo, *others])
    choice.set_checked(wants_original)
    expect(choice).to_be_visible()
    expect(form.locator("[data-draft-status]")).to_contain_text("所选文件尚未上传")
    form.get_by_role("button", name="提交审核").click()
    expect(form.locator(".tz-states")).to_contain_text("待审核")

    stored = {file.name: store.place(file.sha256) for file in Evidence.objects.all()}
    assert [stored[other["name"]].read_bytes() for other in others] == [other["buffer"] for other in others]
    with Image.open(stored["会场.jpg"]) as sent:
        assert sent.size == ((2400, 1800) if wants_original else (1500, 2000))
    assert not Draft.objects.exists()
