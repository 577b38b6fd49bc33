"""Return the course places that a change of a branch has moved, ended or passed on, when the change is undone."""

from collections.abc import Sequence
from datetime import date
from uuid import UUID

from django.db.models import Exists, OuterRef

from taizhang.core.actions import Note, note
from taizhang.core.actor import Actor
from taizhang.core.database.bulk import update_many
from taizhang.core.safeguards.doubts import Doubt, report_doubts
from taizhang.domain.notices.actions.notifications import notify, withdraw_notices
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.orgs.tree.followers import RowStates
from taizhang.kernel.errors import N_
from taizhang.modules.learning.actions.courses import OWN_COURSES_LINK, describe, lock_course
from taizhang.modules.learning.actions.endings import find_coming_courses, requeue_restored
from taizhang.modules.learning.models import Answer, Course, Invitation, SessionAttendance

COLUMNS = ("organization", "invited_on", "answer", "turn")


def read_invitations(on: date) -> RowStates:
    """Read the invitations to coming courses, except those of members who have already attended a session."""
    attended = SessionAttendance.objects.filter(session__course=OuterRef("course"), person=OuterRef("person"))
    invitations = Invitation.objects.filter(~Exists(attended), course__in=find_coming_courses(on))
    return {str(key): list(map(str, values)) for key, *values in invitations.values_list("pk", *COLUMNS)}


def restore_invitations(states: RowStates, by: Actor) -> None:
    """Give invitations their former `states`, within the calling action.

    A member whose former place has been taken meanwhile joins the waiting list instead.
    """
    invitations = Invitation.objects.filter(pk__in=list(states))
    declined = set(invitations.filter(answer=Answer.DECLINED).values_list("person", flat=True))
    for course in Course.objects.filter(pk__in=invitations.values("course")).order_by("pk"):
        _restore_course(lock_course(course), list(invitations.filter(course=course)), states, by)
    for person_id in declined:
        requeue_restored(person_id=person_id, by=by)


def _restore_course(course: Course, invitations: list[Invitation], states: RowStates, by: Actor) -> None:
    requeued = []
    for invitation in invitations:
        organization_id, invited_on, answer, turn = states[str(invitation.pk)]
        if invitation.answer == Answer.ACCEPTED and answer == Answer.WAITING:
            requeued.append(invitation.person_id)
        invitation.organization_id = UUID(organization_id)
        invitation.invited_on = date.fromisoformat(invited_on)
        invitation.answer = answer
        invitation.turn = int(turn)
    update_many(Invitation, invitations, COLUMNS)
    # This follows from the undoing.
    note(Note("courses.restore", course, by, subjects=[row.person_id for row in invitations], rests_on=()))
    if requeued:
        _announce_requeuing(course, requeued, by)


def _announce_requeuing(course: Course, people: Sequence[UUID], by: Actor) -> None:
    """Ask before `people` lose the places that the change gave them, and tell them."""
    doubt = Doubt(
        N_("Members who got a place in “{course}” through this change return to its waiting list: {count}."),
        N_("They will be notified."),
        code="learning.requeued",
        course=str(course),
        count=len(people),
    )
    report_doubts([doubt])
    withdraw_notices(kind=Kind.COURSE_PLACE, about_ids=[course.pk], people=people)
    notify(people=people, kind=Kind.COURSE_REQUEUED, about=describe(course), link=OWN_COURSES_LINK, by=by)
