"""Identifiers are unique, labels have their inputs, forms have their token, and links lead to a route."""

from collections import Counter
from collections.abc import Iterator
from functools import cache
from urllib.parse import unquote, urlsplit

from django.urls import is_valid_path
from lxml import html

from tests.everywhere.crawls.pages.crawl import Crawl

FORMS_WITHOUT_TOKEN = "//form[@method='post'][not(.//input[@name='csrfmiddlewaretoken'])]"
FORMS_WITHOUT_VERSION = "//body[@data-account]//form[@method='post'][not(.//input[@name='seen_until'])]"


def check_markup(crawl: Crawl) -> Iterator[str]:
    for visit in crawl.visits:
        if visit.is_whole_page and not visit.address.startswith("/gallery/"):  # Its links and forms are invented.
            yield from (f"{visit} {fault}" for fault in _list_faults(visit.document))


def _list_faults(page: html.HtmlElement) -> Iterator[str]:
    identifiers = Counter(page.xpath("//*[not(ancestor::template)]/@id"))
    yield from (f"repeats the id {name}" for name, count in identifiers.items() if count > 1)
    labelled = page.xpath("//label[not(ancestor::template)]/@for")
    yield from (f"has a label for the missing input {name}" for name in labelled if name not in identifiers)
    yield from (f"has no token in the form for {form.get('action')}" for form in page.xpath(FORMS_WITHOUT_TOKEN))
    yield from (f"has no version in the form for {form.get('action')}" for form in page.xpath(FORMS_WITHOUT_VERSION))
    targets = {urlsplit(target) for target in page.xpath("//a/@href | //form/@action | //@formaction | //@hx-get")}
    paths = {target.path for target in targets if not target.netloc and target.path.startswith("/")}
    yield from (f"links to {path}, which has no route" for path in paths if not _has_route(path))


@cache
def _has_route(path: str) -> bool:
    return path.startswith("/static/") or bool(is_valid_path(unquote(path)))
