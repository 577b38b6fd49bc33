"""What looks odd is listed once for each organisation concerned; what has a plain reason is not listed at all."""

from datetime import UTC, date, datetime, time

import pytest

from taizhang.domain.anomalies.actions import detect_recent_anomalies
from taizhang.domain.anomalies.detection import find_same_pictures
from taizhang.domain.anomalies.models import Anomaly, AnomalyKind
from taizhang.domain.notices.models import Notice
from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.actions.records import submit_record, withdraw_record
from taizhang.kernel.periods import Period
from tests.support.factories import records
from tests.support.factories.oddities import APRIL, MAY, MINUTES, look, photo, pictured, sheet
from tests.support.factories.orgs import SEED
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
HALL = "二楼会议室"
VILLAGE = "村部会议室"


@pytest.fixture(autouse=True)
def files(settings, tmp_path):
    """A folder of files of this test alone."""
    settings.MEDIA_ROOT = tmp_path


@pytest.fixture
@built_once
def two() -> tuple[records.Branch, records.Branch]:
    """Two branches of one street."""
    one = records.branch()
    return one, records.branch(code="B2", street=one.street)


def test_a_picture_of_another_day_is_listed_though_it_was_saved_anew(two):
    one, other = two
    first = pictured(one, photo(1), photo(2), held_on=APRIL)
    again = pictured(one, photo(1, (320, 240), quality=60), photo(3))
    copied = pictured(other, photo(2))
    found = {(each.activity, each.other, each.count) for each in look()}
    assert found == {(again, first, 1), (copied, first, 1), (first, copied, 1)}


def test_beside_each_other_stand_only_the_pictures_that_were_found_to_be_the_same(two):
    one, _other = two
    first = pictured(one, photo(1), sheet(1), held_on=APRIL)
    again = pictured(one, photo(1), sheet(2))
    (found,) = look()
    pairs = [
        (mine.activity, theirs.activity, mine.sha256 == theirs.sha256) for mine, theirs in find_same_pictures(found)
    ]
    assert found.count == 1 and pairs == [(again, first, True)]


def test_those_who_met_on_one_day_share_their_picture_and_filled_sheets_are_not_taken_for_one(two):
    one, other = two
    pictured(one, photo(1), held_on=APRIL)
    pictured(other, photo(1), held_on=APRIL)
    pictured(one, sheet(1))
    pictured(one, sheet(2), held_on=date(2018, 5, 15))
    assert look() == []
    assert look(Period.parse("2018-M04")) == []


def test_minutes_that_two_branches_wrote_alike_are_listed_with_both(two):
    one, other = two
    first = one.submit(minutes=MINUTES)
    copy = other.submit(minutes=MINUTES.replace("老周", "老李"))
    one.submit(minutes=MINUTES, held_on=date(2018, 5, 15))  # one's own words copy nobody
    found = {(each.organization, each.activity, each.other) for each in look()}
    assert found == {(one.organization, first, copy), (other.organization, copy, first)}


def test_people_in_two_places_are_counted_and_missing_hours_accuse_nobody(two):
    one, other = two
    there = one.submit(place=HALL)
    guests = frozenset(each.pk for each in one.members[5:7])
    visited = other.submit(place=VILLAGE, guests=guests)
    other.submit(place=VILLAGE, guests=guests, held_on=date(2018, 5, 15))  # another day
    one.submit("L02", place=HALL, starts_at=time(16))  # the same room
    one.submit("L12", place=VILLAGE, starts_at=time(16, 50), ends_at=time(18))  # for ten minutes
    one.submit("L12", place=VILLAGE, starts_at=None, ends_at=None)
    listed = [(each.activity, each.other, each.count) for each in look() if each.kind == AnomalyKind.PLACES]
    assert len(listed) == 2
    assert set(listed) == {(there, visited, 2), (visited, there, 2)}


def test_a_quarter_handed_in_on_its_last_days_is_listed_with_its_count(two):
    one, other = two
    last = datetime(2018, 6, 29, 2, tzinfo=UTC)
    for day in range(2, 8):
        submit_record(entry=one.entry(held_on=date(2018, 5, day)), by=one.recorder.later(last))
        other.submit(held_on=date(2018, 5, day))
    (found,) = look()
    assert (found.organization, found.count, found.whole) == (one.organization, 6, 6)
    assert (found.happened_on, found.since) == (date(2018, 6, 30), date(2018, 6, 28))


def test_noticing_again_lists_nothing_twice_and_what_is_withdrawn_goes():
    where = records.branch()
    first = where.submit(place=HALL)
    where.submit("L12", place=VILLAGE)
    before = PointEntry.objects.count(), Notice.objects.count()
    assert len(look()) == 1
    assert (PointEntry.objects.count(), Notice.objects.count()) == before  # nothing follows from it
    assert detect_recent_anomalies(by=where.recorder) == 0
    assert Anomaly.objects.count() == 1
    withdraw_record(activity=first, by=where.recorder)
    assert look() == []


def test_months_of_which_nothing_came_lately_are_not_looked_through_again():
    where = records.branch()
    where.submit(place=HALL)
    where.submit("L12", place=VILLAGE)
    assert detect_recent_anomalies(by=SEED.later(datetime(2018, 7, 1, tzinfo=UTC))) == 0
    assert look(MAY) != []
