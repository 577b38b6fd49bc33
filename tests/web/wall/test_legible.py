"""The wall screen in a browser: legible at four metres, on one screen, in both themes, and on a phone too.

The rule: a Chinese sign is at least a two-hundredth of the distance high (17 minutes of arc), a numeral that stands by
itself at least 16 minutes of arc, the least height of a character by ISO 9241-303. At four metres that is 20 mm and
18.6 mm. It holds for all names and numbers; notes, the values of the trend and the list of subjects are smaller.

The assumption: a 75-inch television, whose picture of 1920 pixels is 1.66 m wide: 0.86 mm a pixel. A larger screen may
hang farther away. Heights are those of the signs as the browser draws them, not of the lines they stand in.
"""

import re
from datetime import UTC, date, datetime
from itertools import count
from math import radians, tan

import pytest
from playwright.sync_api import Page, expect

from taizhang.domain.records.actions.reviews import approve_records
from tests.support.scenarios.district import actor, district, enter, gathering
from tests.web.axe import too_small, violations
from tests.web.wall.counties import JANUARY, build_county

pytestmark = [pytest.mark.browser, pytest.mark.release]
DISTANCE = 4000  # mm
PIXEL = 1660 / 1920  # mm
SIGN = DISTANCE / 200
NUMERAL = DISTANCE * tan(radians(16 / 60))
WALLS = {"full HD": (1920, 1080), "4K": (3840, 2160), "16:10": (1920, 1200), "wide": (2560, 1080)}
HTML = "text/html; charset=utf-8"
LATER = '<div data-into="[data-turns=subjects]"><section data-subject="month"><p>1</p></section></div>'
LAST_PART = re.compile(r"/wall/\?part=subjects")
SUBJECTS = "section[data-subject]"
SEEN = """() => {
  const ink = document.createElement("canvas").getContext("2d"), found = []
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  const height = (text, style) => {
    ink.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`
    const measured = ink.measureText(text)
    return measured.actualBoundingBoxAscent + measured.actualBoundingBoxDescent
  }
  while (walker.nextNode()) {
    const text = walker.currentNode.textContent.trim(), parent = walker.currentNode.parentElement
    if (!text || text === "·" || !parent.checkVisibility({visibilityProperty: true})) continue
    if (parent.closest(".tz-hidden, .tz-wall-tools")) continue
    if (parent.closest("small, nav, .tz-scene-trend, [data-wall-clock], .tz-map [aria-hidden]")) continue
    if (["SCRIPT", "STYLE", "OPTION"].includes(parent.tagName)) continue
    const han = /\\p{Script=Han}/u.test(text), style = getComputedStyle(parent)
    found.push([text, han ? "sign" : "numeral", height(han ? "国" : "0", style), style.fontSize])
  }
  return found
}"""
CUT = """() => [...document.querySelectorAll(".tz-wall *")].filter(one => {
  const box = one.getBoundingClientRect()
  if (!one.checkVisibility() || one.closest(".tz-hidden, .tz-icon")) return false
  return box.right > innerWidth + 1 || box.bottom > innerHeight + 1 || box.left < -1 || box.top < -1
}).map(one => `${one.tagName} ${one.textContent.trim().slice(0, 20)}`)"""
OVER = """() => {
  const boxes = ".tz-ceremony, .tz-scene-centre, .tz-scene-side > section, .tz-wall-shown .tz-map > a"
  const cards = [...document.querySelectorAll(boxes)]
  return cards.flatMap(card => {
    const box = card.getBoundingClientRect()
    return [...card.querySelectorAll("*")].filter(one => {
      const inner = one.getBoundingClientRect()
      const shown = one.checkVisibility({visibilityProperty: true}) && !one.closest(".tz-hidden") && inner.width
      return shown && (inner.right > box.right + 1 || inner.bottom > box.bottom + 1)
    }).map(one => `${card.className}: ${one.textContent.trim().slice(0, 20)}`)
  })
}"""


@pytest.fixture
def served(live: str, settings):
    """The cast in May, with records, on a served site."""
    settings.TODAY = date(2018, 5, 18)
    cast = district()
    approve_records(submission_ids=[gathering(cast, "L05", "L04").submission_id], by=actor(cast.street_officer))
    gathering(cast, of=cast.second, by=cast.other_secretary, held_on=date(2018, 5, 3))
    return cast


