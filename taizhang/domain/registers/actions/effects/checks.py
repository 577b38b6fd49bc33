"""Refuse a change after which an entry no longer keeps the rules of its register."""

from collections.abc import Collection, Sequence

from taizhang.core.actor import Actor
from taizhang.domain.procedures.transfers.checks import find_transfer_faults
from taizhang.domain.procedures.transfers.shapes import find_shape
from taizhang.domain.registers.calculation.checks import find_too_large
from taizhang.domain.registers.calculation.formula_words import FormulaWords
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.definitions.register import Check
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.registers.values.refusals import EntriesRefused
from taizhang.kernel.errors import N_, Refused


def require_checks(
    register: Register, entries: Sequence[Entry], by: Actor, touched: Collection[str] | None = None
) -> None:
    """Refuse a change that breaks a rule or makes a result too large; called after it, so that all of it is undone.

    With `touched` fields, logs and steps, only the rules that read one of them count: what else is wrong with an entry
    does not keep anybody from mending this.
    """
    definition = register.definition
    checks = [
        check
        for check in definition.checks
        if touched is None or not definition.sources_of(check.refuse_if).isdisjoint(touched)
    ]
    results = [
        code
        for code, field in definition.fields.items()
        if field.formula and (touched is None or not definition.sources_of(field.formula).isdisjoint(touched))
    ]
    shape = find_shape(definition)
    states = load_states(entries, by.on) if checks or results or shape else ()
    faults = {
        state.entry.pk: fault
        for state in states
        if (fault := find_too_large(state, results) or _find_fault(state, checks))
    }
    if shape:
        faults |= find_transfer_faults(states, shape, touched)
    if faults:
        raise EntriesRefused(faults)


def _find_fault(state: EntryState, checks: Sequence[Check]) -> Refused | None:
    """Return the first rule that an entry breaks."""
    for check in checks:
        if check.refuse_if.holds(state):
            return Refused(
                N_("“{entry}” would break a rule of this register: {check}."),
                N_("Correct the entries. Now {formula}."),
                code="registers.check",
                entry=state.entry.name,
                check=check.label,
                formula=FormulaWords(check.refuse_if, state),
            )
    return None
