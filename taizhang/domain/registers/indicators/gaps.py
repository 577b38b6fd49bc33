"""Find the missing reports on which the numbers of a register rest, for the remarks of its indicators."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Q

from taizhang.domain.indicators.extents import Extent
from taizhang.domain.registers.calculation.expressions import EntryExpressions
from taizhang.domain.registers.calculation.gap_expressions import has_periods, select_missing
from taizhang.domain.registers.calculation.gap_words import name_periods
from taizhang.domain.registers.calculation.operators import Built
from taizhang.domain.registers.definitions.register import LogDefinition, MeasureDefinition, RegisterDefinition
from taizhang.domain.registers.definitions.reports import find_read_logs
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.values.stored_forms import any_of
from taizhang.kernel.periods import Period
from taizhang.kernel.rules.formulas import FLAG, Formula
from taizhang.kernel.rules.terms import Term

MissingByLog = list[tuple[LogDefinition, Built]]


@dataclass(frozen=True, eq=False)
class Gaps:
    """The missing reports behind one indicator; `select` gives their expressions in an extent."""

    definition: RegisterDefinition
    select: Callable[[Extent], MissingByLog]

    def match(self, extent: Extent) -> Q:
        """Match the entries that lack a report."""
        return any_of(has_periods(periods) for _log, periods in self.select(extent))

    def explain(self, extent: Extent, keys: Sequence[UUID]) -> str:
        """Name the periods that some entries lack; one query serves all cells of a table."""
        by_entry = extent.call_once(self._load, extent)
        return name_periods(period for key in keys for period in by_entry.get(key, ()))

    def _load(self, extent: Extent) -> dict[UUID, list[Period]]:
        return load_missing(Entry.objects.of(self.definition.code), self.select(extent))


def load_missing(rows: Any, missing: MissingByLog) -> dict[UUID, list[Period]]:
    """Load the periods that each of some entries lacks."""
    by_entry = dict[UUID, list[Period]]()
    for log, periods in missing:
        for key, days in rows.order_by().values_list("pk", periods):
            by_entry.setdefault(key, []).extend(filter(None, map(log.find_period, days)))
    return by_entry


def select_read_gaps(known: EntryExpressions, formulas: Iterable[Formula | None]) -> MissingByLog:
    """Select the missing periods of the logs from which some formulas calculate."""
    logs = known.definition.logs
    read = {pair for formula in formulas for pair in find_read_logs(known.definition, formula, known.on).items()}
    return [(logs[code], select_missing(known, logs[code], first)) for code, first in sorted(read)]


def reads_reports(definition: RegisterDefinition, *formulas: Formula | None) -> bool:
    """Check whether one of some formulas calculates from a periodic log."""
    return any(find_read_logs(definition, formula, date.min) for formula in formulas)


def widen_measure(definition: RegisterDefinition, measure: MeasureDefinition) -> MeasureDefinition:
    """Return a measure without the conditions that read reports: it covers all entries that it might count."""
    tests = _list_tests(measure.where.term) if measure.where else []
    kept = tuple(test for test in tests if not reads_reports(definition, Formula("", test)))
    if not kept:
        return replace(measure, where=None)
    return replace(measure, where=Formula("", kept[0] if len(kept) == 1 else Term("and", FLAG, operands=kept)))


def _list_tests(term: Term) -> list[Term]:
    return [test for operand in term.operands for test in _list_tests(operand)] if term.operator == "and" else [term]
