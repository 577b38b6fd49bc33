"""Show an office's unapproved decision, with its notes and files, only to the users who may enter or approve it."""

from collections.abc import Sequence

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.fillers import is_only_above
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.steps.unapproved import DecisionReader, add_readable_decisions
from taizhang.web.ui.pages import PageRequest


def reveal_decisions(request: PageRequest, states: Sequence[EntryState]) -> list[EntryState]:
    """Return `states` with the unapproved decisions that the user may see. Never count, sort or cache the result."""
    return add_readable_decisions(states, request.by, request.account)


def find_concealed_steps(request: PageRequest, states: Sequence[EntryState]) -> set[StepTaken]:
    """Find a higher office's unapproved steps and proposals whose notes and files the user may not see."""
    pending = [
        (state, step, taken)
        for state in states
        for taken in (state.waiting, state.correction, *state.returned)
        if taken and not taken.confirmed and taken.by_person_id != request.account.person_id
        if (step := state.definition.steps.get(taken.step)) and is_only_above(step.filled_by)
    ]
    reader = DecisionReader([state for state, _step, _taken in pending], request.by, request.account)
    return {taken for state, step, taken in pending if not reader.may_read(state, step)}
