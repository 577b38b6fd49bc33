"""Store what the office above has decided about an unusual share of exempt members."""

from datetime import date
from typing import Self

from django.db import models
from django.db.models import Q

from taizhang.core.days import end_of_day
from taizhang.core.models import BaseModel
from taizhang.domain.orgs.models.placement import Organization


class ExemptionDecisionQuerySet(models.QuerySet["ExemptionDecision"]):
    """Sets of such decisions."""

    def standing(self, on: date) -> Self:
        """Filter those that stood at the end of a day. The first one of each organisation applies."""
        end = end_of_day(on)
        return self.filter(Q(withdrawn_at=None) | Q(withdrawn_at__gte=end), at__lt=end).order_by("-at", "-id")


class ExemptionDecision(BaseModel):
    """One decision for a whole branch. It holds numbers, and nothing about any member."""

    organization = models.ForeignKey(Organization, models.PROTECT, related_name="exemption_decisions")
    confirmed = models.BooleanField()
    exempt = models.PositiveIntegerField()  # how many members did not have to attend
    accepted = models.PositiveIntegerField()  # how many are confirmed; a refusal keeps the earlier number
    ceiling = models.PositiveIntegerField()  # how many there may be before the office is asked again
    because = models.CharField(max_length=200, blank=True)
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)
    withdrawn_at = models.DateTimeField(null=True)

    objects = ExemptionDecisionQuerySet.as_manager()

    def __str__(self) -> str:
        return f"{self.organization_id} {self.exempt}"
