"""The allocation of a course's places to the organisations' shares and to invited members."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Exists, F, OuterRef, Q

from taizhang.domain.orgs.models import Membership
from taizhang.modules.learning.models import Answer, Course, Invitation, PlacedInvitation, Session, Share


@dataclass(slots=True)
class Pool:
    """A set of course places: one organisation's share, or the places that are not shared out.

    `invitations` are those that draw on these places, in the order of their answers.
    """

    places: int
    path: str = ""
    name: str = ""
    organization_id: UUID | None = None
    # Each is annotated with its branch's placement and with `is_member`.
    invitations: list[Any] = field(default_factory=list)

    @property
    def taken(self) -> int:
        """The number of accepted invitations."""
        return sum(invitation.answer == Answer.ACCEPTED for invitation in self.invitations)

    @property
    def free(self) -> int:
        """The number of places that are still free. It is negative if the pool is overbooked."""
        return self.places - self.taken

    @property
    def waiting(self) -> list[PlacedInvitation]:
        """The invitations on the waiting list, except those of people who are no longer members."""
        return [row for row in self.invitations if row.answer == Answer.WAITING and row.is_member]


@dataclass(frozen=True, slots=True)
class Seating:
    """All places of a course, divided into pools. The last pool has the places that are not shared out."""

    pools: list[Pool]

    @classmethod
    def load(cls, course: Course, on: date) -> Seating:
        """Load a course's quotas of places and its invitations."""
        return cls.load_many([course], on)[course.pk]

    @classmethod
    def load_many(cls, courses: Sequence[Course], on: date) -> dict[UUID, Seating]:
        """Load the `Seating` (the allocation of places) of several courses in two queries, keyed by course ID.

        An invitation counts against the quota that covered its branch on the day of the invitation.
        """
        seatings = {course.pk: cls([Pool(course.places)]) for course in courses}
        shares = Share.objects.filter(course__in=courses).placed(on).filter(org_path__isnull=False)
        for share in shares.order_by("org_path"):
            pools = seatings[share.course_id].pools
            pools[-1].places -= share.places
            pools.insert(-1, Pool(share.places, share.org_path, share.org_name, share.organization_id))
        invitations = Invitation.objects.filter(course__in=courses).placed(F("invited_on")).select_related("person")
        is_member = Exists(Membership.objects.on(on).filter(person=OuterRef("person")))
        for invitation in invitations.annotate(is_member=is_member).order_by("turn", "pk"):
            seatings[invitation.course_id].find_pool(invitation).invitations.append(invitation)
        return seatings

    @property
    def invitations(self) -> list[PlacedInvitation]:
        """The invitations of all pools."""
        return [invitation for pool in self.pools for invitation in pool.invitations]

    def find_pool(self, invitation: PlacedInvitation) -> Pool:
        """Return the pool of course places that `invitation` counts against.

        This is the quota of its branch or of the nearest organisation above, or else the unreserved places.
        """
        return self.find_pool_at(invitation.org_path or "", invitation.organization_id)

    def find_pool_at(self, path: str, organization_id: UUID) -> Pool:
        """Return the pool of course places available to an organisation's members.

        This is the organisation's own quota, or that of the nearest organisation above, or else the unreserved places.
        """
        own_pools = (pool for pool in self.pools if pool.organization_id == organization_id)
        pools_above = (pool for pool in self.pools if path.startswith(pool.path))
        return next(own_pools, None) or max(pools_above, key=lambda pool: len(pool.path))


def has_lapsed(on: date) -> Q:
    """Build the filter for invitations to an upcoming course whose invitee is no longer a member."""
    sessions = Session.objects.filter(course=OuterRef("course"), held_on__gte=on)
    return Q(Exists(sessions), ~Exists(Membership.objects.on(on).filter(person=OuterRef("person"))))
