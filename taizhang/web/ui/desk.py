"""Desks: the posts from which a person can view the home page."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from urllib.parse import quote
from uuid import UUID

from django.db.models import Q, QuerySet
from django_stubs_ext import StrPromise

from taizhang.core.cache import cached
from taizhang.core.statements import prepare
from taizhang.domain.access import policy
from taizhang.domain.access.policy import Held
from taizhang.domain.access.rights import ADMINISTRATORS, ROLES
from taizhang.domain.access.roles import Permission, Reach, Role
from taizhang.domain.orgs.kind_rules import KIND_RULES
from taizhang.domain.orgs.kinds import TREE_TABLES, Kind
from taizhang.domain.orgs.models import Placement
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused
from taizhang.web.ui.pages import PageRequest

REMEMBERED = "organization"  # the key of the session


class View(StrEnum):
    """What a home page shows."""

    OWN = "own"  # the duties of one organisation
    BELOW = "below"  # what is below an office or a committee
    DISTRICT = "district"  # the whole district
    ADMINISTRATOR = "administrator"  # links, no business data


@dataclass(frozen=True, slots=True)
class Desk:
    """A post for which the home page is shown: its organisation as of the day, the path to it, and its view.

    `trail` names those above, from the top, each with its address, or "" if the person may not see it.
    """

    held: Held
    place: Placement
    trail: tuple[tuple[str, str], ...]
    roles: tuple[Role, ...]

    @property
    def view(self) -> View:
        """What the home page of this post shows."""
        if ADMINISTRATORS & set(self.roles):
            return View.ADMINISTRATOR
        kind = Kind(self.place.kind)
        if self.held.part.reach is Reach.OWN or KIND_RULES[kind].members:
            return View.OWN
        return View.DISTRICT if kind is Kind.DISTRICT else View.BELOW

    @property
    def role(self) -> StrPromise:
        """The label of the post."""
        return ROLES[self.roles[0]].name

    @property
    def code(self) -> str:
        """The code of its organisation."""
        return self.place.organization.code

    @property
    def keeps_organizations(self) -> bool:
        """Whether one of the posts at this desk appoints people in its organisation."""
        return self.may(Permission.ORGS_EDIT) and self.held.part.reach is not Reach.BELOW

    def may(self, permission: Permission) -> bool:
        """Return whether one of the posts at this desk includes a permission."""
        return any(permission in ROLES[role].permissions for role in self.roles)


def desks(request: PageRequest) -> list[Desk]:
    """Return the desks of a person as of the day, one for each organisation, with one query for their places."""
    grants = policy.held(request.account, request.today)
    if not grants:
        return []
    places = _places(grants, request.on)
    by_path = {place.path: place for place in places}
    by_organization = {place.organization_id: place for place in places}
    reach = policy.scope(request.account, Permission.ORGS_VIEW, on=request.today)
    steps = {path: _step(place, reach.covers(path)) for path, place in by_path.items()}
    return [
        _build_desk(parts, by_organization[key], steps) for key, parts in _grouped(grants) if key in by_organization
    ]


def chosen(request: PageRequest, found: list[Desk]) -> Desk | None:
    """Return the desk that ?organization= names, else the last one chosen, else the first; refuse an unknown code."""
    code = request.GET.get("organization", "")
    if code:
        desk = next((each for each in found if each.code == code), None)
        if desk is None:
            raise _unknown(code)
        if request.session.get(REMEMBERED) != code:
            request.session[REMEMBERED] = code
        return desk
    remembered = request.session.get(REMEMBERED)
    return next((each for each in found if each.code == remembered), found[0] if found else None)


def may_record(request: PageRequest, desk: Desk) -> bool:
    """Check whether the reader keeps the records of the desk; another day's page offers no act."""
    return desk.may(Permission.RECORDS_WRITE) and request.on == request.today


def _grouped(grants: Iterable[Held]) -> list[tuple[UUID, list[Held]]]:
    groups: dict[UUID, list[Held]] = {}
    for grant in grants:
        groups.setdefault(grant.organization_id, []).append(grant)
    return list(groups.items())


def _step(place: Placement, reached: bool) -> tuple[str, str]:
    return place.short_name, f"/organizations/{quote(place.organization.code)}/" if reached else ""


def _build_desk(parts: list[Held], place: Placement, steps: dict[str, tuple[str, str]]) -> Desk:
    """Build one desk for all posts in an organisation; the one that reaches furthest decides what it shows."""
    widest = next((part for part in parts if part.part.reach is not Reach.OWN), parts[0])
    trail = tuple(steps[path] for path in trees.above(place.path) if path in steps)
    return Desk(widest, place, trail, tuple(dict.fromkeys([widest.role, *(part.role for part in parts)])))


@cached(*TREE_TABLES)
def _places(grants: tuple[Held, ...], on: date) -> list[Placement]:
    """Find the places of the organisations on the day, and of those above them today."""
    ids = tuple(grant.organization_id for grant in grants)
    above = tuple(path for grant in grants for path in trees.above(grant.part.path))
    return prepare(_select_places, ids, above, on).select_related("organization").fetch()


def _select_places(ids: tuple[UUID, ...], paths: tuple[str, ...], on: date) -> QuerySet[Placement]:
    return Placement.objects.on(on).filter(Q(organization_id__in=ids) | Q(path__in=paths)).order_by("path")


def _unknown(code: str) -> Refused:
    return Refused(
        N_("You do not hold a post in the organisation “{organization}”."),
        N_("Choose one of your own organisations."),
        code="home.unknown",
        organization=code,
    )
