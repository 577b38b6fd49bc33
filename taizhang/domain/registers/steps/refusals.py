"""Find out whether a register entry was closed by a refusal, and whether its sender must still react.

The refusal is a step recorded by another participant, such as the branch that receives a transfer.
"""

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.procedure import find_procedure


def find_refusal(state: EntryState) -> StepTaken | None:
    """Return the closing step with which another organisation rejected the entry, or None."""
    refusals = find_procedure(state.definition).map_refusals(state.definition)
    return next((state.taken[code] for code in refusals if code in state.taken), None)


def find_refused_attempt(state: EntryState, refusal: StepTaken) -> StepTaken | None:
    """Return the waiting step whose return brought about the closing step `refusal`, or None if none did."""
    for returned in reversed(state.returned):
        step = state.definition.steps.get(returned.step)
        was_waiting = not (returned.confirmed or returned.proposes)
        if step and step.if_returned == refusal.step and was_waiting and returned.returned_at == refusal.at:
            return returned
    return None


def find_open_refusal(state: EntryState) -> StepTaken | None:
    """Return the step in which an entry was refused, if its sender has not dealt with the refusal yet.

    Return None if the sender has acknowledged the refusal or recorded it personally. A refusal entered as part of the
    entry's earlier history gives None too.
    """
    refusal = find_refusal(state)
    if refusal is None or refusal.before_start:
        return None
    entry = state.entry
    is_acknowledged = entry.ended_at is not None and entry.ended_at >= refusal.at
    is_own = refusal.confirmed_for_id is None and refusal.by_person_id == entry.added_by_person_id
    return None if is_acknowledged or is_own else refusal


def find_reserved_request(state: EntryState, refusal: StepTaken) -> StepDefinition | None:
    """Return the step that the step `refusal` rejects, if it is restricted to a certain organisation or role.

    Return None if the rejected step is unrestricted, or if it transfers a member to another organisation.
    """
    step = find_procedure(state.definition).map_refusals(state.definition)[refusal.step]
    return step if (step.party or step.filled_by) and not step.receiver_field else None
