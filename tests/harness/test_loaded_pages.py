"""A browser test enters nothing on a page whose scripts are still loading."""

import pytest
from playwright.sync_api import Page, expect
from playwright.sync_api import TimeoutError as BrowserTimeout

pytestmark = pytest.mark.browser

PAGE = '<script src="/echo.js" defer></script><input><output></output>'
SCRIPT = 'addEventListener("input", ({ target }) => { document.querySelector("output").value = target.value; });'


@pytest.mark.parametrize(
    "fill",
    [
        lambda page, **options: page.locator("input").fill("20", **options),
        lambda page, **options: page.fill("input", "20", **options),
    ],
    ids=["locator", "selector"],
)
def test_a_field_is_filled_only_after_the_deferred_script_has_started(page: Page, fill):
    held = []
    page.route("**/form/", lambda route: route.fulfill(body=PAGE, content_type="text/html"))
    page.route("**/echo.js", lambda route: held.append(route))
    with page.expect_request("**/echo.js"):
        page.goto("http://site.test/form/", wait_until="commit")
    expect(page.locator("input")).to_be_editable()
    with pytest.raises(BrowserTimeout):
        fill(page, timeout=300)
    held[0].fulfill(body=SCRIPT, content_type="text/javascript")
    fill(page)
    expect(page.locator("output")).to_have_text("20")
