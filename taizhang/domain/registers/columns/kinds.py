"""The kinds of data that a column of an office's spreadsheet can hold."""

from enum import StrEnum


class ColumnKind(StrEnum):
    """The kinds that a user can choose for a spreadsheet column when drafting a register."""

    TEXT = "text"
    NUMBER = "number"
    MONEY = "money"
    PERCENT = "percent"
    DAY = "day"
    MONTH = "month"
    MOMENT = "moment"
    TIME = "time"
    DURATION = "duration"
    PHONE = "phone"
    IDENTITY = "identity"
    CHOICE = "choice"
    FLAG = "flag"
    PERSON = "person"  # A member. This is never guessed, because the names may be of people from any office.
    STEP = "step"  # The days on which the deadline in another column was met.
    MONTHLY = "monthly"  # One of several monthly columns, whose cells become rows of a log.
    NONE = "none"  # The column is left out of the register.
