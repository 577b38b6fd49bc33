"""The measures and totals of a register as its list shows them."""

from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Reach
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.measures import measure_register
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.sealing import is_sealed
from taizhang.kernel.trees import ROOT
from taizhang.web.registers.lookups import REVEAL, VIEW
from taizhang.web.registers.numbers import EntryNumbers, write_number
from taizhang.web.registers.quantities import (
    Quantity,
    as_share,
    find_measured_quantity,
    find_quantity,
    label_without_unit,
)
from taizhang.web.ui.formats import choose_scale, format_percent
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class Figure:
    """A number as it is read, with its unit; `exact` is an amount to the cent, `fault` says why there is none."""

    code: str
    label: str
    value: str
    unit: str = ""
    exact: str = ""
    fault: str = ""


def list_figures(request: PageRequest, register: Register) -> list[Figure]:
    """Return the measures of the part of the tree that a person reads; none while all of them are zero."""
    path, definition = _find_measured_path(request, register), register.definition
    if path is None or not definition.measures:
        return []
    measured, figures = measure_register(definition.code, request.on, path), []
    for code, measure in definition.measures.items():
        quantity, value = find_measured_quantity(measure, definition), measured.values.get(code)
        numbers = [number for number in (value if isinstance(value, tuple) else [value]) if number is not None]
        fault = measured.faults[code].sentence(gettext) if code in measured.faults else ""
        figures.append(Figure(code, label_without_unit(measure.label, quantity), *_write(numbers, quantity), fault))
    is_empty = not measured.faults and all(value in (None, 0, (None, None)) for value in measured.values.values())
    return [] if is_empty else figures


def _find_measured_path(request: PageRequest, register: Register) -> str | None:
    """Return the top of what a person reads, if that is one whole part of the tree; on past days, the whole tree."""
    scope = policy.scope(request.account, REVEAL if is_sealed(register.pk) else VIEW, on=request.today)
    if scope.everything:
        return ROOT
    is_one_part = len(scope.paths) == 1 and scope.paths[0].reach is Reach.SUBTREE
    return scope.paths[0].path if is_one_part and request.on == request.today else None


def list_totals(definition: RegisterDefinition, numbers: EntryNumbers) -> list[Figure]:
    """Return the totals that are not zero."""
    totals = []
    for code, total in numbers.totals.items():
        field = definition.fields[code]
        quantity = find_quantity(field)
        written = _write([total], quantity, is_amount=field.type is FieldType.MONEY)
        totals += [Figure(code, label_without_unit(field.label, quantity), *written)] if total else []
    return totals


def _write(numbers: list[Any], quantity: Quantity, *, is_amount: bool = False) -> tuple[str, str, str]:
    """Write a number, or the least and the greatest: the text, its unit, and an amount exactly."""
    if not numbers:
        return write_number(None, amount=False), "", ""
    if quantity is Quantity.YUAN:
        scale, exact = choose_scale(numbers), "–".join(write_number(number, amount=True) for number in numbers)
        has_cents = scale.size == 1 and any(number % 1 for number in numbers)
        return exact if has_cents else "–".join(map(scale.format, numbers)), scale.name(gettext("yuan")), exact
    if quantity is Quantity.PLAIN:
        return "–".join(write_number(number, amount=is_amount) for number in numbers), "", ""
    return "–".join(format_percent(as_share(Decimal(number), quantity)) for number in numbers), "", ""
