"""Store elections: who is left out, who stands, and the rounds. The votes are counts of anonymous ballots."""

from typing import Self
from uuid import UUID

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Case, Exists, OuterRef, Q, Value, When
from django.db.models.functions import Cast, Concat

from taizhang.core.models import BaseModel
from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.ballots.models import BallotStage
from taizhang.domain.orgs.models import Organization, PlacedQuerySet
from taizhang.domain.records.models import STANDING_STATES, Activity
from taizhang.kernel.workflow import State
from taizhang.modules.elections.choices import Contest, ElectionStage

UNDER_WAY = Q(confirmed_on=None, cancelled_on=None)
RECORD_SOURCE = When(
    election__isnull=False,
    then=Concat(
        Value("/elections/"), Cast("election", models.TextField()), Value("/"), output_field=models.TextField()
    ),
)
STAGE_CONDITIONS = {
    ElectionStage.CANCELLED: Q(cancelled_on__isnull=False),
    ElectionStage.CONFIRMED: Q(confirmed_on__isnull=False),
    ElectionStage.SUBMITTED: Q(activity__submission__state__in=STANDING_STATES),
    ElectionStage.RETURNED: Q(activity__submission__state=State.RETURNED),
    ElectionStage.VOTING: Q(absent__isnull=False),
}


class ElectionQuerySet(PlacedQuerySet["Election"]):
    """Sets of elections."""

    def under_way(self) -> Self:
        """Filter those that are neither confirmed nor cancelled."""
        return self.filter(UNDER_WAY)

    def with_stage(self) -> Self:
        """Annotate `stage`."""
        stages = (When(condition, then=Value(stage.value)) for stage, condition in STAGE_CONDITIONS.items())
        return self.annotate(stage=Case(*stages, default=Value(ElectionStage.PREPARING.value)))

    def with_open_vote(self) -> Self:
        """Annotate `has_open_vote`: whether phones can vote at this moment."""
        rounds = ElectionRound.objects.filter(election=OuterRef("pk"), ballot__stage=BallotStage.OPEN)
        return self.annotate(has_open_vote=Exists(rounds))


class Election(BaseModel):
    """The election of an organisation's committee, or of its secretary if it has none."""

    stage: str  # annotated by `with_stage()`
    has_open_vote: bool  # annotated by `with_open_vote()`

    organization = models.ForeignKey(Organization, models.PROTECT, related_name="elections")
    held_on = models.DateField()
    starts_at = models.TimeField(null=True)
    ends_at = models.TimeField(null=True)
    place = models.CharField(max_length=120, blank=True)
    chair = models.ForeignKey("orgs.Person", models.PROTECT, null=True, related_name="elections_chaired")
    scrutineers = models.CharField(max_length=60, blank=True)
    tellers = models.CharField(max_length=60, blank=True)
    consent = models.CharField(max_length=120, blank=True, db_default="")  # from above, to not counting some members
    seats = models.PositiveSmallIntegerField()  # of the committee; zero without one
    with_deputy = models.BooleanField(default=False)  # without a committee, the members elect a deputy too
    absent = ArrayField(models.UUIDField(), null=True)  # by the latest roll; null until it is called
    unexcused = ArrayField(models.UUIDField(), default=list, db_default=[])  # those of them who had no leave
    entitled = ArrayField(models.UUIDField(), null=True)  # fixed by the first round
    seats_left_empty = models.BooleanField(default=False)  # the meeting agreed to vote no further
    posts = models.JSONField(default=dict)  # the committee's choice: the kind of post by the identifier of its holder
    activity = models.OneToOneField(Activity, models.PROTECT, null=True, related_name="election")
    previous_election_on = models.DateField(null=True)
    predecessors = models.JSONField(default=list)  # [[person, kind of post], …] until the confirmation
    confirmed_on = models.DateField(null=True)
    cancelled_on = models.DateField(null=True)

    objects = ElectionQuerySet.as_manager()

    class Meta:
        ordering = ("-held_on", "-id")
        constraints = [
            models.UniqueConstraint(fields=["organization"], condition=UNDER_WAY, name="one_election_at_a_time"),
        ]

    def __str__(self) -> str:
        return f"{self.held_on}"

    @property
    def contests(self) -> dict[Contest, int]:
        """What the members elect, in order, each with its seats."""
        if self.seats:
            return {Contest.COMMITTEE: self.seats}
        return {Contest.SECRETARY: 1} | ({Contest.DEPUTY: 1} if self.with_deputy else {})

    def awaits_vote_of(self, person_id: UUID) -> bool:
        """Check whether phones are voting and a person is among the voters present; nobody knows who has voted."""
        return self.has_open_vote and person_id in (self.entitled or ()) and person_id not in (self.absent or ())


