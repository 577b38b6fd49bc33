"""The procedure of registers in which a step moves a member."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.doubts import Doubt
from taizhang.domain.notices.actions.notifications import withdraw_notices
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.procedures.roster.procedure import RosterEntryRules, RosterProcedure
from taizhang.domain.procedures.transfers.actions.letters import update_letters
from taizhang.domain.procedures.transfers.actions.moves import make_move, require_move, undo_move
from taizhang.domain.procedures.transfers.checks import find_letter_doubts, find_transfer_faults
from taizhang.domain.procedures.transfers.letters import find_reception_field
from taizhang.domain.procedures.transfers.refusals import drop_settled_refusals
from taizhang.domain.procedures.transfers.shapes import find_shape, is_about_transfers
from taizhang.domain.procedures.transfers.turns import address_letters
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Change, StepDefinition
from taizhang.domain.registers.entries.rules import Values
from taizhang.domain.registers.models import Entry, StepTaken, Turn
from taizhang.kernel.errors import Refused


class TransferProcedure(RosterProcedure):
    """A letter sends a member away, and the receipt moves the member on the roster."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Serve a register with a step that `moves` a member."""
        return is_about_transfers(definition)

    def check_step(self, state: EntryState, step: StepDefinition, on: date) -> None:
        """Refuse a receipt whose move is impossible."""
        super().check_step(state, step, on)
        if step.membership and step.membership.change is Change.MOVES:
            require_move(state, step, step.membership, on)

    def apply_step(self, state: EntryState, step: StepDefinition, by: Actor) -> None:
        """Move the member of a receipt."""
        if step.membership and step.membership.change is Change.MOVES:
            make_move(state, step, step.membership, by)
        super().apply_step(state, step, by)

    def undo_step(self, state: EntryState, taken: StepTaken, by: Actor) -> None:
        """Bring the member of a receipt back. A receipt from an old book has moved nobody."""
        super().undo_step(state, taken, by)
        change = state.definition.steps[taken.step].membership
        if change and change.change is Change.MOVES and not taken.before_start:
            undo_move(state, taken, change, by)

    def find_day_field(self, state: EntryState, step: StepDefinition) -> FieldDefinition | None:
        """Let a receipt count from the day on which the member was received."""
        return find_reception_field(state, step)

    def map_refusals(self, definition: RegisterDefinition) -> Mapping[str, StepDefinition]:
        """Count the receiver's refusal, even if the receipt does not name it."""
        shape = find_shape(definition)
        return {
            **super().map_refusals(definition),
            **({shape.refused: shape.receipt} if shape and shape.refused else {}),
        }

    def address_turns(self, turns: list[Turn], states: Sequence[EntryState], on: date) -> list[Turn]:
        """Ask the receiving branch to answer a letter, instead of asking its sender for the receipt."""
        return address_letters(drop_settled_refusals(turns, states, on), states, on)


class TransferEntryRules(RosterEntryRules):
    """Checks letters of transfer, and tells the branches that are to receive their members."""

    def find_faults(self, states: Iterable[EntryState], touched: Collection[str] | None) -> dict[UUID, Refused]:
        """Refuse second letters, letters to the sender itself, and arrivals that contradict the roster."""
        states = list(states)
        shape = find_shape(states[0].definition) if states else None
        return find_transfer_faults(states, shape, touched) if shape else {}

    def find_doubts(self, entry: Entry, before: Values, on: date) -> Iterable[Doubt]:
        """Question a destination that may lie in the district, and the transfer of a secretary."""
        return find_letter_doubts(entry, before, on)

    def announce(self, states: Iterable[EntryState], by: Actor) -> None:
        """Tell the receivers of letters."""
        update_letters(list(states), by)

    def tells_parties(self, entry: Entry) -> bool:
        """Leave a letter that is on its way to `announce`."""
        shape = find_shape(entry.register.definition)
        return shape is None or entry.step not in ("", shape.letter)

    def remove(self, entries: Sequence[Entry]) -> None:
        """Withdraw the notices that asked for an answer to the letters."""
        super().remove(entries)
        withdraw_notices(kind=Kind.TO_CONFIRM, about_ids=[entry.pk for entry in entries])
