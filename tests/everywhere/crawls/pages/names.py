"""Each page has one name, in its heading, its browser title, tabs, trails and the site map."""

from collections.abc import Iterator

from django.utils.translation import override

from taizhang.web.ui.page_names import NAMES, get_page_name
from tests.everywhere.crawls.pages.crawl import Crawl, Visit

HEADED_BY_THEIR_OWNER = ("/", "/me/", "/overview/", "/wall/", "/indicators/")  # an organisation, a person or a table
NAMING_LINKS = "//nav[contains(@class, 'tz-subject-tabs') or @class='tz-trail' or contains(@class, 'tz-related')]//a"


def check_names(crawl: Crawl) -> Iterator[str]:
    visits = [visit for visit in crawl.visits if visit.is_whole_page and not visit.address.startswith("/gallery/")]
    cast = crawl.there.cast
    homes = {cast.leader: "/overview/", cast.member: "/me/"}
    for visit in visits:
        with override(visit.language):
            for address, name in _list_names(visit):
                meant = homes.get(visit.account, "/") if address == "/" else address
                if name != get_page_name(meant):
                    yield f"{visit} calls {address} {name!r}"
    listed = {link.get("href") for visit in visits for link in visit.list_site_map_links()}
    yield from (f"{address} is on no site map" for address in NAMES.keys() - listed)
    yield from (f"{address} was not opened" for address in listed - {visit.address for visit in visits})


def _list_names(visit: Visit) -> Iterator[tuple[str, str]]:
    """Yield the names that a page gives to itself and to others, with their addresses."""
    if visit.address in NAMES:
        headings = "//head/title" if visit.address in HEADED_BY_THEIR_OWNER else "//head/title | //h1"
        for heading in visit.document.xpath(headings):
            yield visit.address, heading.text_content().strip().split(" · ")[0]
    links = [link for link in visit.document.xpath(NAMING_LINKS) if link.get("href") in NAMES]
    yield from ((link.get("href"), link.text) for link in (*links, *visit.list_site_map_links()))
