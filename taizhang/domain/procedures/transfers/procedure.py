"""The procedure for transfer registers, in which taking a step moves a member to another organisation."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.safeguards.doubts import Doubt
from taizhang.domain.notices.actions.notifications import withdraw_notices
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.procedures.roster.procedure import RosterEntryRules, RosterProcedure
from taizhang.domain.procedures.transfers.actions.letters import update_letters
from taizhang.domain.procedures.transfers.actions.moves import make_move, require_move, undo_move
from taizhang.domain.procedures.transfers.checks import find_letter_doubts, find_transfer_faults
from taizhang.domain.procedures.transfers.letters import find_reception_field
from taizhang.domain.procedures.transfers.refusals import drop_settled_refusals, has_member_left
from taizhang.domain.procedures.transfers.shapes import find_shape, is_about_transfers
from taizhang.domain.procedures.transfers.turns import address_letters
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Change, StepDefinition
from taizhang.domain.registers.entries.rules import Values
from taizhang.domain.registers.models import Entry, StepTaken, Turn
from taizhang.kernel.errors import N_, Refused


class TransferProcedure(RosterProcedure):
    """The procedure for transfers: one step issues a letter, and its receipt moves the member on the roster."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Check whether the register has a step that moves a member to another organisation."""
        return is_about_transfers(definition)

    def check_step(self, state: EntryState, step: StepDefinition, on: date) -> None:
        """Refuse the receipt of a transfer if the member cannot be moved on the day `on`."""
        super().check_step(state, step, on)
        if step.membership and step.membership.change is Change.MOVES:
            require_move(state, step, step.membership, on)

    def apply_step(self, state: EntryState, step: StepDefinition, by: Actor) -> None:
        """Move the member on the roster if `step` is the receipt of a transfer."""
        if step.membership and step.membership.change is Change.MOVES:
            make_move(state, step, step.membership, by)
        super().apply_step(state, step, by)

    def undo_step(self, state: EntryState, taken: StepTaken, because: str, by: Actor) -> None:
        """Move the member back if `taken` is a receipt. A receipt copied from older records has moved nobody.

        Refuse to reopen a letter that had failed if its member has left the sending branch since.
        """
        shape = find_shape(state.definition)
        if shape and taken.step in shape.failures and has_member_left(state.entry, shape, by.on):
            rule = N_("The member has already left this branch.")
            raise Refused(rule, N_("Open the entry again."), code="registers.member-left")
        super().undo_step(state, taken, because, by)
        change = state.definition.steps[taken.step].membership
        if change and change.change is Change.MOVES and not taken.before_start:
            undo_move(state, taken, change, by)

    def find_day_field(self, state: EntryState, step: StepDefinition) -> FieldDefinition | None:
        """Return the field for the member's date of reception, which overrides the receipt step's date, or None."""
        return find_reception_field(state, step)

    def map_refusals(self, definition: RegisterDefinition) -> Mapping[str, StepDefinition]:
        """Map the code of each refusing step to the step that it rejects.

        The receiver's refusal always maps to the receipt, even if the receipt's definition does not name it.
        """
        shape = find_shape(definition)
        return {
            **super().map_refusals(definition),
            **({shape.refused: shape.receipt} if shape and shape.refused else {}),
        }

    def address_turns(self, turns: list[Turn], states: Sequence[EntryState], on: date) -> list[Turn]:
        """Return the to-do items `turns`, reassigning the receipt of each letter of transfer to the receiving branch.

        Items about refused letters that the sender has already dealt with are dropped.
        """
        return address_letters(drop_settled_refusals(turns, states, on), states, on)


class TransferEntryRules(RosterEntryRules):
    """The entry rules that validate letters of transfer, and notify the receiving branches."""

    def find_faults(self, states: Iterable[EntryState], touched: Collection[str] | None) -> dict[UUID, Refused]:
        """Return a refusal for each invalid transfer entry.

        Invalid are a second letter for the same member, a letter to the sending branch itself, and an arrival that
        contradicts the roster.
        """
        states = list(states)
        shape = find_shape(states[0].definition) if states else None
        return find_transfer_faults(states, shape, touched) if shape else {}

    def find_doubts(self, entry: Entry, before: Values, on: date) -> Iterable[Doubt]:
        """Return doubts about a destination that may lie in the district, and about the transfer of a secretary."""
        return find_letter_doubts(entry, before, on)

    def announce(self, states: Iterable[EntryState], by: Actor) -> None:
        """Notify the receiving branches of changed letters of transfer, and end replaced letters that have expired."""
        update_letters(list(states), by)

    def should_notify_parties(self, entry: Entry) -> bool:
        """Check whether the organisations that `entry` concerns get the register's standard notice.

        For an open letter of transfer they do not, because `announce` notifies them instead.
        """
        shape = find_shape(entry.register.definition)
        return shape is None or entry.step not in ("", shape.letter)

    def remove(self, entries: Sequence[Entry]) -> None:
        """Withdraw the notices that asked for an answer to the letters in the removed `entries`."""
        super().remove(entries)
        withdraw_notices(kind=Kind.TO_CONFIRM, about_ids=[entry.pk for entry in entries])
