"""Bring the deadlines of steps to the home pages and calendars, as duties."""

from collections.abc import Container, Iterable, Iterator, Sequence
from datetime import date
from uuid import UUID, uuid5

from django.utils.timezone import localdate

from taizhang.core.actor import Actor
from taizhang.core.undo.row_log import watch
from taizhang.domain.duties.actions.decisions import (
    Decided,
    drop_decisions,
    from_decisions,
    reassign_decisions,
    revise_decisions,
)
from taizhang.domain.duties.actions.fulfil import Claimed, fulfil
from taizhang.domain.duties.models import Duty, Fulfilment, Waiver
from taizhang.domain.registers.calculation.endings import is_open
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.calculation.step_order import find_steps_ahead
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions, label_openly
from taizhang.domain.registers.models import Deadline, Entry, StepTaken
from taizhang.domain.registers.procedure import find_effective_day
from taizhang.domain.registers.steps.duty_facts import follow_register_facts
from taizhang.domain.registers.steps.owners import Owners
from taizhang.domain.registers.steps.progress import name_step

SUBJECT = "register_step"  # of submissions and fulfilments


def _issue(states: Sequence[EntryState], owners: Owners, by: Actor) -> set[UUID]:
    """Create the owner's duty for each step that is ahead and has a last day, once; return the deadlines.

    Nobody owes a step of an organisation that has ended.
    """
    found = [
        (state, step.code, due)
        for state in states
        for step in find_steps_ahead(state)
        if (due := owners.find_charged_day(state, step))
        and not _is_before_start(state, due)
        and owners.find_path(state)
    ]
    rows = [
        Deadline(id=find_deadline_key(state.entry, step), entry=state.entry, step=step) for state, step, _due in found
    ]
    if rows:
        _watch_duties([row.pk for row in rows])
        watch(Deadline.objects.filter(pk__in=[row.pk for row in rows]), new=True)
        Deadline.objects.bulk_create(rows, ignore_conflicts=True, batch_size=1000)
        decisions = _build_decisions(found, owners)
        reassign_decisions(duties=from_decisions(decisions=decisions, by=by), decisions=decisions, by=by)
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
        _issue(states, Owners(states, by.on), by)


def _watch_duties(deadlines: Sequence[UUID]) -> None:
    """Let an import that can be undone remember what becomes of the duties of deadlines."""
    watch(Duty.objects.filter(source_id__in=deadlines), new=True)
    watch(Waiver.objects.filter(duty__source_id__in=deadlines), new=True)
    watch(Fulfilment.objects.filter(duty__source_id__in=deadlines), new=True)


def follow_deadlines(states: Sequence[EntryState], by: Actor) -> None:
    """Bring the duties of entries in line with their steps and values: new, renamed, moved, lapsed or fulfilled."""
    follow_duties(states, by)
    _fulfil(states, by)
    follow_register_facts((state.entry for state in states), by)


def follow_duties(states: Sequence[EntryState], by: Actor) -> None:
    """Let the duties of steps have their present owners, titles and days, or lapse."""
    owners = Owners(states, by.on)
    by_entry = {state.entry.pk: state for state in states}
    rows = Deadline.objects.filter(entry__in=list(by_entry)).values_list("pk", "entry_id", "step")
    earlier = {key: (by_entry[entry], step) for key, entry, step in rows}
    _watch_duties(list(earlier))
    ahead = _issue(states, owners, by)
    kept = {key: each for key, each in earlier.items() if key in ahead or each[1] in each[0].taken}
    dated = (
        (state, code, owners.find_charged_day(state, state.definition.steps[code]))
        for state, code in _defined(kept.values())
    )
    revise_decisions(
        decisions=_build_decisions([(state, code, due) for state, code, due in dated if due], owners), by=by
    )
    owed = Duty.objects.filter(source_id__in=list(earlier.keys() - kept.keys()), waiver=None, fulfilment=None)
    for key in owed.source_ids():
        drop_decisions(decision_ids=[key], because=label_openly(earlier[key][0].entry), by=by)


def _defined(deadlines: Iterable[tuple[EntryState, str]]) -> Iterator[tuple[EntryState, str]]:
    return ((state, code) for state, code in deadlines if code in state.definition.steps)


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
    follow_register_facts(entries, by)


def _fulfil(states: Sequence[EntryState], by: Actor) -> None:
    """Fulfil the duties of the steps that were taken."""
    taken = {
        find_deadline_key(state.entry, step): (state, row) for state in states for step, row in state.taken.items()
    }
    duties = Duty.objects.filter(source_id__in=list(taken)).values_list("pk", "source_id")
    steps = ((duty, *taken[source]) for duty, source in duties if source)
    claims = [
        Claimed(duty, 1, SUBJECT, step.pk, _find_done_day(state, step), by.at, localdate(step.at))
        for duty, state, step in steps
    ]
    fulfil(claims=claims, by=by)


def _find_done_day(state: EntryState, taken: StepTaken) -> date:
    """Return the day on which a step has met its deadline."""
    step = state.definition.steps.get(taken.step)
    return find_effective_day(state, step, taken.on) if step else taken.on


def _build_decisions(deadlines: Sequence[tuple[EntryState, str, date]], owners: Owners) -> list[Decided]:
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
