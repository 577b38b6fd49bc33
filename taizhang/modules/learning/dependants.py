"""Members' hours hold a course in the register of trainings, and a course whose entry is removed is cancelled."""

from collections.abc import Sequence

from django.db.models import Exists, OuterRef, Q, QuerySet

from taizhang.core.actor import Actor
from taizhang.core.dependants import Basis, Dependant, Follow, Refuse, declare
from taizhang.domain.notices.actions.notifications import withdraw_notices
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import N_
from taizhang.modules.learning.actions.courses import notify_expected
from taizhang.modules.learning.models import Course, Session, SessionAttendance

REMOVAL = "registers.remove"


def find_unregistered_sessions(among: Q) -> list[Session]:
    """Find the attended sessions that the register no longer has, because their entry or log row was removed."""
    is_attended = Exists(SessionAttendance.objects.filter(session=OuterRef("pk")))
    is_removed = Q(course__entry__removed_at__isnull=False) | Q(log_row__removed_at__isnull=False)
    sessions = Session.objects.filter(among, is_attended, is_removed).select_related("course__entry", "log_row")
    return [session for session in sessions if session.course.is_cancelled or session.find_current_row() is None]


def _find_cancelled(among: Q) -> QuerySet[Course]:
    return Course.objects.filter(among, entry__removed_at__isnull=False)


def _announce_cancellations(courses: Sequence[Course], by: Actor) -> None:
    for course in courses:
        withdraw_notices(kind=Kind.COURSE_INVITATION, about_ids=[course.pk])
        notify_expected(course, Kind.COURSE_CANCELLED, by)


declare(
    Dependant(
        code="learning.begun",
        bases=[Basis(Entry, "course__entry", verbs=[REMOVAL, "registers.unlog", "registers.log-confirm"])],
        find=find_unregistered_sessions,
        policy=Refuse(
            N_("Attendance has been taken, and members have their hours from it: {rows}."),
            N_("Correct that attendance first, or remove only the sessions that will not be held."),
        ),
        fault=N_("Attendance was taken, but the session was removed. Restore it, or clear the attendance."),
        address=lambda session: f"/learning/sessions/{session.pk}/roll/",
        label=lambda session: f"{session.course} {session}",
    )
)
declare(
    Dependant(
        code="learning.cancelled",
        bases=[Basis(Entry, "entry", verbs=[REMOVAL])],
        find=_find_cancelled,
        policy=Follow(_announce_cancellations),
        finds_only_faults=False,
    )
)
