"""Offer the first assessment of dues on a member's page."""

from collections.abc import Iterator
from dataclasses import dataclass
from uuid import UUID

from django.db.models import Exists, OuterRef
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.modules.dues.additions import ICON
from taizhang.modules.dues.lookups import COLLECT
from taizhang.modules.dues.models import Assessment
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.ui.pages import PageRequest, within


@dataclass(frozen=True, slots=True)
class Unassessed:
    """A member whose dues were never assessed."""

    person_id: UUID


def add_to_member(request: PageRequest, membership: Membership) -> Iterator[Addition]:
    """Add the offer for users who collect the member's dues; a temporary branch collects none."""
    if request.on != request.today or not policy.may(request.account, COLLECT, on=request.today):
        return
    places = Placement.objects.on(request.today).filter(organization=OuterRef("organization"))
    rows = Membership.objects.filter(
        ~Exists(Assessment.objects.standing().filter(person=OuterRef("person"))),
        ~Exists(places.filter(kind=Kind.TEMPORARY_BRANCH)),
        pk=membership.pk,
    )
    yield Lookup(within(request, rows, COLLECT), Unassessed, _describe)


def _describe(members: list[Unassessed]) -> Iterator[ToDo]:
    for member in members:
        what = gettext("This member's dues are not assessed yet")
        note = gettext("Payments can be entered once the monthly amount is fixed.")
        yield ToDo(what, note, reverse("dues:member", args=[member.person_id]), ICON, gettext("Assess the dues"))
