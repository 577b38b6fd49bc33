"""The numbers of registers in documents: `{{ register.investment-projects.signed }}`."""

from collections.abc import ItemsView, Iterator, Mapping
from decimal import Decimal
from functools import cache
from typing import Any

from django.utils.translation import gettext

from taizhang.core.cache import per_request
from taizhang.domain.indicators.terms import Term
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions
from taizhang.domain.registers.definitions.register import MeasureDefinition
from taizhang.domain.registers.indicators.measures import find_counted_entries, measure_register
from taizhang.domain.registers.indicators.subjects import NOUN
from taizhang.domain.registers.models import Register
from taizhang.domain.reports.fields.scope import (
    NO_VALUE,
    CountedNumber,
    FieldGroup,
    FieldValue,
    Scope,
)

NAME = "register"
NOTHING = "—"  # in place of a number that cannot be calculated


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
    """The measures of registers on the last day of a document's period; each is calculated when it is named.

    They are the values of their indicators in the unit of the register's page, which templates write after them.
    """

    def __init__(self, scope: Scope) -> None:
        self._scope = scope
        self._parts = RegisterParts()

    def __getitem__(self, part: str) -> FieldValue:
        code, _dot, name = part.partition(".")
        measure = list_measures()[part]
        extent = (self._scope.viewer.on, self._scope.place.path, self._scope.tree_on)
        measured = measure_register(code, *extent)
        if (fault := measured.faults.get(name)) is not None:
            return CountedNumber(NOTHING, f"{measure.label.zh}：{fault.sentence(gettext)}", NOUN, ())
        rows = find_counted_entries(code, measure, *extent).order_by("year", "serial").values_list("pk", flat=True)
        label = measure.label.zh
        if skipped := measured.skipped.get(name):
            label += f"（{skipped}条有按原文保留的内容，未计入）"
        return CountedNumber(write_number(measured.values.get(name)), label, NOUN, tuple(rows))

    def __iter__(self) -> Iterator[str]:
        return iter(self._parts)

    def __len__(self) -> int:
        return len(self._parts)


def write_number(value: Any) -> str:
    """Write a number with groups of three digits, and two of them as a range."""
    if value in (None, (None, None)):
        return NO_VALUE[0]
    if isinstance(value, tuple):
        return "–".join(write_number(each) for each in value)
    number = round(Decimal(value), 4)
    return f"{number.to_integral_value() if number == number.to_integral_value() else number.normalize():,f}"


@cache
def build_register_fields() -> FieldGroup:
    """Build the group of fields that documents name as `register`."""
    return FieldGroup(
        "专项台账", "registers", RegisterParts(), RegisterNumbers, find_guard=_find_guard, is_offered=False
    )


def _find_guard(scope: Scope, part: str) -> Term | None:
    """Find an indicator of a sensitive register, whose measures are only for the users who may count its entries."""
    code = part.partition(".")[0]
    return scope.catalogue.find(f"{NAME}.{code}") if code in find_sealed_versions().values() else None
