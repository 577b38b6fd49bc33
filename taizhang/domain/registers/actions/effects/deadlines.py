"""Bring the deadlines of steps to the home pages and calendars, as duties."""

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
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.calculation.step_order import find_steps_ahead
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions, label_openly
from taizhang.domain.registers.models import Deadline, Entry, StepTaken
from taizhang.domain.registers.procedure import find_effective_day
from taizhang.domain.registers.steps.owners import Owners
from taizhang.domain.registers.steps.progress import name_step

SUBJECT = "register_step"  # of submissions and fulfilments

Dated = tuple[EntryState, str, date]  # The code of a step of an entry, and its last day.


def _list_owed(states: Sequence[EntryState], owners: Owners) -> list[Dated]:
    """List the steps that are ahead and have a last day. Nobody owes a step of an organisation that has ended."""
    owed = []
    for state in states:
        for step in find_steps_ahead(state):
            due = owners.find_charged_day(state, step)
            if due and not _is_before_start(state, due) and owners.find_path(state):
                owed.append((state, step.code, due))
    return owed


def _add_deadlines(owed: Sequence[Dated], stored: Container[UUID]) -> set[UUID]:
    """Store the deadlines of owed steps, except those that are `stored`; return the identifiers of all."""
    rows = [
        Deadline(id=find_deadline_key(state.entry, step), entry=state.entry, step=step) for state, step, _due in owed
    ]
    if new := [row for row in rows if row.pk not in stored]:
        _watch_duties([row.pk for row in new])
        watch(Deadline.objects.filter(pk__in=[row.pk for row in new]), new=True)
        Deadline.objects.bulk_create(new, ignore_conflicts=True, batch_size=1000)
    return {row.pk for row in rows}


def _is_before_start(state: EntryState, due: date) -> bool:
    """Check whether a deadline had passed before a half-finished case was entered; nobody is charged with it."""
    return any(taken.before_start for taken in state.steps) and due < localdate(state.entry.added_at)


def issue_first_deadlines(entries: Sequence[Entry], by: Actor) -> None:
    """Give new entries their deadlines; without a step taken, only a field can name one."""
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
    """Let an import that can be undone remember what becomes of the duties of deadlines."""
    watch(Duty.objects.filter(source_id__in=deadlines), new=True)
    watch(Waiver.objects.filter(duty__source_id__in=deadlines), new=True)
    watch(Fulfilment.objects.filter(duty__source_id__in=deadlines), new=True)


def update_deadlines(states: Sequence[EntryState], by: Actor) -> None:
    """Bring the duties of entries in line with their steps and values: new, renamed, moved, lapsed or fulfilled."""
    duties = update_duties(states, by)
    _fulfil(states, duties, by)


def update_duties(states: Sequence[EntryState], by: Actor) -> list[Duty]:
    """Give the duties of steps their present owners, titles and days, or let them lapse.

    Return the duties that existed already for the steps that are owed or taken.
    """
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
        drop_decisions(decision_ids=[key], because=label_openly(earlier[key][0].entry), by=by)
    return duties


def end_deadlines(entries: Sequence[Entry], because: str, by: Actor) -> None:
    """Let the duties of entries lapse that were taken out; what was done stays done."""
    keys = list(Deadline.objects.filter(entry__in=entries).values_list("pk", flat=True))
    _watch_duties(keys)
    owed = Duty.objects.filter(source_id__in=keys, waiver=None, fulfilment=None)
    if lapsed := owed.source_ids():
        versions = find_sealed_versions()
        if sealed := next((entry for entry in entries if entry.register_id in versions), None):
            because = sealed.register.title_zh  # duties are read by people who may not read what was typed here
        drop_decisions(decision_ids=lapsed, because=because, by=by)


def _map_taken(states: Sequence[EntryState]) -> dict[UUID, tuple[EntryState, StepTaken]]:
    """Return the steps that were taken, by the identifiers that their deadlines would have."""
    return {find_deadline_key(state.entry, step): (state, row) for state in states for step, row in state.taken.items()}


def _fulfil(states: Sequence[EntryState], duties: Sequence[Duty], by: Actor) -> None:
    """Fulfil those of some duties whose steps were taken."""
    taken = _map_taken(states)
    claims = []
    for duty in duties:
        if duty.source_id in taken:
            state, step = taken[duty.source_id]
            claims.append(Claimed(duty.pk, 1, SUBJECT, step.pk, _find_done_day(state, step), by.at, localdate(step.at)))
    fulfil(claims=claims, by=by)


def _find_done_day(state: EntryState, taken: StepTaken) -> date:
    """Return the day on which a step has met its deadline."""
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
    title = name_step(state, code, sealed)[:200]
    owner = owners.find(state, state.definition.steps[code])
    return Decided(key, owner.organization_id, title, None, min(start, due), due)


def find_deadline_key(entry: Entry, step: str) -> UUID:
    """Return the identifier of a deadline, which its duty names as its source."""
    rounds = (entry.finished_rounds or {}).get(step)
    return uuid5(entry.pk, f"{step} {rounds}" if rounds else step)
