"""Assignments, the organisations that owe them, and the rows that a demand is about."""

from datetime import date
from typing import Self

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from taizhang.core.models import BaseModel
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Organization, PlacedQuerySet
from taizhang.domain.records.models import Evidence

TITLE_LENGTH = 300  # as a duty's


class Origin(models.TextChoices):
    """How an assignment was given."""

    HAND = "hand", pgettext_lazy("origin", "Assignment")
    DEMAND = "requirement", _("Demand of a document")
    KEY_ITEM = "key-item", _("Key item")
    RESOLUTION = "resolution", _("Decision of a meeting")


class AssignmentQuerySet(PlacedQuerySet["Assignment"]):
    """Sets of assignments; they are placed with the office that gave them."""

    def standing(self) -> Self:
        """Filter those that were not withdrawn."""
        return self.filter(withdrawn_at=None)


class Assignment(BaseModel):
    """Work with a last day. Each organisation that owes it has a duty, whose `source_id` is the assignment's id.

    That of a key item or of a meeting's decision has the same id as that line of its document.
    """

    audit_kind = "officeassignment"  # Visits have a model of this name too.

    organization = models.ForeignKey(Organization, models.PROTECT, related_name="assignments_given")
    origin = models.CharField(max_length=12, choices=Origin.choices)
    source_id = models.UUIDField(null=True, db_index=True)  # the report, or the meeting's entry in its register
    text = models.TextField()
    basis = models.CharField(max_length=200, blank=True)  # the document that asks for it
    result = models.CharField(max_length=120, blank=True)  # by what it is known to be done
    owner = models.CharField(max_length=60, blank=True)  # who sees to it, as the minutes name them
    attachment = models.ForeignKey(Evidence, models.PROTECT, null=True, related_name="assignments")
    wants_file = models.BooleanField(default=False)
    wants_words = models.BooleanField(default=False, db_default=False)  # The page then asks for a written answer.
    watch = models.CharField(max_length=20, blank=True)  # of a demand: the code of its kind of rows
    seconds_each = models.PositiveIntegerField(default=0)  # what the burden meter counts for each organisation
    given_on = models.DateField()
    given_by_name = models.CharField(max_length=120)
    first_due_on = models.DateField()  # before any extension
    due_on = models.DateField()
    withdrawn_at = models.DateTimeField(null=True)
    withdrawn_because = models.CharField(max_length=400, blank=True)

    objects = AssignmentQuerySet.as_manager()

    class Meta:
        ordering = ("-due_on", "-id")
        constraints = [
            models.CheckConstraint(
                condition=Q(origin="requirement") & ~Q(watch="") | ~Q(origin="requirement") & Q(watch=""),
                name="only_a_requirement_watches_rows",
            )
        ]

    def __str__(self) -> str:
        return self.shorten(TITLE_LENGTH)

    def shorten(self, length: int) -> str:
        """Return the first line of the text, cut to a length."""
        line = self.text.partition("\n")[0].strip()
        return line if len(line) <= length else f"{line[: length - 1]}…"


class RecipientQuerySet(PlacedQuerySet["Recipient"]):
    """Sets of recipients."""

    organization_field = "duty__organization"

    def owing(self, on: date) -> Self:
        """Filter those whose duty is neither met nor waived, and has not closed."""
        return self.filter(duty__fulfilment=None, duty__waiver=None, duty__closes_on__gte=on)

    def charged(self, first: date, last: date) -> Self:
        """Filter those whose time the burden meter counts: given by hand on one of some days, and not released."""
        return self.filter(assignment__seconds_each__gt=0, duty__waiver=None, duty__first_on__range=(first, last))


class Recipient(BaseModel):
    """An organisation's part in an assignment. Its duty says which organisation it is, and whether it is done."""

    assignment = models.ForeignKey(Assignment, models.PROTECT, related_name="recipients")
    duty = models.OneToOneField(Duty, models.PROTECT, related_name="recipient")
    returned_because = models.CharField(max_length=400, blank=True)  # why its last answer was sent back
    is_merged = models.BooleanField(default=False, db_default=False)  # into an earlier demand; its duty has lapsed

    objects = RecipientQuerySet.as_manager()

    def __str__(self) -> str:
        return str(self.duty)


class WatchedRow(BaseModel):
    """A row that a demand asks a recipient to deal with. It changes only while the audit chain is locked."""

    recipient = models.ForeignKey(Recipient, models.PROTECT, related_name="rows")
    row_id = models.UUIDField()
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="+")  # whose row it is
    is_open = models.BooleanField(default=True)
    is_added = models.BooleanField(default=False, db_default=False)  # by a repetition, and not by the first document

    class Meta:
        constraints = [models.UniqueConstraint(fields=["row_id", "recipient"], name="a_recipient_watches_a_row_once")]

    def __str__(self) -> str:
        return str(self.row_id)


class Repetition(BaseModel):
    """A document makes a demand that a unit still owes. It keeps all that it needs to stand alone after a recall."""

    recipient = models.ForeignKey(Recipient, models.PROTECT, related_name="repetitions")
    entry_id = models.UUIDField()  # the same for all units of one sentence
    report_id = models.UUIDField(db_index=True)
    text = models.TextField()
    made_on = models.DateField()
    due_on = models.DateField()
    row_ids = ArrayField(models.UUIDField())

    class Meta:
        ordering = ("made_on", "entry_id")

    def __str__(self) -> str:
        return self.text
