"""What people do in a browser on the first day of an installation."""

from django.conf import settings
from playwright.sync_api import Page, expect

from tests.web.second_step import pass_second_step

PASSWORD = "绿水青山2018"
PEOPLE = {
    "system_admin": "系统员甲",
    "security_admin": "安全员乙",
    "audit_admin": "审计员丙",
    "district_office": "党建办丁",
}
Slips = dict[str, tuple[str, str]]  # username and password or code, by role


def fill_set_up(page: Page, live: str, **committee: str) -> None:
    page.goto(live)
    expect(page).to_have_url(f"{live}/setup/")
    own = {"username": "system_admin", "password": PASSWORD, "again": PASSWORD}
    values = {"setup_code": settings.SETUP_SECRET, **committee}
    values |= {f"{role}-name": name for role, name in PEOPLE.items()}
    values |= {f"system_admin-{name}": value for name, value in own.items()}
    for name, value in values.items():
        page.fill(f"[name={name}]", value)


def finish_set_up(page: Page) -> Slips:
    page.click("main .tz-button-primary")
    expect(page.locator(".tz-facts")).to_have_count(3)
    values = [slip.locator("dd").all_inner_texts() for slip in page.locator(".tz-facts").all()]
    return dict(zip(PEOPLE, [("system_admin", PASSWORD), *(tuple(texts[-2:]) for texts in values)], strict=True))


def sign_in(page: Page, live: str, username: str, password: str) -> None:
    """Sign in; who has a code chooses PASSWORD, and an administrator passes the second step."""
    page.context.clear_cookies()
    page.goto(f"{live}/accounts/login/")
    page.fill("[name=login]", username)
    page.fill("[name=password]", password)
    page.locator("main form .tz-button-primary").first.click()
    if password != PASSWORD:
        page.wait_for_url("**/first-password/")
        page.fill("[name=password]", PASSWORD)
        page.fill("[name=again]", PASSWORD)
        with page.expect_navigation():
            page.click("main .tz-button-primary")
    if pass_second_step(page, username, PASSWORD):
        page.goto(live)
    page.wait_for_url(f"{live}/")
