"""Read from the roster where members came and went, before and after an action."""

import json
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from itertools import pairwise
from operator import attrgetter
from typing import NamedTuple
from uuid import UUID

from taizhang.core.statements import bind_keys
from taizhang.core.tracking import Changes, TableChanges
from taizhang.domain.orgs.fields import ONE_DAY
from taizhang.domain.orgs.models import Membership, Person, PersonMerge
from taizhang.domain.orgs.models.person import Ending


class Stay(NamedTuple):
    """The columns of a membership that tell of transfers."""

    id: UUID
    person_id: UUID
    organization_id: UUID
    starts_on: date
    ends_on: date | None
    ending: str


class Move(NamedTuple):
    """A member leaves one organisation for another. None stands for a place that is not on the roster."""

    person_id: UUID
    source_id: UUID | None
    target_id: UUID | None
    on: date

    def read_day(self, stay: Stay) -> date | None:
        """Return the day that a membership gives to a move of this direction."""
        if self.target_id:
            return stay.starts_on
        return stay.ends_on + ONE_DAY if stay.ends_on and stay.ending == Ending.MOVED_OUT else None

    def find_stay(self, stays: Sequence[Stay]) -> Stay | None:
        """Find the membership that it began or ended. A second move on the same day changes the branch of that."""
        return next((stay for stay in stays if self.read_day(stay) == self.on), None)


class Departure(NamedTuple):
    """The move that ended somebody's time in a branch, with the ground if it ended the membership too."""

    move: Move
    ground: str = ""


@dataclass(slots=True)
class History:
    """The memberships of a person before and after an action, the earliest first."""

    before: list[Stay] = field(default_factory=list)
    after: list[Stay] = field(default_factory=list)
    of_other_records: list[Stay] = field(default_factory=list)  # before a merge of people, or its undoing

    def list_new_crossings(self) -> Iterator[Move]:
        """Yield the departures from the district and the returns that the action entered, and did not only correct."""
        known = {stay.id: stay for stay in self.before}
        for move, stay in self._list_crossings() if known else ():
            is_corrected = stay.id in known and move.read_day(known[stay.id])
            if not is_corrected and not move.find_stay(self.before):
                yield move

    def _list_crossings(self) -> Iterator[tuple[Move, Stay]]:
        for stay, later in pairwise([*self.after, None]):
            if stay and stay.ends_on and stay.ending == Ending.MOVED_OUT:
                yield Move(stay.person_id, stay.organization_id, None, stay.ends_on + ONE_DAY), stay
                if later:
                    yield Move(stay.person_id, None, later.organization_id, later.starts_on), later

    def find_departure(self, first: Stay, last_days: Mapping[UUID, date | None]) -> Departure | None:
        """Find how the time in the branch of a membership ended. A merger of the branch does not end it."""
        for stay, later in pairwise([*self.after[self.after.index(first) :], None]):
            if stay is None or stay.ends_on is None:
                break
            source_id = stay.organization_id
            if stay.ending or later is None:
                move = Move(stay.person_id, source_id, None, stay.ends_on + ONE_DAY)
                return Departure(move, stay.ending or Ending.UNSTATED)
            if later.organization_id != source_id and last_days.get(source_id) != stay.ends_on:
                return Departure(Move(stay.person_id, source_id, later.organization_id, later.starts_on))
        return None


def find_changed_members(changes: Changes) -> set[UUID]:
    """Find the people whose memberships an action wrote or merged, except those whom it registered."""
    written = changes.get(Membership._meta.db_table)
    if not written:
        return set()
    rows = Membership.objects.filter(pk__in=bind_keys([UUID(key) for key in written.before]))
    people = {*rows.values_list("person", flat=True), *(stay.person_id for stay in _list_earlier(written))}
    merges = PersonMerge.objects.filter(pk__in=changes.get(PersonMerge._meta.db_table, TableChanges()).before)
    people.update(filter(None, merges.values_list("survivor", flat=True)))
    records = changes.get(Person._meta.db_table, TableChanges())
    return people.difference(map(UUID, records.before.keys() - records.earlier.keys()))


def load_histories(people: Collection[UUID], changes: Changes) -> dict[UUID, History]:
    """Load the histories of some people with one query."""
    written = changes.get(Membership._meta.db_table, TableChanges())
    rows = Membership.objects.filter(person__in=bind_keys(list(people))).order_by("starts_on")
    stays = [Stay(*row) for row in rows.values_list(*Stay._fields)]
    unchanged = (stay for stay in stays if str(stay.id) not in written.before)
    histories = defaultdict[UUID, History](History)
    for stay in stays:
        histories[stay.person_id].after.append(stay)
    for stay in sorted([*unchanged, *_list_earlier(written)], key=attrgetter("starts_on")):
        histories[stay.person_id].before.append(stay)
    return {key: histories[key] for key in sorted(people)}


def _list_earlier(written: TableChanges) -> Iterator[Stay]:
    for key, text in written.earlier.items():
        row = json.loads(text)
        yield Stay(
            id=UUID(key),
            person_id=UUID(row["person_id"]),
            organization_id=UUID(row["organization_id"]),
            starts_on=date.fromisoformat(row["starts_on"]),
            ends_on=row["ends_on"] and date.fromisoformat(row["ends_on"]),
            ending=row["ending"],
        )
