"""Decide whether an organisation has a committee, and find those whose committee is still to be entered."""

from collections.abc import Callable, Collection
from datetime import date
from uuid import UUID

from django.db.models import Count, Exists, Min, OuterRef, Q, QuerySet

from taizhang.core.app_hooks import RECEIVERS, Registry
from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.kind_rules import BRANCHES, COMMITTEE_POSTS
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Placement, Post
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.orgs.models.placement import on_day
from taizhang.kernel.voting.elections import SMALLEST_COMMITTEE

COMMITTEE_FROM = 7  # A branch with this many formal members sets up a committee (支部工作条例, article 20).
PROPOSE = "posts.propose"
COMPLETE = "posts.complete"
# Filters for the organisations whose committee continues although it may have lost members.
VACANCIES: Registry[str, Callable[[date | OuterRef], Q]] = Registry(RECEIVERS)


def has_committee(day: date | OuterRef) -> Q:
    """Match the rows whose `organization` has a committee on `day`, which may refer to a column of these rows.

    A committee has at least three seats. It remains a committee while some of them are vacant.
    """
    return Q(_has_three_members(day), *(continues(day) for continues in VACANCIES.values()), _connector=Q.OR)


def find_branches_without_committee(on: date) -> QuerySet[Placement]:
    """Find the branches that are large enough to need a committee, but have none on record."""
    formal = Membership.objects.on(on).filter(standing=Standing.FORMAL)
    large = formal.order_by().values("organization").annotate(people=Count("id")).filter(people__gte=COMMITTEE_FROM)
    branches = Placement.objects.on(on).filter(kind__in=(Kind.BRANCH, Kind.JOINT_BRANCH))
    return branches.filter(~has_committee(on), organization__in=large.values("organization"))


def find_committees_without_roll(on: date) -> QuerySet[Placement]:
    """Find the organisations above the branches that have too few committee members to hold a meeting.

    A vacancy that a by-election can fill is shown elsewhere.
    """
    awaits_by_election = has_committee(on) & ~Q(kind__in=(Kind.DISTRICT, Kind.STREET))
    return Placement.objects.on(on).filter(~_has_three_members(on), ~awaits_by_election).exclude(kind__in=BRANCHES)


def find_open_proposals() -> QuerySet[AuditEntry]:
    """Return the audit entries of committees that secretaries proposed and no office has entered yet."""
    answers = AuditEntry.objects.filter(verb=COMPLETE, subject_id=OuterRef("subject_id"), number__gt=OuterRef("number"))
    return AuditEntry.objects.filter(~Exists(answers), verb=PROPOSE)


def find_branches_with_proposal(on: date) -> QuerySet[Placement]:
    """Find the branches whose secretary has proposed committee members that are still to be entered."""
    proposals = find_open_proposals().filter(subject_id=OuterRef("organization"))
    return Placement.objects.on(on).filter(~_has_three_members(on), Exists(proposals))


def find_first_days(organization_ids: Collection[UUID]) -> dict[UUID, date]:
    """Map each organisation's ID to the day on which it first appears in the tree.

    No post in the organisation can begin before that day.
    """
    places = Placement.objects.filter(organization__in=organization_ids).order_by().values("organization")
    return dict(places.annotate(first=Min("starts_on")).values_list("organization", "first"))


def _has_three_members(day: date | OuterRef) -> Q:
    posts = Post.objects.filter(on_day(day), organization=OuterRef("organization"), kind__in=COMMITTEE_POSTS)
    counted = posts.order_by().values("organization").annotate(people=Count("person", distinct=True))
    return Q(Exists(counted.filter(people__gte=SMALLEST_COMMITTEE)))
