"""Every export passes the checks in `exports/`: it has its recorded names, and no import misreads it."""

from datetime import date

import pytest

from tests.everywhere.authorization import cheap_requests
from tests.everywhere.authorization.routes import enter
from tests.everywhere.authorization.world import world
from tests.everywhere.crawls.exports.completeness import check_completeness
from tests.everywhere.crawls.exports.crawl import Crawl
from tests.everywhere.crawls.exports.headings import gather_headings
from tests.everywhere.crawls.exports.round_trip import check_round_trips

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
enter()


def test_every_export_has_its_recorded_headings_and_no_import_misreads_it(
    settings, caplog, monkeypatch, tmp_path, programs_record
):
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = date(2018, 5, 18)
    crawl = Crawl(world())
    cheap_requests.enable(settings, caplog, monkeypatch)
    crawl.watch(monkeypatch)
    downloads = list(crawl.download_all())
    programs_record.compare("exports", gather_headings(downloads))
    faults = [*check_completeness(crawl.functions), *check_round_trips(downloads, tmp_path)]
    assert not faults, "\n".join(faults)
