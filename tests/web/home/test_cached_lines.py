"""The lines of a home are cached by the tables that their sources name, and never shown after those have changed."""

import pytest
from django.db import connection
from django.test import RequestFactory
from django.test.utils import CaptureQueriesContext

from taizhang.core.tracking import tracked_tables
from taizhang.domain.records.actions.reviews import send_back_record
from taizhang.web.additions import FACTS, OWN_FACTS, home_page, read_lines
from taizhang.web.ui.desk import desks
from taizhang.web.ui.pages import Gate, prepare_request
from tests.support.scenarios.district import actor, browser_of, district, gathering
from tests.web.cached_counts_helpers import caching, tables_of  # noqa: F401

pytestmark = pytest.mark.slow
UNAUDITED = (
    "access_",
    "cases_case",
    "cases_reading",
    "cases_sample",
    "notices_",
    "records_draft",
    "exams_sitting",
    "exams_answer",
    "ballots_count",
)
PARTS = ("secretary", "district_officer", "system_admin")


@pytest.mark.django_db
def test_a_source_reads_no_table_that_it_does_not_name(demo_day):
    cast = district()
    read = {name: set() for name in home_page.sources}
    for part in PARTS:
        request = RequestFactory().get("/")
        request.user = cast.reloaded(part)
        request = prepare_request(request, Gate())
        for desk in desks(request):
            for name, (_order, source) in home_page.sources.items():
                with CaptureQueriesContext(connection) as queries:
                    read_lines(source(request, desk))
                read[name] |= tables_of(queries)
    named = {name: set(tables) for name, tables in home_page.tables.items() if tables not in ((), FACTS, OWN_FACTS)}
    assert [(name, table) for name in named for table in read[name] - named[name]] == []
    assert set() < set().union(*named.values()) <= tracked_tables().keys()
    cached = set().union(*(read[name] for name, tables in home_page.tables.items() if tables))
    assert [table for table in cached if table.startswith(UNAUDITED)] == []


@pytest.mark.usefixtures("caching")
def test_only_the_sources_whose_tables_were_written_are_read_again(own_database, demo_day):
    cast = district()
    browser = browser_of(cast.secretary)
    record = gathering(cast)

    def visit() -> tuple[bool, set[str]]:
        with CaptureQueriesContext(connection) as queries:
            page = browser.get("/").content.decode()
        return "请补充议题" in page, tables_of(queries) & {"exams_exam", "elections_election", "records_draft"}

    assert visit() == (False, {"exams_exam", "elections_election", "records_draft"})
    assert visit() == (False, {"records_draft"})
    send_back_record(submission_id=record.submission_id, because="请补充议题", by=actor(cast.street_officer))
    assert visit() == (True, {"elections_election", "records_draft"})
    gathering(cast, of=cast.second, by=cast.other_secretary)
    assert visit() == (True, {"records_draft"})
