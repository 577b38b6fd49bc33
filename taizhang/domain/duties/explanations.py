"""Store why duties cannot be met, and find what was handed in for them."""

from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache
from typing import Any, Self
from uuid import UUID

from django.db import models
from django.db.models import Count, Exists, F, OuterRef, Q, Subquery
from django.db.models.functions import JSONObject, TruncDate

from taizhang.core.actor import Actor
from taizhang.core.days import LockedDay, end_of_day
from taizhang.core.models import BaseModel
from taizhang.domain.duties.judgements import Judgement, JudgementKind, judged
from taizhang.domain.orgs.waiting import select_addressee_name
from taizhang.domain.reviews.corrections import TIME_TO_CORRECT, select_correction_end, select_decisive_day
from taizhang.domain.reviews.models import (
    LATE_AFTER,
    Step,
    Submission,
    SubmissionQuerySet,
    last_return_reason,
    select_submitted_at,
)
from taizhang.kernel.workflow import Move, State

DUTY = "activity__claims__duty"


class ExplanationQuerySet(models.QuerySet["Explanation"]):
    """Sets of explanations."""

    def waiting(self) -> Self:
        """Return the explanations without an answer."""
        return self.filter(answered_at=None)

    def waiting_on(self, on: date) -> Self:
        """Return the explanations that waited for an answer at the end of a day."""
        return self.filter(Q(answered_at=None) | Q(answered_at__gte=end_of_day(on)), at__lt=end_of_day(on))

    def late_on(self, on: date) -> Self:
        """Return those that had waited for more than a week, of duties that are still neither met nor waived."""
        is_unmet = Q(duty__fulfilment=None)
        is_owed = Q(duty__waiver=None)
        if isinstance(on, LockedDay):
            is_unmet |= Q(duty__fulfilment__learnt_at__gte=on.cutoff)
            is_owed |= Q(duty__waiver__at__gte=on.cutoff)
        return self.waiting_on(on).filter(is_unmet, is_owed, at__date__lt=on - LATE_AFTER)

    def accepted_on(self, on: date) -> Self:
        """Return those that leave the organisation nothing to do by the end of a day: they wait, or were noted."""
        return self.filter(
            Q(answered_at=None) | Q(answered_at__gte=end_of_day(on)) | Q(noted=True), at__lt=end_of_day(on)
        )

    def answer(self, words: str, by: Actor, *, noted: bool = False) -> int:
        """Answer those that wait; answers how many there were."""
        return self.waiting().update(answer=words, answered_at=by.at, answered_by_name=by.name, noted=noted)


class Explanation(BaseModel):
    """One sentence about a duty, and its answer; waiving the duty is an answer too."""

    duty = models.ForeignKey("duties.Duty", models.PROTECT, related_name="explanations")
    office = models.ForeignKey("orgs.Organization", models.PROTECT, null=True, related_name="+")  # that is to answer
    words = models.CharField(max_length=400)
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)
    answer = models.CharField(max_length=400, blank=True)
    answered_at = models.DateTimeField(null=True)
    answered_by_name = models.CharField(max_length=120, blank=True)
    noted = models.BooleanField(default=False, db_default=False)  # the duty stays undone and asks for nothing more

    objects = ExplanationQuerySet.as_manager()

    class Meta:
        ordering = ("at", "id")
        constraints = [
            models.UniqueConstraint(
                fields=["duty"],
                condition=models.Q(answered_at__isnull=True),
                name="one_explanation_waits",
            )
        ]

    def __str__(self) -> str:
        return self.words


class DutySubmission(BaseModel):
    """Something other than a record that was handed in for a duty, such as a step of a register."""

    duty = models.ForeignKey("duties.Duty", models.PROTECT, related_name="submissions")
    submission = models.OneToOneField(Submission, models.PROTECT, related_name="+")

    def __str__(self) -> str:
        return str(self.submission)


@lru_cache(maxsize=8)  # as those below: building subqueries takes longer than running them
def explained(on: date) -> Q:
    """Return the condition that an organisation has explained by the end of a day why it cannot meet a duty."""
    return Q(Exists(Explanation.objects.filter(duty=OuterRef("pk")).accepted_on(on)))


def unanswered(on: date) -> Q:
    """Return the condition that an explanation waited for an answer at the end of a day."""
    return Q(Exists(Explanation.objects.filter(duty=OuterRef("pk")).waiting_on(on)))


@lru_cache(maxsize=8)
def last_explained(on: date) -> Subquery:
    """Return who is to answer such a duty, since when, and whether the office noted it; else nothing."""
    waits: Any = Q(answered_at=None) | Q(answered_at__gte=end_of_day(on))
    noted = models.Case(models.When(waits, then=False), default=True)
    data = JSONObject(office=select_addressee_name("office", "duty", on), since=TruncDate("at"), noted=noted)
    rows = Explanation.objects.filter(duty=OuterRef("pk")).accepted_on(on)
    return Subquery(rows.order_by("-at").values(told=data)[:1])


