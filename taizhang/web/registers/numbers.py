"""Add up the numbers of a list, and write amounts."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal, InvalidOperation
from typing import Any

from django.db import DataError, transaction
from django.db.models import Aggregate, Count, DecimalField, Sum, Value

from taizhang.core.language import join_unit
from taizhang.domain.registers.calculation import add_up, iterate_states
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.explanations import explain_unfit
from taizhang.domain.registers.expressions import EntryExpressions, OnlyOneByOne
from taizhang.domain.registers.models import EntryQuerySet
from taizhang.domain.registers.quantities import groups_thousands, is_added
from taizhang.domain.registers.units import find_own_size
from taizhang.kernel.errors import Refused
from taizhang.web.ui.formats import format_number

NUMBER = DecimalField(max_digits=24, decimal_places=6)
PLANNED = re.compile(r"^(?:[本当][月季年]|[月季年]度)?(?:计划|目标|预算)(?![内外]|完成|执行)")
NAME_OF_A_PERSON = re.compile(r"姓名$")


@dataclass(frozen=True, slots=True)
class EntryNumbers:
    """What the numbers of some entries add up to, how many marked texts each sum skips, and why some have no sum."""

    totals: Mapping[str, Decimal]
    skipped: Mapping[str, int] = field(default_factory=dict)
    faults: Mapping[str, Refused] = field(default_factory=dict)


def list_added(definition: RegisterDefinition) -> Iterator[FieldDefinition]:
    """Return the fields that are added up below a list, calculated ones too."""
    return (field for field in definition.fields.values() if is_added(field))


def calculate_numbers(definition: RegisterDefinition, rows: EntryQuerySet, on: date) -> EntryNumbers:
    """Add up the numbers of rows of `annotate_past`; a field with an unreadable value has a reason instead."""
    codes = [field_definition.code for field_definition in list_added(definition)]
    try:
        return _add_up(definition, rows, on, codes)
    except DataError:
        totals, skipped, faults = dict[str, Decimal](), dict[str, int](), dict[str, Refused]()
    for code in codes:
        try:
            numbers = _add_up(definition, rows, on, [code])
        except DataError:
            if fault := explain_unfit(definition, rows, definition.fields[code]):
                faults[code] = fault
        else:
            totals |= numbers.totals
            skipped |= numbers.skipped
    return EntryNumbers(totals, skipped, faults)


def _add_up(definition: RegisterDefinition, rows: EntryQuerySet, on: date, codes: list[str]) -> EntryNumbers:
    """Add up fields with one query, or entry by entry what the database does not know."""
    known = EntryExpressions(definition, on)
    counts = [Count("pk", filter=known.has_misfit(code)) for code in codes]
    try:
        sums = [Sum(known.value(code)) for code in codes]
    except OnlyOneByOne:
        states = list(iterate_states(rows, on))
        values = ([state.value(code) for state in states] for code in codes)
        totals = [add_up(value for value in column if isinstance(value, Decimal)) for column in values]
        found = [*totals, *_aggregate(rows, counts)]
    else:
        found = _aggregate(rows, [*sums, *counts])
    return EntryNumbers(
        {code: total or Decimal(0) for code, total in zip(codes, found[: len(codes)], strict=True)},
        {code: count for code, count in zip(codes, found[len(codes) :], strict=True) if count},
    )


def _aggregate(rows: EntryQuerySet, aggregates: Sequence[Aggregate]) -> list[Any]:
    if not aggregates:
        return []
    named = {f"total_{place}": aggregate for place, aggregate in enumerate(aggregates)}
    query = rows.order_by().annotate(all=Value(1)).values("all").annotate(**named)
    # A query that fails ends nothing else.
    with nullcontext() if transaction.get_autocommit() else transaction.atomic():
        found: Mapping[str, Any] = next(iter(query), {})
    return [found.get(name) for name in named]


def write_value(field: FieldDefinition, value: Any) -> str:
    """Write the number of a field with its unit or sign; one that was entered has all its digits."""
    try:
        number = Decimal(str(value))
    except InvalidOperation:
        return str(value)
    if field.type is FieldType.MONEY and find_own_size(field) == 1:
        text = format_number(number, 2)
    else:
        text = write_digits(field, number)
    return f"{text}%" if field.type is FieldType.PERCENT else join_unit(text, field.unit)


def write_digits(field: FieldDefinition, number: Decimal) -> str:
    """Write a number in the unit of its field. One that is no quantity, such as a year, has no thousands."""
    if field.type is FieldType.MONEY:
        return format_number(number / find_own_size(field))
    number = number if field.typed else round(number, 2)
    return format_number(number) if groups_thousands(field) else f"{number.normalize():f}"


def write_number(value: Any, *, amount: bool) -> str:
    """Write a number, an amount of money with two decimals; what is none stays as it was written."""
    if value is None or value == "":
        return format_number(None)
    try:
        number = Decimal(str(value))
    except InvalidOperation:
        return str(value)
    return format_number(number, 2) if amount else format_number(round(number, 2).normalize())
