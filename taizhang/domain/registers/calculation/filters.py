"""Find the entries that a register had on a day, and those for which one of its formulas holds."""

from datetime import date

from taizhang.domain.registers.calculation.expressions import EntryExpressions, OnlyOneByOne
from taizhang.domain.registers.calculation.states import iterate_states
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Entry, EntryQuerySet
from taizhang.kernel.rules.formulas import Formula
from taizhang.kernel.trees import ROOT


def find_entries(code: str, on: date, path: str = ROOT) -> EntryQuerySet:
    """Return the entries of a register that its list had on a day, at or below a path."""
    return Entry.objects.of(code).listed(on).within(path, on)


def keep(rows: EntryQuerySet, definition: RegisterDefinition, test: Formula, on: date) -> EntryQuerySet:
    """Return the entries for which a formula of their register holds."""
    try:
        return rows.filter(EntryExpressions(definition, on, guarded=True).test(test))
    except OnlyOneByOne:
        return rows.filter(pk__in=[state.entry.pk for state in iterate_states(rows, on) if test.holds(state)])
