"""Exams, corrections of their keys, the slips by which members get in, and their sittings."""

from datetime import date, datetime, time
from typing import Self

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import F, Q
from django.utils import timezone
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.days import end_of_day
from taizhang.core.models import BaseModel
from taizhang.domain.orgs.kinds import Category
from taizhang.domain.orgs.models import Organization, Person, PlacedQuerySet
from taizhang.modules.exams.models.banks import Paper


class Purpose(models.TextChoices):
    """What an exam is held as."""

    PRACTICE = "practice", _("Short exam")
    CHECKUP = "checkup", _("Party spirit check-up")


class ExamQuerySet(PlacedQuerySet["Exam"]):
    """Sets of exams."""


class Exam(BaseModel):
    """A paper that the members at and below an organisation may sit for some days."""

    organization = models.ForeignKey(Organization, models.PROTECT, related_name="exams")
    category = models.CharField(max_length=1, choices=Category.choices, blank=True)  # of the branches; empty: all
    paper = models.ForeignKey(Paper, models.PROTECT, related_name="exams")
    purpose = models.CharField(max_length=10, choices=Purpose.choices)
    title = models.CharField(max_length=120)
    starts_on = models.DateField()
    start_time = models.TimeField(null=True)
    ends_on = models.DateField()
    end_time = models.TimeField(null=True)
    minutes = models.PositiveSmallIntegerField()
    pass_percent = models.PositiveSmallIntegerField()
    basis = models.CharField(max_length=200, blank=True)  # the document that requires it; without one it is voluntary
    hides_key = models.BooleanField(default=False)  # until it closes
    borrows_paper = models.BooleanField(default=False, db_default=False)  # it was not set by the office of its paper
    set_at = models.DateTimeField()
    set_by_id = models.UUIDField(null=True)
    withdrawn_at = models.DateTimeField(null=True)

    objects = ExamQuerySet.as_manager()

    class Meta:
        ordering = ("-starts_on", "-id")
        constraints = [
            models.CheckConstraint(condition=Q(ends_on__gte=F("starts_on")), name="an_exam_ends_after_it_starts"),
            models.CheckConstraint(condition=Q(minutes__gt=0, pass_percent__lte=100), name="an_exam_can_be_passed"),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def opens_at(self) -> datetime:
        """The first moment at which it can be sat."""
        return timezone.make_aware(datetime.combine(self.starts_on, self.start_time or time.min))

    @property
    def closes_at(self) -> datetime:
        """The first moment at which it can no longer be sat."""
        if self.end_time is None:
            return end_of_day(self.ends_on)
        return timezone.make_aware(datetime.combine(self.ends_on, self.end_time))

    @property
    def obligation(self) -> str:
        """Whether members must sit it, in words."""
        if self.withdrawn_at is not None:
            return gettext("Withdrawn")
        return gettext("Required by {basis}").format(basis=self.basis) if self.basis else gettext("Voluntary")

    def find_state(self, now: datetime) -> str:
        """Return "withdrawn", "coming", "open" or "closed"."""
        if self.withdrawn_at is not None:
            return "withdrawn"
        return "coming" if now < self.opens_at else "open" if now < self.closes_at else "closed"

    def shows_key(self, now: datetime) -> bool:
        """Return whether those who have finished see the right answers."""
        return not self.hides_key or now >= self.closes_at

    def find_roll_day(self, today: date) -> date:
        """Return the day whose members it is for: today, or the last day once that is over."""
        return min(today, self.ends_on)


class KeyCorrection(BaseModel):
    """What counts as right in one question of an exam from now on; the last correction holds."""

    exam = models.ForeignKey(Exam, models.PROTECT, related_name="corrections")
    number = models.PositiveIntegerField()  # of the question in its bank
    accepted = models.JSONField()  # as in the kernel's `Key`
    because = models.CharField(max_length=200)
    corrected_at = models.DateTimeField()

    class Meta:
        ordering = ("corrected_at", "id")

    def __str__(self) -> str:
        return f"{self.exam_id} {self.number}"


class Slip(BaseModel):
    """The code by which a member without an account gets into an exam; only its keyed hash is stored."""

    exam = models.ForeignKey(Exam, models.PROTECT, related_name="slips")
    person = models.ForeignKey(Person, models.PROTECT, related_name="exam_slips")
    code_index = models.CharField(max_length=64, unique=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["exam", "person"], name="a_member_has_one_slip_for_an_exam")]

    def __str__(self) -> str:
        return f"{self.exam_id} {self.person_id}"


class SittingQuerySet(PlacedQuerySet["Sitting"]):
    """Sets of sittings."""

    own_day = "held_on"

    def finished(self, now: datetime) -> Self:
        """Filter those with answers that were handed in, or whose time is over."""
        return self.filter(is_answered=True, ends_at__lte=now)

    def finished_by(self, on: date, now: datetime) -> Self:
        """Filter those that were finished by the end of a day. Today, those that are still running do not count."""
        return self.finished(now).filter(ends_at__lt=end_of_day(on))


class Sitting(BaseModel):
    """What one member answered in an exam.

    No mark is stored: it follows from the answers and the key as it is now. Nothing has to close a sitting either:
    `ends_at` is the end of its time, and handing in moves it to that moment.
    """

    exam = models.ForeignKey(Exam, models.PROTECT, related_name="sittings", db_index=False)
    person = models.ForeignKey(Person, models.PROTECT, related_name="sittings")
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="sittings")  # the member's branch
    held_on = models.DateField()
    started_at = models.DateTimeField(null=True)  # not known of a paper sheet
    ends_at = models.DateTimeField()
    is_answered = models.BooleanField(default=False)  # outlasts the answers
    is_handed_in = models.BooleanField(default=False)
    entered_by_name = models.CharField(max_length=120, blank=True)  # who typed the paper sheet
    devices = ArrayField(models.CharField(max_length=32), default=list)  # hashes of random tokens; the last one counts
    numbers = ArrayField(models.PositiveIntegerField())  # of the questions drawn; empty once the answers are deleted
    responses = models.JSONField(default=dict)  # by number, with the letters of the bank
    credits = models.JSONField(default=dict)  # by number: per cent that a person gave a short answer
    ignores_signs = models.BooleanField(default=False, db_default=False)  # its blanks were marked by the earlier rule

    objects = SittingQuerySet.as_manager()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["exam", "person"], name="a_member_sits_an_exam_once")]

    def __str__(self) -> str:
        return self.person.name

    @property
    def is_on_paper(self) -> bool:
        """Whether it was typed in from a sheet."""
        return self.started_at is None

    def is_running(self, now: datetime) -> bool:
        """Return whether answers can still be given."""
        return not self.is_handed_in and now < self.ends_at
