"""No page asks the database more often because there is more in it."""

from collections.abc import Iterator

from tests.everywhere.crawls.pages.crawl import Crawl


def check_queries(crawl: Crawl) -> Iterator[str]:
    for before, after in zip(crawl.before_growth, crawl.after_growth, strict=True):
        if after.queries > before.queries:
            yield f"{after} takes {after.queries} queries, and took {before.queries} with fewer branches"
