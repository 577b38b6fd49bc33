"""Users who sign in through the pages, at first with the code of their slip."""

from dataclasses import dataclass, field
from datetime import date

from django.test import Client
from django.utils import timezone

from taizhang.domain.access.models import Account
from tests.journeys.first_year.pages import Page, open_page
from tests.support.factories.access import app_code
from tests.web.first_day import PASSWORD
from tests.web.signed import browser_of

LATER_TAB = ".//*[@class='tz-queue-tabs']//a[contains(@href, 'view=later')]"


@dataclass
class User:
    """A person with an account and a browser."""

    username: str
    password: str
    signed_in_on: date | None = None
    client: Client = field(default_factory=Client)

    @property
    def browser(self) -> Client:
        """The browser, signed in. Only the first sign-in goes through the forms, which saves time."""
        today = timezone.localdate()
        if self.signed_in_on is None:
            self._sign_in(open_page(self.client, "/inbox/"))
        elif self.signed_in_on < today:
            self.client = browser_of(Account.objects.get(username=self.username))
        self.signed_in_on = today
        return self.client

    def open(self, address: str = "/") -> Page:
        return open_page(self.browser, address)

    def list_tasks(self) -> list[Page]:
        """Return the lines of the work that is due now, and of the work that is due later."""
        inbox = self.open("/inbox/")
        assert not inbox.address.startswith("/accounts/"), f"{self.username} is not signed in: {inbox}"
        later = [tab.follow() for tab in inbox.select(LATER_TAB)]
        return [task for tab in (inbox, *later) for task in tab.list_parts("tz-task")]

    def _sign_in(self, page: Page) -> None:
        page = _submit(page, login=self.username, password=self.password)
        if "/first-password/" in page.address:
            page = _submit(page, password=PASSWORD, again=PASSWORD)
        if "/reauthenticate/" in page.address:
            page = _submit(page, password=PASSWORD)
        if "/totp/activate/" in page.address:
            _submit(page, code=app_code(page.find(".//dd").text))


def read_slip(slip: Page) -> User:
    *_others, username, code = slip.select(".//dd")
    return User(username.text, code.text)


def _submit(page: Page, **typed: str) -> Page:
    return page.find(".//button[contains(@class, 'tz-button-primary')]").press(**typed)
