"""Steps that several test files share."""

from types import SimpleNamespace

from django.http import QueryDict
from lxml import html

from taizhang.domain.access.models import Account
from tests.support.factories.access import actor
from tests.support.factories.orgs import DAY
from tests.support.scenarios.district import browser_of


def request_of(account: Account) -> SimpleNamespace:
    """Return as much of a user's request on 31 May as the lookups read."""
    return SimpleNamespace(account=account, by=actor(account), today=DAY, on=DAY, permission=None, GET=QueryDict())


def open_page(account: Account, address: str = "/visits/") -> html.HtmlElement:
    """Return the main part of a page."""
    return html.fromstring(browser_of(account).get(address).text).find(".//main")


def list_links(page: html.HtmlElement) -> list[str]:
    """List the addresses to which a page links or sends a form."""
    return page.xpath(".//a/@href | .//form/@action")


def read_last_cells(page: html.HtmlElement) -> dict[str, str]:
    """Read the last cell of each row of a list, by the address that the row opens."""
    rows = page.xpath(".//*[@id='list']//tbody/tr")
    return {row.xpath(".//a/@href")[0]: row.xpath("./td")[-1].text_content().strip() for row in rows}
