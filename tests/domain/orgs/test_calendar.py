"""The official calendar: holidays and make-up days, in a table that can be edited."""

from datetime import date

import pytest

from taizhang.domain.orgs.actions.calendar import seed_calendar
from taizhang.domain.orgs.calendar import find_missing_year, load_calendar
from taizhang.domain.orgs.models import CalendarDay
from taizhang.kernel.errors import Refused
from tests.support.factories.orgs import SEED, set_day

YEAR = date(2018, 1, 1), date(2018, 12, 31)


def test_the_holidays_of_2018_and_their_make_up_days_are_known(db):
    seed_calendar(first_year=2018, last_year=2018, by=SEED)
    days = load_calendar(*YEAR)
    assert not days.is_workday(date(2018, 5, 1))
    assert not days.is_workday(date(2018, 4, 30))
    assert days.is_workday(date(2018, 4, 28))  # a Saturday worked to make up for 30 April
    assert days.is_workday(date(2018, 5, 16))
    assert not days.is_workday(date(2018, 5, 19))


def test_entering_a_year_again_leaves_days_that_were_edited(db):
    seed_calendar(first_year=2018, last_year=2018, by=SEED)
    set_day(day=date(2018, 5, 1), is_workday=True, name="值班")
    assert seed_calendar(first_year=2018, last_year=2018, by=SEED) == 0
    assert CalendarDay.objects.get(day=date(2018, 5, 1)).is_workday
    assert load_calendar(*YEAR).is_workday(date(2018, 5, 1))


def test_the_spring_festival_of_2027_is_known_before_the_library_knows_it(db):
    seed_calendar(first_year=2027, last_year=2027, by=SEED)
    days = load_calendar(date(2027, 1, 1), date(2027, 12, 31))
    assert not days.is_workday(date(2027, 2, 8))
    assert days.is_workday(date(2027, 2, 14))  # a Sunday
    assert days.is_workday(date(2027, 2, 15))
    assert len(days.makeup_workdays) == 5


@pytest.mark.parametrize(
    ("on", "missing"), [(date(2018, 10, 31), None), (date(2018, 11, 1), 2019), (date(2019, 1, 2), 2019)]
)
def test_the_next_year_is_missed_two_months_before_it_begins(db, on, missing):
    seed_calendar(first_year=2018, last_year=2018, by=SEED)
    assert find_missing_year(on) == missing


def test_a_year_that_is_not_published_is_refused(db):
    with pytest.raises(Refused) as refusal:
        seed_calendar(first_year=2099, last_year=2099, by=SEED)
    assert refusal.value.code == "orgs.calendar-year"
    assert not CalendarDay.objects.exists()


def test_an_empty_table_follows_the_week(db):
    assert load_calendar(*YEAR).is_workday(date(2018, 5, 1))
    assert not load_calendar(*YEAR).is_workday(date(2018, 5, 5))
