"""The numbers of registers in documents: `{{ register.investment-projects.signed }}`."""

from collections.abc import ItemsView, Iterator, Mapping
from decimal import Decimal
from functools import cache
from typing import Any

from django.utils.translation import gettext

from taizhang.core.cache import per_request
from taizhang.domain.registers.definitions.register import MeasureDefinition
from taizhang.domain.registers.measures import count_skipped, find_counted_entries, measure_register
from taizhang.domain.registers.models import Register
from taizhang.domain.reports.fields.scope import (
    CountedNumber,
    FieldGroup,
    FieldValue,
    Scope,
)

NAME = "register"
NOTHING = "—"  # in place of a number that cannot be calculated
NOUN = "entry"


@per_request
def list_measures() -> dict[str, MeasureDefinition]:
    """Return the measures of the latest version of every register, as “register.measure”."""
    latest = Register.objects.order_by("code", "-version").distinct("code")
    known = ((register.code, register.readable) for register in latest)
    return {f"{code}.{name}": definition for code, each in known if each for name, definition in each.measures.items()}


class RegisterParts(Mapping[str, tuple[str, str]]):
    """The measures of every published register with their names, as they are when a document is written."""

    def __getitem__(self, part: str) -> tuple[str, str]:
        label = list_measures()[part].label
        return label.zh, label.en

    def __iter__(self) -> Iterator[str]:
        return iter(list_measures())

    def __len__(self) -> int:
        return len(list_measures())

    def items(self) -> ItemsView[str, tuple[str, str]]:
        """Return all of them in one query."""
        return {part: (measure.label.zh, measure.label.en) for part, measure in list_measures().items()}.items()


class RegisterNumbers(Mapping[str, FieldValue]):
    """The measures of registers in the scope of a document; each is calculated when it is named.

    Unlike their indicators, they have the unit of the register's page, which existing templates write after them.
    """

    def __init__(self, scope: Scope) -> None:
        self._scope, self._parts = scope, RegisterParts()

    def __getitem__(self, part: str) -> FieldValue:
        code, _dot, name = part.partition(".")
        measure, on, path = list_measures()[part], self._scope.on, self._scope.place.path
        found = measure_register(code, on, path)
        if (fault := found.faults.get(name)) is not None:
            return CountedNumber(NOTHING, f"{measure.label.zh}：{fault.sentence(gettext)}", NOUN, ())
        rows = find_counted_entries(code, measure, on, path).order_by("year", "serial").values_list("pk", flat=True)
        label = measure.label.zh
        if skipped := count_skipped(code, on, path).get(name):
            label += f"（{skipped}条有按原文保留的内容，未计入）"
        return CountedNumber(write_number(found.values.get(name)), label, NOUN, tuple(rows))

    def __iter__(self) -> Iterator[str]:
        return iter(self._parts)

    def __len__(self) -> int:
        return len(self._parts)


def write_number(value: Any) -> str:
    """Write a number with groups of three digits, and two of them as a range."""
    if isinstance(value, tuple):
        return "–".join(write_number(each) for each in value)
    number = round(Decimal(value or 0), 4)
    return f"{number.to_integral_value() if number == number.to_integral_value() else number.normalize():,f}"


@cache
def build_register_fields() -> FieldGroup:
    """Build the group of fields that documents name as `register`."""
    return FieldGroup("专项台账", "registers", RegisterParts(), RegisterNumbers)
