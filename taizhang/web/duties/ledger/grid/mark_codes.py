"""The marks of the grids. marks.py gives their signs and meanings."""

from enum import StrEnum


class Mark(StrEnum):
    """What a cell says of its duties. The values are the ends of CSS classes."""

    DONE = "done"
    MADE_UP = "made-up"
    ENTERED_LATE = "back-filled"
    EXCUSED = "excused"
    WAITING = "waiting"
    DOUBTED = "doubted"
    FALSE = "false"
    OWED = "owed"
    OPEN = "open"
    UNANSWERED = "unanswered"  # only in the year of one organisation; the grid of an office has it as EXPLAINED
    EXPLAINED = "explained"
    WAIVER_PENDING = "pending"
    WAIVED = "waived"
    NOT_APPLICABLE = "none"
    NOT_YET = "later"
