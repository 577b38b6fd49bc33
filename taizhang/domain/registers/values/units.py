"""Units in the headings of columns and the labels of fields; amounts are stored in yuan."""

import re
from collections.abc import Iterator
from decimal import Decimal
from functools import lru_cache

from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.kernel.tables import units
from taizhang.kernel.tables.vocabulary import BRACKETS, choices, plain_word

BRACKETS_AT_END = re.compile(r"(?<!\s)\s*[(\uff08]([^()\uff08\uff09]+)[)\uff09]$")


@lru_cache(maxsize=256)
def find_factor(heading: str) -> Decimal | None:
    """Return how many yuan the unit in a heading has; None without a unit."""
    return units.find_factor(units.find_unit(heading))


def strip_unit(label: str, unit: str = "") -> str:
    """Return a label without the brackets at its end, if they name a unit."""
    brackets = BRACKETS_AT_END.search(label)
    return label[: brackets.start()] if brackets and (brackets[1] == unit or units.is_unit(brackets[1])) else label


def counts_percent(label: str) -> bool:
    """Return whether a field holds 85 for 85%: its label has the sign, or names a rate."""
    word = plain_word(label)
    return "%" in word or "百分" in word or BRACKETS.sub("", word).endswith("率")


def holds_percent(field: FieldDefinition) -> bool:
    """Return whether a field holds percentages: by its type, or as a number whose label says so."""
    return field.type is FieldType.PERCENT or (field.type is FieldType.DECIMAL and counts_percent(field.label.zh))


@lru_cache(maxsize=256)
def find_size(unit: str) -> Decimal | None:
    """Return how many a number counts in a unit: 10,000 in 万元 and in 万户; None for a unit without a known size."""
    return units.find_scale(f"({unit})") or units.find_factor(unit)


def find_own_size(field: FieldDefinition) -> Decimal:
    """Return how many the numbers count that the office writes in a field."""
    if field.unit or field.type is FieldType.MONEY:
        return find_size(field.unit) or Decimal(1)
    return units.find_scale(field.label.zh) or Decimal(1)


def find_typed_unit(field: FieldDefinition) -> str:
    """Return the larger unit in which amounts are typed into a form; nothing for yuan, and if the label says yuan."""
    size = find_own_size(field)
    return (
        field.unit
        if field.type is FieldType.MONEY and size != 1 and find_factor(field.label.zh) in (None, size)
        else ""
    )


def list_units(heading: str) -> Iterator[str]:
    """Return a heading in yuan with each larger unit, as a workbook may have it."""
    return (heading.replace(name_yuan(), unit) for unit in choices("money_units") if unit != name_yuan())


def name_yuan() -> str:
    """Return the word for the unit in which amounts are stored."""
    return next(unit for unit, factor in choices("money_units").items() if factor == "1")
