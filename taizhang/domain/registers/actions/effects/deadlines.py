"""Mirror the deadlines of register steps as duties, so that they appear on home pages and calendars."""

from collections.abc import Container, Sequence
from datetime import date
from uuid import UUID, uuid5

from django.utils.timezone import localdate

from taizhang.core.actor import Actor
from taizhang.core.undo.row_log import watch
from taizhang.domain.duties.actions.decisions import (
    Decided,
    drop_decisions,
    load_duties,
    update_decisions,
)
from taizhang.domain.duties.actions.fulfil import Claimed, fulfil
from taizhang.domain.duties.models import Duty, Fulfilment, Waiver
from taizhang.domain.registers.calculation.endings import is_open
from taizhang.domain.registers.calculation.states import EntryState, load_states, withhold_from_states
from taizhang.domain.registers.calculation.step_order import find_steps_ahead
from taizhang.domain.registers.catalogue.sealing import BEFORE_STEP, find_sealed_versions, label_openly
from taizhang.domain.registers.entries.confinement import names_lower
from taizhang.domain.registers.models import Deadline, Entry, StepTaken
from taizhang.domain.registers.procedure import find_effective_day
from taizhang.domain.registers.steps.owners import Owners

SUBJECT = "register_step"  # The kind of subject that submissions and fulfilments store for a step.

Dated = tuple[EntryState, str, date]  # An entry's state, the code of one of its steps, and the step's due day.


def _list_owed(states: Sequence[EntryState], owners: Owners) -> list[Dated]:
    """List the outstanding steps of entries that have a due day.

    Steps of an organisation that has ended are left out, as are deadlines that had passed before the entry was added.
    """
    owed = []
    for state in states:
        for step in find_steps_ahead(state):
            due = owners.find_charged_day(state, step)
            if due and not _is_before_start(state, due) and owners.find_path(state):
                owed.append((state, step.code, due))
    return owed


def _add_deadlines(owed: Sequence[Dated], stored: Container[UUID]) -> set[UUID]:
    """Create a `Deadline` for each step in `owed`, unless its id is in `stored`.

    Return the deadline ids of all the steps, both old and new.
    """
    rows = [
        Deadline(id=find_deadline_key(state.entry, step), entry=state.entry, step=step) for state, step, _due in owed
    ]
    if new := [row for row in rows if row.pk not in stored]:
        _watch_duties([row.pk for row in new])
        watch(Deadline.objects.filter(pk__in=[row.pk for row in new]), new=True)
        Deadline.objects.bulk_create(new, ignore_conflicts=True, batch_size=1000)
    return {row.pk for row in rows}


def _is_before_start(state: EntryState, due: date) -> bool:
    """Return whether an entry was added with some steps already taken, and `due` had passed before it was added.

    Nobody is held responsible for such a deadline.
    """
    return any(taken.before_start for taken in state.steps) and due < localdate(state.entry.added_at)


def issue_first_deadlines(entries: Sequence[Entry], by: Actor) -> None:
    """Create the first deadlines and duties of newly added entries.

    Until an entry has taken a step, only a date field can give it a deadline.
    """
    timed = [
        entry for entry in entries if entry.step or any(step.due for step in entry.register.definition.steps.values())
    ]
    if timed := list(filter(is_open, timed)):
        states = load_states(timed, by.on)
        owners = Owners(states, by.on)
        owed = _list_owed(states, owners)
        duties = load_duties(_add_deadlines(owed, ()))
        update_decisions(duties=duties, owed=_build_decisions(owed, owners), revised=(), by=by)


def _watch_duties(deadlines: Sequence[UUID]) -> None:
    """Track changes to the duties, waivers and fulfilments of `deadlines`, so that an import can be undone."""
    watch(Duty.objects.filter(source_id__in=deadlines), new=True)
    watch(Waiver.objects.filter(duty__source_id__in=deadlines), new=True)
    watch(Fulfilment.objects.filter(duty__source_id__in=deadlines), new=True)


def update_deadlines(states: Sequence[EntryState], by: Actor) -> None:
    """Create, update, drop or fulfil the duties of entries to match their current steps and values."""
    duties = update_duties(states, by)
    _fulfil(states, duties, by)


