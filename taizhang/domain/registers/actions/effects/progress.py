"""Update an entry's stored progress and duties after its steps change."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.database.bulk import update_many
from taizhang.domain.registers.actions.effects.deadlines import update_deadlines
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.procedure import find_part
from taizhang.domain.registers.signals import entries_changed
from taizhang.domain.registers.steps.progress import find_last_step


def load_stored_states(entries: Sequence[Entry], by: Actor) -> list[EntryState]:
    """Load the current states of register entries whose database rows are locked, for an action that changes them.

    Each state holds the given object itself, with its unapproved decisions. `load_states` may substitute a copy, which
    must never be saved.
    """
    return [replace(state, entry=entry) for entry, state in zip(entries, load_states(entries, by.on), strict=True)]


def load_state(entry: Entry, by: Actor) -> EntryState:
    """Load the state of one locked entry, as `load_stored_states` does."""
    return load_stored_states([entry], by)[0]


def defer_states(entries: Sequence[Entry], by: Actor) -> Iterator[EntryState]:
    """Yield the result of `load_stored_states` lazily, so that no query runs unless it is iterated."""
    yield from load_stored_states(entries, by)


def update_progress(entry: Entry, by: Actor) -> None:
    """Store the last step on `entry`, and update the duties for its deadlines."""
    update_progress_of_all([entry], by)


def update_progress_of_all(entries: Sequence[Entry], by: Actor) -> None:
    """Store the last step of each entry and update its deadlines, with a fixed number of queries."""
    store_progress(load_stored_states(entries, by), by)


def store_progress(states: Sequence[EntryState], by: Actor) -> None:
    """Store the last step of each locked entry, update its deadlines, and apply its register's own rules.

    `states` must already reflect the change. The signal `entries_changed` is sent at the end.
    """
    by_version = defaultdict[UUID, list[EntryState]](list)
    for state in states:
        last = find_last_step(state.definition, state.taken.values())
        state.entry.step = last.step if last else ""
        state.entry.step_on = last.day if last else None
        by_version[state.entry.register_id].append(state)
    entries = [state.entry for state in states]
    update_many(Entry, entries, ("step", "step_on"))
    update_deadlines(states, by)
    for group in by_version.values():
        definition = group[0].definition
        rules = find_part(definition, EntryRules)
        rules.apply(definition, group, by)
        rules.announce(group, by)
    entries_changed.send(sender=Entry, entries=entries, by=by)
