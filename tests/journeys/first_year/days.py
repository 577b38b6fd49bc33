"""The clock of a simulated year, and the jobs of its nights."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime, time

from django.utils import timezone

from taizhang.config import jobs
from taizhang.core.trusted_day import trust_day
from tests.support.plugins.repeatable import clock_at

NIGHTLY_JOBS = (
    jobs.readdress_reviews,
    jobs.issue_duties,
    jobs.meet_duties_by_facts,
    jobs.settle_requirements,
    jobs.end_lapsed_roles,
    jobs.deduct_misses,
    jobs.offer_help,
    jobs.end_objections,
    jobs.remind_of_year_end,
    jobs.notice_oddities,
)


def run_night(day: date) -> None:
    """Run the jobs of the night before a day, which make up for the nights that were skipped."""
    with moment(day, time(0, 30)):
        trust_day(day)  # The scheduler would have seen every day in between.
        for job in NIGHTLY_JOBS:
            job(timestamp=0)


@contextmanager
def working_day(day: date) -> Iterator[None]:
    run_night(day)
    with moment(day, time(15)):
        yield


@contextmanager
def moment(day: date, hour: time) -> Iterator[None]:
    with clock_at(timezone.make_aware(datetime.combine(day, hour)).timestamp()):
        yield
