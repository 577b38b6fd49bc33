"""Tell which organisation kept an entry before it moved."""

from uuid import UUID

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.models import Entry, EntryMove


def list_moves(entry: Entry) -> list[EntryMove]:
    """List the moves of an entry in their order; without a query if it has none."""
    return list(entry.moves.all()) if entry.has_moved else []


def find_keeper(state: EntryState, step: str = "") -> UUID:
    """Return who kept an entry when a step was taken or entered; for any other step, on the day of the state."""
    taken = next((row for row in state.steps if row.step == step), None)
    day = taken.on if taken else state.on
    later = (move for move in list_moves(state.entry) if move.on > day or (taken and move.at > taken.at))
    return next((move.left_id for move in later), state.entry.organization_id)
