"""Every page renders for somebody who may open it. This needs no browser; test_every_page.py checks how they look.

It leaves out what tests/web/languages/test_reading.py and tests/web/api/test_openapi_schema.py request.
"""

from datetime import date
from urllib.parse import urlsplit

import pytest
from django.urls import resolve

from taizhang.web.api.routes import ENDPOINTS
from tests.everywhere.authorization.world import world
from tests.journeys.browser.pages import every_page
from tests.journeys.browser.personal_pages import furnish
from tests.web.languages.helpers import NOUNS
from tests.web.query_counts_helpers import pages

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
FEWEST_PAGES = 100


def test_every_page_renders_without_a_browser(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = date(2018, 5, 18)
    there = world()
    furnish(there)
    elsewhere = {*NOUNS, *(resolve(urlsplit(address).path).view_name for address in pages(there.cast))}
    elsewhere |= {f"api:{endpoint.name}" for endpoint in ENDPOINTS}
    assert len(every_page(there, 0, 1, elsewhere)) > FEWEST_PAGES  # It raises what a view raises.
