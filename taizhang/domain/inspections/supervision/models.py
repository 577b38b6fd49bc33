"""Models of supervision groups, and of the versioned assignment of organisations to them."""

from datetime import date
from typing import Self

from django.db import models
from django.db.models import Q, Value
from django_stubs_ext import WithAnnotations

from taizhang.core.models import BaseModel
from taizhang.domain.orgs.models import Organization, PlaceColumns, PlacedQuerySet
from taizhang.domain.orgs.models.placement import (
    DatedModel,
    DatedQuerySet,
    ends_after_start_constraint,
    no_overlap_constraint,
    on_day,
)

type PlacedCharge = WithAnnotations[Charge, PlaceColumns]


class SupervisionGroup(DatedModel):
    """A discipline inspection group (派驻纪检组) that supervises some organisations during a period."""

    name = models.CharField(max_length=60)
    phone = models.CharField(max_length=40, blank=True)  # The office's number, not a person's.

    objects = DatedQuerySet.as_manager()

    class Meta:
        ordering = ("starts_on", "id")
        constraints = [
            no_overlap_constraint("a_supervision_group_has_a_name_of_its_own", "name"),
            ends_after_start_constraint("a_supervision_group_ends_after_it_starts"),
        ]

    def __str__(self) -> str:
        return self.name


class CoverageQuerySet(models.QuerySet["Coverage"]):
    """Queries for versions of the assignment of organisations to supervision groups."""

    def published(self) -> Self:
        """Filter the published versions, whether past, current or future."""
        return self.filter(published_at__isnull=False)

    def draft(self) -> Coverage | None:
        """Return the draft version of the supervision assignments, or None if there is none."""
        return self.filter(published_at__isnull=True, dropped_at__isnull=True).first()

    def in_force(self, day: date) -> Coverage | None:
        """Return the version in force on a day: the latest that was published and has begun."""
        return self.published().filter(starts_on__lte=day).order_by("-starts_on").first()


class Coverage(BaseModel):
    """One version of the assignment of organisations to supervision groups.

    It is a draft until it is published, and then applies from `starts_on` until the next version begins.
    """

    starts_on = models.DateField()
    basis = models.CharField(max_length=300)  # The document on which this version is based.
    drafted_at = models.DateTimeField()
    drafted_by_id = models.UUIDField(null=True)
    drafted_by_name = models.CharField(max_length=120)
    published_at = models.DateTimeField(null=True)
    published_by_id = models.UUIDField(null=True)
    published_by_name = models.CharField(max_length=120, blank=True)
    dropped_at = models.DateTimeField(null=True)  # When the draft was discarded. It can be resumed later.

    objects = CoverageQuerySet.as_manager()

    class Meta:
        ordering = ("-starts_on", "-id")
        constraints = [
            models.UniqueConstraint(
                fields=["starts_on"], condition=Q(published_at__isnull=False), name="one_coverage_begins_on_a_day"
            ),
            models.UniqueConstraint(
                Value(True),  # This is the same for every row, so only one row can meet the condition.
                condition=Q(published_at__isnull=True, dropped_at__isnull=True),
                name="one_coverage_is_prepared_at_a_time",
            ),
            models.CheckConstraint(
                condition=Q(published_at__isnull=True) | Q(dropped_at__isnull=True),
                name="a_published_coverage_is_not_given_up",
            ),
        ]

    def __str__(self) -> str:
        return self.basis


class ChargeQuerySet(PlacedQuerySet[PlacedCharge]):
    """Queries for the assignments of organisations to supervision groups, located by the supervised organisation."""

    def of(self, coverage: Coverage, day: date) -> Self:
        """Filter the supervision assignments of the version `coverage` that are active on `day`.

        An assignment is active if it has not been released and its group exists on that day.
        """
        return self.filter(on_day(day, "group__"), coverage=coverage, released_at__isnull=True)

    def on(self, day: date) -> Self:
        """Filter the supervision assignments that are in force on `day` and whose group exists on that day."""
        versions = Coverage.objects.published().filter(starts_on__lte=day).order_by("-starts_on")
        return self.filter(on_day(day, "group__"), coverage=versions.values("pk")[:1], released_at__isnull=True)


class Charge(BaseModel):
    """The assignment of one organisation to a supervision group, within one `Coverage` version."""

    coverage = models.ForeignKey(Coverage, models.PROTECT, related_name="charges")
    group = models.ForeignKey(SupervisionGroup, models.PROTECT, related_name="charges")
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="charges")
    given_at = models.DateTimeField()
    # When it was removed from the draft. The row is kept until the draft is published.
    released_at = models.DateTimeField(null=True)

    objects = ChargeQuerySet.as_manager()

    class Meta:
        ordering = ("coverage", "group", "id")
        constraints = [
            models.UniqueConstraint(
                fields=["coverage", "organization", "group"],
                condition=Q(released_at__isnull=True),
                name="a_group_has_an_organization_in_its_charge_once",
            )
        ]

    def __str__(self) -> str:
        return f"{self.group_id} {self.organization_id}"
