"""Constants and steps that several test files share."""

from datetime import datetime
from io import BytesIO

from PIL import Image
from playwright.sync_api import Locator, Page, expect

from taizhang.domain.access.models import Account
from taizhang.domain.registers.models import Entry
from taizhang.domain.reports.actions.reports import draft_report
from taizhang.kernel.periods import Period
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import actor, enter
from tests.support.scenarios.people import PASSWORD

PASTE = """(cell, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  cell.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""
PATIENCE = 30_000  # milliseconds: what is sent waits a moment for more
BEFORE = SEED.later(datetime(2018, 5, 16, 9, tzinfo=SEED.at.tzinfo))


def sign_in(screen: Page, site: str, username: str) -> None:
    """Sign in through the page, as somebody else than before."""
    screen.context.clear_cookies()
    screen.goto(f"{site}/accounts/login/")
    screen.fill("input[name=login]", username)
    screen.fill("input[name=password]", PASSWORD)
    screen.locator("form:has(input[name=password]) button").click()
    screen.wait_for_url(f"{site}/")


def paste(cell: Locator, text: str) -> None:
    cell.evaluate(PASTE, text)


def press(screen: Page, name: str) -> None:
    screen.get_by_role("button", name=name, exact=True).first.click()


def confirm(screen: Page, live: str, found: Entry, above: Account, below: Account) -> None:
    """Confirm the waiting step as the office above, and go on as the one below."""
    enter(screen, live, above)
    screen.goto(f"{live}/registers/entries/{found.pk}/")
    press(screen, "通过")
    enter(screen, live, below)


def draft_april(district):
    by = actor(district.street_officer)
    return draft_report(kind="monthly-report", office=district.street, period=Period.parse("2018-M04"), by=by)


def photo() -> dict:
    content = BytesIO()
    Image.effect_noise((2400, 400), 40).convert("RGB").save(content, "JPEG")  # wide enough to be scaled down
    return {"name": "会场.jpg", "mimeType": "image/jpeg", "buffer": content.getvalue()}


def ready(phone: Page, live: str) -> None:
    """The page was opened once where there is a signal."""
    phone.goto(f"{live}/field/", timeout=PATIENCE)
    strip(phone, "arrived")
    phone.evaluate("navigator.serviceWorker.ready")


def strip(phone: Page, how: str) -> None:
    """The line above the page says how things stand."""
    expect(phone.locator("[data-strip]")).to_have_attribute("data-strip", how, timeout=PATIENCE)


def item(phone: Page, code: str) -> Locator:
    return phone.locator("li", has=phone.locator(".tz-checks-code", has_text=code)).first
