"""The numbers of a month open the ledger's list of duties."""

import re
from html import unescape
from urllib.parse import parse_qs, urlsplit

import pytest

from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("address", ["/", "/overview/?view=month"])
def test_the_links_to_duties_name_the_view_and_the_period(cast, address):
    page = browser_of(cast.street_officer).get(address).text
    links = re.findall(r'href="(/ledger/\?[^"]*view=duties[^"]*)"', page)
    queries = [parse_qs(urlsplit(unescape(link)).query) for link in links]
    assert {query["view"][0] for query in queries} == {"duties"}
    assert ["2018-M05"] in [query.get("period") for query in queries]


@pytest.mark.parametrize("address", ["/?on=2018-05-10", "/overview/?view=month&on=2018-05-10"])
def test_the_lights_of_an_earlier_day_open_the_list_of_that_day(cast, address):
    page = browser_of(cast.street_officer).get(address).text
    assert 'light=red&amp;on=2018-05-10"' in page
