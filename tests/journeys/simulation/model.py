"""A naive model of members, dues and hours. It counts day by day from the rules, and imports nothing of the product."""

from collections import Counter
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from math import floor
from typing import Any
from uuid import UUID

ONE_DAY = timedelta(days=1)
MEMBER_HOURS = 32
TEAM_HOURS = 56
RATES = ((3000, "0.005"), (5000, "0.01"), (10000, "0.015"), (float("inf"), "0.02"))  # up to an income, article 2
RETURNS = {"suspended": "restored", "left_party": "recruited"}  # how a return counts, by the ending before it
OUTSIDE = "outside"  # in place of a branch

Move = tuple[date, str, str]  # its day, from where, and where to
Hours = frozenset[tuple[date, int]]  # whole hours of the clock


@dataclass
class Span:
    """Some days. A membership also has the code of its branch, and may have the ground on which it ended."""

    first: date
    last: date = date.max
    branch: str = ""
    ending: str = ""

    def __contains__(self, day: date) -> bool:
        return self.first <= day <= self.last


@dataclass
class Branch:
    """A branch, with its street from each day on. The street is empty once the branch has ended."""

    pk: UUID
    code: str
    streets: dict[date, str]
    merged_into: str = ""

    @property
    def street(self) -> str:
        """The present street, or the last one."""
        return [street for street in self.streets.values() if street][-1]

    def find_street(self, day: date) -> str:
        return self.streets.get(max((since for since in self.streets if since <= day), default=None), "")


@dataclass
class StreetList:
    """A list that a street has drafted from the import `pk`, with the code of the branch of each row."""

    pk: UUID
    street: str
    title: str
    ends_on: date
    rows: dict[str, str]
    state: str = "draft"  # or "waiting", "published" or "withdrawn"


@dataclass
class Guest:
    """The entry of a member from elsewhere who takes part in a branch."""

    pk: UUID
    branch: str
    is_here: bool = True


