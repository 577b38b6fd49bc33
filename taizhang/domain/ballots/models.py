"""Store ballots with their questions, who may answer, and the counts. No row is a vote."""

from uuid import uuid4

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import F, Q

from taizhang.core.models import BaseModel
from taizhang.domain.orgs.models import Organization
from taizhang.kernel.voting.ballots import FEWEST_ANSWERS, Item, Marks, Option

LONGEST_KEY = 40
LONGEST_TEXT = 200


class BallotStage(models.TextChoices):
    """How far a ballot has come."""

    PREPARING = "preparing"
    OPEN = "open"
    CLOSED = "closed"
    CANCELLED = "cancelled"


class Ballot(BaseModel):
    """Questions that are answered anonymously. A vote never writes this row: its digest would date the vote."""

    audit_kind = "anonymousballot"  # "ballot" is a vote at a gathering

    organization = models.ForeignKey(Organization, models.PROTECT, related_name="anonymous_ballots")
    title = models.CharField(max_length=LONGEST_TEXT)
    stage = models.CharField(max_length=10, choices=BallotStage.choices, default=BallotStage.PREPARING)
    minimum = models.PositiveSmallIntegerField(default=FEWEST_ANSWERS)  # of answers, below which no count is shown
    entitled = models.PositiveIntegerField(null=True)  # how many may answer at most, if that is known
    handed_out = models.PositiveIntegerField(default=0)  # papers
    returned = models.PositiveIntegerField(default=0)
    spoilt = models.PositiveIntegerField(default=0)
    online = models.PositiveIntegerField(default=0)  # votes by code or link; written at the close
    discarded = models.PositiveIntegerField(default=0)  # answers that were too few to stay anonymous
    closed_at = models.DateTimeField(null=True)
    printed_by_id = models.UUIDField(null=True)  # the person who has seen the codes
    printed_by_name = models.CharField(max_length=120, blank=True, db_default="")
    opened_by_name = models.CharField(max_length=120, blank=True, db_default="")
    closed_by_name = models.CharField(max_length=120, blank=True, db_default="")

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(spoilt__lte=F("returned"), returned__lte=F("handed_out")),
                name="no_more_papers_return_than_went_out",
            ),
            models.CheckConstraint(
                condition=~Q(stage="closed") | Q(closed_at__isnull=False), name="a_closed_ballot_says_when"
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def valid(self) -> int:
        """The answers that a closed ballot has counted, on phones and on paper."""
        return self.online + self.returned - self.spoilt - self.discarded


class Question(BaseModel):
    """One question of a ballot. Its `key` is chosen by the ballot's owner."""

    ballot = models.ForeignKey(Ballot, models.PROTECT, related_name="questions", db_index=False)
    position = models.PositiveSmallIntegerField()
    key = models.CharField(max_length=LONGEST_KEY)
    text = models.CharField(max_length=LONGEST_TEXT)
    options = models.JSONField()  # [[key, text], …]
    most = models.PositiveSmallIntegerField(default=1)
    write_ins = models.BooleanField(default=False)
    names = models.JSONField(null=True)  # all that may be written in; null allows any

    class Meta:
        ordering = ("ballot_id", "position")
        constraints = [models.UniqueConstraint(fields=["ballot", "key"], name="a_question_is_asked_once")]

    def __str__(self) -> str:
        return self.text

    @property
    def item(self) -> Item:
        """The question as a plain value."""
        options = tuple(Option(key, text) for key, text in self.options)
        names = None if self.names is None else tuple(self.names)
        return Item(self.key, self.text, options, self.most, self.write_ins, names)


class Entitlement(models.Model):
    """A place that may answer once. It is never joined to an answer, has no time, and is deleted at the close."""

    id = models.UUIDField(primary_key=True, default=uuid4, editable=False)  # ours would tell when it was made
    ballot = models.ForeignKey(Ballot, models.PROTECT, related_name="entitlements")
    key = models.CharField(max_length=LONGEST_KEY, blank=True)  # of the owner's place, such as a seat
    code = models.CharField(max_length=64, unique=True)  # a blind index
    skipped = ArrayField(models.CharField(max_length=LONGEST_KEY), default=list)  # questions that it is not asked
    used = models.BooleanField(default=False)

    def __str__(self) -> str:
        return self.key


class Count(models.Model):
    """The marks at a question. Every vote rewrites the rows of all questions, whatever it says.

    Names that are written in stand in the same row, as a row of their own would date them. A paper count has its own
    rows, so that it can be corrected, until the close adds them to the others.
    """

    id = models.UUIDField(primary_key=True, default=uuid4, editable=False)
    question = models.ForeignKey(Question, models.PROTECT, related_name="counts", db_index=False)
    on_paper = models.BooleanField(default=False)
    asked = models.PositiveIntegerField(default=0)  # valid ballots that had the question
    votes = models.JSONField(default=dict)  # by the key of the option
    write_ins = models.JSONField(default=dict)  # by name
    abstained = models.PositiveIntegerField(default=0)

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["question", "on_paper"], name="a_question_is_counted_in_one_row"),
        ]

    def __str__(self) -> str:
        return str(self.question_id)

    @property
    def marks(self) -> Marks:
        """The numbers as a plain value."""
        return Marks(self.votes, self.write_ins, self.abstained)

    def add(self, marks: Marks, asked: int = 1) -> None:
        """Add the marks of some ballots, without saving."""
        total = self.marks + marks
        self.votes = total.votes
        self.write_ins = total.write_ins
        self.abstained = total.abstained
        self.asked += asked
