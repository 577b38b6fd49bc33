"""Revoke the steps of entries, either on request or because a correction leaves their condition unmet."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import date

from taizhang.core.actions import Note, note
from taizhang.core.actor import Actor
from taizhang.core.language import in_site_language
from taizhang.core.safeguards.doubts import Doubt, report_doubts
from taizhang.core.undo.row_log import watch
from taizhang.domain.duties.actions.fulfil import unfulfil
from taizhang.domain.duties.models import Fulfilment
from taizhang.domain.registers.actions.effects.checks import require_checks
from taizhang.domain.registers.actions.effects.events import StepState, report_step
from taizhang.domain.registers.actions.effects.progress import load_state, update_progress
from taizhang.domain.registers.actions.effects.recalls import recall_return
from taizhang.domain.registers.actions.effects.submissions import decide, remove_step
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.catalogue.sealing import label_openly
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.rights import Rights
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.procedure import find_procedure
from taizhang.domain.registers.steps.closures import find_receiver
from taizhang.domain.registers.steps.offices import is_recorded_by_owner
from taizhang.domain.registers.steps.progress import find_undoable
from taizhang.domain.registers.turns.notifications import notify_undone
from taizhang.kernel.errors import N_
from taizhang.kernel.workflow import Move

Touched = Mapping[str, date]  # The codes of the fields and logs that change, each with the earliest day affected.


def undo_last_step(state: EntryState, taken: StepTaken, because: str, by: Actor) -> None:
    """Revoke a step and update the entry's progress. Refuse if a check of the register would then fail."""
    _revoke(state, taken, because, by)
    require_checks(state.entry.register, [state.entry], by, {taken.step})
    update_progress(state.entry, by)


def _revoke(state: EntryState, taken: StepTaken, because: str, by: Actor) -> None:
    """Revoke or withdraw a step, and notify the people concerned.

    Revoking a step that was reviewed and confirmed counts as sending it back, which gives time to correct it. A
    branch that has itself received a member has reviewed nobody's work.
    """
    step = state.definition.steps[taken.step]
    if not taken.confirmed:
        decide(taken, Move.WITHDRAW, by)
    is_own_reception = find_receiver(state, step) and not taken.confirmed_by_name
    was_submitted = bool(step.review) and not (is_own_reception or is_recorded_by_owner(step, taken))
    cancel_step(state, taken, because, by, is_returned=taken.confirmed and was_submitted)
    notify_undone(taken, by)


def cancel_step(state: EntryState, taken: StepTaken, because: str, by: Actor, *, is_returned: bool = False) -> None:
    """Cancel a confirmed or waiting step, undo its effects, and reopen its duty.

    The change is audited and reported to subscribed API clients. `is_returned` marks the step as sent back. If the
    step came about because another was sent back, that one waits for its review again.
    """
    taken.entry = state.entry
    if taken.confirmed:
        find_procedure(state.definition).undo_step(state, taken, because, by)
    remove_step(taken, because, by, is_returned=is_returned)
    note(Note("registers.unstep", state.entry, by, details={"step": taken.step, "because": because}))
    report_step(state.entry, taken, StepState.UNDONE, by)
    reopen_duty(taken, by)
    recall_return(state, taken, by)


def reopen_duty(taken: StepTaken, by: Actor) -> None:
    """Reopen the duty that the step `taken` had fulfilled."""
    keys = taken.entry.steps_taken.filter(step=taken.step, in_finished_round=False).values_list("pk", flat=True)
    watch(Fulfilment.objects.filter(source_id__in=keys))
    unfulfil(source_ids=keys, by=by)


