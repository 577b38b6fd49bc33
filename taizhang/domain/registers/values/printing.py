"""Print a stored value as its office would write it in a cell."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.values.units import find_own_size
from taizhang.kernel.tables.cells import cell_text


def print_value(field: FieldDefinition, value: Any, names: Mapping[str, str] | None = None) -> str:
    """Return a value as a text from which its field reads it again: money in the field's unit, a percentage with %."""
    if isinstance(value, bool):
        return cell_text(value)
    if field.type is FieldType.MONEY and field.unit:
        return write_number(Decimal(str(value)) / find_own_size(field))
    return f"{value}%" if field.type is FieldType.PERCENT else field.words(value, "zh", names)


def write_number(number: Decimal) -> str:
    """Write a number with all its digits and without final zeros."""
    return f"{number.normalize():f}"
