"""Every page is answered, and no value or placeholder shows in its raw form."""

import re
from collections.abc import Iterator

from tests.everywhere.crawls.pages.crawl import ENGLISH, Crawl
from tests.web.languages.reading import read

ANSWERED = (200, 422)  # The second says what the address lacks.
RAW_VALUE = re.compile(r"\bNone\b|\{[a-z_]+\}(?!\})|%\(\w+\)[sd]| object at 0x|<QuerySet |Decimal\(|datetime\.")


def check_rendering(crawl: Crawl) -> Iterator[str]:
    for visit in crawl.visits:
        if visit.response.status_code not in ANSWERED:
            yield f"{visit} is answered with {visit.response.status_code}"
        if visit.is_html and visit.language != ENGLISH:  # "None" is an English word.
            yield from (f"{visit} shows {text!r}" for text in read(visit.response.text) if RAW_VALUE.search(text))
