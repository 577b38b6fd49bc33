"""A pytest plugin with the browser of the tests, and its pages."""

from collections.abc import Iterator

import pytest
from django.db import connections
from playwright.sync_api import Browser, Page, expect, sync_playwright

from tests.support.plugins.ready_pages import waiting_for_ready_pages
from tools.dev.chromium import describe_chromium, find_chromium
from tools.dev.system import describe_missing

FLAGS = [
    *("--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"),
    *("--disable-component-update", "--disable-sync", "--disable-dev-shm-usage"),
    # A script runs for a moment on a page that is left at once: to compile it well is an eighth of Chromium's work.
    "--js-flags=--no-opt --no-maglev",
]
PATIENCE = 20_000  # milliseconds, for a busy machine


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("taizhang")
    group.addoption("--without-browser", action="store_true", help="skip the tests that need a browser")
    group.addoption("--delay-scripts", type=float, default=0, metavar="SECONDS", help="serve every script this late")


@pytest.fixture(scope="session")
def browser(pytestconfig: pytest.Config) -> Iterator[Browser]:
    """The machine's Chromium. Without one the test fails, so that no run leaves it out unasked."""
    if pytestconfig.option.without_browser:
        pytest.skip("This test needs a browser.")
    program = find_chromium()
    if program is None:
        pytest.fail(describe_missing([describe_chromium()]), pytrace=False)
    # Within Playwright's event loop Django has other connections; a forked process would be back at these.
    connections.close_all()
    expect.set_options(timeout=PATIENCE)
    with sync_playwright() as playwright, waiting_for_ready_pages():
        chromium = playwright.chromium.launch(executable_path=program, args=FLAGS)
        yield chromium
        chromium.close()


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    """A desktop page of 1280×800. The test fails when a script on it fails."""
    yield from _open_page(browser, 1280, 800)


@pytest.fixture
def phone(browser: Browser) -> Iterator[Page]:
    """A phone's page of 390×844, with touch."""
    yield from _open_page(browser, 390, 844, has_touch=True, is_mobile=True)


def _open_page(browser: Browser, width: int, height: int, **more: bool) -> Iterator[Page]:
    viewport = {"width": width, "height": height}
    context = browser.new_context(locale="zh-CN", timezone_id="Asia/Shanghai", viewport=viewport, **more)
    context.set_default_timeout(PATIENCE)
    page = context.new_page()
    errors = []
    page.on("pageerror", lambda error: errors.append(str(error)))
    yield page
    context.close()
    assert not errors
