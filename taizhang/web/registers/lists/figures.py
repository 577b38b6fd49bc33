"""Calculate and format the measures above a register's list, and the totals below it."""

from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Reach
from taizhang.domain.registers.calculation.gap_words import describe_incomplete
from taizhang.domain.registers.calculation.list_calculation import ListCalculation
from taizhang.domain.registers.catalogue.sealing import is_sealed
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import MeasureDefinition, RegisterDefinition
from taizhang.domain.registers.indicators.entries import EntryQueries
from taizhang.domain.registers.indicators.measures import MeasureReader, MeasureResults, add_up_fields, measure_register
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.values.units import (
    Quantity,
    as_share,
    find_measured_quantity,
    find_quantity,
    label_without_unit,
)
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.moments import write_hours
from taizhang.kernel.trees import ROOT
from taizhang.web.register_lookups import REVEAL, VIEW, find_visible_entries, sees_as_party
from taizhang.web.registers.lists.filters import PREFIX, EntryFilter
from taizhang.web.registers.lists.selection import EntrySelection
from taizhang.web.registers.numbers import write_number
from taizhang.web.ui.formats import choose_scale, format_percent
from taizhang.web.ui.pages import PageRequest, cached_for_user


@dataclass(frozen=True, slots=True)
class Figure:
    """A measure or total of a register, formatted for display with its unit.

    `exact` is an amount of money to the cent, and `fault` explains why there is no value. `skipped` counts the entries
    left out because they have text in place of a number, and `gaps` names the missing reports.
    """

    code: str
    label: str
    value: str
    unit: str = ""
    exact: str = ""
    fault: str = ""
    skipped: int = 0
    gaps: str = ""


@dataclass(frozen=True, slots=True)
class Totals:
    """One line of sums below a register's list of entries.

    If the list covers several periods, the line sums either the one period in `period`, or as many periods as `across`
    says.
    """

    figures: list[Figure]
    period: tuple[str, str] | None = None
    across: int = 0


def list_figures(request: PageRequest, register: Register, chosen: str = "") -> list[Figure]:
    """Return a register's summary figures (measures) for the organisations that the user may see, or [] if all are 0.

    If the list is filtered to one organisation, `chosen` is its tree path.
    """
    path = _find_measured_path(request, register)
    definition = register.definition
    if path is None or not definition.measures or (chosen and not chosen.startswith(path)):
        return []
    measured = _measure(request, definition, path, chosen)
    is_empty = not (measured.faults or measured.skipped) and all(
        value in (None, 0, (None, None)) for value in measured.values.values()
    )
    return (
        [] if is_empty else [write_measure(definition, measure, measured) for measure in definition.measures.values()]
    )


def _measure(request: PageRequest, definition: RegisterDefinition, path: str, chosen: str) -> MeasureResults:
    """Calculate the register's summary figures (measures) for the subtree at the path `chosen`, or else at `path`.

    Entries of other organisations are included if the user can see them because they name the user's organisation as a
    participant.
    """
    on = request.on
    if not sees_as_party(request, definition.code):
        return measure_register(definition.code, on, chosen or path)
    visible = find_visible_entries(request, definition.code)
    rows = EntryQueries(definition).annotate_distinct(visible.under(chosen) if chosen else visible, on)
    reader = MeasureReader(definition, ListCalculation(rows, on), rows, on)
    return cached_for_user(
        request, ("measures", definition.sha256, chosen), lambda: reader.read(list(definition.measures.values()))
    )


def write_measure(definition: RegisterDefinition, measure: MeasureDefinition, measured: MeasureResults) -> Figure:
    """Format the calculated value of `measure` as a `Figure`."""
    code = measure.code
    quantity = find_measured_quantity(measure, definition)
    value = measured.values.get(code)
    numbers = [number for number in (value if isinstance(value, tuple) else [value]) if number is not None]
    fault = measured.faults[code].sentence(gettext) if code in measured.faults else ""
    label = label_without_unit(measure.label, quantity)
    gaps = describe_incomplete(measured.missing.get(code, ()))
    return Figure(code, label, *_write(numbers, quantity), fault, measured.skipped.get(code, 0), gaps)


