"""Find members and entries of dues under the reader's rights."""

from datetime import date
from typing import TypeVar
from uuid import UUID

from django.db.models import Q, QuerySet

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.kernel.errors import N_, Refused
from taizhang.modules.dues.members import Member, find_with_predecessors, load_member, load_members
from taizhang.modules.dues.models import Assessment, Relief, Remittance, Withdrawable
from taizhang.web.orgs.context import has_permission_over, may_act_on
from taizhang.web.ui.pages import PageRequest, within
from taizhang.web.ui.shortcuts import first_or_refuse

VIEW = Permission.DUES_VIEW
COLLECT = Permission.DUES_COLLECT
REMIT = Permission.DUES_REMIT
APPROVE = Permission.DUES_APPROVE
Row = TypeVar("Row", bound=Withdrawable)


def may(request: PageRequest, permission: Permission, place: Placement) -> bool:
    """Check whether the reader holds a permission over a place; one that has ended can only be read."""
    return (has_permission_over if permission == VIEW else may_act_on)(request, permission, place)


def find_member(request: PageRequest, key: UUID) -> Member:
    """Find a member of a branch whose dues the reader collects; else 404. Offices above read sums only.

    As of an earlier day, the member must have belonged to the same branch.
    """
    if not within(request, Membership.objects.on(request.today).filter(person=key), COLLECT).exists():
        raise refuse_unknown()
    member = load_member(key, request.on)
    if member.find_organization(request.on) != member.find_organization(request.today):
        raise refuse_unknown()
    return member


def find_creditor(request: PageRequest, place: Placement, key: UUID) -> Member:
    """Find a person whose present or last branch is a place, or was merged into it; else 404."""
    members = load_members([key], request.today)
    branches = find_with_predecessors(place.organization_id, request.today)
    if not members or members[0].find_last_organization(request.today) not in branches:
        raise refuse_unknown()
    return members[0]


def find_entry(request: PageRequest, rows: QuerySet[Row], key: UUID, permission: Permission) -> Row:
    """Find a row of an organisation over which the reader holds a permission; else 404."""
    return first_or_refuse(within(request, rows.filter(pk=key), permission), refuse_unknown())


def find_assessment(request: PageRequest, key: UUID) -> Assessment:
    """Find an assessment that the reader typed for themselves, or that their branch made; else 404."""
    reader = request.account.person_id
    own: Assessment | None = Assessment.objects.filter(pk=key, person=reader, recorded_by_id=reader).first()
    return own or find_entry(request, Assessment.objects.all(), key, COLLECT)


def find_relief(request: PageRequest, key: UUID) -> Relief:
    """Find relief that the reader may decide on: a committee can undo its decision after the branch has moved."""
    reach = policy.reached(request.account, APPROVE, on=request.today)
    reliefs = Relief.objects.filter(Q(organization__in=reach) | Q(office__in=reach), pk=key)
    return first_or_refuse(reliefs, refuse_unknown())


def find_incoming(request: PageRequest, key: UUID) -> Remittance:
    """Find a remittance to an organisation within reach; else 404."""
    reach = policy.reached(request.account, REMIT, on=request.today)
    return first_or_refuse(Remittance.objects.filter(pk=key, receiver__in=reach), refuse_unknown())


def find_last_day(request: PageRequest, year: int) -> date:
    """Return the day as of which a year is shown."""
    return min(date(year, 12, 31), max(request.on, date(year, 1, 1)))


def refuse_unknown() -> Refused:
    """Build the refusal of what does not exist, or is not the reader's to see."""
    return Refused(
        N_("You do not have access to such an entry of dues."), N_("Look for it in the list."), code="dues.unknown"
    )
