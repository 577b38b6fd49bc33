"""The record form has three screens, sends few drafts and previews and smaller photos, and loses nothing."""

from hashlib import sha256
from io import BytesIO

import pytest
from PIL import ExifTags, Image
from playwright.sync_api import expect

from taizhang.domain.records.evidence import store
from taizhang.domain.records.models import Activity, Draft, Evidence
from tests.journeys.browser.record_screens import expect_screen, go_on, go_to_answers
from tests.support.factories.modules.elections import add_members
from tests.support.plugins.ready_pages import wait_until_ready
from tests.support.scenarios.district import enter
from tests.support.servers import wait_until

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


def measure_height(page):
    return page.evaluate("document.documentElement.scrollHeight")


def tap_twice(page, screen):
    """Tap the button that leads on, and the same spot again as soon as the next screen is there."""
    button = page.locator("[data-next]")
    button.click(trial=True)
    box = button.bounding_box()
    spot = (box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    page.mouse.click(*spot)
    page.wait_for_function("screen => document.querySelector('[data-record]').dataset.shown === screen", arg=screen)
    page.mouse.click(*spot)
    expect(page.locator("form[data-record]:not([data-settling])")).to_have_attribute("data-shown", screen)
    assert not page.evaluate("spot => document.elementFromPoint(...spot).closest('[data-file]')", list(spot))


def test_a_theme_day_takes_three_screens_and_one_preview_and_only_the_last_submits(district, live, phone):
    previews = []
    phone.on("request", lambda request: previews.append(request) if "/preview/" in request.url else None)
    enter(phone, live, district.secretary)
    phone.goto(f"{live}/records/new/?institution=L05")
    submit = phone.get_by_role("button", name="提交审核")
    phone.get_by_role("button", name="活动日").click()
    phone.get_by_label("议题", exact=True).fill("学习党章")
    expect(submit).to_be_hidden()
    heights = [measure_height(phone)]
    phone.get_by_label("活动日期").focus()
    phone.keyboard.down("Enter")
    expect(phone.locator("form[data-record]:not([data-settling])")).to_have_attribute("data-shown", "roll")
    phone.locator("[data-next]").focus()
    phone.keyboard.down("Enter")  # The key is still held.
    phone.keyboard.up("Enter")
    expect_screen(phone, "roll")
    phone.go_back()
    tap_twice(phone, "roll")
    on_leave = district.member.person.name
    absent = district.recorder.person.name
    for name in (on_leave, absent, absent):
        phone.locator("#roll").get_by_text(name).click()
    heights.append(measure_height(phone))
    tap_twice(phone, "answers")
    assert not Activity.objects.exists()
    assert max(*heights, measure_height(phone)) <= phone.viewport_size["height"]
    assert ["x-background" in preview.headers for preview in previews] == [False]  # Another day may have another roll.

    phone.go_back()
    expect_screen(phone, "roll")
    phone.reload()
    go_on(phone, "answers")
    for text in ("2018年5月16日", "学习党章", f"请假：{on_leave}", f"缺席：{absent}"):
        expect(phone.locator("[data-answers]")).to_contain_text(text)
    expect(phone.locator("[data-answers]")).to_contain_text(f"记录人{district.secretary.person.name}")
    expect(phone.locator("[data-answer=ballots]")).to_be_hidden()
    phone.get_by_role("link", name="修改地点").click()
    phone.keyboard.type("二楼")
    phone.keyboard.press("Enter")
    expect(phone.locator("[data-answer=place]")).to_contain_text("二楼")
    phone.context.set_offline(True)
    phone.wait_for_function("() => !navigator.onLine")
    submit.click()
    expect(phone.get_by_role("alert")).to_be_visible()
    expect_screen(phone, "answers")
    assert not Activity.objects.exists()
    expect(phone.locator("#preview[data-outdated]")).to_have_count(1)
    phone.context.set_offline(False)
    expect(phone.locator("#preview[data-outdated]")).to_have_count(0)
    expect(phone.locator("[data-unsent]")).to_be_visible()
    submit.click()
    expect(phone.locator("#roll")).to_contain_text(f"缺席：{absent}")
    record = Activity.objects.get()
    assert (record.held_on.day, record.starts_at, record.present) == (16, None, 7)


def test_a_busy_server_never_leaves_the_roll_of_another_day_or_kind(district, live, phone):
    is_background = []

    def refuse(route):
        is_background.append("x-background" in route.request.headers)
        if is_background[-1] or len(is_background) == 2:
            route.fulfill(status=503)
        else:
            route.continue_()

    enter(phone, live, district.secretary)
    phone.route("**/preview/", refuse)
    phone.goto(f"{live}/records/new/?institution=L05")
    phone.get_by_label("议题", exact=True).fill("学习党章")
    go_on(phone, "roll")
    phone.go_back()
    phone.get_by_label("活动日期").fill("2018-05-03")
    phone.locator("form[data-record]:not([data-settling]) [data-next]").click()
    expect(phone.get_by_role("alert")).to_be_visible()
    expect_screen(phone, "content")
    go_on(phone, "roll")
    assert is_background == [True, False, False]

    phone.goto(f"{live}/records/new/")
    expect(phone.locator("#roll")).to_contain_text(district.member.person.name)
    phone.locator("[name=institutions][value=L02]").press("Space")
    go_on(phone, "content")
    phone.get_by_role("button", name="今天").click()
    phone.get_by_label("议题", exact=True).fill("研究发展党员")
    go_on(phone, "roll")
    expect(phone.locator(f"#absent-{district.member.person_id}")).to_have_count(0)
    go_on(phone, "answers")
    phone.get_by_role("button", name="提交审核").click()
    phone.wait_for_selector(".tz-states")
    assert Activity.objects.get().topics == ["研究发展党员"]

    # The server has no draft, so after a reload it draws the committee's roll again.
    phone.route("**/drafts/**", lambda route: route.fulfill(status=503))
    phone.goto(f"{live}/records/new/?institution=L02")
    phone.get_by_label("活动日期").fill("2018-05-10")
    phone.get_by_label("议题", exact=True).fill("学习党章")
    for code in ("L02", "L05"):
        phone.locator(f"[name=institutions][value={code}]").dispatch_event("click")
    go_on(phone, "roll")
    phone.locator(f"label[for=absent-{district.member.person_id}]").click()
    phone.reload()
    expect(phone.locator(f"#absent-{district.member.person_id}")).to_be_checked()
    for count in (0, 1):  # The member is not on the committee's roll, and comes back with the mark.
        phone.reload()
        expect(phone.locator("#roll [name=absent]").first).to_be_attached()
        phone.go_back()
        for code in ("L02", "L05"):
            phone.locator(f"[name=institutions][value={code}]").dispatch_event("click")
        go_on(phone, "roll")
        expect(phone.locator(f"#absent-{district.member.person_id}:checked")).to_have_count(count)
    go_on(phone, "answers")
    expect(phone.locator("[data-answers]")).to_contain_text(f"请假：{district.member.person.name}")
    phone.locator("[name=institutions][value=L05]").dispatch_event("click")
    phone.locator("[name=institutions][value=L02]").dispatch_event("click")
    phone.get_by_role("button", name="提交审核").click()
    expect(phone.get_by_text("应到名单有变化")).to_be_visible()


def test_a_draft_is_sent_every_half_minute_and_on_leaving(form):
    form.fill("[name=topics]", "第一")
    form.clock.run_for(1300)
    expect_draft(form, "saved")

    form.get_by_label("议题", exact=True).fill("第二")
    form.clock.run_for(28_000)
    expect_draft(form, "waiting")
    assert saved_topics() == "第一"
    form.clock.run_for(2000)
    expect_draft(form, "saved")
    assert saved_topics() == "第二"

    form.get_by_label("议题", exact=True).fill("切换到微信")
    form.evaluate("Object.defineProperty(document, 'hidden', { value: true, configurable: true })")
    form.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect_draft(form, "saved")
    assert saved_topics() == "切换到微信"

    form.get_by_label("议题", exact=True).fill("退出之前")
    form.locator("summary:visible").first.click()
    expect_draft(form, "saved")
    assert saved_topics() == "退出之前"

    form.get_by_label("议题", exact=True).fill("")
    form.clock.run_for(31_000)
    expect_draft(form, "saved")
    form.reload()
    expect(form.locator("#topics [data-weight=warning]")).to_be_visible()
    form.evaluate("() => { window.fetch = () => Promise.reject() }")  # The last draft comes too late.
    form.get_by_label("议题", exact=True).fill("刷新之前")
    form.reload()
    expect(form.get_by_label("议题", exact=True)).to_have_value("刷新之前")
    expect(form.locator("#topics [data-weight=warning]")).to_have_count(0)


def test_doubts_and_refusals_stop_at_their_fields_and_the_input_outlasts_a_lost_connection(district, live, page):
    add_members(district.first, 12)  # A roll of 21 has a search field.
    enter(page, live, district.secretary)
    page.goto(f"{live}/records/new/")
    for code in ("L05", "L04", "L01"):
        page.locator(f".tz-kind[data-code={code}]").click()
    go_on(page, "content")
    expect(page.get_by_label("主讲人", exact=True)).to_be_visible()
    expect(page.locator("[name=title]")).to_have_value("主题党日、党课、党员大会")
    go_on(page, "content")
    expect(page.locator("#topics [data-weight=warning]")).to_be_focused()
    go_on(page, "roll")

    search = page.locator("[data-record-roll] [data-find]")
    search.fill("王师傅")
    seat = page.locator(".tz-seat:visible")
    expect(seat).to_have_count(1)
    search.press("Enter")
    go_on(page, "answers")
    expect(page.locator("[data-answer=roll]")).to_contain_text("应到21人，实到20人")
    expect(page.locator("[data-answer=topics] [data-weight=warning]")).to_be_visible()

    page.locator("[data-more]").click()
    page.locator("#ballots > summary").click()
    verdict = page.locator("[data-row] [data-quorum-word]")
    expect(verdict).to_have_text("")
    page.fill("[name=ballot-0-question]", "购置书架")
    page.get_by_role("spinbutton", name="赞成").fill("30")
    go_on(page, "more")
    expect(page.locator("#ballots [data-weight=refusal]")).to_be_visible()
    expect(verdict).to_have_text("")
    page.get_by_role("spinbutton", name="赞成").fill("10")
    page.get_by_role("spinbutton", name="反对").fill("10")
    expect(verdict).to_have_text("未达到")
    present, passed = (page.locator("[data-quorum]").nth(number) for number in (0, 1))
    expect(present).to_contain_text("应到会有表决权21人，实到20人")
    expect(passed).to_contain_text("至少11票")

    decisions = page.locator("#decisions")
    decisions.locator("summary").click()
    decisions.locator("[name$='-0-text']").fill("更换灯管")
    decisions.locator("[data-row-add]").click()
    expect(decisions.locator("[name$='-1-text']")).to_be_focused()
    expect(decisions.locator("[name$='-1-text']")).to_have_value("")

    page.context.set_offline(True)
    page.keyboard.insert_text("网络断了也不丢")
    go_on(page, "answers")
    page.get_by_role("button", name="提交审核").click()
    expect(page.locator("[data-answer=decisions]")).to_contain_text("网络断了也不丢")
    expect(page.locator("[data-answer=ballots]")).to_contain_text("举手表决")
    page.locator("summary:visible").first.click()  # This sends the draft without waiting half a minute.
    expect_draft(page, "kept")
    another = page.context.new_page()
    page.close()
    another.context.set_offline(False)
    another.goto(f"{live}/")
    another.locator("[data-unsent-drafts] a").click()
    expect(another.locator("[name=decision-1-text]")).to_have_value("网络断了也不丢")
    expect_draft(another, "saved")
    expect(another.locator("#ballots")).to_have_attribute("open", "")
    another.goto(f"{live}/inbox/")
    expect(another.locator("[data-unsent-drafts]")).to_be_hidden()


def test_a_large_photo_is_sent_smaller_and_the_message_is_copied_over_plain_http(district, live, page):
    photo = picture("会场.jpg", (2400, 1800), TURNED)
    others = [picture("长截图.jpg", (300, 2400)), picture("小图.jpg", (400, 300))]
    page.add_init_script("Object.defineProperty(navigator, 'clipboard', {value: undefined})")  # as without HTTPS
    enter(page, live, district.secretary)
    page.goto(f"{live}/records/new/?institution=L05")
    page.get_by_label("议题", exact=True).fill("学习党章")
    go_to_answers(page)
    files = page.get_by_label("添加照片")
    original = page.get_by_label("上传原图")
    expect(original).to_be_hidden()
    files.set_input_files([photo, picture("选错了.jpg", (40, 30))])
    page.get_by_role("button", name="选错了.jpg").click()
    files.set_input_files(others)
    expect(page.locator("#files img")).to_have_count(3)
    original.check()
    wait_until(lambda: Evidence.objects.filter(sha256=sha256(photo["buffer"]).hexdigest()).exists())
    original.uncheck()
    expect(page.locator("[name=drop]")).to_have_count(2)
    page.context.set_offline(True)
    files.set_input_files(picture("断网时.jpg", (40, 30)))
    expect(page.locator("#files img")).to_have_count(4)
    page.route("**/records/drafts/**", lambda route: route.abort())
    page.context.set_offline(False)
    page.reload()
    expect(page.locator("#files .tz-record-note")).to_have_text("以下文件未能上传，请重新添加：断网时.jpg")
    expect(page.locator("#files .tz-photo-remove:visible")).to_have_count(3)
    page.get_by_role("button", name="提交审核").click()
    expect(page.locator(".tz-states")).to_contain_text("待审核")

    expect(page.locator("#files img")).to_have_count(3)
    stored = {file.name: file for file in Activity.objects.get().evidence.all()}
    for other in others:
        assert stored[other["name"]].sha256 == sha256(other["buffer"]).hexdigest()
    with Image.open(store.get_stored_path(stored["会场.jpg"].served_sha256)) as sent:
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
