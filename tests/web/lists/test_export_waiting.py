"""A page says that a file is being made, until its download begins or fails."""

from datetime import date

import pytest
from playwright.sync_api import Page, Route, expect

from tests.support.scenarios.district import browser_of, district

pytestmark = pytest.mark.slow
# Playwright cannot look at a page while it navigates, so the page itself reports what it shows.
WATCH = """() => {
  const status = document.querySelector("[data-download-waiting]");
  new MutationObserver(() => console.log(status.innerText ? "shown" : "hidden")).observe(status, {childList: true});
}"""


def test_a_file_returns_the_mark_of_the_page_that_waits_and_a_page_does_not(cast):
    client = browser_of(cast.street_officer)
    assert "download_begun" not in client.get("/people/?format=xlsx").cookies
    client.cookies["download_asked"] = "abc123"
    assert "download_begun" not in client.get("/people/").cookies
    assert client.get("/indicators/?i=members&format=xlsx").cookies["download_begun"].value == "abc123"
    client.cookies["download_asked"] = "../x"
    assert "download_begun" not in client.get("/people/?format=xlsx").cookies


@pytest.mark.browser
def test_the_page_says_that_a_file_is_being_made_until_it_arrives_is_stopped_or_fails(live, page: Page, settings):
    settings.TODAY = date(2018, 5, 18)
    client = browser_of(district().street_officer)
    page.context.add_cookies([{"name": "sessionid", "value": client.cookies["sessionid"].value, "url": live}])
    page.goto(f"{live}/people/")
    page.wait_for_selector("html[data-ready]")
    page.evaluate(WATCH)
    waiting = page.locator(".tz-download-note")
    held_requests = []
    page.route("**/*format=xlsx*", lambda route: held_requests.append(route))  # as if there were very many rows

    def export() -> Route:
        with page.expect_console_message(lambda message: message.text == "shown"):
            page.locator("a[href*='format=xlsx']").click(no_wait_after=True)
        return held_requests.pop()

    with page.expect_download() as download:
        export().continue_()
    assert download.value.suggested_filename.endswith(".xlsx")
    expect(waiting).to_have_count(0)

    session = page.context.new_cdp_session(page)
    export()
    with page.expect_console_message(lambda message: message.text == "hidden"):
        session.send("Page.stopLoading")

    export().fulfill(status=503, content_type="text/html", body="<h1>Busy</h1>")
    expect(page.locator("h1")).to_have_text("Busy")
    page.go_back()
    expect(waiting).to_have_count(0)