@contextmanager
def reopen_invalidated_steps(changes: Mapping[Entry, Touched], by: Actor, *, asks: bool = True) -> Iterator[None]:
    """Wrap a change to entries, and then revoke the steps whose condition the change has broken.

    The steps that follow them are revoked too. If `asks` is set, the user is warned about the reopened steps.
    """
    entries = [entry for entry, touched in changes.items() if _find_dependent_steps(entry.register.definition, touched)]
    states_before = load_states(entries, by.on) if entries else []
    valid_steps = {state.entry: _list_steps_at_risk(state, changes[state.entry]) for state in states_before}
    yield
    entries = [entry for entry in entries if valid_steps[entry]]
    if not entries:
        return
    for entry, state in zip(entries, load_states(entries, by.on), strict=True):
        if invalidated := _list_invalidated_steps(state, valid_steps[entry], changes[entry], by):
            steps = _add_later_steps(state, invalidated)
            _reopen_steps(entry, steps, by)
            report_doubts([_build_doubt(state, steps)] if asks else [])


def _list_invalidated_steps(
    state: EntryState, steps: Sequence[StepTaken], touched: Touched, by: Actor
) -> list[StepTaken]:
    """Return those of `steps` whose condition no longer holds after a change, and which must be reopened."""
    return [taken for taken in steps if not _holds(state, taken.step) and _is_concerned(state, taken, touched, by)]


def _reopen_steps(entry: Entry, steps: Sequence[StepTaken], by: Actor) -> None:
    """Revoke `steps` of an entry, last first, then enforce the register's checks and update the progress."""
    for taken in reversed(steps):
        because = in_site_language(N_("After a correction, a condition is no longer met."))
        _revoke(load_state(entry, by), taken, because, by)
    require_checks(entry.register, [entry], by, {taken.step for taken in steps})
    update_progress(entry, by)


def _find_dependent_steps(definition: RegisterDefinition, touched: Touched) -> dict[str, date]:
    """Return the codes of the steps whose condition reads a changed field or log.

    Each code maps to the earliest day that the change affects.
    """
    conditions = {code: step.requires for code, step in definition.steps.items() if step.requires}
    read = {code: touched.keys() & definition.sources_of(condition) for code, condition in conditions.items()}
    return {code: min(touched[name] for name in names) for code, names in read.items() if names}


def _list_steps_at_risk(state: EntryState, touched: Touched) -> list[StepTaken]:
    """List a register entry's taken steps whose condition holds now, but may fail once `touched` is changed.

    `touched` holds the codes of the changed fields and logs. Empty fields of a next step are ignored, because filling
    them in is progress and not a correction.
    """
    next_step_fields = {code for step in state.next_steps for code in step.fields if code not in state.entry.values}
    dependent_steps = _find_dependent_steps(
        state.definition, {code: day for code, day in touched.items() if code not in next_step_fields}
    )
    return [taken for taken in state.steps if taken.step in dependent_steps and _holds(state, taken.step)]


def _holds(state: EntryState, step: str) -> bool:
    condition = state.definition.steps[step].requires
    return condition is None or condition.holds(state)


def _is_concerned(state: EntryState, taken: StepTaken, touched: Touched, by: Actor) -> bool:
    """Return whether a change that breaks the condition of the step `taken` should reopen that step.

    A log row dated after the step reopens it only if the step needs no review and the user could undo it.
    """
    step = state.definition.steps[taken.step]
    if _find_dependent_steps(state.definition, touched)[step.code] <= taken.on:
        return True
    is_free = not step.review and taken in find_undoable(state)
    return is_free and Rights.of(by, [state.entry.organization_id]).may_take(state.entry, step)


def _add_later_steps(state: EntryState, unfounded: list[StepTaken]) -> list[StepTaken]:
    steps = state.definition.steps
    order = state.definition.order
    positions = [order.index(taken.step) for taken in unfounded if not steps[taken.step].between]
    later = order[min(positions) :] if positions and not state.definition.any_order else ()
    dependent_codes = {code for code, step in steps.items() if (step.between[0] if step.between else code) in later}
    return [taken for taken in state.steps if taken in unfounded or taken.step in dependent_codes]


def _build_doubt(state: EntryState, steps: Sequence[StepTaken]) -> Doubt:
    labels = [state.definition.steps[taken.step].label for taken in steps]
    return Doubt(
        N_("With this change, “{name}” no longer meets the condition of “{step}”."),
        N_("When it takes effect, these steps are reopened: {steps}."),
        code="registers.reopens",
        name=label_openly(state.entry),
        step=labels[0],
        steps=labels,
    )
