"""Plan what must change in the entries about a member's transfers, so that they agree with the roster.

A `Move` is a change of branch, in which None means outside the district. A `Stay` is a membership, and a `Transfer` is
a register entry with its move. A letter is a transfer that began with a letter issued in this district, and its receipt
is the step that completes it. A crossing is a move into or out of the district.

`TransferComparison.run` handles one member. It corrects completed transfers whose move has changed, restores removed
entries, and completes or closes unfinished letters. It then adds entries for unrecorded moves. Nothing is saved here.

The order matters, because each step updates `_done`, and a move gets a new entry only if nothing in `_done` records it.
For example, a letter from branch A to B is open when a user moves the member on the roster. A move to B completes the
letter. A move to C closes the letter as `ELSEWHERE`, and gets an entry of its own (`from_roster`).

`history.before` and `history.after` are the memberships before and after the action (`roster.py`). A `TransferShape`
(`shapes.py`) says which field or step of the register has which role.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from uuid import UUID

from django.utils.functional import cached_property

from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.orgs.tree.whole_tree import PlacementRow, map_last_places
from taizhang.domain.procedures.transfers.roster import Departure, MembershipHistory, Move, Stay
from taizhang.domain.procedures.transfers.shapes import TransferShape
from taizhang.domain.registers.calculation.endings import ELSEWHERE
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_returned
from taizhang.domain.registers.entries.keepers import find_keeper
from taizhang.domain.registers.entries.parties import locate_parties
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.kernel import trees


class PlacementLookup:
    """A lookup of the latest placement in the tree of every organisation, loaded on first use."""

    def __init__(self, on: date) -> None:
        self._on = on

    @cached_property
    def by_id(self) -> dict[UUID, PlacementRow]:
        """The latest placement of each organisation, keyed by the organisation's ID."""
        return map_last_places(self._on)

    @cached_property
    def by_path(self) -> dict[str, PlacementRow]:
        """The latest placements of all organisations, keyed by tree path."""
        return {row.path: row for row in self.by_id.values()}

    @cached_property
    def ids(self) -> dict[str, UUID]:
        """The ID of each organisation, keyed by its code."""
        return {row.code: key for key, row in self.by_id.items()}

    @cached_property
    def last_days(self) -> dict[UUID, date | None]:
        """The last day of each organisation's latest placement, or None if it has no end."""
        return {key: row.ends_on for key, row in self.by_id.items()}

    @cached_property
    def successors(self) -> dict[UUID | None, UUID]:
        """A map from each organisation's ID to that of its successor after a merger, or else to itself."""
        return {self.ids[code]: place.organization_id for code, place in locate_parties(self._on).items()}

    def is_within(self, key: UUID | None, other: UUID | None) -> bool:
        """Check whether the organisation `key` is the organisation `other`, or is below it in the tree."""
        if key in self.by_id and other in self.by_id:
            return trees.under(self.by_id[key].path, self.by_id[other].path)
        return key == other

    def is_meant(self, key: UUID | None, named: UUID | None) -> bool:
        """Check whether the organisation `key` is the one `named` in an entry, is below it, or was merged with it."""
        return self.is_within(key, named) or self.successors.get(key) == self.successors.get(named)

    def is_destination(self, move: Move, named: UUID | None) -> bool:
        """Check whether `move` led to the organisation `named` in a letter of transfer.

        A successor of that organisation counts only if the merger preceded the move.
        """
        last_day = self.last_days.get(named) if named else None
        if last_day and last_day < move.on:
            return self.is_meant(move.target_id, named)
        return self.is_within(move.target_id, named)


