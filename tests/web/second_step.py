"""What a user does in a browser between the password and the first page."""

from django.core.cache import cache
from playwright.sync_api import Page

from tests.support.factories.access import app_code

PHONES: dict[str, str] = {}  # the secret that each user scanned last


def pass_second_step(page: Page, username: str, password: str) -> int:
    """Switch the authenticator app on, or enter its code, if the site asks; return how many forms were sent."""
    page.wait_for_url(lambda url: "/login/" not in url)
    sent = 0
    if "/reauthenticate/" in page.url:
        sent += _send(page, "password", password)
    if "/totp/activate/" in page.url:
        PHONES[username] = page.locator(".tz-facts dd").inner_text().strip()
    if "/2fa/" in page.url:
        cache.clear()  # a code is good once
        sent += _send(page, "code", app_code(PHONES[username]))
    return sent


def _send(page: Page, name: str, value: str) -> int:
    page.fill(f"main [name={name}]", value)
    with page.expect_navigation():
        page.press(f"main [name={name}]", "Enter")
    return 1
