"""Whoever asks for a workbook sees how many rows will come, and that it is being written until the download begins."""

from datetime import date

import pytest
from playwright.sync_api import Page, expect

from tests.support.scenarios.district import browser_of, district

pytestmark = pytest.mark.slow
WATCH = """() => {
  const waiting = document.querySelector("[data-export-waiting]");
  new MutationObserver(() => waiting.hidden || console.log("shown")).observe(waiting, {attributeFilter: ["hidden"]});
}"""


def test_the_answer_carries_the_sign_of_the_page_that_waits_and_no_other(cast):
    client = browser_of(cast.street_officer)
    answer = client.get("/people/?format=xlsx&mark=abc123")
    assert answer.cookies["workbook"].value == "abc123" and answer.cookies["workbook"]["samesite"] == "Lax"
    for mark in ("", "a;b", "A" * 30, "../x"):
        assert "workbook" not in client.get("/people/", {"format": "xlsx", "mark": mark}).cookies


@pytest.mark.browser
def test_the_page_says_that_it_is_being_written_and_falls_silent_when_the_download_begins(live, page: Page, settings):
    settings.TODAY = date(2018, 5, 18)
    client = browser_of(district().street_officer)
    page.context.add_cookies([{"name": "sessionid", "value": client.cookies["sessionid"].value, "url": live}])
    page.goto(f"{live}/people/")
    waiting = page.locator("[data-export-waiting]")
    expect(waiting).to_be_hidden()
    page.evaluate(WATCH)
    held_requests = []
    page.route("**/*format=xlsx*", lambda route: held_requests.append(route))  # as if there were very many rows
    with page.expect_request("**/*format=xlsx*"), page.expect_console_message(lambda message: message.text == "shown"):
        page.locator("[data-export]").click(no_wait_after=True)
    with page.expect_download() as download:
        held_requests[0].continue_()
    assert download.value.suggested_filename.endswith(".xlsx")
    expect(waiting).to_be_hidden()
