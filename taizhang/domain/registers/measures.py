"""The numbers of registers as of a day, and the figures that they bring."""

from collections import Counter
from collections.abc import Callable, Mapping
from contextlib import nullcontext
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from django.db import DataError, ProgrammingError, transaction
from django.db.models import Count, F, Max, Min, Q, QuerySet, Sum

from taizhang.core.cache import cached
from taizhang.domain.registers.calculation import EntryState, calculate_measure, iterate_states, round_places
from taizhang.domain.registers.definitions.register import Aggregate, MeasureDefinition, RegisterDefinition
from taizhang.domain.registers.explanations import explain_fault
from taizhang.domain.registers.expressions import EntryExpressions, OnlyOneByOne
from taizhang.domain.registers.models import Entry, EntryQuerySet, Register
from taizhang.domain.registers.operations import SUMMED_PLACES
from taizhang.domain.registers.queries import find_version
from taizhang.domain.reports.figure_source import Source, Value
from taizhang.kernel.errors import Refused
from taizhang.kernel.formulas import Formula
from taizhang.kernel.trees import ROOT

# What a formula raises over values that it cannot calculate with, in the database and in Python.
INCALCULABLE = (DataError, ProgrammingError, ArithmeticError, LookupError, TypeError, ValueError)
AGGREGATES: Mapping[Aggregate, tuple[type[Any], ...]] = {
    Aggregate.COUNT: (Count,),
    Aggregate.SUM: (Sum,),
    Aggregate.LEAST: (Min,),
    Aggregate.GREATEST: (Max,),
    Aggregate.RANGE: (Min, Max),
}


def find_entries(code: str, on: date, path: str = ROOT) -> EntryQuerySet:
    """Return the entries of a register that its list had on a day, at or below a path."""
    return Entry.objects.of(code).listed(on).within(path, on)


@dataclass(frozen=True, slots=True)
class Measured:
    """The measures of a register, and why some of them cannot be calculated."""

    values: Mapping[str, Any]
    faults: Mapping[str, Refused]


@cached
def measure_register(code: str, on: date, path: str = ROOT) -> Measured:
    """Calculate every measure of a register; one that cannot be calculated stops no other."""
    register = find_version(code, on, ended=True)
    definition = register.readable if register else None
    if definition is None:
        return Measured({}, {})
    rows = find_entries(code, on, path)
    try:
        return Measured(_calculate(definition, definition.measures, rows, on), {})
    except INCALCULABLE:
        values, faults = dict[str, Any](), dict[str, Refused]()
    for name, measure in definition.measures.items():
        try:
            values |= _calculate(definition, {name: measure}, rows, on)
        except INCALCULABLE:
            values[name], faults[name] = None, explain_fault(definition, measure, rows)
    return Measured(values, faults)


def _calculate(
    definition: RegisterDefinition, measures: Mapping[str, MeasureDefinition], rows: EntryQuerySet, on: date
) -> dict[str, Any]:
    try:
        with nullcontext() if transaction.get_autocommit() else transaction.atomic():  # a failure ends nothing else
            return calculate_in_database(definition, rows, on, measures)
    except OnlyOneByOne:
        states = list(iterate_states(rows, on, strict=True))
        return {name: calculate_measure(each, states) for name, each in measures.items()}


def calculate_in_database(
    definition: RegisterDefinition,
    rows: EntryQuerySet,
    on: date,
    measures: Mapping[str, MeasureDefinition] | None = None,
) -> dict[str, Any]:
    """Calculate measures with one query; refuse if one of them can only be calculated entry by entry."""
    known, measures = EntryExpressions(definition, on), definition.measures if measures is None else measures
    asked: dict[str, Any] = {}
    for name, measure in measures.items():
        counted = known.test(measure.where) if measure.where else None
        number = known.number(measure.of) if measure.of else F("pk")
        for place, aggregate in enumerate(AGGREGATES[measure.aggregate]):
            asked[f"{name}__{place}"] = aggregate(number, filter=counted)
    found = rows.order_by().aggregate(**asked)
    values = {}
    for name, measure in measures.items():
        numbers = tuple(_as_number(found[f"{name}__{each}"]) for each in range(len(AGGREGATES[measure.aggregate])))
        is_sum = measure.aggregate in (Aggregate.COUNT, Aggregate.SUM)
        values[name] = numbers if len(numbers) > 1 else numbers[0] or Decimal(0) if is_sum else numbers[0]
    return values


