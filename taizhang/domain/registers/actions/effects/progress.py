"""Let an entry and its duties follow its steps."""

from collections.abc import Sequence
from dataclasses import replace

from taizhang.core.actor import Actor
from taizhang.core.bulk import update_many
from taizhang.domain.procedures.roster.actions.floating_members import follow_floating
from taizhang.domain.registers.actions.effects.deadlines import follow_deadlines
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.signals import entries_changed
from taizhang.domain.registers.steps.progress import find_last_step


def load_state(entry: Entry, by: Actor) -> EntryState:
    """Load the state of a locked entry; the row itself is saved, never a copy of a past day."""
    return replace(load_states([entry], by.on)[0], entry=entry)


def follow_steps(entry: Entry, by: Actor) -> None:
    """Store the last step with the entry, and bring the duties of deadlines in line with the steps."""
    follow_entries([entry], by)


def follow_entries(entries: Sequence[Entry], by: Actor) -> None:
    """Do so for many entries; the number of queries does not grow with them."""
    states = load_states(entries, by.on)
    for entry, state in zip(entries, states, strict=True):
        last = find_last_step(state.definition, state.taken.values())
        entry.step, entry.step_on = (last.step, last.day) if last else ("", None)
    update_many(Entry, entries, ("step", "step_on"))
    follow_deadlines(states, by)
    follow_floating(entries, by)
    entries_changed.send(sender=Entry, entries=entries, by=by)
