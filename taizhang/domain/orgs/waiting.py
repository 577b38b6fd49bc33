"""Find the office that answers a request after a change of the tree, and pass the request on to it."""

from collections.abc import Iterable
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import QuerySet

from taizhang.core.actions import Note, note
from taizhang.core.actor import Actor
from taizhang.core.models import BaseModel
from taizhang.domain.orgs.models import Organization, Placement
from taizhang.domain.orgs.names import REVIEWING, find_last_places, reviewers_of
from taizhang.domain.orgs.past_places import ended_before
from taizhang.kernel import trees


def find_ended(on: date) -> QuerySet[Placement, Any]:
    """Find the identifiers of the organisations that were merged or closed by a day, as a subquery."""
    return Placement.objects.filter(ended_before(on)).values("organization")


def find_current_offices(organization_ids: Iterable[UUID], on: date) -> dict[UUID, UUID]:
    """Find the office above each organisation; for one that has ended, the nearest remaining above its last place."""
    keys = set(organization_ids)
    offices = reviewers_of(keys, on) if keys else {}
    if ended := keys - offices.keys():
        remaining = dict(Placement.objects.on(on).filter(kind__in=REVIEWING).values_list("path", "organization"))
        for key, place in find_last_places(ended, on).items():
            if above := [remaining[path] for path in trees.above(place.path) if path in remaining]:
                offices[key] = above[-1]
    return offices


def readdress(request: BaseModel, field: str, office_id: UUID, by: Actor, subject: BaseModel | None = None) -> None:
    """Address a request to another office; part of an action. The audit entry names `subject`, or else the request."""
    office = Organization.objects.get(pk=office_id)
    setattr(request, field, office)
    request.save(update_fields=[field])
    note(Note("reviews.readdress", subject or request, by, details={"to": office.code, "on": by.on}))
