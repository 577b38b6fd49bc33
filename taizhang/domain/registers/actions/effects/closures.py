"""Protect the values on which a confirmed step, or a step of another organisation, is based.

A `Closure` is the lock that such a step puts on the fields and logs in its `basis`. A change to these is refused if the
user does not act for the step's office, or if a field's lock is `settled`. Otherwise it must wait for approval if a
second person approved the step (`needs_two`). `protect_values`, `protect_rows` and `protect_entries` apply this to
fields, log rows and removals.

For example, a branch records a step that requires an amount, and the street office confirms it. The branch can no
longer change the amount. A user of the street office can, but the change becomes a proposal for a second person. Fields
outside the basis stay open.

A vote (`decisions/votes.py`) refuses nobody. Any change of its values waits for the approval of the office above.

`Closure` and the basis are defined in `steps/closures.py`, and `Rights` in `entries/rights.py`. The functions here only
refuse, or return what needs approval. Their callers create the proposals.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.domain.access.models import Account
from taizhang.domain.registers.actions.effects.proposals import has_second_person
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.calculation.step_order import can_be_returned
from taizhang.domain.registers.decisions.votes import find_votes
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.register import LogDefinition, RegisterDefinition
from taizhang.domain.registers.entries.rights import Rights, list_reserved_fields, refuse_not_filler, require_keeper
from taizhang.domain.registers.logs.rights import find_log
from taizhang.domain.registers.models import Entry, LogRow
from taizhang.domain.registers.steps.closures import (
    Closure,
    find_basis,
    find_receiver,
    is_protected,
    list_offices,
)
from taizhang.domain.registers.steps.handovers import find_protections
from taizhang.domain.registers.values.refusals import EntriesRefused
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused


def find_locked_fields(
    states: Sequence[EntryState], by: Actor, account: Account | None = None
) -> dict[UUID, dict[str, Refused]]:
    """Return the fields that the user cannot change, with the refusal for each, keyed by entry id."""
    if not any(is_protected(state.definition) for state in states):
        return {state.entry.pk: {} for state in states}
    closures, rights = _load_protections(states, by, account)
    return {state.entry.pk: _lock_fields(state, closures.get(state.entry.pk, ()), rights) for state in states}


def _load_protections(
    states: Sequence[EntryState], by: Actor, account: Account | None = None
) -> tuple[dict[UUID, list[Closure]], Rights]:
    if not states:
        return {}, Rights(operator=True)
    closures = find_protections(states, by.on)
    organizations = {*(state.entry.organization_id for state in states), *list_offices(closures)}
    return closures, Rights.of(by, organizations, account)


def _load_votes(states: Sequence[EntryState], by: Actor) -> dict[UUID, list[Closure]]:
    """Return the locks of votes that bind the user, keyed by entry id. An office's only reviewer decides alone."""
    votes = find_votes(states, by.on)
    if not votes:
        return {}
    by_office = {vote.office_id: vote for entry_votes in votes.values() for vote in entry_votes}
    rights = Rights.of(by, by_office)
    alone = {key for key, vote in by_office.items() if rights.acts_for(key) and not has_second_person(vote, by)}
    return {key: [vote for vote in entry_votes if vote.office_id not in alone] for key, entry_votes in votes.items()}


def _lock_fields(state: EntryState, closures: Sequence[Closure], rights: Rights) -> dict[str, Refused]:
    """Return the refusal for each field of an entry that is locked, or that the user may not fill in."""
    refusals = {}
    for code, field in state.definition.typed_fields.items():
        if closure := _find_blocking_closure(_filter_based_on(closures, [code]), rights):
            refusals[code] = closure.refusal(field.label)
        elif not rights.may_enter(state.entry, field):
            refusals[code] = refuse_not_filler(field.label, field.filled_by)
    return refusals


def _filter_based_on(closures: Sequence[Closure], changed: Collection[str]) -> list[Closure]:
    return [closure for closure in closures if not closure.basis.isdisjoint(changed)]


def _find_blocking_closure(closures: Sequence[Closure], rights: Rights) -> Closure | None:
    """Return the first of the field locks `closures` that forbids the user to make a change, or None.

    A lock forbids the change if it is final (`settled`), or if it belongs to an office that the user does not act for.
    """
    return next((closure for closure in closures if closure.settled or not rights.acts_for(closure.office_id)), None)


