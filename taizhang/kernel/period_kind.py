"""The kinds of period of the calendar."""

from enum import StrEnum


class PeriodKind(StrEnum):
    """The kinds of period, from the longest to the shortest."""

    YEAR = "year"
    HALF = "half_year"
    QUARTER = "quarter"
    MONTH = "month"
    WEEK = "week"
