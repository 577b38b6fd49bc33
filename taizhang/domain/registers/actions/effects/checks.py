"""Refuse a change after which an entry would break a rule of its register."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date

from taizhang.core.actor import Actor
from taizhang.core.safeguards.doubts import Doubt, report_doubts
from taizhang.domain.registers.actions.effects.day_order import DayCheck
from taizhang.domain.registers.actions.effects.progress import defer_states
from taizhang.domain.registers.calculation.checks import find_too_large
from taizhang.domain.registers.calculation.formula_words import FormulaWords
from taizhang.domain.registers.calculation.states import EntryState, load_states, withhold_from_states
from taizhang.domain.registers.definitions.register import Check, RegisterDefinition
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.models import Entry, LogRow, Register
from taizhang.domain.registers.procedure import find_part
from taizhang.domain.registers.steps.citations import cite
from taizhang.domain.registers.values.refusals import EntriesRefused
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.rules.formulas import Formula


def require_checks(
    register: Register,
    entries: Sequence[Entry],
    by: Actor,
    touched: Collection[str] | None = None,
    *,
    rows: Sequence[LogRow] = (),
    is_strict: bool = True,
) -> None:
    """Refuse if one of `entries` breaks a rule of the register, or has a calculated value that is too large.

    Call this after making the change, so that the refusal rolls all of it back. `touched` can give the codes of the
    changed fields, logs and steps. Only the rules that read these are then tested, so that unrelated faults do not
    block a repair. `rows` are the log rows that the change adds or corrects. With `is_strict=False`, the definition's
    checks and its order of days are skipped, and the caller warns about them instead.
    """
    _require_checks(register.definition, defer_states(entries, by), touched, rows=rows, is_strict=is_strict)


def require_checks_of_past_year(register: Register, entries: Sequence[Entry], year: int, by: Actor) -> None:
    """Refuse backdated log rows if they make the totals of `year` break a check of the register.

    The totals are compared with the yearly plan that applied in that year.
    """
    definition = register.definition
    checks = [check for check in definition.checks if definition.adds_up_year(check.refuse_if)]
    if not checks:
        return
    faults = {}
    for present, past in zip(load_states(entries, by.on), load_states(entries, date(year, 12, 31)), strict=True):
        logs = {code: [row for row in rows if row.on <= past.on] for code, rows in present.logs.items()}
        if fault := _find_fault(replace(past, logs=logs), checks):
            faults[past.entry.pk] = fault
    if faults:
        raise EntriesRefused(faults)


def require_state_checks(state: EntryState, touched: Collection[str]) -> None:
    """Refuse if an entry breaks a register rule that reads one of the `touched` fields, logs or steps.

    This is `require_checks` for a caller that already has the entry's state after the change.
    """
    _require_checks(state.definition, [state], touched)


def require_day_order(state: EntryState, step: str) -> None:
    """Refuse the day that `step` has in `state` if it is out of order. Call this for a day that awaits approval."""
    if faults := DayCheck(state.definition, {step}).find_faults([state]):
        raise EntriesRefused(faults)


def _require_checks(
    definition: RegisterDefinition,
    states: Iterable[EntryState],
    touched: Collection[str] | None,
    *,
    rows: Sequence[LogRow] = (),
    is_strict: bool = True,
) -> None:
    if touched is not None and definition.decided_codes.isdisjoint(touched):
        # An unapproved decision is checked only when it is entered, and again when its step is complete.
        states = _withhold(states)
        asked = (code for step in definition.steps.values() if step.code in touched for code in step.fields)
        touched = {*touched, *definition.decided_codes.intersection(asked)}

    def is_concerned(formula: Formula) -> bool:
        return touched is None or not definition.sources_of(formula).isdisjoint(touched)

    checks = [check for check in definition.checks if is_strict and is_concerned(check.refuse_if)]
    results = [code for code, field in definition.fields.items() if field.formula and is_concerned(field.formula)]
    faults = {}
    days = DayCheck(definition, touched, rows)
    if is_strict and days.orders:
        states = list(states)
        faults = days.find_faults(states)
    if checks or results:
        states = list(states)
        for state in states:
            if fault := find_too_large(state, results) or _find_fault(state, checks):
                faults[state.entry.pk] = fault
            else:
                report_doubts(_warn_of_unusual_practice(state, checks))
    faults |= find_part(definition, EntryRules).find_faults(states, touched)
    if faults:
        raise EntriesRefused(faults)


def _withhold(states: Iterable[EntryState]) -> Iterator[EntryState]:
    """Yield `states` without their unapproved decisions, so that no query runs unless the result is iterated."""
    if loaded := list(states):
        yield from withhold_from_states(loaded, loaded[0].on)


def _find_fault(state: EntryState, checks: Sequence[Check]) -> Refused | None:
    """Return the refusal for the first blocking check that the entry breaks, or None."""
    for check in checks:
        if check.blocks and _is_broken(state, check):
            return Refused(
                N_("“{entry}” would break a rule of this register: {check}."),
                # The label of a rule of law states that rule, so its formula would add nothing.
                N_("Check the entries.") if check.article else N_("Correct the entries. Now {formula}."),
                code="registers.check",
                entry=state.entry.name,
                check=check.label,
                formula=FormulaWords(check.refuse_if, state),
                citation=cite(state.definition, check.article),
            )
    return None


def _warn_of_unusual_practice(state: EntryState, checks: Sequence[Check]) -> Iterator[Doubt]:
    """Yield a warning for each non-blocking check (a usual practice) that the entry breaks."""
    for check in checks:
        if not check.blocks and _is_broken(state, check):
            yield Doubt(
                N_("“{name}” departs from the usual practice: {check}."),
                N_("Check the entries."),
                code="registers.unusual",
                name=state.entry.name,
                check=check.label,
            )


def _is_broken(state: EntryState, check: Check) -> bool:
    return not state.find_outdated_plans(check.refuse_if) and check.refuse_if.holds(state)