def _find_closure_needing_approval(closures: Sequence[Closure], rights: Rights) -> Closure | None:
    """Return the first of the field locks `closures` that makes a change need a second person's approval.

    The result names the highest office that holds a lock as the approver. Return None if no approval is needed. The
    operator never needs approval.
    """
    confirmed = next((closure for closure in closures if closure.needs_two), None)
    if confirmed is None or rights.operator:
        return None
    # These are the locks of the confirming office and of those above it. The shortest path is the highest office.
    above = (closure for closure in closures if trees.under(confirmed.office_path, closure.office_path))
    top = min(above, key=lambda closure: len(closure.office_path))
    return replace(confirmed, office_id=top.office_id, office_name=top.office_name, office_path=top.office_path)


def protect_values(entries: Sequence[Entry], changed: Mapping[UUID, Collection[str]], by: Actor) -> dict[UUID, Closure]:
    """Refuse changes to locked fields of register entries, and report which other changes need approval.

    `changed` maps entry ids to field codes. The result maps entry ids to the lock (`Closure`) of the confirmed step
    that the change affects. The lock's `basis` holds the fields that must wait for a second person's approval.
    """
    states = load_states([entry for entry in entries if is_protected(entry.register.definition)], by.on)
    closures, rights = _load_protections(states, by)
    votes = _load_votes(states, by)
    faults = {}
    waiting = {}
    for state in states:
        entry_id = state.entry.pk
        locked = _lock_fields(state, closures.get(entry_id, ()), rights)
        if refusals := [locked[code] for code in changed[entry_id] if code in locked]:
            faults[entry_id] = refusals[-1]
        affected_closures = _filter_based_on([*closures.get(entry_id, ()), *votes.get(entry_id, ())], changed[entry_id])
        if deciding := _find_closure_needing_approval(affected_closures, rights):
            waiting[entry_id] = replace(
                deciding, basis=_find_waiting_fields(state, affected_closures, changed[entry_id])
            )
    if faults:
        raise EntriesRefused(faults)
    return waiting


def _find_waiting_fields(state: EntryState, resting: Sequence[Closure], changed: Collection[str]) -> frozenset[str]:
    """Return the changed fields whose new values must wait for a second person's approval.

    These are the fields on which a confirmed step is based, and the fields that a check compares with them.
    """
    confirmed = {code for closure in resting if closure.needs_two for code in closure.basis.intersection(changed)}
    compared = (state.definition.sources_of(check.refuse_if) for check in state.definition.checks)
    return frozenset(confirmed.union(*(sources for sources in compared if sources & confirmed)).intersection(changed))


def require_open_fields(state: EntryState, codes: Collection[str], by: Actor) -> None:
    """Refuse to approve a correction of the fields `codes` if a later step has locked one of them.

    This happens when a higher office acts on the old value while the correction is waiting.
    """
    closures, rights = _load_protections([state], by)
    for code in codes:
        if closure := _find_blocking_closure(_filter_based_on(closures.get(state.entry.pk, ()), [code]), rights):
            raise closure.refusal(state.definition.fields[code].label)


def protect_rows(rows: Sequence[LogRow], by: Actor) -> dict[LogRow, UUID]:
    """Refuse changes to log rows on which a step of another organisation is based.

    Return the rows that need approval, each with the id of the approving office. Rows dated after the step are not
    protected.
    """
    rows = _filter_protectable_rows(rows)
    states = load_states(list({row.entry for row in rows}), by.on) if rows else []
    closures, rights = _load_protections(states, by)
    votes = _load_votes(states, by)
    offices = {}
    for row in rows:
        affected_closures = [closure for closure in closures.get(row.entry_id, ()) if _rests_on(closure, row)]
        for closure in affected_closures:
            if not rights.acts_for(closure.office_id):
                raise EntriesRefused({row.entry_id: closure.refusal(find_log(row).label)})
        affected_closures += [vote for vote in votes.get(row.entry_id, ()) if _rests_on(vote, row)]
        if deciding := _find_closure_needing_approval(affected_closures, rights):
            offices[row] = deciding.office_id
    return offices


def _filter_protectable_rows(rows: Sequence[LogRow]) -> list[LogRow]:
    """Return the log rows among `rows` that a step could lock against changes.

    Only a step that is reviewed, voted on, or passed to another organisation, locks the logs on which it is based.
    """
    logs = {(row.entry.register, row.log) for row in rows}
    protected_logs = {(register, log) for register, log in logs if _is_read(register.definition, log)}
    return [row for row in rows if (row.entry.register, row.log) in protected_logs]