def _as_number(value: Any) -> Decimal | None:
    """Return a number as Python calculates it, without the database's trailing zeros."""
    if value is None:
        return None
    number = round_places(Decimal(value), SUMMED_PLACES).normalize()
    return number.quantize(Decimal(1)) if number == number.to_integral_value() else number


@cached
def count_skipped(code: str, on: date, path: str = ROOT) -> Mapping[str, int]:
    """Count for each measure the entries in which it met a text in the place of a value; leave out those without."""
    register = find_version(code, on, ended=True)
    definition = register.readable if register else None
    if definition is None:
        return {}
    read = {name: list_measured_cells(definition, measure) for name, measure in definition.measures.items()}
    names = {name for tested, added in read.values() for name in (*tested, *added)}
    marked = find_entries(code, on, path).filter(EntryExpressions(definition, on).has_misfits(sorted(names)))
    skipped = Counter[str]()
    for state in iterate_states(marked, on):
        skipped.update(name for name, measure in definition.measures.items() if is_skipped(measure, read[name], state))
    return dict(+skipped)


def list_measured_cells(definition: RegisterDefinition, measure: MeasureDefinition) -> tuple[list[str], list[str]]:
    """Return the fields that the condition of a measure reads, and those that its number reads."""
    tested, added = (definition.list_read_cells(formula) if formula else [] for formula in (measure.where, measure.of))
    return tested, added


def is_skipped(measure: MeasureDefinition, cells: tuple[list[str], list[str]], state: EntryState) -> bool:
    """Check whether an entry has a text in one of those cells, where a measure needs a value."""
    tested, added = cells
    is_counted = measure.where is None or measure.where.holds(state)
    return any(map(state.has_misfit, added if is_counted else tested))


def find_counted_entries(code: str, measure: MeasureDefinition, on: date, path: str = ROOT) -> EntryQuerySet:
    """Return the entries on which a measure rests."""
    rows = find_entries(code, on, path)
    register = Register.objects.begun(on).filter(code=code).first()
    definition = register.readable if register else None
    return rows if measure.where is None or definition is None else keep(rows, definition, measure.where, on)


def keep(rows: EntryQuerySet, definition: RegisterDefinition, test: Formula, on: date) -> EntryQuerySet:
    """Return the entries for which a formula of their register holds."""
    return rows.filter(match_formula(rows, definition, test, on))


def match_formula(rows: EntryQuerySet, definition: RegisterDefinition, test: Formula, on: date) -> Q:
    """Return the condition that a formula holds, for a query of some entries."""
    try:
        return EntryExpressions(definition, on, guarded=True).test(test)
    except OnlyOneByOne:
        return Q(pk__in=[state.entry.pk for state in iterate_states(rows, on) if test.holds(state)])


def find_figure_sources(on: date) -> Mapping[str, Source]:
    """Return the figures that the registers of a day bring."""
    sources = {}
    for register in Register.objects.begun(on):
        definition = register.readable
        for measure in definition.measures.values() if definition else ():
            if measure.figure:
                sources[measure.figure] = _build_source(register.code, measure)
    return sources


def _build_source(code: str, measure: MeasureDefinition) -> Source:
    return Source(_value_of(code, measure), _rows_of(code, measure), _call_of(code, measure))


def _value_of(code: str, measure: MeasureDefinition) -> Callable[[date, str], Value]:
    def value(on: date, path: str) -> Value:
        found = measure_register(code, on, path)
        if measure.code in found.faults:
            raise found.faults[measure.code]
        return _plain(found.values.get(measure.code))

    return value


def _rows_of(code: str, measure: MeasureDefinition) -> Callable[[date, str], QuerySet[Any]]:
    return lambda on, path: find_counted_entries(code, measure, on, path)


def _call_of(code: str, measure: MeasureDefinition) -> Callable[[date], str]:
    return lambda on: f"/api/v1/registers/{code}/entries?measure={measure.code}&on={on.isoformat()}"


def _plain(value: Any) -> Value:
    """Return a number, or the least and the greatest, as figures compare them; without entries it is 0."""
    if isinstance(value, tuple):
        return float(value[0] or 0), float(value[1] or 0)
    number = value or Decimal(0)
    return int(number) if number == number.to_integral_value() else float(number)
