"""Find the vacancies of all the organisations in an area with one query."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, fields
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Count, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Coalesce

from taizhang.domain.orgs.kind_rules import COMMITTEE_POSTS
from taizhang.domain.orgs.models import Placement, Post
from taizhang.modules.elections.models import Election
from taizhang.modules.elections.vacancies.seats import WITHOUT_MEETING, Tenure, count_seats, select_all_tenures


@dataclass(frozen=True, slots=True)
class AreaTenure(Tenure):
    """A committee post of one of several organisations."""

    organization_id: UUID


def select_area_tenures(places: QuerySet[Placement], on: date) -> QuerySet[Any, Any]:
    """Select the committee posts of those `places` that may have a vacancy on the day `on`.

    In these, a post has ended during the term, or fewer members serve than an election provided for.
    """
    tenures = select_all_tenures()
    since = Coalesce("confirmed_on", "elected_on", Value(date.min))
    ended = tenures.filter(ends_on__lt=on, ends_on__gte=since)
    posts = Post.objects.filter(organization=OuterRef("organization"), kind__in=COMMITTEE_POSTS).exclude(ends_on__lt=on)
    filled = posts.order_by().values("organization").annotate(people=Count("person", distinct=True)).values("people")
    short = Election.objects.confirmed().filter(committee_size__gt=Coalesce(Subquery(filled), 0))
    suspected = Q(organization__in=ended.values("organization")) | Q(organization__in=short.values("organization"))
    electing = places.exclude(kind__in=WITHOUT_MEETING).filter(suspected)
    return tenures.filter(organization__in=electing.values("organization"))


def count_vacancies(tenures: Iterable[AreaTenure], on: date) -> dict[UUID, int]:
    """Count the vacant seats of each organisation that has any, keyed by its ID."""
    committees: defaultdict[UUID, list[Tenure]] = defaultdict(list)
    for tenure in tenures:
        committees[tenure.organization_id].append(tenure)
    return {key: vacant for key, posts in committees.items() if (vacant := count_seats(posts, on).vacant)}


def load_vacancies(places: QuerySet[Placement], on: date, today: date) -> dict[UUID, int]:
    """Load the vacant seats of `places`. Another day than `today` has none, because only the current size is known."""
    if on != today:
        return {}
    rows = select_area_tenures(places, on).values(*(column.name for column in fields(AreaTenure)))
    return count_vacancies((AreaTenure(**row) for row in rows), on)