def _is_read(definition: RegisterDefinition, log: str) -> bool:
    """Check whether any vote, or any step that can be sent back, is based on the log `log`."""
    steps = (
        step
        for step in definition.steps.values()
        if can_be_returned(definition, step) or step.code in definition.voting_steps
    )
    return any(log in find_basis(definition, step) for step in steps)


def _rests_on(closure: Closure, row: LogRow) -> bool:
    """Check whether the step of `closure` is based on the log row `row`.

    A row is exempt if it is dated after the step, or was imported together with it.
    """
    taken = closure.taken
    # An import stores a step and its rows at one moment, in one user's name, and without a confirming office.
    is_imported_together = not taken.confirmed_for_id and (taken.at, taken.by_person_id) == (row.at, row.by_person_id)
    # The earlier of the old and the new date counts, so that a row cannot be freed by moving it to a later day.
    is_covered = row.log in closure.basis and min(row.on, (row.replaces or row).on) <= taken.on
    return is_covered and not (taken.confirmed and is_imported_together)


def protect_entries(entries: Sequence[Entry], by: Actor) -> dict[UUID, Closure]:
    """Refuse to remove or restore register entries unless the user has the right to do so.

    The user must be allowed to add such an entry, and must act for every office that has confirmed one of its steps.
    The result maps the id of each entry whose removal needs a second person's approval to the lock of the confirmed
    step that requires this.
    """
    require_keeper(entries, by)
    _require_fillers(entries, by)
    return require_unsettled(entries, by)


def require_unsettled(entries: Sequence[Entry], by: Actor) -> dict[UUID, Closure]:
    """Refuse to remove or restore a register entry if an office other than the user's has confirmed a step of it.

    The result maps the id of each entry whose removal needs a second person's approval to the lock of the confirmed
    step that requires this. Unlike `protect_entries`, this does not check who may add entries, so it can be used when a
    removal is approved.
    """
    states = load_states([entry for entry in entries if is_protected(entry.register.definition)], by.on)
    closures, rights = _load_protections(states, by)
    faults = {}
    deciding = {}
    for state in states:
        # Here "settled" means only confirmed, and is unrelated to `Closure.settled`.
        settled = [closure for closure in closures.get(state.entry.pk, ()) if closure.was_confirmed]
        if foreign := [closure for closure in settled if not rights.acts_for(closure.office_id)]:
            faults[state.entry.pk] = foreign[0].refusal(state.entry.name)
        # A step that transfers a member to another organisation does not turn a removal into a proposal.
        elif (closure := _find_closure_needing_approval(settled, rights)) and not find_receiver(state, closure.step):
            deciding[state.entry.pk] = closure
    if faults:
        raise EntriesRefused(faults)
    return deciding


def find_paid_log(state: EntryState) -> LogDefinition | None:
    """Return the definition of the first log in which a register entry has rows that needed review, or None.

    A log whose amounts of money all add up to zero, as after a repayment, is ignored.
    """
    for code, log in state.definition.logs.items():
        if log.review and state.logs.get(code):
            amounts = [f"{code}.{field.code}" for field in log.fields.values() if field.type is FieldType.MONEY]
            if not amounts or any(sum(state.numbers(name)) for name in amounts):
                return log
    return None


def require_unpaid(entries: Sequence[Entry], by: Actor) -> None:
    """Refuse to remove entries that have approved log rows, whose amounts would vanish from the totals.

    Logs whose amounts add up to zero do not prevent the removal.
    """
    reviewed = [entry for entry in entries if any(log.review for log in entry.register.definition.logs.values())]
    faults = {
        state.entry.pk: Refused(
            N_("“{name}” cannot be removed, because it has approved rows in “{log}”."),
            N_("First record the repayment, or remove these rows; a second person approves that."),
            code="registers.paid",
            name=state.entry.name,
            log=log.label,
        )
        for state in load_states(reviewed, by.on)
        if (log := find_paid_log(state))
    }
    if faults:
        raise EntriesRefused(faults)


def _require_fillers(entries: Sequence[Entry], by: Actor) -> None:
    """Refuse unless the user may fill in every field of `entries` that is reserved for certain users."""
    reserved = [(entry, field) for entry in entries for field in list_reserved_fields(entry.register.definition)]
    if reserved:
        rights = Rights.of(by, {entry.organization_id for entry in entries})
        for entry, field in reserved:
            rights.require(field.filled_by, entry.organization_id, field.label)
