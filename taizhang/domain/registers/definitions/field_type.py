"""The types of the fields of a register."""

from enum import StrEnum


class FieldType(StrEnum):
    """The types of a field, by their names in definition files."""

    TEXT = "text"
    LONG_TEXT = "long_text"
    WHOLE = "whole"
    DECIMAL = "decimal"
    MONEY = "money"
    PERCENT = "percent"
    DAY = "day"
    MONTH = "month"
    TIME = "time"
    MOMENT = "moment"
    DURATION = "duration"
    CHOICE = "choice"
    CHOICES = "choices"
    FLAG = "flag"
    ORGANIZATION = "organization"
    PERSON = "person"
    PEOPLE = "people"
    ENTRY = "entry"
    PHONE = "phone"
    IDENTITY = "identity"
