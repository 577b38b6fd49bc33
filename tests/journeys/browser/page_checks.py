"""Looks at one page as every eye and hand meets it: a desk, twice the size, a phone in the dark."""

from playwright.sync_api import Page

from tests.web.axe import too_small, violations

DESK = {"width": 1280, "height": 800}
PHONE = {"width": 390, "height": 844}
TWICE = {"width": 640, "height": 400}

# The height of a page, without the ribbon of the demo.
HEIGHT = "document.documentElement.scrollHeight - (document.querySelector('.tz-ribbon')?.offsetHeight ?? 0)"
MOVING = """[...document.querySelectorAll("*")].filter(one => {
  const {transitionDuration, animationDuration, animationName} = getComputedStyle(one)
  const long = text => text.split(",").some(part => parseFloat(part) > 0.001)
  return long(transitionDuration) || (animationName !== "none" && long(animationDuration))
}).slice(0, 5).map(one => `${one.tagName} ${one.className}`)"""
# The page has the theme, and whatever began to load or to move with the change has come to its end.
SETTLED = """async theme => {
  const deadline = performance.now() + 10000
  while (!document.querySelector(`html[data-bs-theme=${theme}]`) || document.querySelector(".htmx-request")) {
    if (performance.now() > deadline) throw new Error(`the page is not ${theme}, or still loads`)
    await new Promise(requestAnimationFrame)
  }
  await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))
  const passing = document.getAnimations().filter(one => one.effect.getComputedTiming().endTime < Infinity)
  await Promise.allSettled(passing.map(one => one.finished))
}"""

# What Python or JavaScript would write of a value that is no words.
CODE = r"""document.body.innerText.match(
  /UUID\(|Decimal\(|datetime\.|<[\w.]+ object at|\{'|\bNone\b|undefined|\[object /g) ?? []"""
# On the page of a list, how far the first line of the first row is below a phone's first screen. The ribbon of the demo
# is not on these pages, so its height is added.
BURIED_ROW = """() => {
  const RIBBON = 30, LINE = 40
  if (!document.querySelector("main :is(#list, .tz-listed) tbody tr")) return []
  if (document.querySelector("#list .tz-chart")) return []  // A trial shows its result first, and then the rows.
  if (location.pathname === "/scores/") return []  // An office's own score comes before those below it.
  const row = [...document.querySelectorAll("main tbody tr")].find(one => one.checkVisibility())
  if (!row) return []  // The list is folded away on purpose.
  const end = document.querySelector(".tz-tabbar")?.getBoundingClientRect().top ?? innerHeight
  const excess = row.getBoundingClientRect().top + scrollY + RIBBON + LINE - end
  return excess > 0 ? [`${Math.round(excess)} px`] : []
}"""


def seen(page: Page, url: str) -> dict[str, list[str]]:
    """What is wrong with the page at an address, by where it was looked at."""
    _on_a_desk(page)
    page.goto(url, wait_until="load")
    return _looked(page) | {"first row on a phone": page.evaluate(BURIED_ROW)}


def looked(page: Page) -> dict[str, list[str]]:
    """The same of the page that stands on the screen."""
    _on_a_desk(page)
    page.wait_for_selector("html[data-bs-theme=light]", state="attached")  # also if it has not arrived yet
    return _looked(page)


def _on_a_desk(page: Page) -> None:
    page.set_viewport_size(DESK)
    page.emulate_media(color_scheme="light")


def _looked(page: Page) -> dict[str, list[str]]:
    page.evaluate(SETTLED, "light")
    found = {
        "desk": violations(page),
        "code": page.evaluate(CODE),
        "motion": page.evaluate(MOVING),
        "desk width": _wide(page),
    }
    page.set_viewport_size(TWICE)
    found["twice the size"] = _wide(page)
    page.set_viewport_size(PHONE)
    page.emulate_media(color_scheme="dark")
    page.evaluate(SETTLED, "dark")
    return found | {"phone": violations(page), "thumbs": too_small(page), "phone width": _wide(page)}


def _wide(page: Page) -> list[str]:
    """How wide a page grew beyond its window."""
    wide = page.evaluate("document.documentElement.scrollWidth")
    return [str(wide)] if wide > page.viewport_size["width"] else []
