"""Take the pictures of the READMEs and the manuals from a fresh demo.

    .venv/bin/python -m tests.screenshots [ADDRESS]

screenshots.yaml lists them. No picture changes the data of the demo. The script needs Debian's chromium and
chromium-l10n. Restart the server afterwards, so that it collects the new static files.
"""

import os
import sys
from io import BytesIO
from pathlib import Path

import yaml
from PIL import Image
from playwright.sync_api import Browser, Page, expect, sync_playwright

from tests.chromium import FLAGS

ROOT = Path(__file__).resolve().parents[1]
README_FOLDER = ROOT / "docs" / "pictures"
MANUAL_FOLDER = ROOT / "taizhang" / "web" / "static" / "manual"
PICTURES = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text("utf-8"))
CHROMIUM = "/usr/bin/chromium"
CHINESE = {"LANGUAGE": "zh_CN"}  # The browser draws date and file fields in its own language.
DESK = {"viewport": {"width": 1280, "height": 800}}
PHONE = {"viewport": {"width": 390, "height": 700}, "device_scale_factor": 1.5}
WEBP_QUALITY = 70  # The manuals are part of the package, so their pictures are compressed.
MOST_WAIT_MS = 30_000
HIDDEN = ".tz-ribbon, .tz-tour { display: none !important; }"


def open_page(browser: Browser, site: str, post: str) -> Page:
    """Return a page on which the demo's person with a post is signed in; members use a phone."""
    screen = PHONE if post == "member" else DESK
    page = browser.new_context(base_url=site, locale="zh-CN", bypass_csp=True, **screen).new_page()
    page.goto("/accounts/login/")
    page.locator(f"button[value={PICTURES['users'][post]}]").click()
    page.wait_for_url(lambda address: "/login/" not in address)
    return page


def photograph(page: Page, way: list[str]) -> Image.Image:
    """Open an address, click the first match of each selector that follows it, and return a picture of the screen."""
    address, *selectors = way
    if not page.goto(address).ok:
        raise SystemExit(f"{address} does not open.")
    for selector in selectors:
        page.locator("main").locator(selector).filter(visible=True).first.click()
        page.wait_for_load_state()
    expect(page.locator(".htmx-request")).to_have_count(0, timeout=MOST_WAIT_MS)
    page.evaluate("scrollTo(0, 0)")
    return Image.open(BytesIO(page.screenshot(style=HIDDEN, animations="disabled")))


def take_pictures(site: str) -> None:
    """Replace all pictures."""
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS, env=os.environ | CHINESE)
        pages = {post: open_page(browser, site, post) for post in PICTURES["users"]}
        for name, (post, *way) in PICTURES["readme"].items():
            photograph(pages[post], way).save(README_FOLDER / f"{name}.png", optimize=True)
        for post, ways in PICTURES["manuals"].items():
            for topic, way in ways.items():
                photograph(pages[post], way).save(MANUAL_FOLDER / f"{post}-{topic}.webp", quality=WEBP_QUALITY)
        browser.close()


if __name__ == "__main__":
    take_pictures(sys.argv[1] if len(sys.argv) > 1 else "http://127.0.0.1:8000")
