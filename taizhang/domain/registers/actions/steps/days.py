"""Correct the day of a step without undoing the steps after it."""

from collections.abc import Sequence
from copy import copy
from dataclasses import replace
from datetime import date

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.registers.actions.effects.checks import require_checks, require_day_order
from taizhang.domain.registers.actions.effects.events import StepState, report_step
from taizhang.domain.registers.actions.effects.progress import load_state, update_progress
from taizhang.domain.registers.actions.effects.proposals import propose, withdraw_request
from taizhang.domain.registers.actions.entries.entries import lock_entry
from taizhang.domain.registers.actions.steps.proposal_reviews import replace_step
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.rights import Rights, refuse_not_filler
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.domain.registers.steps.closures import Closure, list_offices
from taizhang.domain.registers.steps.eligibility import require_eligible
from taizhang.domain.registers.steps.handovers import find_protections
from taizhang.domain.registers.steps.rules import refuse_while_proposed, require_day
from taizhang.domain.registers.turns.corrections import notify_redated
from taizhang.kernel.errors import N_, Refused


@action
def correct_step_day(*, step: StepTaken, on: date, by: Actor) -> StepTaken | None:
    """Correct the day of a taken step. The new day must fit the days of the entry's other steps.

    Return a proposal if the step was confirmed and a second person must approve, and otherwise None. The stored day
    withdraws the user's own waiting correction of it.
    """
    entry = lock_entry(step.entry)
    state = load_state(entry, by)
    taken = next((row for row in state.steps if row == step and row.step in state.definition.steps), None)
    if taken is None:
        raise Refused(N_("This step was undone."), N_("Open the entry again."), code="registers.undone")
    closures = find_protections([state], by.on)
    rights = Rights.of(by, {entry.organization_id, *list_offices(closures)})
    if refused := find_day_lock(state, taken, closures.get(entry.pk, []), rights):
        raise refused
    if on == taken.day:
        waiting = state.correction
        if waiting and waiting.reopens_id == taken.pk and waiting.day != on:
            if not by.is_author(waiting.by_person_id) or waiting.meeting_id != taken.meeting_id:
                raise refuse_while_proposed(waiting)
            withdraw_request(waiting, "", by)
        return None
    require_day(rewind(state, taken), state.definition.steps[taken.step], on)
    require_eligible(state, state.definition.steps[taken.step], on)
    moved = copy(taken)
    moved.on = on
    moved.day_unknown = False
    moved_state = replace(state, steps=[moved if row is taken else row for row in state.steps])
    require_later_days(moved_state, moved)
    require_day_order(moved_state, taken.step)
    own = (closure for closure in closures.get(entry.pk, ()) if closure.taken == taken and closure.needs_two)
    if taken.day and (closure := next(own, None)):
        return propose(entry, closure, Proposal.CORRECTION, by, on=on)
    corrected = replace_step(taken, by, on=on, day_unknown=False)
    require_checks(entry.register, [entry], by, {taken.step})
    note(Note("registers.step", entry, by, details={"step": taken.step, "on": on.isoformat()}))
    report_step(entry, corrected, StepState.TAKEN, by)
    notify_redated(state, corrected, by)
    update_progress(entry, by)
    return None


def find_day_lock(state: EntryState, taken: StepTaken, closures: Sequence[Closure], rights: Rights) -> Refused | None:
    """Return the refusal that prevents the user from correcting a step's day, or None if it is allowed."""
    step = state.definition.steps[taken.step]
    if not rights.may_take(state.entry, step):
        return refuse_not_filler(step.label, step.filled_by)
    if not taken.day_unknown and _is_day_settled(state, taken):
        return Refused(
            N_("The day of “{step}” belongs to an approval, a meeting or the roster."),
            N_("Undo that step first, and take it again afterwards."),
            code="registers.closed",
            step=step.label,
        )
    closing = (closure for closure in closures if closure.step is step or precedes(state, step, closure.step))
    return next((closure.refusal(step.label) for closure in closing if not rights.acts_for(closure.office_id)), None)


def _is_day_settled(state: EntryState, taken: StepTaken) -> bool:
    steps = state.definition.steps
    recorded = [steps[row.step] for row in state.steps if row.step in steps and not row.before_start]
    changes = (step.membership for step in recorded if step.membership and step.changes_roster)
    step = steps[taken.step]
    is_decided = not taken.confirmed or taken.meeting_id is not None
    return is_decided or any(change.since == step.code for change in changes)


def precedes(state: EntryState, step: StepDefinition, other: StepDefinition) -> bool:
    """Return whether `step` must be taken before `other` in the entry's register."""
    if step.code in (*other.between[:1], *(interval.after for interval in other.intervals)):
        return True
    if step.between or other.between or state.definition.any_order:
        return other.code in step.between[1:]
    return step.code in state.definition.prerequisites[other.code]


def rewind(state: EntryState, taken: StepTaken) -> EntryState:
    """Return a copy of an entry's state that has only the steps which must precede `taken`."""
    steps = state.definition.steps
    known = (row for row in state.steps if row.step in steps)
    return replace(state, steps=[row for row in known if precedes(state, steps[row.step], steps[taken.step])])


def require_later_days(state: EntryState, corrected: StepTaken) -> None:
    """Refuse the corrected day of a step if it would make the day of a later step invalid."""
    steps = state.definition.steps
    for row in state.steps:
        if row.day and row.step in steps and precedes(state, steps[corrected.step], steps[row.step]):
            try:
                require_day(rewind(state, row), steps[row.step], row.day)
            except Refused as refused:
                raise Refused(
                    N_("This day does not fit “{step}”, which was on {day}."),
                    N_("Check the day, or correct the later step first."),
                    code="registers.day",
                    step=steps[row.step].label,
                    day=row.day,
                ) from refused