@dataclass(frozen=True, slots=True)
class LastSubmission:
    """The last record for a duty that is not met: it waits for an office, or was sent back with a reason."""

    record_id: UUID
    office: str
    since: date  # handed in on this day
    because: str | None  # why it was sent back; None while it waits

    @property
    def returned(self) -> bool:
        """Whether it was sent back."""
        return self.because is not None


@lru_cache(maxsize=8)
def handed_in(on: date) -> Q:
    """Return the condition that enough was submitted for a duty by the end of a day, even if some awaits review."""
    waits = _records().waiting_on(on)
    standing = _records(activity__claims__declined=False).in_states((State.SUBMITTED, State.APPROVED), on)
    standing = standing.exclude(is_judged_record(on, JudgementKind.DOUBTED, JudgementKind.FALSE))
    count = standing.order_by().values(DUTY).annotate(count=Count("pk")).values("count")
    others = DutySubmission.objects.filter(submission__in=Submission.objects.waiting_on(on)).values("duty")
    return Q(Exists(waits)) & (Q(needed=1) | Q(needed__lte=Subquery(count))) | Q(pk__in=others)


def is_judged_record(on: date, *kinds: JudgementKind) -> Exists:
    """Return the condition that a submitted record is doubted or false for the duty of the outer query."""
    judgements = Judgement.objects.standing(on).filter(kind__in=kinds)
    return Exists(judgements.filter(source_id=OuterRef("subject_id"), duty=OuterRef(OuterRef("pk"))))


def accounted_for(on: date) -> Q:
    """Return the condition that the next to act on an unmet duty is an office, not its organisation.

    Enough was submitted for it, the organisation explained why it cannot be met, or its waiver awaits confirmation.
    """
    return handed_in(on) | explained(on) | judged(on, JudgementKind.WAIVER_PENDING)


@lru_cache(maxsize=8)
def last_handed_in(on: date) -> Subquery:
    """Return data for `parse_last_submission`: the record that awaits review, else the last one returned."""
    data = JSONObject(
        record="subject_id",
        office=select_addressee_name("reviewer", "pk", on),
        since=TruncDate(select_submitted_at(on)),
        state="known_state",
        because=last_return_reason("pk", on),
    )
    submissions: models.QuerySet[Any] = _records().in_states((State.SUBMITTED, State.RETURNED), on)
    submissions = submissions.exclude(is_judged_record(on, JudgementKind.FALSE))  # It cannot be corrected.
    ordered = submissions.order_by("-known_state", select_submitted_at(on).desc())  # "submitted" comes first
    return Subquery(ordered.values(told=data)[:1])


def parse_last_submission(told: dict[str, Any] | None) -> LastSubmission | None:
    """Parse the record found by `last_handed_in`."""
    if told is None:
        return None
    because = (told["because"] or "") if told["state"] == State.RETURNED else None
    return LastSubmission(UUID(told["record"]), told["office"], date.fromisoformat(told["since"]), because)


@lru_cache(maxsize=8)
def past_last_day(on: date) -> Q:
    """Return the condition that a duty's days of grace are over, and also the time to correct a returned record."""
    return Q(grace_until__lt=on) & ~being_corrected(on)


def being_corrected(on: date) -> Q:
    """Return the condition that a record for a duty came in time, was returned, and can still be corrected in time."""
    return Q(pk__in=_find_current_returns(on).values("duty_key"))


@lru_cache(maxsize=8)
def select_correction_day(on: date) -> Subquery:
    """Select the last day for that correction, or nothing."""
    returns = _find_current_returns(on).filter(duty_key=OuterRef("pk"))
    return Subquery(returns.order_by("-at").values(until=select_correction_end("at"))[:1])


def _find_current_returns(on: date) -> models.QuerySet[Any]:
    """Find the returns of the last week that nothing has followed, once for each duty for which they came in time."""
    steps = Step.objects.filter(submission=OuterRef("submission"), at__lt=end_of_day(on))
    latest = Subquery(steps.order_by("-at", "-id").values("pk")[:1])
    submitted_on = select_decisive_day(steps.filter(move=Move.SUBMIT), steps.filter(move=Move.RETURN), "at")
    records = Submission.objects.filter(**{DUTY: OuterRef("duty_key")})
    records = records.in_states((State.SUBMITTED, State.RETURNED, State.APPROVED), on)
    count = Subquery(records.order_by().values(DUTY).annotate(count=Count("pk")).values("count"))
    since = end_of_day(on - TIME_TO_CORRECT - timedelta(days=1))
    duty = f"submission__{DUTY}"
    returns: models.QuerySet[Any] = Step.objects.filter(move=Move.RETURN, at__gte=since, at__lt=end_of_day(on))
    returns = returns.annotate(duty_key=F(duty), needed=F(f"{duty}__needed"), last_day=F(f"{duty}__grace_until"))
    return returns.filter(Q(needed=1) | Q(needed__lte=count), pk=latest, last_day__gte=submitted_on)


def _records(**conditions: bool) -> SubmissionQuerySet:
    """Return the records that count for a duty of the outer query."""
    return Submission.objects.filter(**{DUTY: OuterRef("pk")}, **conditions)
