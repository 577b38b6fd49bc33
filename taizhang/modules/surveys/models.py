"""Models of surveys and of the cases that respondents file. Questions and counts are stored in a `Ballot`."""

from datetime import date
from typing import Self

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import WithAnnotations

from taizhang.core.models import BaseModel
from taizhang.domain.assessments.models import Mark
from taizhang.domain.ballots.models import Ballot, BallotStage
from taizhang.domain.cases.models import Case
from taizhang.domain.orgs.models import Organization, PlaceColumns, PlacedQuerySet
from taizhang.kernel.measures import Measure

type PlacedSurvey = WithAnnotations[Survey, PlaceColumns]


class Audience(models.TextChoices):
    """The group that answers a survey: residents or members.

    The value also names the assessment measure for the survey's result, as in "mark:survey:residents".
    """

    RESIDENTS = "residents", _("Survey of residents")
    MEMBERS = "members", _("Survey of members")


class SurveyQuerySet(PlacedQuerySet[PlacedSurvey]):
    """A queryset of surveys, each placed in the tree at the organisation that it asks about."""

    def accepting(self, on: date) -> Self:
        """Return the surveys whose link takes answers on a day."""
        return self.filter(ballot__stage=BallotStage.OPEN, last_day__gte=on)

    def with_result(self) -> Self:
        """Return the closed surveys that enough people answered."""
        return self.filter(judgements__gt=0)


class Survey(BaseModel):
    """An anonymous survey with five questions about an organisation's work in a year."""

    organization = models.ForeignKey(Organization, models.PROTECT, related_name="surveys")
    audience = models.CharField(max_length=10, choices=Audience.choices)
    year = models.PositiveSmallIntegerField()
    # The last day for answers by link. Paper forms can be entered until the survey is closed.
    last_day = models.DateField()
    ballot = models.OneToOneField(Ballot, models.PROTECT, related_name="survey")
    link = models.CharField(max_length=20, unique=True)  # The link is printed on a public poster, so it is no secret.
    # Whether an outsider holds the survey, so that the organisation cannot change it.
    is_external = models.BooleanField()
    created_at = models.DateTimeField()
    created_by_name = models.CharField(max_length=120)
    because = models.CharField(max_length=200, blank=True)  # The reason for the cancellation.
    # The number of answers to the questions whose result may be shown. Set when the survey is closed.
    judgements = models.PositiveIntegerField(default=0)
    satisfied = models.PositiveIntegerField(default=0)  # How many of the `judgements` are satisfied.
    mark = models.ForeignKey(Mark, models.PROTECT, null=True, related_name="surveys")

    objects = SurveyQuerySet.as_manager()

    class Meta:
        ordering = ("-last_day", "-id")
        constraints = [
            models.CheckConstraint(condition=Q(satisfied__lte=F("judgements")), name="no_more_satisfied_than_asked"),
        ]

    def __str__(self) -> str:
        return self.ballot.title

    @property
    def satisfaction(self) -> Measure | None:
        """The share of satisfied answers, or None before the survey is closed or if too few people answered."""
        return Measure(self.satisfied, self.judgements) if self.judgements else None

    @property
    def is_marked(self) -> bool:
        """Whether the survey's result counts as a mark in the assessment."""
        return self.mark is not None and self.mark.taken_back_at is None


class SurveyCase(models.Model):
    """The link between a survey and a case that a respondent filed from it.

    Nothing connects the case to a person's answers, and a case can be filed without answering.
    """

    case = models.OneToOneField(Case, models.CASCADE, primary_key=True, related_name="survey_case")
    survey = models.ForeignKey(Survey, models.PROTECT, related_name="cases")

    def __str__(self) -> str:
        return str(self.case_id)
