"""Takes the pictures of the readmes from a running demo: `.venv/bin/python -m tests.readme_screenshots [ADDRESS]`."""

import sys
from pathlib import Path

from playwright.sync_api import sync_playwright

from tests.chromium import CHROMIUM, FLAGS

PICTURES = Path(__file__).resolve().parents[1] / "docs" / "pictures"


def take(site: str) -> None:
    """Photograph the record form of a branch secretary, filled in for two requirements, and a street's table."""
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        page = browser.new_context(viewport={"width": 1280, "height": 800}, locale="zh-CN").new_page()
        page.goto(f"{site}/accounts/login/")
        page.locator("button[value=liuzhen]").click()  # the demo's sign-in with one click
        page.goto(f"{site}/records/new/")
        for box in page.locator("input[name=institutions]").all()[0:7:6]:
            with page.expect_response("**/preview/"):  # what would follow from it
                box.check()
        page.wait_for_timeout(500)
        page.evaluate("scrollTo(0, 0)")
        page.wait_for_load_state("networkidle")
        page.screenshot(path=PICTURES / "record-desktop.png")
        page.context.clear_cookies()
        page.goto(f"{site}/accounts/login/")
        page.locator("button[value=liangdong]").click()
        page.goto(f"{site}/ledger/table/?institution=L02")
        page.screenshot(path=PICTURES / "table-desktop.png")
        browser.close()


if __name__ == "__main__":
    take(sys.argv[1] if len(sys.argv) > 1 else "http://127.0.0.1:8000")
