"""Wait for the parts that a page fetches later, and spare long procedures the one that they do not use."""

from playwright.sync_api import Page

from tests.support.plugins.ready_pages import IS_READY

IS_FETCHING = "//*[contains(@class, 'htmx-request')] or //*[contains(@class, 'tz-chart-canvas')][@hidden]"
WITHOUT_BADGE = """{
  const send = window.fetch
  window.fetch = (address, ...options) =>
    String(address).endsWith("?badge") ? Promise.resolve(new Response("")) : send(address, ...options)
}"""


def wait_until_loaded(page: Page) -> None:
    """Wait until the scripts have started, htmx has inserted its parts, and the charts are drawn."""
    page.locator(f"xpath=/*[{IS_READY} and not({IS_FETCHING})]").wait_for(state="attached")


def omit_badge(page: Page) -> Page:
    """Keep pages from fetching the length of the to-do list, which the server counts again after every action."""
    page.context.add_init_script(WITHOUT_BADGE)
    return page
