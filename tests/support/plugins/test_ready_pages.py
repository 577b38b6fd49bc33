"""A browser test does nothing on a page until start.js has started its modules, also those of a part from htmx."""

import pytest
from playwright.sync_api import Page, expect
from playwright.sync_api import TimeoutError as BrowserTimeout

from tests.support.plugins.selection import ROOT

pytestmark = [pytest.mark.browser, pytest.mark.slow]

STATIC = ROOT / "taizhang" / "web" / "static"
FIELD = "<input autofocus><output></output>"
HEAD = """<script>window.scriptModules = { input: "/echo.js" }</script>
<script src="/vendor/htmx.min.js" defer></script><script type="module" src="/js/start.js"></script>"""
PAGES = {"whole": FIELD, "with-a-part": '<div hx-get="/part/" hx-trigger="load"></div>'}
MODULE = """export function enhance(field) {
  for (const name of ["click", "keydown", "input"]) {
    field.addEventListener(name, () => { field.nextElementSibling.value = "noticed"; });
  }
  field.focus();
}"""
USES = (
    lambda page: page.locator("input").fill("20"),
    lambda page: page.fill("input", "20"),
    lambda page: page.locator("input").click(),
    lambda page: page.keyboard.press("a"),
    lambda page: page.locator("input").count(),
    lambda page: page.evaluate("1"),
)


@pytest.mark.parametrize("name", PAGES)
def test_nothing_is_used_or_read_until_the_imported_module_has_started(page: Page, name):
    held = []
    page.route("**/*.js", lambda route: route.fulfill(path=STATIC / route.request.url.partition(".test/")[2]))
    page.route("**/form/", lambda route: route.fulfill(body=HEAD + PAGES[name], content_type="text/html"))
    page.route("**/part/", lambda route: route.fulfill(body=FIELD, content_type="text/html"))
    page.route("**/echo.js", lambda route: held.append(route))
    with page.expect_request("**/echo.js"):
        page.goto("http://site.test/form/", wait_until="commit")
    expect(page.locator("input")).to_be_editable()
    page.set_default_timeout(150)
    for use in USES:
        with pytest.raises(BrowserTimeout):
            use(page)
    page.set_default_timeout(10_000)
    held[0].fulfill(body=MODULE, content_type="text/javascript")
    page.keyboard.press("a")
    expect(page.locator("output")).to_have_text("noticed")
    for use in USES:
        use(page)
