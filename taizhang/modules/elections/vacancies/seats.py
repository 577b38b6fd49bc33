"""Find how many seats of a committee are vacant.

An organisation stores no size for its committee. The size is that of the term's last confirmed election, or else the
most people who served together during the term. A branch without a committee has one or two seats, for its secretary
and deputy.
"""

from collections.abc import Sequence
from dataclasses import dataclass, fields
from datetime import date, timedelta
from typing import Any
from uuid import UUID

from django.db.models import F, OuterRef, QuerySet, Subquery, Value
from django.db.models.functions import Coalesce

from taizhang.domain.orgs.kind_rules import COMMITTEE_POSTS
from taizhang.domain.orgs.kinds import Kind, PostKind
from taizhang.domain.orgs.models import Post
from taizhang.modules.elections.models import Election

# The appointments and endings of one handover are entered within this time of each other, in either order.
HANDOVER = timedelta(days=30)
USUAL_TERM = timedelta(days=3 * 365)  # How far back a term is taken to reach if the last election is not known.
# The leaders of these are appointed, or elected by a congress of delegates.
WITHOUT_MEETING = (Kind.DISTRICT, Kind.STREET, Kind.TEMPORARY_BRANCH)


@dataclass(frozen=True, slots=True)
class Tenure:
    """A present or past committee post, with what is known about the current term of its organisation."""

    person_id: UUID
    kind: PostKind
    starts_on: date
    ends_on: date | None
    elected_on: date | None
    confirmed_on: date | None  # That of the term's last confirmed election or by-election, like the next.
    confirmed_size: int | None


@dataclass(frozen=True, slots=True)
class Seats:
    """The size of a committee, its number of members, and the last post of each who left, the latest first."""

    size: int = 0
    filled: int = 0
    vacated: Sequence[Tenure] = ()

    @property
    def vacant(self) -> int:
        """The number of members that the committee lacks (缺额)."""
        return max(self.size - self.filled, 0)


def select_tenures(organization_id: UUID | OuterRef) -> QuerySet[Any, Any]:
    """Select an organisation's committee posts, annotated with the fields of `Tenure`."""
    return select_all_tenures().filter(organization=organization_id)


def select_all_tenures() -> QuerySet[Any, Any]:
    """Select the committee posts of all organisations, annotated with the fields of `Tenure`."""
    term_starts_on = Coalesce(OuterRef("organization__elected_on"), Value(date.min))
    last = Election.objects.confirmed().filter(organization=OuterRef("organization"), held_on__gte=term_starts_on)[:1]
    return Post.objects.filter(kind__in=COMMITTEE_POSTS).annotate(
        elected_on=F("organization__elected_on"),
        confirmed_on=Subquery(last.values("confirmed_on")),
        confirmed_size=Subquery(last.values("committee_size")),
    )


def load_seats(organization_id: UUID, on: date) -> Seats:
    """Load the seats of an organisation's committee on the day `on`."""
    rows = select_tenures(organization_id).values_list(*(column.name for column in fields(Tenure)))
    return count_seats([Tenure(person_id, PostKind(kind), *others) for person_id, kind, *others in rows], on)


def count_seats(tenures: Sequence[Tenure], on: date) -> Seats:
    """Count the seats of a committee on the day `on`. A post that begins later already fills its seat."""
    if not tenures:
        return Seats()
    members = {tenure.person_id for tenure in tenures if (tenure.ends_on or date.max) >= on}
    since = _find_first_day(tenures[0], on)
    ended = [(tenure.ends_on, tenure) for tenure in tenures if tenure.ends_on and since <= tenure.ends_on < on]
    sizes = [tenures[0].confirmed_size or 0, len(members), *(_count_settled(tenures, day) for day, _tenure in ended)]
    vacated: dict[UUID, Tenure] = {}
    for _day, tenure in sorted(ended, key=lambda row: (row[0], -COMMITTEE_POSTS.index(row[1].kind)), reverse=True):
        if tenure.person_id not in members:
            vacated.setdefault(tenure.person_id, tenure)
    return Seats(max(sizes), len(members), tuple(vacated.values()))


def _find_first_day(tenure: Tenure, on: date) -> date:
    """Return the first day on which the end of a post leaves a vacancy, instead of being part of an election."""
    if tenure.confirmed_on:
        return tenure.confirmed_on
    return tenure.elected_on + HANDOVER if tenure.elected_on else on - USUAL_TERM


def _count_settled(tenures: Sequence[Tenure], day: date) -> int:
    """Count a committee's members on the day on which one of them left, without those who had only just joined.

    Such a newcomer is the successor, or was appointed by mistake, and so has no seat of their own.
    """
    serving = {tenure.person_id for tenure in tenures if tenure.starts_on <= day <= (tenure.ends_on or date.max)}
    joined = [min(tenure.starts_on for tenure in tenures if tenure.person_id == key) for key in serving]
    settled_by = max(day - HANDOVER, min(joined))
    return sum(first_day <= settled_by for first_day in joined)
