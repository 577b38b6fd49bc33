"""The indicators of study agree with the page of hours, and name members only to their branch."""

from datetime import date, time
from functools import partial

import pytest

from taizhang.domain.orgs.actions.memberships import exempt_person, transfer_member
from taizhang.domain.orgs.models.person import Ground
from taizhang.modules.learning.actions.home_lessons import record_home_lesson, remove_home_lesson
from taizhang.modules.learning.entries import HomeLessonEntry
from tests.domain.refusals import refused
from tests.modules import indicator_steps
from tests.modules.dues.steps import BY, acting_on
from tests.modules.indicator_steps import NO_DATA, find_access, lock, read, read_page
from tests.support.scenarios.district import gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
count = partial(indicator_steps.count, "study")


def teach(account, day, ends_at=time(16), on=None):
    entry = HomeLessonEntry(day, time(8), ends_at, "学习党章")
    return record_home_lesson(person=account.person, entry=entry, by=acting_on(on or day))


def test_hours_are_those_of_the_period_and_targets_those_of_the_year(town):
    for day in range(1, 5):
        teach(town.member, date(2018, 3, day))
    gathering(town, "L05", starts_at=time(10), ends_at=time(12))
    exempt_person(person=town.recorder.person, ground=Ground.ABROAD, starts_on=BY.on, ends_on=date(2018, 12, 31), by=BY)
    names = "hours mean expected met open exempt progress"
    assert count(names, town.first) == ["48", "6.0", "8", "1", "7", "1", "14.0%"]
    assert count(names, town.first, "2018-M05") == ["16", "2.0", "8", "1", "7", "1", "14.0%"]
    assert count("rate", town.first, today=date(2018, 9, 30)) == [NO_DATA]
    assert count("rate", town.first, today=date(2018, 10, 1)) == ["12.5%"]
    assert count("hours met", town.first, "2012") == [NO_DATA, NO_DATA]
    assert "1<small>/ 8</small>" in read_page(town.street_officer, "/learning/?organization=HJ1")
    with refused("indicators.days"):
        read("study.hours", town.first, "2017-12-01..2018-01-31")


def test_hours_move_with_the_member_but_a_locked_quarter_stays(town):
    mistake = teach(town.member, date(2018, 3, 1))
    lock("2018-Q1", date(2018, 4, 10))
    remove_home_lesson(lesson=mistake, by=BY)
    teach(town.member, date(2018, 3, 2), time(11), on=BY.on)
    transfer_member(person=town.member.person, to=town.second, on=BY.on, because="搬家", by=BY)
    assert count("hours", town.first, "2018-Q1") == ["8"]
    assert count("hours", town.first) + count("hours", town.second) == ["0", "3"]


def test_a_course_counts_for_its_office_once_it_is_attended(offers):
    assert count("courses trained", offers.cast.street) == ["1", "1"]
    assert count("courses trained", offers.cast.first) == ["0", "1"]
    assert count("courses trained", offers.cast.unit) == ["0", "0"]


def test_only_the_branch_can_tell_whose_hours_they_are(town):
    codes = ("study.hours", "study.open", "study.mean+secretary")
    assert [find_access(code, town.first, town.street_officer) for code in codes] == ["number", "number", "nothing"]
    assert {find_access(code, town.first, town.secretary) for code in codes} == {"rows"}
