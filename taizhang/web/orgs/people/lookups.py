"""Look-ups of people in scope, judged by where they belong or last belonged."""

from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Case, OuterRef, QuerySet, Subquery, When

from taizhang.domain.access import policy
from taizhang.domain.access.past_scopes import covered, covered_condition
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.consequences import list_cancelled_places
from taizhang.domain.orgs.models import Membership, Person, Placement
from taizhang.kernel.errors import N_, Refused
from taizhang.web.ui.pages import PageRequest


def find_person(request: PageRequest, key: UUID, permission: Permission | None = None) -> Person:
    """Find a person in the user's scope, or the user; anyone else gives 404."""
    required_permission = permission or request.permission or Permission.PEOPLE_VIEW
    people: QuerySet[Person] = Person.objects.filter(pk=key)
    if not (required_permission is Permission.PEOPLE_VIEW and policy.is_self(request.account, key)):
        people = annotate_reach(request, people, "pk", required_permission).filter(is_reached=True)
    person: Person | None = people.first()
    if person is None:
        raise Refused(
            N_("There is no such person, or you do not have access to them."),
            N_("Find the name in the list of people."),
            code="people.unknown",
        )
    return person


def require_reach_of_ending(request: PageRequest, person: Person, on: date, ended: Membership | None = None) -> None:
    """Refuse to enter, correct or undo an ending if that changes a membership beyond the user's scope.

    `on` is the day that is entered, and `ended` the membership whose ending is corrected or undone.
    """
    memberships = Membership.objects.filter(person=person, starts_on__lte=request.today)
    places = {row.organization_id for row in memberships if (on - (row.ends_on or on)).days <= 1}
    if ended is not None:
        places |= {ended.organization_id, *list_cancelled_places(ended, request.today)}
    if not all(policy.may(request.account, Permission.PEOPLE_EDIT, place, on=request.today) for place in places):
        raise Refused(
            N_("This would also change the membership of {name} in an organisation that you do not manage."),
            N_("Ask the office above to do this."),
            code="people.ending-scope",
            name=person.name,
        )


def permissions_over(request: PageRequest, key: UUID, *permissions: Permission) -> list[bool]:
    """Check which of some permissions the user holds where a person belongs; one query for any number of them."""
    path = _path(request, key)
    scopes = [policy.scope(request.account, permission, on=request.today) for permission in permissions]
    return [path is not None and covered(scope, path) for scope in scopes]


def _path(request: PageRequest, key: UUID) -> str | None:
    """Return the path of the organisation to which a person belongs or last belonged; if closed, its last path."""
    paths = _find_last_path(key, request.today)
    return paths[0] if paths else None


def _find_last_path(key: UUID | OuterRef, today: date) -> QuerySet[Any]:
    """Find the path by which a person is within reach or not, as a subquery."""
    rows = Membership.objects.filter(person_id=key, starts_on__lte=today).order_by("-starts_on")
    return annotate_last_place(rows, today).values_list("last_path", flat=True)[:1]


def annotate_last_place(memberships: QuerySet[Any], today: date) -> QuerySet[Any]:
    """Annotate `last_path` and `last_name` of each organisation: those of today, or those at its closure."""
    placements = Placement.objects.filter(organization=OuterRef("organization"), starts_on__lte=today)
    last = placements.order_by("-starts_on")[:1]
    placed: QuerySet[Any] = memberships.annotate(
        last_path=Subquery(last.values("path")), last_name=Subquery(last.values("name"))
    )
    return placed


def annotate_reach(request: PageRequest, rows: QuerySet[Any], person: str, permission: Permission) -> QuerySet[Any]:
    """Annotate `is_reached`: whether the person in a column is within the user's reach today."""
    is_covered = covered_condition(policy.scope(request.account, permission, on=request.today), "path_today")
    placed = rows.alias(path_today=Subquery(_find_last_path(OuterRef(person), request.today)))
    annotated: QuerySet[Any] = placed.annotate(is_reached=Case(When(is_covered, then=True), default=False))
    return annotated
