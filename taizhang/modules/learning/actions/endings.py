"""Actions that update course places after members leave or move, and that advance waiting lists."""

from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Exists, OuterRef, QuerySet

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.orgs.models import Membership, Person, Placement
from taizhang.domain.orgs.waiting import People, is_of
from taizhang.kernel import trees
from taizhang.modules.learning.actions.courses import HELD, fill_places, lock_course
from taizhang.modules.learning.actions.invitations import answer_invitation
from taizhang.modules.learning.models import Answer, Course, Invitation, Session
from taizhang.modules.learning.seating import Seating


@action
def release_places(*, person: Person, by: Actor) -> None:
    """Decline a former member's invitations to upcoming courses, and give the freed places to the waiting lists."""
    if Membership.objects.on(by.on).filter(person=person).exists():
        return
    invitations = Invitation.objects.filter(person=person, course__in=find_coming_courses(by.on))
    for invitation in invitations.exclude(answer=Answer.DECLINED).select_related("course").order_by("course"):
        answer_invitation(invitation=invitation, answer=Answer.DECLINED, by=by)


@action
def pass_on_invitations(*, people: People, by: Actor) -> None:
    """Move the invitations to coming courses of members who changed branch to their new branches.

    An invitation is declined if the new branch is not below the office that offers the course.
    """
    memberships = Membership.objects.on(by.on)
    present = memberships.filter(person=OuterRef("person"))
    has_moved = Exists(present.exclude(organization=OuterRef("organization")))
    invitations = Invitation.objects.filter(is_of(people), has_moved, course__in=find_coming_courses(by.on))
    for invitation in invitations.exclude(answer=Answer.DECLINED).select_related("course").order_by("course", "turn"):
        places = Placement.objects.on(by.on)
        branch = places.get(organization=memberships.get(person=invitation.person_id).organization_id)
        office = places.filter(organization=invitation.course.organization_id).first()
        if office is None or trees.under(branch.path, office.path):
            _move_invitation(invitation, branch, by)
        else:
            answer_invitation(invitation=invitation, answer=Answer.DECLINED, by=by)


def _move_invitation(invitation: Invitation, branch: Placement, by: Actor) -> None:
    """Reassign a course invitation to `branch`, so that it counts against the places available to that branch.

    An accepted invitation is left unchanged if that branch has no free place.
    """
    course = lock_course(invitation.course)
    pool = Seating.load(course, by.on).find_pool_at(branch.path, branch.organization_id)
    invitations = Invitation.objects.filter(pk=invitation.pk)
    if pool.free <= 0 and invitation not in pool.invitations:
        invitations = invitations.exclude(answer=Answer.ACCEPTED)
    if invitations.update(organization=branch.organization_id, invited_on=by.on):
        # This follows from the member's move.
        note(Note("courses.move", course, by, subjects=[invitation.person_id], rests_on=()))
        fill_places(course, Seating.load(course, by.on), by)


@action
def advance_waiting_lists(*, by: Actor) -> None:
    """Give the free places of all coming courses to the members on their waiting lists."""
    waiting = Invitation.objects.filter(answer=Answer.WAITING, course__in=find_coming_courses(by.on))
    for course in Course.objects.filter(pk__in=waiting.values("course")).order_by("pk"):
        if any(pool.waiting and pool.free > 0 for pool in Seating.load(course, by.on).pools):
            locked = lock_course(course)
            fill_places(locked, Seating.load(locked, by.on), by)


@action
def requeue_restored(*, person_id: UUID, by: Actor) -> None:
    """Move a person to the waiting list of each upcoming course in which their restored place causes overbooking.

    The invitation keeps its `turn`, which decides its position on the waiting list.
    """
    places = Invitation.objects.filter(person=person_id, answer=Answer.ACCEPTED, course__in=find_coming_courses(by.on))
    for invitation in places.select_related("course").order_by("course"):
        course = lock_course(invitation.course)
        if any(pool.free < 0 and invitation in pool.invitations for pool in Seating.load(course, by.on).pools):
            invitation.answer = Answer.WAITING
            invitation.save(update_fields=["answer"])
            # This follows from the member's return.
            note(
                Note("courses.answer", course, by, details={str(Answer.WAITING): 1}, subjects=[person_id], rests_on=())
            )


def find_coming_courses(on: date) -> QuerySet[Session, Any]:
    """Find the identifiers of the courses that are neither over nor cancelled, as a subquery."""
    sessions = Session.objects.filter(held_on__gte=on, course__entry__removed_at=None)
    return sessions.exclude(course__entry__step=HELD).values("course")
