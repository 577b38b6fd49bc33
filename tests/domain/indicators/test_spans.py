"""Periods that are read in one pass have the numbers that each has alone."""

from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.periods import Period
from tests.support.factories import duties
from tests.support.scenarios.district import actor, district, gathering

pytestmark = pytest.mark.slow
TODAY = date(2018, 5, 31)
PERIODS = [Period.parse(code) for code in ("2018-M03", "2018-M04", "2018-M05", "2018-M06", "2018-Q2", "2018")]


@pytest.fixture
def town(db, settings):
    """One duty of May is met, one of June is met early, and one awaits review."""
    settings.TODAY = TODAY
    cast = district()
    approve_records(submission_ids=[gathering(cast, "L05", "L01").submission_id], by=actor(cast.street_officer))
    gathering(cast, of=cast.second, by=cast.other_secretary)
    return cast


def start(town, **options):
    return Calculation(Viewer(None, TODAY, TODAY), town.street.placements.get(), **options)


def describe(number):
    return number.part, number.whole, number.gap, [note.text for note in number.notes]


@pytest.mark.parametrize("by_place", [False, True])
def test_periods_together_have_the_numbers_of_each_alone(town, by_place):
    duties.seal(town.street.placements.get())  # March is thus known on another day.
    catalogue = Catalogue(TODAY)
    terms = [term for term in catalogue.list_terms() if term.subject.code == "duties"]
    terms += [catalogue.parse("duties.rate+L05"), catalogue.parse("duties.owed+project:fusion")]
    together = start(town, by_place=by_place)
    together.load((term, period) for term in terms for period in PERIODS)
    for period in PERIODS:
        alone = start(town, by_place=by_place)
        alone.load((term, period) for term in terms)
        assert [describe(together.read(term, period)) for term in terms] == [
            describe(alone.read(term, period)) for term in terms
        ]
    assert [together.read(catalogue.parse("duties.met"), period).part for period in PERIODS] == [0, 0, 1, 1, 2, 2]


def test_neighbouring_periods_need_no_union(town):
    term = Catalogue(TODAY).parse("duties.rate")
    with CaptureQueriesContext(connection) as queries:
        start(town).load((term, period) for period in PERIODS)
    [sql] = [query["sql"] for query in queries if "test_results" in query["sql"]]
    assert "UNION" not in sql
