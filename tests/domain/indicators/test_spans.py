"""Periods that are read in one pass have the numbers that each has alone."""

from datetime import date

import pytest

from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.periods import Period
from tests.support.factories import duties
from tests.support.scenarios.district import actor, gathering

pytestmark = pytest.mark.slow
TODAY = date(2018, 5, 31)
PERIODS = [Period.parse(code) for code in ("2018-M03", "2018-M04", "2018-M05", "2018-M06", "2018-Q2", "2018")]


def start(town):
    return Calculation(Viewer(None, TODAY, TODAY), town.street.placements.get(), by_place=True)


def describe(number):
    return number.part, number.whole, number.gap, [note.text for note in number.notes]


def test_periods_together_have_the_numbers_of_each_alone(town):
    # One duty of May is met, one of June is met early, and one awaits review.
    approve_records(submission_ids=[gathering(town, "L05", "L01").submission_id], by=actor(town.street_officer))
    gathering(town, of=town.second, by=town.other_secretary)
    duties.seal(town.street.placements.get())  # March is thus known on another day.
    catalogue = Catalogue(TODAY)
    terms = [term for term in catalogue.list_terms() if term.subject.code == "duties"]
    terms += [catalogue.parse("duties.rate+L05"), catalogue.parse("duties.owed+project:fusion")]
    together = start(town)
    together.load((term, period) for term in terms for period in PERIODS)
    for period in PERIODS:
        alone = start(town)
        alone.load((term, period) for term in terms)
        assert [describe(together.read(term, period)) for term in terms] == [
            describe(alone.read(term, period)) for term in terms
        ]
    assert [together.read(catalogue.parse("duties.met"), period).part for period in PERIODS] == [0, 0, 1, 1, 2, 2]
