"""Store what entries wait for."""

from django.contrib.postgres.fields import ArrayField
from django.db import models

from taizhang.core.models import BaseModel
from taizhang.domain.registers.models.entries import Entry


class Deadline(BaseModel):
    """A step that an entry owes by a day: the duty with this identifier as its source leads here."""

    entry = models.ForeignKey(Entry, models.PROTECT, related_name="deadlines")
    step = models.CharField(max_length=40)

    def __str__(self) -> str:
        return self.step


class TurnKind(models.TextChoices):
    """What an entry waits for."""

    STEP = "step"
    RETURNED_STEP = "returned_step"
    RETURNED_ROW = "returned_row"
    CONFIRM_STEP = "confirm_step"
    CONFIRM_CHANGE = "confirm_change"
    CONFIRM_UNDOING = "confirm_undoing"
    CONFIRM_REMOVAL = "confirm_removal"
    CONFIRM_ROW = "confirm_row"
    RECEIVE = "receive"  # a member, as the branch to which a step moves one
    REPORT = "report"  # the row of a period
    ROW = "row"  # that a light asks for
    REPLACE = "replace"  # the people of a field, who have left
    CATCH_UP = "catch_up"  # with a change that the roster already has


class Turn(BaseModel):
    """Something that an organisation is to do for an entry now, so that a to-do list need not calculate entries.

    Turns are derived from other rows, and have no history.
    """

    entry = models.ForeignKey(Entry, models.CASCADE, related_name="turns")
    register_code = models.CharField(max_length=20)
    version_id = models.UUIDField()  # of the entry's register
    path = models.TextField(blank=True)  # of the entry's organisation, unless that has ended
    owner_id = models.UUIDField(db_index=True)  # an organisation
    roles = ArrayField(models.TextField())  # in which people may act for the owner
    is_party = models.BooleanField(default=False)  # the owner need not reach the entry's organisation
    kind = models.CharField(max_length=20, choices=TurnKind)
    code = models.CharField(max_length=40)  # of a step or a log
    starts_on = models.DateField(null=True)
    due_on = models.DateField(null=True)
    is_handed_over = models.BooleanField(default=False)  # somebody else acted last
    # The step or log row that waits or was returned, or else the organisation for which an office may stand in.
    subject_id = models.UUIDField(null=True)
    author_id = models.UUIDField(null=True)  # the person who entered that, or else the entry
    remark_zh = models.TextField(blank=True)  # the sentence of a light, or the reason for a return
    remark_en = models.TextField(blank=True)  # of a report, the codes of the periods that it lacks

    class Meta:
        indexes = [
            models.Index(fields=["author_id"], condition=~models.Q(author_id=None), name="register_turn_by_author")
        ]

    def __str__(self) -> str:
        return f"{self.kind} {self.code}"