def update_duties(states: Sequence[EntryState], by: Actor) -> list[Duty]:
    """Update the owners, titles and due days of the duties of entries' steps, and drop obsolete duties.

    Missing duties are created. Return the duties that already existed for outstanding or taken steps.
    """
    states = withhold_from_states(states, by.on)
    owners = Owners(states, by.on)
    by_entry = {state.entry.pk: state for state in states}
    rows = Deadline.objects.filter(entry__in=list(by_entry)).values_list("pk", "entry_id", "step")
    earlier = {key: (by_entry[entry], step) for key, entry, step in rows}
    _watch_duties(list(earlier))
    owed = _list_owed(states, owners)
    ahead = _add_deadlines(owed, earlier)

    revised = []
    obsolete = []
    for key, (state, code) in earlier.items():
        if key not in ahead and code not in state.taken:
            obsolete.append(key)
        elif (step := state.definition.steps.get(code)) and (due := owners.find_charged_day(state, step)):
            revised.append((state, code, due))

    duties = load_duties([*ahead, *_map_taken(states)])
    update_decisions(
        duties=duties, owed=_build_decisions(owed, owners), revised=_build_decisions(revised, owners), by=by
    )
    for key in Duty.objects.filter(source_id__in=obsolete, waiver=None, fulfilment=None).source_ids():
        drop_decisions(decision_ids=[key], because=_label_entry(earlier[key][0]), by=by)
    return duties


def end_deadlines(entries: Sequence[Entry], because: str, by: Actor) -> None:
    """Drop the open duties of removed entries. Duties that were fulfilled or waived stay as they are."""
    keys = list(Deadline.objects.filter(entry__in=entries).values_list("pk", flat=True))
    _watch_duties(keys)
    owed = Duty.objects.filter(source_id__in=keys, waiver=None, fulfilment=None)
    if lapsed := owed.source_ids():
        versions = find_sealed_versions()
        if sealed := next((entry for entry in entries if entry.register_id in versions), None):
            # Duties are visible to users who may not read the reason typed for a sensitive entry.
            because = sealed.register.title_zh
        drop_decisions(decision_ids=lapsed, because=because, by=by)


def _map_taken(states: Sequence[EntryState]) -> dict[UUID, tuple[EntryState, StepTaken]]:
    """Return each taken step with its entry's state, keyed by the id that the step's deadline would have."""
    return {find_deadline_key(state.entry, step): (state, row) for state in states for step, row in state.taken.items()}


def _fulfil(states: Sequence[EntryState], duties: Sequence[Duty], by: Actor) -> None:
    """Mark each of `duties` as fulfilled if its register step has been taken."""
    taken = _map_taken(states)
    claims = []
    for duty in duties:
        if duty.source_id in taken:
            state, step = taken[duty.source_id]
            claims.append(Claimed(duty.pk, 1, SUBJECT, step.pk, _find_done_day(state, step), by.at, localdate(step.at)))
    fulfil(claims=claims, by=by)


def _find_done_day(state: EntryState, taken: StepTaken) -> date:
    """Return the day that counts as the completion of a step when it is compared with the deadline."""
    step = state.definition.steps.get(taken.step)
    return find_effective_day(state, step, taken.on) if step else taken.on


def _build_decisions(deadlines: Sequence[Dated], owners: Owners) -> list[Decided]:
    sealed = find_sealed_versions() if deadlines else {}
    return [_build_decision(state, code, due, sealed, owners) for state, code, due in deadlines]


def _build_decision(state: EntryState, code: str, due: date, sealed: Container[UUID], owners: Owners) -> Decided:
    within = state.definition.steps[code].within
    after = state.taken.get(within.after) if within else None
    start = (after.day if after else None) or state.entry.opened_on
    key = find_deadline_key(state.entry, code)
    title = f"{_label_entry(state, sealed)}{BEFORE_STEP}{state.definition.steps[code].label.zh}"[:200]
    owner = owners.find(state, state.definition.steps[code])
    return Decided(key, owner.organization_id, title, None, min(start, due), due)


def _label_entry(state: EntryState, sealed: Container[UUID] | None = None) -> str:
    """Return the label of an entry for its duties.

    All who see a committee read its duties, so an entry that is named after a lower organisation is given by number.
    """
    if names_lower(state.entry, state.definition.keys):
        return state.entry.reference.zh
    return label_openly(state.entry, sealed)


def find_deadline_key(entry: Entry, step: str) -> UUID:
    """Return the id of the deadline of an entry's step, which is also the `source_id` of its duty.

    A repeated step gets a new id in each round.
    """
    rounds = (entry.finished_rounds or {}).get(step)
    return uuid5(entry.pk, f"{step} {rounds}" if rounds else step)