@dataclass(eq=False, slots=True)
class Transfer:
    """An entry of a register of transfers, with the move of the member that it records.

    `step` is the step that completed the transfer. While it is None, the move has the day of the letter.
    """

    state: EntryState
    shape: TransferShape
    move: Move
    step: StepTaken | None

    @property
    def entry(self) -> Entry:
        """The register entry that records this transfer."""
        return self.state.entry

    @property
    def is_letter(self) -> bool:
        """Whether the transfer began with a letter issued in this district.

        It is false for an entry that was generated from the roster, and for an arrival from outside the district.
        """
        return not self.entry.from_roster and self.move.source_id is not None

    @property
    def is_under_review(self) -> bool:
        """Whether the receipt of the transfer awaits confirmation, or was sent back and can be submitted again."""
        code = self.shape.receipt.code
        receipt = next((row for row in self.state.steps if row.step == code), None) or find_returned(self.state, code)
        return receipt is not None and not receipt.confirmed

    def return_to_letter(self) -> None:
        """Reset the day of `move` to the day on which the letter was issued."""
        letter = self.state.taken.get(self.shape.letter)
        self.move = self.move._replace(on=letter.on if letter else self.entry.opened_on)


@dataclass(slots=True)
class TransferPlan:
    """The planned changes that make the transfer entries of several members agree with the roster."""

    added: list[Move] = field(default_factory=list)
    removed: list[Transfer] = field(default_factory=list)
    restored: list[Transfer] = field(default_factory=list)
    undone: list[Transfer] = field(default_factory=list)  # The transfers whose completing step is to be undone.
    redated: list[Transfer] = field(default_factory=list)
    completed: list[Transfer] = field(default_factory=list)
    # The new ground and day of each ending. An empty ground reopens the entry.
    endings: dict[Transfer, tuple[str, date | None]] = field(default_factory=dict)


def read_transfer(state: EntryState, shape: TransferShape, places: PlacementLookup) -> Transfer:
    """Build the `Transfer` for a register entry, determining its source, destination and date.

    Some register versions cannot record arrivals. They store a member's return as an entry whose receiver is the
    organisation that owns the entry.
    """
    entry = state.entry
    step = state.taken.get(shape.receipt.code) or state.taken.get(shape.arrived)
    source_id: UUID | None = find_keeper(state, step.step if step else shape.letter)
    target_id = places.ids.get(entry.values.get(shape.branch))
    # An arrival from outside the district is kept by the receiving branch, so the keeper is the target.
    if entry.values.get(shape.origin) or (entry.from_roster and target_id == source_id):
        target_id = source_id
        source_id = None
    # The day is the first that exists of: the stated day of receipt in a completed transfer, the step from which the
    # membership counts, the completing step, the letter, and the opening of the entry.
    since = state.taken.get(shape.receipt.membership.since) if shape.receipt.membership else None
    dated = since or step or state.taken.get(shape.letter)
    on = dated.on if dated else entry.opened_on
    if step and (received_on := entry.values.get(shape.received_on)):
        on = date.fromisoformat(str(received_on))
    return Transfer(state, shape, Move(UUID(entry.values[shape.member]), source_id, target_id, on), step)


