"""The ledger of points."""

from datetime import date
from typing import Self
from uuid import UUID

from django.contrib.postgres.indexes import BrinIndex
from django.db import models
from django.db.models import Case, Exists, F, OuterRef, Q, When

from taizhang.core.days import end_of_day
from taizhang.core.models import AppendOnly, AppendOnlyQuerySet
from taizhang.domain.orgs.models import Organization, PlacedQuerySet
from taizhang.kernel.ids import uuid7


class EntryQuerySet(PlacedQuerySet["PointEntry"], AppendOnlyQuerySet["PointEntry"]):  # type: ignore[override]
    """Sets of entries."""

    own_day = "happened_on"

    def of_organizations(self) -> Self:
        """Entries that organisations hold."""
        return self.filter(person__isnull=True)

    def of_organization(self, organization_id: UUID) -> Self:
        """Entries that one organisation holds itself."""
        return self.of_organizations().filter(organization_id=organization_id)

    def of_person(self, person_id: UUID) -> Self:
        """Entries that one person holds."""
        return self.filter(person_id=person_id)

    def in_year(self, year: int) -> Self:
        """Filter entries of a year; balances start again each year."""
        return self.filter(year=year)

    def standing(self, on: date | None = None) -> Self:
        """Entries that are neither reversals nor reversed; as of a day, posted and not reversed by its end."""
        is_posted = Q() if on is None else Q(posted_at__lt=end_of_day(on))
        # Only with the test for NULL does PostgreSQL read the few reversals instead of the whole ledger.
        reversals = PointEntry.objects.filter(is_posted, reverses__isnull=False, reverses=OuterRef("pk"))
        return self.filter(is_posted, ~Exists(reversals), reverses__isnull=True)

    def told(self, on: date | None = None) -> Self:
        """Load the person of each, and annotate `reversed_because`; as of a day, only of a reversal made by its end."""
        because = F("reversal__because")
        known = because if on is None else Case(When(reversal__at__lt=end_of_day(on), then=because))
        return self.select_related("person").annotate(reversed_because=known)


class PointEntry(AppendOnly):
    """Points posted to an organisation, or to a person of it, by a rule of the pack from one approved source."""

    id = models.UUIDField(primary_key=True, default=uuid7, editable=False)
    # The indexes below begin with both; a ledger of millions of rows carries no index twice.
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="point_entries", db_index=False)
    person = models.ForeignKey("orgs.Person", models.PROTECT, null=True, related_name="point_entries", db_index=False)
    institution = models.CharField(max_length=8, blank=True)
    rule = models.CharField(max_length=40)
    kind = models.CharField(max_length=10)  # base, award, bonus, deduction, veto: kernel.points
    amount = models.SmallIntegerField()  # points; the caps of a rule apply when entries are folded
    source_kind = models.CharField(max_length=30)
    source_id = models.UUIDField(db_index=True)
    round = models.PositiveSmallIntegerField(default=1)
    revision = models.PositiveSmallIntegerField(default=0, db_default=0)  # rises when an outcome changes in a round
    share = models.PositiveSmallIntegerField(default=100, db_default=100)  # per cent of the rule's points
    happened_on = models.DateField()
    year = models.PositiveSmallIntegerField()
    posted_at = models.DateTimeField()
    posted_by_id = models.UUIDField(null=True)
    posted_by_name = models.CharField(max_length=120)
    because = models.CharField(max_length=400, blank=True)
    reverses = models.OneToOneField("self", models.PROTECT, null=True, related_name="reversed_by")
    # The same entry of another record of the person, from which a merge took it over.
    carries = models.ForeignKey("self", models.PROTECT, null=True, related_name="+", db_index=False)

    objects = EntryQuerySet.as_manager()  # type: ignore[misc, assignment]

    class Meta:
        ordering = ("-happened_on", "-id")
        constraints = [
            models.UniqueConstraint(
                fields=["source_id", "rule", "round", "revision", "organization"],
                condition=Q(person__isnull=True, reverses__isnull=True),
                name="a_source_awards_an_organization_once",
            ),
            models.UniqueConstraint(
                fields=["source_id", "rule", "round", "revision", "person"],
                condition=Q(person__isnull=False, reverses__isnull=True, carries__isnull=True),
                name="a_source_awards_a_person_once",
            ),
        ]
        indexes = [
            models.Index(
                fields=["organization", "year"], name="entry_of_organization", condition=Q(person__isnull=True)
            ),
            models.Index(fields=["person", "year"], name="entry_of_person", condition=Q(person__isnull=False)),
            models.Index(fields=["source_id"], name="entry_of_missed_duty", condition=Q(source_kind="duty")),
            BrinIndex(fields=["year"], name="entry_by_year"),  # Rows are only appended, so a year's lie together.
        ]

    def __str__(self) -> str:
        return f"{self.rule} {self.amount:+d}"


class Reversal(AppendOnly):
    """The correction of one entry by an opposite one: by whom, when and why."""

    id = models.UUIDField(primary_key=True, default=uuid7, editable=False)
    entry = models.OneToOneField(PointEntry, models.PROTECT, related_name="reversal")
    counter = models.OneToOneField(PointEntry, models.PROTECT, related_name="reversal_made")
    because = models.CharField(max_length=400)
    is_revision = models.BooleanField(default=False, db_default=False)  # It follows an outcome, which may change again.
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)

    def __str__(self) -> str:
        return self.because
