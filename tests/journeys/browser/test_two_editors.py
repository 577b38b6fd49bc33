"""Two browsers at one page of each kind: nothing is undone unseen."""

import pytest
from playwright.sync_api import Page, expect

from taizhang.domain.records.models import Draft
from tests.support.scenarios.district import enter
from tests.web.editing.scenes import Scene, build_scene

pytestmark = [pytest.mark.browser, pytest.mark.release]

KINDS = (
    "records:revision",
    "registers:changing",
    "registers:grid",
    "organization_description",
    "person_amendment",
    "schemes:draft",
    "inspections:observing",
    "notices:contact",
    "findings:undertaking",
)
SHOW_SCREEN = "field => field.closest('[data-screen]')?.removeAttribute('hidden')"


def type_in(screen: Page, values: dict) -> None:
    for name, value in values.items():
        field = screen.locator(f'[name="{name}"]').first
        field.evaluate(SHOW_SCREEN)
        if field.evaluate("field => field.tagName") == "SELECT":
            field.select_option(value)
        elif field.get_attribute("type") in ("radio", "checkbox"):
            screen.locator(f'[name="{name}"][value="{value}"]').check()
        else:
            field.evaluate("field => field.closest('details')?.setAttribute('open', '')")
            field.fill(value)


def save(screen: Page, name: str) -> None:
    with screen.expect_event("load"):
        screen.locator(f'[name="{name}"]').first.evaluate("field => field.form.requestSubmit()")


def open_both(live: str, scene: Scene, *screens: Page) -> None:
    for screen in screens:
        enter(screen, live, scene.account)
        screen.goto(live + scene.page)


@pytest.mark.parametrize("route", KINDS)
def test_the_second_sees_both_values_and_chooses(route, district, live, page, phone, settings):
    settings.TODAY = settings.TODAY.replace(day=31)
    scene = build_scene(route, district)
    name = scene.name
    _spare, theirs, mine = scene.values
    # A line break cannot be typed into an input of one line.
    other = {field: value.replace("\n", "") for field, value in scene.other.items()}
    open_both(live, scene, page, phone)
    type_in(page, {**scene.always, **other, name: theirs})
    save(page, name)
    type_in(phone, {**scene.always, name: mine})
    save(phone, name)
    expect(phone.locator("[data-conflict]")).to_have_count(1)
    phone.get_by_label("采用我填写的内容").check()
    save(phone, name)
    page.goto(live + scene.page)
    for field, value in {**other, name: mine}.items():
        expect(page.locator(f'[name="{field}"]:not([type=radio]), [name="{field}"]:checked')).to_have_value(value)


def test_input_that_comes_back_with_the_back_button_undoes_nobody(district, live, page, phone):
    scene = build_scene("organization_description", district)
    open_both(live, scene, page)
    page.wait_for_load_state("networkidle")
    page.locator("[name=contact_name]").press_sequentially("Wang")
    save(page, "contact_name")
    open_both(live, scene, phone)
    type_in(phone, {"contact_name": "测联"})
    save(phone, "contact_name")
    page.go_back(wait_until="networkidle")
    page.locator("[name=meeting_place]").press_sequentially("301")
    save(page, "contact_name")
    district.first.refresh_from_db()
    assert (district.first.contact_name, district.first.meeting_place) == ("测联", "301")


def test_a_draft_that_saves_itself_says_when_another_page_changed_the_same(district, live, page, phone):
    open_both(live, build_scene("records:draft", district), page, phone)
    for screen, title, state in ((page, "主题党日", "saved"), (phone, "党员大会", "refused")):
        screen.wait_for_load_state("networkidle")
        type_in(screen, {"title": title})
        expect(screen.locator("[data-draft-status]")).to_have_attribute("data-state", state)
    phone.get_by_role("button", name="保存草稿").click()
    phone.get_by_label("保留已保存的内容").check()
    with phone.expect_event("load"):
        phone.get_by_role("button", name="保存草稿").click()
    expect(phone.locator("[name=title]")).to_have_value("主题党日")
    assert Draft.objects.get().body["title"] == ["主题党日"]
