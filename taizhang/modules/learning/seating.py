"""Who holds which places of a course."""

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
    """The places of a share, or those that are not shared out; with the invitations that draw on them, in turn."""

    places: int
    path: str = ""
    name: str = ""
    organization_id: UUID | None = None
    invitations: list[Any] = field(default_factory=list)  # placed, and with `is_member`

    @property
    def taken(self) -> int:
        """The number of accepted invitations."""
        return sum(invitation.answer == Answer.ACCEPTED for invitation in self.invitations)

    @property
    def free(self) -> int:
        """The places that are left."""
        return self.places - self.taken

    @property
    def waiting(self) -> list[PlacedInvitation]:
        """The waiting list, without those who have left or died."""
        return [row for row in self.invitations if row.answer == Answer.WAITING and row.is_member]


@dataclass(frozen=True, slots=True)
class Seating:
    """The pools of a course; the last holds the places that are not shared out."""

    pools: list[Pool]

    @classmethod
    def load(cls, course: Course, on: date) -> "Seating":
        """Load the shares and invitations of a course."""
        return cls.load_many([course], on)[course.pk]

    @classmethod
    def load_many(cls, courses: Sequence[Course], on: date) -> dict[UUID, "Seating"]:
        """Load those of several in two queries. A branch stays where it stood when its member was invited."""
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
        """Find the nearest share above an invitation's branch, else the rest."""
        return self.find_pool_at(invitation.org_path or "", invitation.organization_id)

    def find_pool_at(self, path: str, organization_id: UUID) -> Pool:
        """Find the pool that the members of an organisation draw on."""
        own = (pool for pool in self.pools if pool.organization_id == organization_id)
        above = (pool for pool in self.pools if path.startswith(pool.path))
        return next(own, None) or max(above, key=lambda pool: len(pool.path))


def has_lapsed(on: date) -> Q:
    """Build the condition that an invitation is to a coming course, and its person is no longer a member."""
    sessions = Session.objects.filter(course=OuterRef("course"), held_on__gte=on)
    return Q(Exists(sessions), ~Exists(Membership.objects.on(on).filter(person=OuterRef("person"))))
