"""Keep what was confirmed as it is for those below, and reopen a step when its own office corrects it."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from uuid import UUID

from taizhang.core.actions import Note, note
from taizhang.core.actor import Actor
from taizhang.core.bulk import insert_many
from taizhang.domain.access.models import Account
from taizhang.domain.registers.actions.reviewing import hand_in, remove_step
from taizhang.domain.registers.calculation import EntryState, load_states
from taizhang.domain.registers.closures import Closure, find_basis, find_closures, list_offices
from taizhang.domain.registers.models import Entry, Register, StepTaken
from taizhang.domain.registers.notifications import notify_reopened
from taizhang.domain.registers.refusals import EntriesRefused
from taizhang.domain.registers.returns import REOPENED
from taizhang.domain.registers.rights import Rights, list_reserved_fields, not_yours
from taizhang.kernel.errors import Refused

Reopenings = list[tuple[Entry, Closure]]


def find_locked_fields(
    states: Sequence[EntryState], by: Actor, account: Account | None = None
) -> dict[UUID, dict[str, Refused]]:
    """Return for each entry the fields that somebody cannot change, with the reason."""
    if not any(state.definition.is_guarded for state in states):
        return {state.entry.pk: {} for state in states}
    closures = find_closures(states, by.on)
    rights = Rights.of(by, {*(state.entry.organization_id for state in states), *list_offices(closures)}, account)
    return {state.entry.pk: _lock_fields(state, closures.get(state.entry.pk, ()), rights) for state in states}


def _lock_fields(state: EntryState, closures: Sequence[Closure], rights: Rights) -> dict[str, Refused]:
    refusals = {}
    for code, field in state.definition.typed_fields.items():
        resting = _find_resting(closures, [code])
        closing = [closure for closure in resting if closure.settled or not rights.acts_for(closure.office_id)]
        if closing:
            refusals[code] = closing[0].refusal(field.label)
        elif field.filled_by and not rights.may_fill(field.filled_by, state.entry.organization_id):
            refusals[code] = not_yours(field.label, field.filled_by)
    return refusals


def protect_values(entries: Sequence[Entry], changed: Mapping[UUID, Collection[str]], by: Actor) -> Reopenings:
    """Refuse changes of locked fields, before they are made; return the steps that the others reopen."""
    states = load_states([each for each in entries if each.register.definition.is_guarded], by.on)
    locked = find_locked_fields(states, by)
    faults = {key: refusals[code] for key, refusals in locked.items() for code in changed[key] if code in refusals}
    if faults:
        raise EntriesRefused(faults)
    closures = find_closures(states, by.on)
    resting = (
        (state.entry, _find_resting(closures.get(state.entry.pk, ()), changed[state.entry.pk])) for state in states
    )
    return [(entry, each[0]) for entry, each in resting if each and each[0].taken.confirmed]


def _find_resting(closures: Sequence[Closure], changed: Collection[str]) -> list[Closure]:
    return [closure for closure in closures if not closure.basis.isdisjoint(changed)]


def protect_rows(changed: Mapping[tuple[Entry, str], Collection[date]], by: Actor) -> None:
    """Refuse changes, by log and days, of rows on which a confirmed step rests, or reopen it; later rows are free."""
    read = {(entry, log): min(days) for (entry, log), days in changed.items() if _is_read(entry.register, log)}
    if not read:
        return
    closures = find_closures(load_states(list({entry for entry, _log in read}), by.on), by.on)
    rights = Rights.of(by, list_offices(closures))
    reopenings = dict[Entry, Closure]()
    for (entry, log), first in read.items():
        resting = [closure for closure in _find_resting(closures.get(entry.pk, ()), [log]) if first <= closure.taken.on]
        if closing := [closure for closure in resting if not rights.acts_for(closure.office_id)]:
            raise EntriesRefused({entry.pk: closing[0].refusal(entry.register.definition.logs[log].label)})
        if resting and resting[0].taken.confirmed:
            reopenings.setdefault(entry, resting[0])
    reopen_steps(list(reopenings.items()), by)


def _is_read(register: Register, log: str) -> bool:
    definition = register.definition
    return any(step.review and log in find_basis(definition, step) for step in definition.steps.values())


def protect_entries(entries: Sequence[Entry], by: Actor) -> None:
    """Refuse to remove or restore entries that only others can add, or with a step that an office has confirmed."""
    _require_fillers(entries, by)
    guarded = [each for each in entries if each.register.definition.is_guarded]
    closures = find_closures(load_states(guarded, by.on), by.on)
    rights = Rights.of(by, list_offices(closures)) if closures else Rights(operator=True)
    faults = {
        entry.pk: closure.refusal(entry.name)
        for entry in guarded
        for closure in reversed(closures.get(entry.pk, ()))
        if closure.was_confirmed and not rights.acts_for(closure.office_id)
    }
    if faults:
        raise EntriesRefused(faults)


def reopen_steps(reopenings: Reopenings, by: Actor) -> None:
    """Let confirmed steps wait again, for another person of their office, and tell those concerned."""
    for entry, closure in reopenings:
        remove_step(closure.taken, REOPENED, by)
        waiting = copy_step(closure.taken, by, reopens=closure.taken, confirmed_for_id=closure.office_id)
        note(Note("registers.reopen", entry, by, details={"step": waiting.step}))
        state = load_states([entry], by.on)[0]
        hand_in(state, waiting, closure.office_id, by)
        notify_reopened(state, waiting, by)


def copy_step(step: StepTaken, by: Actor, **changes: object) -> StepTaken:
    """Return a step that takes the place of one that was taken out; day, papers and who entered it stay."""
    kept = {name: getattr(step, name) for name in ("step", "place", "on", "note", "at", "by_person_id", "by_name")}
    made = StepTaken(entry_id=step.entry_id, since=by.at, **{**kept, "confirmed": False, **changes})
    insert_many(StepTaken, [made])
    made.files.set(step.files.all())
    return made


def _require_fillers(entries: Sequence[Entry], by: Actor) -> None:
    reserved = [(entry, field) for entry in entries for field in list_reserved_fields(entry.register.definition)]
    if reserved:
        rights = Rights.of(by, {entry.organization_id for entry in entries})
        for entry, field in reserved:
            rights.require(field.filled_by, entry.organization_id, field.label)
