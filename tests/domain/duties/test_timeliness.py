"""A duty is recorded when what meets it is first submitted, and that day is compared with its recording deadline."""

from dataclasses import replace
from datetime import date, datetime, time, timedelta
from importlib import import_module

import pytest
from django.db import connection
from django.utils import timezone

from taizhang.domain.duties.models import Duty, Fulfilment
from taizhang.domain.duties.timeliness import find_recording_deadline, recorded_in_time, select_recording_deadline
from taizhang.domain.records.actions.records import revise_record, submit_record, withdraw_record
from taizhang.domain.records.actions.reviews import approve_records, send_back_record
from tests.support.factories import records
from tests.support.snapshots import once_built

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DEADLINE = date(2018, 7, 5)  # 35 days after 31 May
AUGUST = date(2018, 8, 20)
SEPTEMBER = date(2018, 9, 20)
ONE_DAY = timedelta(days=1)


def early_on(day: date) -> datetime:
    """A moment at which it is still the day before in UTC."""
    return timezone.make_aware(datetime.combine(day, time(1)))


class ThemeDay:
    """A branch and its theme day of May, which was issued on the first of the month."""

    def __init__(self, **changes) -> None:
        self.branch = once_built("branch of five", lambda: records.branch(5))
        self.rows = Duty.objects.filter(organization=self.branch.id, institution="L05")
        self.rows.update(**{"issued_at": early_on(date(2018, 5, 1)), "due_on": date(2018, 5, 31), **changes})

    def recorder(self, day: date):
        return replace(self.branch.recorder, at=early_on(day))

    def reviewer(self, day: date):
        return replace(self.branch.reviewer, at=early_on(day))

    def submit(self, day: date, **changes):
        return submit_record(entry=self.branch.entry("L05", **changes), by=self.recorder(day))

    def approve(self, activity, day: date = AUGUST) -> None:
        approve_records(submission_ids=[activity.submission_id], by=self.reviewer(day))

    @property
    def recorded_on(self) -> date:
        return self.rows.get().fulfilment.recorded_on

    def is_in_time(self, on: date = SEPTEMBER) -> bool:
        return self.rows.filter(recorded_in_time(on)).exists()


def test_the_deadline_is_the_latest_of_three_days_and_the_day_of_submission_is_compared_with_it():
    theme_day = ThemeDay()
    theme_day.approve(theme_day.submit(DEADLINE))
    assert [theme_day.is_in_time(day) for day in (AUGUST - ONE_DAY, AUGUST)] == [False, True]
    assert theme_day.recorded_on == DEADLINE
    Fulfilment.objects.update(recorded_on=DEADLINE + ONE_DAY)
    assert not theme_day.is_in_time()

    for changes, deadline in (
        ({"grace_until": AUGUST}, AUGUST),
        ({"issued_at": early_on(date(2018, 7, 6))}, date(2018, 9, 4)),
    ):
        theme_day.rows.update(**changes)
        duty = theme_day.rows.annotate(deadline=select_recording_deadline()).get()
        assert (duty.deadline, find_recording_deadline(duty)) == (deadline, deadline)


def test_a_returned_record_keeps_the_day_of_its_first_submission():
    theme_day = ThemeDay()
    activity = theme_day.submit(records.DAY, topics=("学习党章",))
    send_back_record(submission_id=activity.submission_id, because="请补充内容", by=theme_day.reviewer(AUGUST))
    revise_record(entry=theme_day.branch.entry("L05", id=activity.pk, place="二楼"), by=theme_day.recorder(AUGUST))
    theme_day.approve(activity)
    assert theme_day.recorded_on == records.DAY


def test_an_empty_record_keeps_no_place_in_time_for_content_that_comes_later():
    theme_day = ThemeDay()
    activity = theme_day.submit(records.DAY, topics=())
    entry = theme_day.branch.entry("L05", id=activity.pk, topics=("学习党章",))
    revise_record(entry=entry, by=theme_day.recorder(AUGUST))
    theme_day.approve(activity)
    assert (theme_day.recorded_on, theme_day.is_in_time()) == (AUGUST, False)


def test_a_record_that_is_reused_for_a_later_gathering_does_not_keep_its_first_day():
    theme_day = ThemeDay()
    activity = theme_day.submit(date(2018, 5, 2), held_on=date(2018, 5, 2), topics=("学习党章",))
    withdraw_record(activity=activity, by=theme_day.recorder(date(2018, 5, 2)))
    revise_record(entry=theme_day.branch.entry("L05", id=activity.pk), by=theme_day.recorder(AUGUST))
    theme_day.approve(activity)
    assert theme_day.recorded_on == AUGUST


def test_several_gatherings_are_recorded_with_the_last_to_be_submitted_also_by_the_migration():
    theme_day = ThemeDay(needed=2)
    prompt = theme_day.submit(records.DAY, topics=("学习党章",))
    theme_day.approve(theme_day.submit(AUGUST, held_on=date(2018, 5, 3)))
    theme_day.approve(prompt, SEPTEMBER)
    assert theme_day.recorded_on == AUGUST
    Fulfilment.objects.update(recorded_on=date.min)
    import_module("taizhang.domain.duties.migrations.0014_recorded_on").fill_recorded_on(
        None, connection.schema_editor()
    )
    assert theme_day.recorded_on == AUGUST


def test_a_prompt_record_replaces_a_late_one_that_was_approved_first():
    theme_day = ThemeDay()
    prompt = theme_day.submit(records.DAY, topics=("学习党章",))
    theme_day.approve(theme_day.submit(AUGUST, held_on=date(2018, 5, 3)))
    assert not theme_day.is_in_time()
    theme_day.approve(prompt, SEPTEMBER)
    assert (theme_day.recorded_on, theme_day.is_in_time()) == (records.DAY, True)
