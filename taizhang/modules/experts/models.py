"""The panel, what it is asked, what it finds and prescribes, and the meetings at which it sits together."""

from datetime import date
from typing import Self, TypeAlias

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Case, Exists, F, OuterRef, Q, Subquery, Value, When
from django_stubs_ext import WithAnnotations

from taizhang.core.days import end_of_day
from taizhang.core.models import BaseModel
from taizhang.domain.access.models import has_left
from taizhang.domain.orgs.endings import is_former_member
from taizhang.domain.orgs.models import Organization, PlaceColumns, PlacedQuerySet
from taizhang.domain.orgs.models.placement import (
    DatedModel,
    DatedQuerySet,
    ends_after_start_constraint,
    no_overlap_constraint,
)
from taizhang.domain.records.models import Activity

PlacedConsultation: TypeAlias = "WithAnnotations[Consultation, ConsultationColumns]"


class Stage(models.TextChoices):
    """The state of a consultation; it follows from its rows and is never stored."""

    ASKED = "asked"
    ENTRUSTED = "entrusted"
    DIAGNOSED = "diagnosed"
    SOLVED = "solved"
    WITHDRAWN = "withdrawn"


class ExpertQuerySet(DatedQuerySet["Expert"]):
    """Sets of experts."""

    def on(self, day: date) -> Self:
        """Filter those on the panel on a day; the end of a membership takes a person off it."""
        return super().on(day).filter(~is_former_member(day))


class Expert(DatedModel):
    """A person of the register whom others may consult, on which institutions of the pack, from a day to a day."""

    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="expertise")
    institutions = ArrayField(models.CharField(max_length=8))  # the fields: L01, L13 …
    about = models.CharField(max_length=120)  # the expert's qualification in a few words
    added_at = models.DateTimeField()
    added_by_name = models.CharField(max_length=120)

    objects = ExpertQuerySet.as_manager()

    class Meta:
        ordering = ("person__sort_key", "-starts_on")
        constraints = [
            ends_after_start_constraint("an_expert_ends_after_starting"),
            no_overlap_constraint("a_person_sits_on_the_panel_once", "person"),
        ]

    def __str__(self) -> str:
        return self.person.name


class ConsultationColumns(PlaceColumns):
    """What `placed()` and `known()` add to a consultation."""

    stage: str


class ConsultationQuerySet(PlacedQuerySet[PlacedConsultation]):
    """Sets of consultations."""

    own_day = "asked_on"

    def known(self) -> Self:
        """Annotate `stage`, derived from the related rows."""
        diagnosed = Exists(Diagnosis.objects.standing().filter(consultation=OuterRef("pk")))
        since = {"consultation__diagnoses__taken_back_at": None, "pk__gt": F("consultation__diagnoses__pk")}
        follow_ups = FollowUp.objects.filter(consultation=OuterRef("pk"), **since)  # not of a withdrawn answer
        last = follow_ups.order_by("-id").values("solved")[:1]
        # An expert who has left cannot answer, so the consultation waits for another. No ending lies in the future.
        has_expert = Exists(Expert.objects.filter(~has_left(date.max), pk=OuterRef("expert")))
        return self.annotate(diagnosed=diagnosed, solved=Subquery(last)).annotate(
            stage=Case(
                When(withdrawn_at__isnull=False, then=Value(str(Stage.WITHDRAWN))),
                When(diagnosed=True, solved=True, then=Value(str(Stage.SOLVED))),
                When(diagnosed=True, then=Value(str(Stage.DIAGNOSED))),
                When(has_expert, then=Value(str(Stage.ENTRUSTED))),
                default=Value(str(Stage.ASKED)),
            )
        )


class Consultation(BaseModel):
    """An organisation asks the panel about a problem, with the records that show it."""

    organization = models.ForeignKey(Organization, models.PROTECT, related_name="consultations")
    problem = models.CharField(max_length=1000)
    institutions = ArrayField(models.CharField(max_length=8))  # which the problem is about
    records = models.ManyToManyField(Activity, related_name="consultations")
    expert = models.ForeignKey(Expert, models.PROTECT, null=True, related_name="consultations")
    asked_on = models.DateField()
    asked_at = models.DateTimeField()
    asked_by = models.ForeignKey("orgs.Person", models.PROTECT, null=True, related_name="consultations_asked")
    withdrawn_at = models.DateTimeField(null=True)

    objects = ConsultationQuerySet.as_manager()

    class Meta:
        ordering = ("-asked_on", "-id")
        indexes = [models.Index(fields=["asked_on", "id"], name="consultation_by_day")]

    def __str__(self) -> str:
        return self.problem[:60]


class DiagnosisQuerySet(PlacedQuerySet["Diagnosis"]):
    """Sets of diagnoses."""

    organization_field = "consultation__organization"

    def standing(self, on: date | None = None) -> Self:
        """Return the diagnoses not withdrawn; with a day, as known by its end."""
        if on is None:
            return self.filter(taken_back_at=None)
        return self.filter(Q(taken_back_at=None) | Q(taken_back_at__gte=end_of_day(on)), given_at__lt=end_of_day(on))


class Diagnosis(BaseModel):
    """What the expert finds at the bottom of it."""

    consultation = models.ForeignKey(Consultation, models.PROTECT, related_name="diagnoses")
    words = models.CharField(max_length=1000)
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="diagnoses")
    given_at = models.DateTimeField()
    taken_back_at = models.DateTimeField(null=True)

    objects = DiagnosisQuerySet.as_manager()

    class Meta:
        ordering = ("given_at", "id")
        verbose_name_plural = "diagnoses"
        constraints = [
            models.UniqueConstraint(
                fields=["consultation"], condition=Q(taken_back_at=None), name="a_consultation_has_one_diagnosis"
            )
        ]

    def __str__(self) -> str:
        return self.words[:60]


class Prescription(BaseModel):
    """One thing to do about it by a day; it becomes a duty of the organisation, whose source it is."""

    diagnosis = models.ForeignKey(Diagnosis, models.PROTECT, related_name="prescriptions")
    order = models.PositiveSmallIntegerField()
    words = models.CharField(max_length=300)
    due_on = models.DateField()

    class Meta:
        ordering = ("diagnosis", "order")

    def __str__(self) -> str:
        return self.words


class FollowUp(BaseModel):
    """A report by the organisation on whether its problem is solved; the last one counts."""

    consultation = models.ForeignKey(Consultation, models.PROTECT, related_name="follow_ups")
    solved = models.BooleanField()
    words = models.CharField(max_length=300)
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="follow_ups")
    at = models.DateTimeField()

    class Meta:
        ordering = ("id",)

    def __str__(self) -> str:
        return self.words


class Conference(BaseModel):
    """A case meeting: on a day the panel goes through several consultations together."""

    held_on = models.DateField()
    place = models.CharField(max_length=120)
    consultations = models.ManyToManyField(Consultation, related_name="conferences")
    findings = models.CharField(max_length=1000, blank=True)  # what the problems have in common, written afterwards
    planned_at = models.DateTimeField()
    planned_by_name = models.CharField(max_length=120)

    class Meta:
        ordering = ("-held_on", "-id")
        constraints = [models.UniqueConstraint(fields=["held_on"], name="one_case_meeting_a_day")]

    def __str__(self) -> str:
        return f"{self.held_on}"
