"""The records that an office has found to be false. They stay visible as they were, and count nowhere."""

from collections.abc import Collection
from datetime import date
from functools import lru_cache
from typing import Self
from uuid import UUID

from django.db import models
from django.db.models import Q

from taizhang.core.days import end_of_day
from taizhang.core.models import BaseModel
from taizhang.domain.orgs.models import PlacedQuerySet
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.periods import Period, Span


class FalseRecordQuerySet(PlacedQuerySet["FalseRecord"]):
    """Sets of false records."""

    organization_field = "activity__organization"
    own_day = "activity__held_on"

    def standing(self, on: date | None = None) -> Self:
        """Filter those that apply now, or applied at the end of a day."""
        if on is None:
            return self.filter(ended_at=None)
        end = end_of_day(on)
        return self.filter(Q(ended_at=None) | Q(ended_at__gte=end), at__lt=end)

    def in_period(self, period: Period | Span) -> Self:
        """Filter those whose record names a day of a period."""
        return self.filter(activity__held_on__range=(period.first, period.last))


class FalseRecord(BaseModel):
    """A finding names a record as false. Several findings may name one record, and ended rows stay for past days."""

    activity = models.ForeignKey("records.Activity", models.PROTECT, related_name="false_records")
    finding_id = models.UUIDField(db_index=True)  # Findings belong to a higher app.
    # The office that had approved the record, unless that office or the branch uncovered it.
    approver = models.ForeignKey("orgs.Organization", models.PROTECT, null=True, related_name="+")
    at = models.DateTimeField()
    by_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)
    ended_at = models.DateTimeField(null=True)
    ended_by_name = models.CharField(max_length=120, blank=True)
    ended_because = models.TextField(blank=True)

    objects = FalseRecordQuerySet.as_manager()

    class Meta:
        ordering = ("at", "id")
        constraints = [
            models.UniqueConstraint(
                fields=["activity", "finding_id"], condition=Q(ended_at=None), name="a_finding_names_a_record_once"
            )
        ]

    def __str__(self) -> str:
        return f"{self.activity_id} {self.finding_id}"


@lru_cache(maxsize=32)  # Building the subquery takes longer than running it.
def is_false(on: date | None = None, record: str = "pk") -> Q:
    """Return the condition that the record in a column is false, now or at the end of a day."""
    return Q(**{f"{record}__in": FalseRecord.objects.standing(on).values("activity")})


def refuse_false_records(submission_ids: Collection[UUID]) -> None:
    """Refuse to rewrite a false record or to put it under review again, which would hide what was found."""
    named = FalseRecord.objects.standing().filter(activity__submission__in=submission_ids)
    if title := named.values_list("activity__title", flat=True).first():
        raise Refused(
            N_("“{title}” was found to be false, so it is kept as it is."),
            N_("If that is wrong, object on the page of the finding. Record a new gathering separately."),
            code="records.false",
            title=title,
        )