def hang(screen: Page, live: str, size: tuple[int, int], query: str = "") -> None:
    """The page on a screen of that size."""
    screen.set_viewport_size({"width": size[0], "height": size[1]})
    screen.goto(f"{live}/wall/{query}", wait_until="networkidle")
    expect(screen.locator("[data-wall-clock]")).to_contain_text(":")
    expect(screen.locator(f"[data-turning] > {SUBJECTS}").nth(1)).to_be_attached()


def in_turn(screen: Page, script: str) -> list:
    """What a script finds on each subject."""
    found = []
    for _turn in range(screen.locator(SUBJECTS).count()):
        found += screen.evaluate(script)
        screen.keyboard.press("ArrowRight")
    return found


def test_every_sign_and_every_numeral_is_legible_at_four_metres(served, live, page):
    enter(page, live, served.district_officer)
    hang(page, live, WALLS["full HD"])
    seen = in_turn(page, SEEN)
    assert len(seen) > 30
    least = {"sign": SIGN, "numeral": NUMERAL}
    assert [(text, round(px * PIXEL, 1)) for text, kind, px, _size in seen if px * PIXEL < least[kind]] == []


@pytest.mark.parametrize(("part", "language"), [("leader", "zh-hans"), ("street_officer", "zh-hant"), ("leader", "en")])
def test_everything_stands_on_one_screen(served, live, page, part, language):
    enter(page, live, getattr(served, part), language)
    for size in WALLS.values():
        hang(page, live, size)
        whole = page.evaluate("[document.documentElement.scrollWidth, document.documentElement.scrollHeight]")
        assert whole == list(size)
        assert in_turn(page, CUT) == []
        assert in_turn(page, OVER) == []


@pytest.mark.parametrize(("townships", "months"), [(2, ["2027-M01"]), (29, ["2026-M12", "2027-M01"])])
def test_a_county_without_a_programme_stands_on_one_screen(live, page, settings, townships, months):
    settings.TODAY = JANUARY
    enter(page, live, build_county(townships, *months).leader)
    hang(page, live, WALLS["full HD"])
    expect(page.locator(".tz-wall-shown .tz-map > a")).to_have_count(townships + 2)  # with the street and the units
    assert in_turn(page, CUT) + in_turn(page, OVER) == []


def test_nobody_stumbles_over_it(served, live, page, phone):
    found = {}
    for theme in ("light", "dark"):
        for screen, size in ((page, WALLS["full HD"]), (page, (1280, 800)), (phone, (390, 844))):
            enter(screen, live, served.district_officer, theme=theme)
            hang(screen, live, size)
            found[f"{size[0]} {theme}"] = violations(screen)
    found["thumbs"] = too_small(phone)
    assert {where: wrong for where, wrong in found.items() if wrong} == {}


def test_on_a_phone_nothing_is_cut_off(served, live, phone):
    enter(phone, live, served.district_officer)
    hang(phone, live, (390, 844))
    assert set(in_turn(phone, "[document.documentElement.scrollWidth]")) == {390}
    assert in_turn(phone, OVER) == []


def test_subjects_take_turns_until_they_are_paused_and_the_buttons_leave(served, live, page):
    page.clock.install()
    enter(page, live, served.district_officer)
    hang(page, live, WALLS["full HD"])
    shown = page.locator(SUBJECTS).filter(visible=True)
    expect(shown).to_have_attribute("data-subject", "year")
    page.clock.fast_forward(16_000)
    expect(shown).to_have_attribute("data-subject", "lights")
    expect(page.get_by_role("button", name="全屏")).to_be_hidden()
    page.keyboard.press("p")
    expect(page.get_by_role("button", name="轮播")).to_be_visible()
    minute(page)
    expect(shown).to_have_attribute("data-subject", "lights")
    expect(page.locator(".tz-scene nav [aria-current=true]")).to_have_text("红黄绿灯")


