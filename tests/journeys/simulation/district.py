"""The state of a simulated district: what the model expects of it, and how an event chooses its subject and user."""

from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from random import Random
from typing import Any
from uuid import UUID

from django.utils import timezone

from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.roles import Role
from taizhang.domain.orgs.models import Organization
from taizhang.kernel.periods import Period
from tests.journeys.simulation.model import ONE_DAY, Branch, Guest, Matter, Member, StreetList
from tests.journeys.simulation.users import User

TOP = "410103"
STREETS = ("S1", "S2")
LASTING_BRANCH = "B1"
RANDOM_BITS = 1 << 60  # The low bits of an identifier do not depend on the clock.
BUSY_ONE_IN = 5  # One row in five is chosen much more often, so that several events meet in it.
BUSY_WEIGHT = 6


class NoSubject(Exception):
    """There is nobody and nothing to which an event could happen."""


@dataclass
class LockedPeriod:
    """A locked period, with what was printed of it."""

    period: Period
    assessment: Any  # None for a year that was locked without one
    locked_on: date
    printed: dict[str, str] = field(default_factory=dict)
    reprinted_on: tuple[date, ...] = ()
    is_corrected: bool = False  # Somebody has changed its members, as the rule allows.


@dataclass
class OpenPage:
    """A form that a user has left open, with what its page showed of the row `pk`."""

    pk: UUID
    kind: str
    user: User
    address: str
    fields: dict[str, str]
    shown: list[Any]


@dataclass
class District:
    """What the events have done to a district so far."""

    seed: int
    first_day: date
    random: Random = field(default_factory=Random)  # Each step has its own.
    staff: dict[str, list[Account]] = field(default_factory=dict)  # by the code of their office
    reader: Account | None = None  # prints locked periods, for the district and for the lasting branch
    branches: dict[str, Branch] = field(default_factory=dict)
    members: dict[UUID, Member] = field(default_factory=dict)
    merged: dict[UUID, Any] = field(default_factory=dict)  # what is needed to undo each merge
    told_apart: list[set[UUID]] = field(default_factory=list)
    withdrawn: set[UUID] = field(default_factory=set)  # gatherings and lessons that give no hours
    false_records: dict[UUID, UUID] = field(default_factory=dict)  # the record that each finding names
    excused: dict[UUID, UUID] = field(default_factory=dict)  # the duty whose lateness each objection excuses
    reversed: set[UUID] = field(default_factory=set)  # the sources of points that an office has reversed
    cash: Counter[UUID] = field(default_factory=Counter)  # what each organisation holds
    locks: dict[Period, LockedPeriod] = field(default_factory=dict)
    unlocked_until: date = date.min  # The duties of an unlocked period catch up only at night.
    keeps_procedures: bool = False  # It has adopted the registers of admission and transfers.
    letters: set[UUID] = field(default_factory=set)  # the entries of all that were issued or brought along
    confirmers: dict[tuple[UUID, datetime], str] = field(
        default_factory=dict
    )  # of receipts, by entry and time of entry
    admitted_on_roster: set[UUID] = field(default_factory=set)  # before their cases said so
    unadmitted: dict[UUID, Member] = field(default_factory=dict)  # their admissions were undone
    imported_departures: dict[UUID, UUID] = field(default_factory=dict)  # the member of each import
    matters: dict[UUID, Matter] = field(default_factory=dict)  # on which villages vote
    lists: dict[UUID, StreetList] = field(default_factory=dict)
    guests: dict[UUID, Guest] = field(default_factory=dict)
    open_pages: dict[UUID, OpenPage] = field(default_factory=dict)

    @property
    def today(self) -> date:
        return timezone.localdate()

    @property
    def locked_until(self) -> date:
        return max((period.last for period in self.locks), default=date.min)

    @property
    def open_branches(self) -> list[Branch]:
        return [branch for branch in self.branches.values() if branch.find_street(self.today)]

    def choose[Row](self, rows: Iterable[Row]) -> Row:
        """Choose a row by a lot of its own, so that the choice stays the same when other events are left out."""
        draw = self.random.getrandbits(60)

        def draw_lot(row: Any) -> float:
            bits = row.pk.int % RANDOM_BITS
            return Random(draw ^ bits).expovariate(1 if bits % BUSY_ONE_IN else BUSY_WEIGHT)

        chosen = min(rows, key=draw_lot, default=None)
        if chosen is None:
            raise NoSubject
        return chosen

    def draw_lots(self) -> Callable[[str], float]:
        """Return a key that sorts texts into a random order, whichever other texts there are."""
        draw = self.random.random()
        return lambda text: Random(f"{draw} {text}").random()

    def choose_member(self, condition: Callable[[Member], object] = bool) -> Member:
        """Choose a present member."""
        return self.choose(member for member in self.members.values() if not member.ending and condition(member))

    def choose_former_member(self) -> Member:
        return self.choose(member for member in self.members.values() if member.ending)

    def choose_branch(self, other_than: str = "") -> Branch:
        return self.choose(branch for branch in self.open_branches if branch.code != other_than)

    def choose_day(self, after: date = date.min) -> date:
        """Choose today or an earlier day, preferably at the boundary of a period, of a lock, or of `after`."""
        month = self.today.replace(day=1)
        boundaries = [month, month.replace(month=1), self.locked_until + ONE_DAY, after + 2 * ONE_DAY]
        recent = [self.today - timedelta(days=self.random.randrange(days)) for days in (1, 1, 10, 60)]
        day = self.random.choice([*boundaries, *(day - ONE_DAY for day in boundaries), *recent])
        if self.today <= after:
            raise NoSubject
        return day if max(after, self.first_day, self.today - timedelta(days=120)) < day <= self.today else self.today

    def find_successor(self, code: str, day: date = date.max) -> str:
        """Return a branch itself, or the one into which it had been merged by a day."""
        branch = self.branches.get(code)
        is_merged = branch and branch.merged_into and max(branch.streets) <= day
        return self.find_successor(branch.merged_into, day) if is_merged else code

    def list_members(self, branch: str, day: date) -> list[Member]:
        return [member for member in self.members.values() if member.find_branch(day) == branch]

    def office(self, code: str = TOP, colleague: int = 0) -> User:
        """Return somebody who works in an office, or in the office above a branch."""
        return User(self.staff[self.branches[code].street if code in self.branches else code][colleague])

    def secretary(self, branch: str) -> User:
        grants = Grant.objects.on(self.today).filter(role=Role.SECRETARY, organization__code=branch)
        return self.sign_in(grants.values("person"))

    def sign_in(self, people: Iterable[UUID]) -> User:
        """Return one of some people who has an open account."""
        return User(self.choose(Account.objects.filter(person__in=people, is_active=True).select_related("person")))

    def note_correction(self, day: date) -> None:
        """Note that the members were changed from a day on."""
        for lock in self.locks.values():
            lock.is_corrected |= day <= lock.period.last


def load_organization(code: str) -> Organization:
    return Organization.objects.get(code=code)
