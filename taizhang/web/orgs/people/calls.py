"""Whom a secretary may ring without giving a reason: the members of the own branch, and nobody below or beside it."""

from datetime import date
from typing import NamedTuple
from uuid import UUID

from taizhang.core.cache import cached
from taizhang.core.statements import prepare_all
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Role
from taizhang.domain.orgs.models import Membership
from taizhang.domain.orgs.models.placement import DatedQuerySet
from taizhang.domain.orgs.queries import NAME_COLUMNS, distinguish_names
from taizhang.web.ui.pages import PageRequest


class Contact(NamedTuple):
    """A member who has a number; the number itself is opened only by a call."""

    person_id: UUID
    name: str


def find_own_branches(request: PageRequest) -> set[UUID]:
    """Find the organisations whose secretary the user is today; no query."""
    grants = policy.held(request.account, request.today)
    return {
        grant.organization_id for grant in grants if grant.role is Role.SECRETARY and grant.part.covers(grant.part.path)
    }


def may_call(request: PageRequest, organization_id: UUID) -> bool:
    """Check whether a page offers to ring the members of an organisation; that of a past day does not."""
    return request.on == request.today and organization_id in find_own_branches(request)


def list_contacts(request: PageRequest, organization_id: UUID) -> list[Contact]:
    """List the other members of an organisation who can be rung; none unless the user is its secretary."""
    if not may_call(request, organization_id):
        return []
    contacts = _load_contacts(organization_id, request.today)
    return [contact for contact in contacts if contact.person_id != request.account.person_id]


@cached("orgs_membership", "orgs_person")
def _load_contacts(organization_id: UUID, on: date) -> list[Contact]:
    members = prepare_all(Membership).then(DatedQuerySet.on, on).filter(organization=organization_id)
    rows = members.order_by("person__sort_key", "person_id").values(*NAME_COLUMNS, "person__phone_masked").fetch_dicts()
    names = distinguish_names(rows)
    return [Contact(row["person_id"], names[row["person_id"]]) for row in rows if row["person__phone_masked"]]