class Exclusion(BaseModel):
    """A member who is not among those entitled: the meeting does not count them, or they have no vote."""

    election = models.ForeignKey(Election, models.PROTECT, related_name="exclusions", db_index=False)
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="election_exclusions")
    ground = models.CharField(max_length=20)  # a code of grounds.toml
    has_vote = models.BooleanField(default=True, db_default=True)  # as the ground said when it was entered

    class Meta:
        constraints = [models.UniqueConstraint(fields=["election", "person"], name="a_member_is_left_out_once")]

    def __str__(self) -> str:
        return f"{self.election_id} {self.person_id}"


class Candidate(BaseModel):
    """A member whose name is printed on the papers of the first round."""

    election = models.ForeignKey(Election, models.PROTECT, related_name="candidates", db_index=False)
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="candidacies")
    contest = models.CharField(max_length=20, choices=Contest.choices)
    position = models.PositiveSmallIntegerField()

    class Meta:
        ordering = ("position", "id")
        constraints = [models.UniqueConstraint(fields=["election", "contest", "person"], name="a_member_stands_once")]

    def __str__(self) -> str:
        return f"{self.election_id} {self.person_id}"


class ElectionRound(BaseModel):
    """One vote. A void round has no ballot, only the number of papers that came back."""

    election = models.ForeignKey(Election, models.PROTECT, related_name="rounds", db_index=False)
    number = models.PositiveSmallIntegerField()
    contest = models.CharField(max_length=20, choices=Contest.choices)
    seats = models.PositiveSmallIntegerField()
    present = models.PositiveSmallIntegerField()  # each got one paper or one code
    absent = ArrayField(models.UUIDField(), null=True)  # by the roll of that moment; null if only the number is known
    candidates = ArrayField(models.UUIDField())  # as printed
    ballot = models.OneToOneField("ballots.Ballot", models.PROTECT, null=True, related_name="election_round")
    write_ins = models.JSONField(default=dict)  # whom each name means; until the close, of all that may be written in
    void_papers = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ("number",)
        constraints = [
            models.UniqueConstraint(fields=["election", "number"], name="a_round_is_held_once"),
            models.CheckConstraint(
                condition=Q(ballot__isnull=False, void_papers=0) | Q(ballot=None, void_papers__gt=models.F("present")),
                name="a_round_is_counted_or_void",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.election_id} {self.number}"


class DeletedRound(BaseModel):
    """A round that was deleted after its count could be read. Its ballot keeps the names and the votes."""

    election = models.ForeignKey(Election, models.PROTECT, related_name="deleted_rounds")
    number = models.PositiveSmallIntegerField()
    contest = models.CharField(max_length=20, choices=Contest.choices)
    entitled = models.PositiveSmallIntegerField()
    ballot = models.OneToOneField("ballots.Ballot", models.PROTECT, related_name="deleted_round")
    because = models.CharField(max_length=GENERAL_REASON.max_length)
    by_name = models.CharField(max_length=120)
    at = models.DateTimeField()

    class Meta:
        ordering = ("at", "id")
        constraints = [models.CheckConstraint(condition=~Q(because=""), name="a_deleted_round_says_why")]

    def __str__(self) -> str:
        return f"{self.election_id} {self.number}"
