"""Read from the roster where members came and went, before and after an action."""

from bisect import insort
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from itertools import pairwise
from operator import attrgetter
from typing import NamedTuple
from uuid import UUID

from taizhang.domain.orgs.fields import ONE_DAY
from taizhang.domain.orgs.models import Membership, PersonMerge
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.procedures.changes import ActionChanges, load_memberships


class Stay(NamedTuple):
    """The columns of a `Membership` that are needed to detect transfers."""

    id: UUID
    person_id: UUID
    organization_id: UUID
    starts_on: date
    ends_on: date | None
    ending: str


class Move(NamedTuple):
    """A member's move from one organisation to another. None as source or target means outside the district."""

    person_id: UUID
    source_id: UUID | None
    target_id: UUID | None
    on: date

    def read_day(self, stay: Stay) -> date | None:
        """Return the date that this transfer would have according to the membership `stay`, or None.

        That is the membership's first day for a move into a branch, or the day after its end for a move out of the
        district.
        """
        if self.target_id:
            return stay.starts_on
        return stay.ends_on + ONE_DAY if stay.ends_on and stay.ending == Ending.MOVED_OUT else None

    def find_stay(self, stays: Sequence[Stay]) -> Stay | None:
        """Find the membership among `stays` that this move began or ended.

        Only the day is compared, because a second move on the same day changes the branch of that membership.
        """
        return next((stay for stay in stays if self.read_day(stay) == self.on), None)


class Departure(NamedTuple):
    """The move that ended somebody's time in a branch, with the reason if their membership ended too."""

    move: Move
    ground: str = ""


@dataclass(slots=True)
class MembershipHistory:
    """The memberships of a person before and after an action, the earliest first."""

    before: list[Stay] = field(default_factory=list)
    after: list[Stay] = field(default_factory=list)
    # The earlier memberships of all people involved in a merge of people, or in its undoing.
    of_other_records: list[Stay] = field(default_factory=list)

    def list_new_crossings(self) -> Iterator[Move]:
        """Yield the person's moves out of and back into the district that the action added, not merely corrected."""
        if not self.before:
            return
        earlier_stays = {stay.id: stay for stay in self.before}
        for move, stay in self._list_crossings():
            is_corrected = stay.id in earlier_stays and move.read_day(earlier_stays[stay.id])
            if not is_corrected and not move.find_stay(self.before):
                yield move

    def _list_crossings(self) -> Iterator[tuple[Move, Stay]]:
        for stay, later in pairwise([*self.after, None]):
            if stay and stay.ends_on and stay.ending == Ending.MOVED_OUT:
                yield Move(stay.person_id, stay.organization_id, None, stay.ends_on + ONE_DAY), stay
                if later:
                    yield Move(stay.person_id, None, later.organization_id, later.starts_on), later

    def find_departure(
        self, first: Stay, last_days: Mapping[UUID, date | None], transfers: Collection[Move] = ()
    ) -> Departure | None:
        """Return the `Departure` that ended the member's time in the branch of the membership `first`, or None.

        A merger of the branch is not a departure. The roster cannot tell it from a transfer on the day after the
        branch's last, so such a day counts only if one of the known `transfers` explains it.
        """
        arrivals = {(move.target_id, move.on) for move in transfers}
        for stay, later in pairwise([*self.after[self.after.index(first) :], None]):
            if stay is None or stay.ends_on is None:
                break
            source_id = stay.organization_id
            if stay.ending or later is None:
                move = Move(stay.person_id, source_id, None, stay.ends_on + ONE_DAY)
                return Departure(move, stay.ending or Ending.UNSTATED)
            is_known = (later.organization_id, later.starts_on) in arrivals
            if later.organization_id != source_id and (is_known or last_days.get(source_id) != stay.ends_on):
                return Departure(Move(stay.person_id, source_id, later.organization_id, later.starts_on))
        return None


def find_changed_members(changed: ActionChanges) -> set[UUID]:
    """Return the IDs of the people whose memberships an action wrote or merged, except those whom it added."""
    people = set(changed.members)
    if people and changed.merges:
        survivors = PersonMerge.objects.filter(pk__in=changed.merges).values_list("survivor", flat=True)
        people.update(filter(None, survivors))
    return people.difference(changed.added_people)


def load_histories(people: Collection[UUID], changed: ActionChanges) -> dict[UUID, MembershipHistory]:
    """Load the memberships of each of `people` before and after the action `changed`, with at most one query."""
    memberships = load_memberships(people, changed.members)
    histories = {key: MembershipHistory(after=list(map(_read_stay, memberships[key]))) for key in sorted(people)}
    for history in histories.values():
        history.before = [stay for stay in history.after if stay.id not in changed.written_memberships]
    for row in changed.earlier_memberships:
        if row.person_id in histories:
            insort(histories[row.person_id].before, _read_stay(row), key=attrgetter("starts_on"))
    return histories


def load_history(person_id: UUID) -> MembershipHistory:
    """Load the `MembershipHistory` of a person outside any change, so that `before` and `after` are the same."""
    stays = list(map(_read_stay, load_memberships([person_id], {})[person_id]))
    return MembershipHistory(before=stays, after=stays)


def _read_stay(row: Membership) -> Stay:
    return Stay(row.pk, row.person_id, row.organization_id, row.starts_on, row.ends_on, row.ending)
