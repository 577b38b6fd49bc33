"""Find the steps and log rows that have awaited review for too long. They keep their entry's light from being green."""

from datetime import date, datetime, timedelta

from django.db.models import Q

from taizhang.core.days import end_of_day

LONGEST_REVIEW = timedelta(days=30)


def find_review_limit(on: date) -> datetime:
    """Return the moment before which something must have been submitted for its review to be too long on `on`."""
    return end_of_day(on - LONGEST_REVIEW - timedelta(days=1))


def is_long_in_review(on: date) -> Q:
    """Build the condition that a step or log row has awaited review for too long at the end of the day `on`."""
    is_kept = Q(removed_at=None) | Q(removed_at__gte=end_of_day(on))
    return Q(is_kept, confirmed=False, at__lt=find_review_limit(on))