def test_the_screen_is_refreshed_without_a_flicker_also_at_midnight(served, live, page, settings):
    page.clock.install()
    enter(page, live, served.district_officer)
    hang(page, live, WALLS["full HD"])
    minute(page)
    page.evaluate("window.shown = document.querySelector('.tz-map')")
    minute(page)
    assert page.evaluate("window.shown === document.querySelector('.tz-map')")
    gathering(served, of=served.second, by=served.other_secretary, held_on=date(2018, 5, 17))
    settings.TODAY = date(2018, 5, 19)
    minute(page)
    expect(page.locator(".tz-scene-latest a").first).to_contain_text("5月17日")
    expect(page.locator(".tz-ceremony-head")).to_contain_text("2018年5月19日")


def test_while_the_server_restarts_the_last_screen_stays_and_is_marked(served, live, page):
    page.clock.install()
    enter(page, live, served.district_officer)
    hang(page, live, WALLS["full HD"])
    stale = page.locator("[data-wall-stale]")
    latest = page.locator(".tz-scene-latest a").first
    for number, (address, fail) in enumerate(
        [
            ("**/wall/", lambda route: route.abort()),
            ("**/wall/", lambda route: route.fulfill(status=503, body="<h1>Starting</h1>")),
            (LAST_PART, lambda route: route.fulfill(status=503, body="<h1>Starting</h1>")),
        ]
    ):
        earlier = latest.get_attribute("href")
        record = gathering(
            served, of=served.second, by=served.other_secretary, held_on=date(2018, 5, 17), title=f"学习{number}"
        )
        page.route(address, fail)
        page.clock.fast_forward(61_000)
        expect(stale).to_be_visible()
        expect(page.locator(".tz-scene-keys")).to_contain_text("制度任务完成率")
        expect(latest).to_have_attribute("href", earlier)  # Also where the first part of the screen has come.
        page.unroute(address)
        minute(page)
        expect(stale).to_be_hidden()
        expect(latest).to_have_attribute("href", f"/records/{record.pk}/")


def test_a_day_of_changing_numbers_leaves_no_nodes_or_listeners_behind(served, live, page):
    page.clock.install()
    enter(page, live, served.district_officer)
    hang(page, live, WALLS["full HD"])
    part = page.request.get(f"{live}/wall/", headers={"HX-Request": "true"}).text()
    serials = count()
    page.route("**/wall/", lambda route: route.fulfill(body=f"{part}<!-- {next(serials)} -->", content_type=HTML))
    page.route(re.compile(r"/wall/\?part="), lambda route: route.fulfill(body=LATER, content_type=HTML))
    browser = page.context.new_cdp_session(page)
    counters = []
    for _half_of_day in range(2):
        for _hour in range(12):
            minute(page, 3600)
        browser.send("HeapProfiler.collectGarbage")
        counters.append(browser.send("Memory.getDOMCounters"))
    assert next(serials) >= 24
    assert counters[1]["jsEventListeners"] <= counters[0]["jsEventListeners"]
    assert counters[1]["nodes"] < counters[0]["nodes"] + 2 * part.count("<")  # less than one more screen


def test_a_screen_in_another_time_zone_shows_the_time_of_the_district(served, live, browser):
    with browser.new_context(locale="zh-CN", timezone_id="UTC") as context:
        page = context.new_page()
        enter(page, live, served.district_officer)
        page.route(LAST_PART, lambda route: route.abort())
        page.clock.set_fixed_time(datetime(2018, 5, 18, 7, 24, tzinfo=UTC))
        page.goto(f"{live}/wall/")
        expect(page.locator("[data-wall-clock]")).to_have_text("15:24")


def minute(page: Page, seconds: int = 61) -> None:
    """At least a minute passes, and the answer has come."""
    with page.expect_response(LAST_PART) as answer:
        page.clock.fast_forward(1000 * seconds)
    answer.value.finished()
    page.clock.run_for(200)


def test_f_fills_the_screen_and_leaves_it_again(served, live, page):
    enter(page, live, served.district_officer)
    hang(page, live, (1280, 800))
    page.keyboard.press("f")
    expect(page.locator(":fullscreen")).not_to_have_count(0)
    if page.evaluate("matchMedia('(display-mode: fullscreen)').matches"):
        expect(page.locator("html")).to_have_js_property("scrollHeight", page.evaluate("innerHeight"))
        assert page.evaluate(CUT) == []
    page.keyboard.press("f")
    expect(page.locator(":fullscreen")).to_have_count(0)
