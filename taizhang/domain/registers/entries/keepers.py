"""Tell which organisation kept an entry before it moved."""

from uuid import UUID

from django.utils.timezone import localdate

from taizhang.domain.procedures.transfers.registers import find_transfer_versions
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.people import find_changing_step
from taizhang.domain.registers.definitions.steps import Change
from taizhang.domain.registers.models import Entry, EntryMove, StepTaken


def list_moves(entry: Entry) -> list[EntryMove]:
    """List the moves of an entry in their order; without a query if it has none."""
    return list(entry.moves.all()) if entry.has_moved else []


def find_keeper(state: EntryState, step: str = "") -> UUID:
    """Return who kept an entry when a step was taken or entered; for any other step, on the day of the state."""
    taken = next((row for row in state.steps if row.step == step), None)
    day = taken.on if taken else state.on
    later = (move for move in list_moves(state.entry) if move.on > day or (taken and move.at > taken.at))
    return next((move.left_id for move in later), state.entry.organization_id)


def is_before_arrival(state: EntryState, taken: StepTaken) -> bool:
    """Check whether a step of a continued admission was taken before its member arrived from outside."""
    entry = state.entry
    is_earlier = any(row.before_start for row in state.steps) and taken.on < localdate(entry.added_at)
    if not (is_earlier and entry.person_id and find_changing_step(state.definition, Change.BEGINS)):
        return False
    later = Entry.objects.standing().filter(step_on__gt=taken.on)
    return any(
        later.filter(
            register=register, step=shape.arrived, values__contains={shape.member: str(entry.person_id)}
        ).exists()
        for register, shape in find_transfer_versions(state.on).items()
        if shape.arrived
    )
