"""What a column of an office's list may hold."""

from __future__ import annotations

from enum import StrEnum


class ColumnKind(StrEnum):
    """What a column can be, as the page offers it."""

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
    PERSON = "person"  # a member; never guessed, as people of any office may be meant
    STEP = "step"  # the days on which a deadline of another column was met
    MONTHLY = "monthly"  # a column for each month: its cells are dated rows below the entries
    NONE = "none"  # not part of the register
