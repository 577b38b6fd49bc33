"""Correct the meeting at which a step was taken, and send notices when a meeting's record changes."""

from collections.abc import Collection
from copy import copy
from dataclasses import replace
from datetime import date
from uuid import UUID

from django.forms.models import model_to_dict

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor, system_actor
from taizhang.domain.notices.actions.notifications import withdraw_notices
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.registers.actions.effects.checks import require_checks
from taizhang.domain.registers.actions.effects.events import StepState, report_step
from taizhang.domain.registers.actions.effects.progress import load_state, update_progress
from taizhang.domain.registers.actions.effects.proposals import has_second_person, propose
from taizhang.domain.registers.actions.effects.submissions import decide, get_submission, submit_for_confirmation
from taizhang.domain.registers.actions.entries.entries import lock_entry
from taizhang.domain.registers.actions.steps.days import precedes, require_later_days, rewind
from taizhang.domain.registers.actions.steps.proposal_reviews import replace_step
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.entries.rights import Rights, refuse_not_filler
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.domain.registers.steps.closures import Closure, find_closures
from taizhang.domain.registers.steps.meetings.changes import load_meetings
from taizhang.domain.registers.steps.meetings.choices import MeetingChoice, read_choice
from taizhang.domain.registers.steps.rules import refuse_while_proposed, require_day
from taizhang.domain.registers.turns.notifications import notify_meeting_changed
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.workflow import Move


@action
def correct_meeting(*, step: StepTaken, choice: MeetingChoice, on: date | None = None, by: Actor) -> StepTaken:
    """Change the meeting at which a register step was taken, and return the corrected step.

    `on` is the day of a meeting recorded only on paper, and defaults to the step's day. If an office has confirmed this
    step or a later one, a proposal is returned instead, and the old meeting applies until the proposal is approved.
    """
    entry = lock_entry(step.entry)
    state = load_state(entry, by)
    taken = _require_correctable(state, step, by)
    definition = state.definition.steps[taken.step]
    meeting = read_choice(state, definition, choice, on or taken.on)
    if taken.meeting and model_to_dict(taken.meeting) == model_to_dict(meeting):
        return taken
    if meeting.held_on != taken.day:
        _require_new_day(state, taken, meeting.held_on)
    meeting.save()
    withdraw_notices(kind=Kind.MEETING_CHANGED, about_ids=[taken.pk])
    columns: dict[str, object] = {"on": meeting.held_on, "day_unknown": False, "meeting_id": meeting.pk}
    if closure := _find_closure(state, taken, by):
        return propose(entry, replace(closure, taken=taken, step=definition), Proposal.CORRECTION, by, **columns)
    note(Note("registers.meeting", entry, by, details={"step": taken.step, "on": meeting.held_on.isoformat()}))
    return _correct_at_once(state, taken, columns, by)


def compare_steps_with_records(record_ids: Collection[UUID], by: Actor) -> None:
    """Notify an entry's organisation when a changed meeting record no longer matches the step that cites it.

    Notices about steps that match their record again are withdrawn.
    """
    steps = StepTaken.objects.active().filter(meeting__record_id__in=record_ids)
    entries = list(Entry.objects.active().filter(pk__in=steps.values("entry")).select_related("register"))
    states = load_states(entries, by.on) if entries else []
    meetings = load_meetings(states, by.on)
    # Send as the system, so that the user who changed the record, and may have overlooked the entry, is notified too.
    system = system_actor(by.at, by.channel)
    linked = [taken for state in states for taken in state.steps if taken.pk in meetings]
    for taken in linked:
        meeting = meetings[taken.pk]
        if meeting.change is None:
            withdraw_notices(kind=Kind.MEETING_CHANGED, about_ids=[taken.pk])
        elif meeting.facts.record_id in record_ids:
            notify_meeting_changed(taken, system)


def _require_correctable(state: EntryState, step: StepTaken, by: Actor) -> StepTaken:
    taken = next((row for row in state.steps if row == step and row.step in state.definition.steps), None)
    if taken is None:
        raise Refused(N_("This step was undone."), N_("Open the entry again."), code="registers.undone")
    definition = state.definition.steps[taken.step]
    if not Rights.of(by, [state.entry.organization_id]).may_take(state.entry, definition):
        raise refuse_not_filler(definition.label, definition.filled_by)
    if state.correction:
        raise refuse_while_proposed(state.correction)
    return taken


def _require_new_day(state: EntryState, taken: StepTaken, on: date) -> None:
    """Refuse a new day for a step if it conflicts with the entry's other steps.

    Any change is refused once the step's day has been copied into the roster of members.
    """
    steps = state.definition.steps
    counted = [steps[code] for code, row in state.taken.items() if code in steps and not row.before_start]
    if any(step.membership and step.membership.since == taken.step for step in counted):
        raise Refused(
            N_("The roster has taken the day of “{step}”."),
            N_("Undo that step first, and take it again afterwards."),
            code="registers.closed",
            step=steps[taken.step].label,
        )
    require_day(rewind(state, taken), steps[taken.step], on)
    moved = copy(taken)
    moved.on = on
    moved.day_unknown = False
    require_later_days(replace(state, steps=[moved if row == taken else row for row in state.steps]), moved)


def _find_closure(state: EntryState, taken: StepTaken, by: Actor) -> Closure | None:
    """Return the lock of the confirmed step whose office must approve a change to the step `taken`, or None.

    No approval is needed if the user is the operator or that office's only reviewer.
    """
    step = state.definition.steps[taken.step]
    for closure in find_closures([state], by.on).get(state.entry.pk, ()):
        rests_on_it = closure.step is step or precedes(state, step, closure.step)
        if rests_on_it and closure.step.review and closure.taken.confirmed:
            rights = Rights.of(by, [closure.office_id])
            is_alone = rights.operator or (rights.acts_for(closure.office_id) and not has_second_person(closure, by))
            return None if is_alone else closure
    return None


def _correct_at_once(state: EntryState, taken: StepTaken, columns: dict[str, object], by: Actor) -> StepTaken:
    """Replace a step with a corrected copy, without a proposal.

    A waiting step is submitted again, so that nobody confirms the correction without seeing it.
    """
    corrected = replace_step(taken, by, **columns)
    if taken.confirmed:
        require_checks(state.entry.register, [state.entry], by, {taken.step})
    else:
        decide(taken, Move.WITHDRAW, by)
        submit_for_confirmation(state, corrected, get_submission(taken).reviewer_id, by)
    report_step(state.entry, corrected, StepState.TAKEN if taken.confirmed else StepState.WAITING, by)
    update_progress(state.entry, by)
    return corrected
