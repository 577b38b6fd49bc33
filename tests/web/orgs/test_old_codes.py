"""An organisation whose code holds signs that mean something in addresses opens like any other."""

import re
from collections.abc import Collection
from html import unescape
from urllib.parse import parse_qsl, quote, unquote, urljoin, urlsplit

import pytest

from taizhang.domain.orgs.models import Organization
from taizhang.web.api.responses import api_address

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CODE = "HJ #1?&一\u3000%2"
LINK = re.compile(r'\b(?:href|action|hx-get)="([^"]*HJ[^"]*)"')


def named_in(link: str) -> set[str]:
    """What stands between the strokes of an address, and what is asked there."""
    parts = urlsplit(link)
    parameters = parse_qsl(parts.query)
    parameters += parse_qsl(dict(parameters).get("table", ""))  # A table for a new report is a query of its own.
    return {*map(unquote, parts.path.split("/")), *(value for _name, value in parameters)}


def read_links(client, address: str) -> list[str]:
    """Open an address, and return its links to the organisation, each of which must hold the whole code."""
    answer = client.get(address)
    assert answer.status_code in (200, 302, 303, 405), address
    links = list(map(unescape, LINK.findall(answer.text))) if "text/html" in answer.get("Content-Type", "") else []
    for link in links:
        assert any(CODE in each for each in named_in(link)) or "HJ2" in link or "q=HJ" in link, (address, link)
    return links


def find_page(link: str) -> str:
    """Return a link without its identifiers, its days and its parameters."""
    return re.sub(r"[0-9a-f-]{36}|\d\d\d\d-[-\w]+", "", link.partition("?")[0])


def crawl(client, known: Collection[str] = ()) -> set[str]:
    """Open one link to each page that is not `known`, and return these pages."""
    pages = set()
    waiting = ["/", f"/organizations/{quote(CODE)}/", "/organizations/?q=HJ", "/search/?q=HJ"]
    while waiting:
        here = waiting.pop(0)
        for link in read_links(client, here):
            address = urljoin(here, link)
            page = find_page(address)
            if page not in pages and page not in known and "#" not in link:
                pages.add(page)
                waiting.append(address)
    return pages


def test_every_link_to_an_organisation_with_an_old_code_opens(signed_in, cast):
    Organization.objects.filter(pk=cast.first.pk).update(code=CODE)
    of_secretary = crawl(signed_in("secretary"))
    assert len(of_secretary) > 10
    assert len(crawl(signed_in("street_officer"), of_secretary)) > 5


def test_the_interface_for_programs_names_it_by_an_address_that_opens():
    assert api_address(f"organizations/{CODE}", on="2018-05-31").endswith(f"/organizations/{quote(CODE)}?on=2018-05-31")