class TransferComparison:
    """A comparison of one member's transfer entries with the roster, which adds to a `TransferPlan`."""

    def __init__(
        self, transfers: Sequence[Transfer], history: MembershipHistory, places: PlacementLookup, plan: TransferPlan
    ) -> None:
        self._history = history
        self._places = places
        self._plan = plan
        # Removed entries without a letter, which are restored if their move is back on the roster.
        self._removed: list[Transfer] = []
        self._done: list[Transfer] = []
        self._unfinished: list[Transfer] = []
        # Letters that were closed although their receipt had not been confirmed.
        self._abandoned: list[Transfer] = []
        for transfer in transfers:
            if transfer.entry.removed_at is not None:
                if transfer.step and not transfer.is_letter:
                    self._removed.append(transfer)
                continue
            if transfer.step:
                self._done.append(transfer)
            if transfer.state.finished:
                if transfer.is_under_review:
                    self._abandoned.append(transfer)
            elif not transfer.entry.ended_by_hand:
                self._unfinished.append(transfer)

    def run(self, entered: Sequence[Move], *, is_merge: bool) -> None:
        """Add to the plan all changes that this member's entries need.

        `entered` holds the transfers within the district that the action made. `is_merge` is true if it merged or
        unmerged people.
        """
        for transfer in list(self._done):
            self._plan_correction(transfer, is_merge=is_merge)
        self._restore()
        moves = [self._join(move) for move in entered if not self._find_records(move)]
        moves += () if is_merge else self._history.list_new_crossings()
        # The latest letter goes first, because only one letter can account for a move.
        for transfer in sorted(self._unfinished, key=lambda row: (row.move.on, row.entry.serial), reverse=True):
            self._plan_letter(transfer, moves)
        moves += filter(None, (self.find_made_move(letter) for letter in self._abandoned))
        self._remove_doubles()
        unrecorded = (move for move in dict.fromkeys(moves) if not self._find_records(move))
        self._plan.added += [move for move in unrecorded if move.source_id != move.target_id]

    def find_made_move(self, letter: Transfer) -> Move | None:
        """Return the move for which `letter` was issued if the roster already has it, and otherwise None."""
        departure = self._find_departure(letter, ())
        is_on_roster = departure is not None and departure.move.find_stay(self._history.after) is not None
        return departure.move if departure and is_on_roster and self._completes(letter, departure) else None

    def _plan_correction(self, transfer: Transfer, *, is_merge: bool) -> None:
        """Redate, undo or remove a completed `transfer` whose move the action changed or deleted on the roster.

        A transfer from an old list is left alone, because the roster never had its move.
        """
        move = transfer.move
        earlier = move.find_stay([*self._history.before, *self._history.of_other_records])
        if earlier is None or move.find_stay(self._history.after):
            return
        # If the same membership still dates the move, only its day was corrected.
        day = next((move.read_day(stay) for stay in self._history.after if stay.id == earlier.id), None)
        if day and not is_merge:
            transfer.move = move._replace(on=day)
            self._plan.redated.append(transfer)
        elif transfer.is_letter:
            self._undo(transfer)
        else:
            self._remove(transfer)

    def _undo(self, transfer: Transfer) -> None:
        transfer.return_to_letter()
        self._done.remove(transfer)
        self._unfinished.append(transfer)
        self._plan.undone.append(transfer)

    def _remove(self, transfer: Transfer) -> None:
        self._done.remove(transfer)
        self._plan.removed.append(transfer)

    def _restore(self) -> None:
        """Plan to restore the removed entries whose moves are back on the roster."""
        for transfer in self._removed:
            move = transfer.move
            stay = move.find_stay(self._history.after)
            if stay is None or stay.organization_id != (move.target_id or move.source_id):
                continue
            # If the roster had the move before this action too, the entry was removed for another reason.
            is_known = move.find_stay([earlier for earlier in self._history.before if earlier.id == stay.id])
            if not is_known and not self._find_records(move):
                self._done.append(transfer)
                self._plan.restored.append(transfer)

    def _find_records(self, move: Move) -> list[Transfer]:
        """Return the completed transfers that record `move`, with the same day, source and target."""
        is_meant = self._places.is_meant
        rows = (row for row in self._done if row.move.on == move.on and is_meant(move.source_id, row.move.source_id))
        return [row for row in rows if is_meant(move.target_id, row.move.target_id)]

    def _join(self, move: Move) -> Move:
        """Combine `move` with an earlier transfer of the same member on the same day, if there is one.

        The second transfer counts as a correction of the first, so A to B and then B to C becomes A to C.
        """
        for transfer in self._done:
            first = transfer.move
            is_continued = first.source_id and (first.target_id, first.on) == (move.source_id, move.on)
            if is_continued and transfer.step and transfer.step.found_in_roster:
                self._undo(transfer)
                return move._replace(source_id=first.source_id)
        # The first transfer may also be a letter whose receipt still awaits review.
        arrival = Move(move.person_id, None, move.source_id, move.on).find_stay(self._history.before)
        for letter in (row for row in self._unfinished if row.is_under_review and not row.entry.ending):
            if arrival and self._places.is_meant(arrival.organization_id, letter.move.target_id):
                return move._replace(source_id=letter.move.source_id)
        return move

    def _plan_letter(self, transfer: Transfer, moves: Sequence[Move]) -> None:
        """Plan whether an unfinished letter of transfer is completed, closed as void, or reopened.

        It is completed if the member has moved to the branch that it names. If its receipt awaits review, the letter is
        matched to that move, but the confirmation is left to the reviewer.
        """
        # An entry that was generated from the roster has no purpose without its move.
        if transfer.entry.from_roster:
            self._plan.removed.append(transfer)
        is_issued = transfer.shape.letter in transfer.state.taken
        # A letter that is not issued yet is reconsidered only if the action changed the memberships.
        if not transfer.is_letter or not (is_issued or self._history.before != self._history.after):
            return
        departure = self._find_departure(transfer, moves)
        ending: tuple[str, date | None] = ("", None)
        if departure and self._completes(transfer, departure):
            transfer.move = departure.move
            self._done.append(transfer)
            if not transfer.is_under_review:
                self._plan.completed.append(transfer)
        elif departure:
            ending = (departure.ground or ELSEWHERE, max(departure.move.on, transfer.move.on))
        if ending != (transfer.entry.ending, transfer.entry.ended_on):
            self._plan.endings[transfer] = ending

    def _find_departure(self, letter: Transfer, moves: Sequence[Move]) -> Departure | None:
        """Return how the member left the branch that issued `letter`, or None if the member is still there.

        `moves` is searched too, because the roster keeps no trace of a branch that was left on the day of arrival.
        """
        sender_id = letter.move.source_id
        departure = None
        if stay := self._find_stay_with_sender(letter):
            known = [*moves, *(row.move for row in self._done)]
            departure = self._history.find_departure(stay, self._places.last_days, known)
            if departure is None or departure.move.on > letter.move.on:
                return departure
        if not letter.entry.ending:
            for move in moves:
                if move.source_id == sender_id and move.target_id not in (None, sender_id):
                    return Departure(move)
        if departure:
            return departure
        # The roster has no membership in the sender at all, so the letter is void.
        unknown_move = letter.move._replace(on=letter.entry.ended_on or letter.state.on)
        return Departure(unknown_move, ELSEWHERE)

    def _find_stay_with_sender(self, letter: Transfer) -> Stay | None:
        """Return the member's membership in the branch that issued `letter`, or None if there never was one.

        Of several, return the last that had begun by the date of the letter, or else the first.
        """
        sender_id = letter.move.source_id
        all_stays = self._history.after
        stays = [stay for stay in all_stays if self._places.is_within(stay.organization_id, sender_id)]
        if not stays:
            # The sender may have been merged with another branch.
            stays = [stay for stay in all_stays if self._places.is_meant(stay.organization_id, sender_id)]
        if not stays:
            return None
        begun_count = sum(stay.starts_on <= letter.move.on for stay in stays)
        return stays[max(begun_count - 1, 0)]

    def _completes(self, letter: Transfer, departure: Departure) -> bool:
        """Check whether `departure` is a transfer to the letter's destination, which no other letter records yet."""
        is_there = self._places.is_destination(departure.move, letter.move.target_id)
        has_letter = any(row.is_letter for row in self._find_records(departure.move))
        return departure.ground in ("", Ending.MOVED_OUT) and is_there and not has_letter

    def _remove_doubles(self) -> None:
        """Plan to remove each entry generated from the roster whose move another entry also records."""
        for transfer in [row for row in self._done if row.entry.from_roster]:
            if sum(row.move == transfer.move for row in self._done) > 1:
                self._remove(transfer)