@dataclass
class Member:
    """One record of a person. `person` is the product's row, which the model only hands to the actions."""

    person: Any
    stays: list[Span]
    joined_on: date
    excused: list[Span] = field(default_factory=list)  # exempt or floating
    studied: dict[UUID, Hours] = field(default_factory=dict, repr=False)  # by the gathering, session or lesson
    dues: dict[date, Decimal] = field(default_factory=dict)  # by the month from which each amount holds
    reliefs: dict[UUID, Span] = field(default_factory=dict)  # the approved ones, in which nothing is due
    payments: dict[UUID, Decimal] = field(default_factory=dict)  # of monthly dues; refunds are negative
    details_changed_on: date | None = None
    reorganized: list[Move] = field(default_factory=list)  # by mergers and splits, which are no transfers
    first_day_moves: list[Move] = field(default_factory=list)  # which the stays do not show
    is_merged: bool = False

    @property
    def pk(self) -> UUID:
        return self.person.pk

    @property
    def branch(self) -> str:
        """The present branch, or the last one."""
        return self.stays[-1].branch

    @property
    def ending(self) -> str:
        return self.stays[-1].ending

    def find_branch(self, day: date) -> str:
        """Return the branch of a day; empty if there is none."""
        return next((stay.branch for stay in self.stays if day in stay), "")

    def is_expected(self, day: date) -> bool:
        """Check whether the member has to attend and study on a day."""
        return bool(self.find_branch(day)) and not any(day in days for days in self.excused)

    def leave(self, day: date, ground: str) -> None:
        """End the membership before a day."""
        self.stays[-1].last = day - ONE_DAY
        self.stays[-1].ending = ground

    def move(self, branch: str, day: date) -> None:
        """Spend the rest of the membership of a day in another branch."""
        place, stay = next((place, stay) for place, stay in enumerate(self.stays) if day in stay)
        before = [Span(stay.first, day - ONE_DAY, stay.branch)] if stay.first < day else []
        self.stays[place : place + 1] = [*before, Span(day, stay.last, branch, stay.ending)]
        if not before and (place == 0 or self.stays[place - 1].ending not in ("", "moved_out")):
            self.first_day_moves.append((day, stay.branch, branch))

    def reorganize(self, branch: str, day: date) -> None:
        """Move with a merger or a split of the branch."""
        self.reorganized.append((day, self.find_branch(day), branch))
        self.move(branch, day)

    def count_movements(self, first: date, last: date, is_inside: Callable[[str, date], bool]) -> Counter[str]:
        """Count the record in the columns of an organisation's yearly return. `moved` is arrivals less departures."""
        was_inside = is_inside(self.find_branch(first - ONE_DAY), first - ONE_DAY)
        counts = Counter(before=int(was_inside), total=int(is_inside(self.find_branch(last), last)))
        arrival = "recruited" if self.joined_on == self.stays[0].first else ""
        for stay in self.stays:
            if arrival and first <= stay.first <= last and is_inside(stay.branch, stay.first):
                counts[arrival] += 1
            if stay.ending and first - ONE_DAY <= stay.last < last and is_inside(stay.branch, stay.last):
                counts[stay.ending] += 1
            arrival = RETURNS.get(stay.ending, "")
        departures = counts["died"] + counts["left_party"] + counts["suspended"]
        counts["moved"] = counts["total"] - counts["before"] - counts["recruited"] - counts["restored"] + departures
        return counts

    def count_hours(self, on: date, withdrawn: Collection[UUID]) -> int:
        """Count the hours from New Year to a day."""
        hours = {hour for source, hours in self.studied.items() if source not in withdrawn for hour in hours}
        return sum(day.year == on.year and day <= on for day, _hour in hours)

    def calculate_required_hours(self, on: date, posts: list[Span]) -> Fraction:
        """Add up the share of each day of the year; the days to come count like the day itself."""
        year = [min(day, on) for day in list_days(date(on.year, 1, 1), date(on.year, 12, 31))]
        expected = [day for day in year if self.is_expected(day)] if self.is_expected(on) else []
        total = sum(TEAM_HOURS if any(day in post for post in posts) else MEMBER_HOURS for day in expected)
        return Fraction(floor(Fraction(2 * total, len(year))), 2)

    def find_dues(self, month: date) -> Decimal:
        """Return the dues of a month that began as a member, or is that of the admission."""
        since = max((since for since in self.dues if since <= month), default=None)
        is_admitted = month == self.joined_on.replace(day=1) == self.stays[0].first.replace(day=1)
        is_relieved = any(month in months for months in self.reliefs.values())
        is_due = since and (self.find_branch(month) or is_admitted) and not is_relieved
        return self.dues[since] if is_due else Decimal(0)

    def calculate_balance(self, first: date, on: date) -> Decimal:
        """Subtract the dues of the months from one day to another from all payments."""
        months = (day for day in list_days(first, on) if day.day == 1)
        return sum(self.payments.values(), Decimal(0)) - sum(map(self.find_dues, months))


def list_hours(day: date, starts: int, ends: int) -> Hours:
    return frozenset((day, hour) for hour in range(starts, ends))


def calculate_dues(income: int) -> Decimal:
    """Calculate a month's dues on a wage."""
    rate = next(Decimal(rate) for limit, rate in RATES if income <= limit)
    return (income * rate).quantize(Decimal("0.01"), ROUND_HALF_UP)


def list_days(first: date, last: date) -> Iterator[date]:
    """Yield the days from one to another."""
    return (first + timedelta(days=number) for number in range((last - first).days + 1))


@dataclass
class Matter:
    """A matter of a village, with the amount on which its representatives voted and the corrections since then."""

    pk: UUID
    amount: int
    voted: int | None = None
    corrections: list[tuple[int, int, str]] = field(default_factory=list)  # from, to, and why
    is_published: bool = False

    @property
    def path(self) -> str:
        return f"registers/entries/{self.pk}"
