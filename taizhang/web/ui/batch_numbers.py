"""Convert the moment of a batch to a number for addresses and back."""

from datetime import UTC, datetime, timedelta

BEGINNING = datetime(1970, 1, 1, tzinfo=UTC)
MICROSECOND = timedelta(microseconds=1)
LATEST = 9_999_999_999_999_999  # a URL may contain any number; no moment of ours is later than 2286


def batch_number(at: datetime) -> int:
    """Return a moment as microseconds since 1970."""
    return (at - BEGINNING) // MICROSECOND


def batch_moment(number: int) -> datetime:
    """Return the moment of a batch number."""
    return BEGINNING + min(number, LATEST) * MICROSECOND