def _find_measured_path(request: PageRequest, register: Register) -> str | None:
    """Return the path of the subtree whose measures the user may see, or None if there is none.

    The user's scope must be exactly one subtree. For a past day, it must be the whole tree.
    """
    scope = policy.scope(request.account, REVEAL if is_sealed(register.pk) else VIEW, on=request.today)
    if scope.everything:
        return ROOT
    is_one_part = len(scope.paths) == 1 and scope.paths[0].reach is Reach.SUBTREE
    return scope.paths[0].path if is_one_part and request.on == request.today else None


def add_up_list(selection: EntrySelection) -> tuple[list[Totals], list[Refused]]:
    """Return the lines of sums for the listed entries, and the errors that prevented any sum.

    If the list covers several periods, a line for the latest period comes first.
    """
    definition = selection.definition
    name = f"{PREFIX}{selection.definition.period}"
    numbers = _calculate(selection, selection.filter)
    totals = Totals(_list_sums(definition, numbers))
    # Several sums can fail for the same reason, which is reported once.
    faults = list({str(fault): fault for fault in numbers.faults.values()}.values())
    if len(selection.periods) < 2 or getattr(selection.filter, name):
        return [totals], faults
    latest = selection.periods[0]
    of_latest: dict[str, Any] = {name: latest[0]}
    latest_numbers = _calculate(selection, replace(selection.filter, **of_latest))
    lines = [Totals(_list_sums(definition, latest_numbers), latest), replace(totals, across=len(selection.periods))]
    return lines, faults


def _calculate(selection: EntrySelection, entry_filter: EntryFilter) -> MeasureResults:
    request = selection.request
    definition = selection.definition
    key = "sums", definition.sha256, entry_filter.query_string(sort=None, columns=None)

    def add_up() -> MeasureResults:
        return add_up_fields(definition, entry_filter.apply(selection.candidates), request.on)

    return cached_for_user(request, key, add_up, selection.sources)


def _list_sums(definition: RegisterDefinition, numbers: MeasureResults) -> list[Figure]:
    """Format the sums that are not zero, or that had to skip an entry with text in place of a number."""
    sums = ((code, total) for code, total in numbers.values.items() if total or code in numbers.skipped)
    figures = (_write_sum(definition.fields[code], total, numbers.skipped.get(code, 0)) for code, total in sums)
    return [replace(figure, gaps=describe_incomplete(numbers.missing.get(figure.code, ()))) for figure in figures]


def _write_sum(field: FieldDefinition, total: Decimal | None, skipped: int) -> Figure:
    quantity = find_quantity(field)
    label = label_without_unit(field.label, quantity)
    if total is None:
        return Figure(field.code, label, *_write([], quantity), skipped=skipped)
    text, unit, exact = _write([total], quantity, is_amount=field.type is FieldType.MONEY)
    if field.type is FieldType.DURATION:
        text = write_hours(total)
    elif quantity is Quantity.PLAIN:
        unit = field.unit
    return Figure(field.code, label, text, unit, exact, skipped=skipped)


def _write(numbers: list[Any], quantity: Quantity, *, is_amount: bool = False) -> tuple[str, str, str]:
    """Format one number, or a range of two, and return the text, its unit and the exact amount of money."""
    if not numbers:
        return write_number(None, amount=False), "", ""
    if quantity is Quantity.YUAN:
        scale = choose_scale(numbers)
        exact = "–".join(write_number(number, amount=True) for number in numbers)
        has_cents = scale.size == 1 and any(number % 1 for number in numbers)
        return exact if has_cents else "–".join(map(scale.format, numbers)), scale.name(gettext("yuan")), exact
    if quantity is Quantity.PLAIN:
        return "–".join(write_number(number, amount=is_amount) for number in numbers), "", ""
    return "–".join(format_percent(as_share(Decimal(number), quantity)) for number in numbers), "", ""
