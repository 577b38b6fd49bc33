"""Models of courses, their sessions, shares, invitations and attendance, and of lessons at home.

Hours of study are calculated from these rows, and are never stored.
"""

from datetime import datetime
from typing import Self

from django.db import models
from django.db.models import F, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce
from django_stubs_ext import WithAnnotations

from taizhang.core.models import BaseModel
from taizhang.domain.orgs.models import Organization, PlaceColumns, PlacedQuerySet
from taizhang.domain.registers.models import LogRow
from taizhang.modules.learning.calculation import Lesson

type PlacedCourse = WithAnnotations[Course, PlaceColumns]
type PlacedShare = WithAnnotations[Share, PlaceColumns]
type PlacedInvitation = WithAnnotations[Invitation, PlaceColumns]


class CourseQuerySet(PlacedQuerySet[PlacedCourse]):
    """A queryset of courses."""

    def with_numbers(self) -> Self:
        """Annotate the days of the first and last session (`first_on`, `last_on`) and the places `taken`."""
        days = Session.objects.filter(course=OuterRef("pk")).values("held_on")
        accepted = Invitation.objects.filter(course=OuterRef("pk"), answer=Answer.ACCEPTED).values("course")
        return self.annotate(
            first_on=Subquery(days.order_by("held_on")[:1]),
            last_on=Subquery(days.order_by("-held_on")[:1]),
            taken=Coalesce(Subquery(accepted.annotate(number=models.Count("pk")).values("number")), 0),
        )


class Course(BaseModel):
    """A training course for which an office offers places.

    It belongs to an entry of the register of trainings. Removing that entry cancels the course.
    """

    entry = models.OneToOneField("registers.Entry", models.PROTECT, related_name="course")
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="courses")
    venue = models.CharField(max_length=120)
    places = models.PositiveIntegerField()

    objects = CourseQuerySet.as_manager()

    def __str__(self) -> str:
        return self.entry.name

    @property
    def is_cancelled(self) -> bool:
        """Whether the course's entry was removed from the register of trainings."""
        return self.entry.removed_at is not None


class TimedModel(BaseModel):
    """An abstract model with a day, and a start and an end time on that day."""

    held_on = models.DateField()
    starts_at = models.TimeField()
    ends_at = models.TimeField()

    class Meta:
        abstract = True

    @property
    def lesson(self) -> Lesson:
        """The start and end of this row as a `Lesson`."""
        return Lesson(datetime.combine(self.held_on, self.starts_at), datetime.combine(self.held_on, self.ends_at))


class Session(TimedModel):
    """One meeting of a course. Recording its attendance writes a row of the register's log."""

    course = models.ForeignKey(Course, models.CASCADE, related_name="sessions")
    log_row = models.ForeignKey("registers.LogRow", models.PROTECT, null=True, related_name="+")
    # When attendance was first recorded. If null, the attendance counts from the day of the session.
    recorded_at = models.DateTimeField(null=True)

    class Meta:
        ordering = ("held_on", "starts_at")
        constraints = [
            models.CheckConstraint(condition=Q(ends_at__gt=F("starts_at")), name="a_session_ends_after_it_starts")
        ]

    def __str__(self) -> str:
        return f"{self.held_on} {self.starts_at:%H:%M}"

    def find_current_row(self) -> LogRow | None:
        """Return the `LogRow` that records the session in the register of trainings, or None.

        If the original row was corrected, the row that replaced it is returned.
        """
        row = self.log_row
        while row is not None and row.removed_at is not None:
            row = LogRow.objects.filter(replaces=row, removes=False, confirmed=True).first()
        return row


class ShareQuerySet(PlacedQuerySet[PlacedShare]):
    """A queryset of the shares of course places that are reserved for organisations."""


class Share(BaseModel):
    """A quota of places in a course, reserved for the members of one organisation."""

    course = models.ForeignKey(Course, models.CASCADE, related_name="quotas")
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="course_quotas")
    places = models.PositiveIntegerField()

    objects = ShareQuerySet.as_manager()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["course", "organization"], name="an_organization_has_one_share")]

    def __str__(self) -> str:
        return f"{self.organization_id} {self.places}"


class Answer(models.TextChoices):
    """A member's answer to a course invitation. Only an accepted invitation occupies a place."""

    NONE = "none"
    ACCEPTED = "accepted"
    WAITING = "waiting"
    DECLINED = "declined"


class InvitationQuerySet(PlacedQuerySet[PlacedInvitation]):
    """A queryset of invitations to courses."""

    own_day = "invited_on"


class Invitation(BaseModel):
    """An invitation of a member to a course. No reason for declining is stored."""

    # The unique constraint below provides the index.
    course = models.ForeignKey(Course, models.CASCADE, related_name="invitations", db_index=False)
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="course_invitations")
    # The member's branch.
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="course_invitations")
    invited_on = models.DateField()
    answer = models.CharField(max_length=8, choices=Answer.choices, default=Answer.NONE)
    # The order in which members answered, which is also the order of the waiting list.
    turn = models.PositiveIntegerField(default=0)

    objects = InvitationQuerySet.as_manager()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["course", "person"], name="a_person_is_invited_once")]

    def __str__(self) -> str:
        return f"{self.person_id} {self.answer}"


class SessionAttendance(BaseModel):
    """A member's attendance at one session of a course."""

    # The unique constraint below provides the index.
    session = models.ForeignKey(Session, models.CASCADE, related_name="attendances", db_index=False)
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="session_attendances")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["session", "person"], name="a_person_attends_a_session_once")]

    def __str__(self) -> str:
        return f"{self.session_id} {self.person_id}"


class HomeLessonQuerySet(PlacedQuerySet["HomeLesson"]):
    """A queryset of lessons at home."""

    own_day = "held_on"


class HomeLesson(TimedModel):
    """A lesson that a branch gave at a member's home (送学上门). The reason for the visit is not stored."""

    organization = models.ForeignKey(Organization, models.PROTECT, related_name="home_lessons")
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="home_lessons")
    topic = models.CharField(max_length=120)
    teacher = models.CharField(max_length=60, blank=True)
    # When the lesson was entered. If null, it counts from the day on which it was held.
    recorded_at = models.DateTimeField(null=True)
    removed_at = models.DateTimeField(null=True)

    objects = HomeLessonQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(condition=Q(ends_at__gt=F("starts_at")), name="a_home_lesson_ends_after_it_starts")
        ]

    def __str__(self) -> str:
        return self.topic
