"""Rows of findings, of how they are put right, and of the letters about them."""

from datetime import date
from functools import reduce
from operator import or_
from typing import Any, Self, TypeAlias
from uuid import UUID

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import (
    Case,
    Exists,
    ExpressionWrapper,
    F,
    FilteredRelation,
    OuterRef,
    Q,
    Subquery,
    TextField,
    UUIDField,
    Value,
    When,
)
from django.db.models.functions import Coalesce
from django.db.models.lookups import In
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy
from django_stubs_ext import WithAnnotations

from taizhang.core.days import end_of_day
from taizhang.core.models import BaseModel
from taizhang.domain.inspections.findings.states import FindingState
from taizhang.domain.inspections.visits.models import RoundKind, Visit
from taizhang.domain.orgs.models import Organization, PlaceColumns, PlacedQuerySet, Placement
from taizhang.domain.orgs.models.placement import on_day
from taizhang.domain.orgs.names import REVIEWING
from taizhang.domain.records.false_records import FalseRecord
from taizhang.domain.reviews.models import Step, Submission
from taizhang.domain.reviews.objections import AWAITS_ANSWER, IS_ANSWERED_BY_ANOTHER, BaseObjection
from taizhang.kernel.periods import Period
from taizhang.kernel.workflow import Move, State

ON_VISITS = tuple(kind.value for kind in RoundKind)
_SUBMISSION_STATE = "rectification__submission__state"
_NOT_SENT = Q(rectification__submission__isnull=True) | Q(**{_SUBMISSION_STATE: State.WITHDRAWN})
_NOT_WITHDRAWN = Q(withdrawn_at__isnull=True)
PlacedFinding: TypeAlias = "WithAnnotations[Finding, FindingColumns]"
_STATES: dict[FindingState, Q] = {
    FindingState.TOLD: _NOT_WITHDRAWN & _NOT_SENT & Q(rectification__planned_at__isnull=True),
    FindingState.UNDER_WAY: _NOT_WITHDRAWN & _NOT_SENT & Q(rectification__planned_at__isnull=False),
    FindingState.HANDED_IN: _NOT_WITHDRAWN & Q(**{_SUBMISSION_STATE: State.SUBMITTED}),
    FindingState.RETURNED: _NOT_WITHDRAWN & Q(**{_SUBMISSION_STATE: State.RETURNED}),
    FindingState.CLOSED: _NOT_WITHDRAWN & Q(**{_SUBMISSION_STATE: State.APPROVED}),
    FindingState.WITHDRAWN: ~_NOT_WITHDRAWN,
}
OPEN_STATES = (
    FindingState.TOLD,
    FindingState.UNDER_WAY,
    FindingState.RETURNED,
)  # with the organisation, not with the office
STANDING_STATES = (*OPEN_STATES, FindingState.HANDED_IN, FindingState.CLOSED)
IS_OPEN = reduce(or_, (_STATES[state] for state in OPEN_STATES))


class CameToLight(models.TextChoices):
    """How a finding came to light: on a visit of one of the three kinds, or without any."""

    REGULAR = RoundKind.REGULAR.value, RoundKind.REGULAR.label
    RANDOM = RoundKind.RANDOM.value, RoundKind.RANDOM.label
    UNANNOUNCED = RoundKind.UNANNOUNCED.value, RoundKind.UNANNOUNCED.label
    REVIEW = "review", _("review meeting")  # 评议
    RECORDS = "records", _("everyday work")  # 日常工作
    SELF_CHECK = "self-check", _("self-check")  # 自查
    COMPLAINT = "complaint", _("complaint investigation")  # 信访
    RECHECK = "recheck", _("re-check")  # 回头看
    TOUR = "tour", _("observation tour")


class Shortfall(models.TextChoices):
    """What is wrong about it."""

    NOT_DONE = "not-done", pgettext_lazy("finding", "not done")
    HALF_DONE = "half-done", pgettext_lazy("finding", "done in part")
    NOT_KEPT = "not-kept", pgettext_lazy("finding", "done, but not recorded")
    NOT_TRUE = "not-true", pgettext_lazy("finding", "recorded inaccurately")


class Severity(models.TextChoices):
    """How much it weighs."""

    MINOR = "minor", pgettext_lazy("finding", "minor")
    SERIOUS = "serious", pgettext_lazy("finding", "serious")
    GRAVE = "grave", pgettext_lazy("finding", "grave")


class FindingColumns(PlaceColumns):
    """What `placed()` and `dealt()` add to a finding."""

    dealing: UUID


class FindingQuerySet(PlacedQuerySet[PlacedFinding]):
    """Sets of findings; an organisation that moves takes its findings along."""

    def standing(self) -> Self:
        """Filter those not withdrawn."""
        return self.filter(_NOT_WITHDRAWN)

    def in_state(self, *states: FindingState) -> Self:
        """Filter those in one of some states."""
        chosen = Q(pk__in=())
        for state in states:
            chosen |= _STATES[state]
        return self.filter(chosen)

    def overdue(self, on: date) -> Self:
        """Filter those still with the organisation after their last day."""
        return self.in_state(*OPEN_STATES).filter(rectification__due_on__lt=on)

    def past_due(self, on: date) -> Self:
        """Filter those whose last day lies before a day, with `is_unanswered` and `is_late` as of its end.

        An answer that awaits acceptance counts, so that nobody pays for a slow office. One that was returned or
        withdrawn does not.
        """
        submission = OuterRef("rectification__submission")
        steps = Step.objects.filter(submission=submission, at__lt=end_of_day(on))
        state = Coalesce(Subquery(steps.order_by("-at", "-id").values("after")[:1]), Value(State.DRAFT.value))
        late = steps.filter(move=Move.SUBMIT, at__date__gt=OuterRef("rectification__due_on"))
        findings = self.filter(rectification__due_on__lt=on).exclude(withdrawn_at__lt=end_of_day(on))
        unanswered = ~Q(In(state, [State.SUBMITTED, State.APPROVED]))
        return findings.alias(is_unanswered=unanswered, is_late=unanswered | Q(Exists(late)))

    def due_in(self, period: Period) -> Self:
        """Filter those whose last day lies in a period."""
        return self.filter(rectification__due_on__range=(period.first, period.last))

    def to_recheck(self, on: date) -> Self:
        """Filter those put right whose check is due by a day and not done."""
        due = self.in_state(FindingState.CLOSED).filter(rectification__recheck_on__lte=on)
        return due.filter(rectification__recheck__isnull=True)

    def awaiting_records(self) -> Self:
        """Filter those about false records whose office has not yet said which records they are."""
        return self.standing().filter(shortfall=Shortfall.NOT_TRUE, records_named_at=None)

    def awaiting_records_of(self, period: Period, path: str) -> Self:
        """Filter those of them, placed, that may concern a period's records at or below a path."""
        return self.awaiting_records().filter(seen_on__gte=period.first).placed(F("seen_on")).under(path)

    def escalated(self) -> Self:
        """Filter those with a letter that was not recalled."""
        return self.filter(letters__rung=1, letters__recalled_at__isnull=True)  # the first letter is recalled last

    def dealt(self, on: date) -> Self:
        """Annotate `dealing`, the office that deals with each on a day: the one that created it, or after a move of the
        organisation the nearest above it now.
        """
        organization, office = (f"{field}__placements" for field in ("organization", "office"))
        findings = self.annotate(
            own_place=FilteredRelation(organization, condition=on_day(on, f"{organization}__")),
            office_place=FilteredRelation(office, condition=on_day(on, f"{office}__")),
        )
        is_below_office = Q(own_place__path__isnull=True) | Q(own_place__path__startswith=F("office_place__path"))
        moved = Coalesce(_nearest_above(on), F("organization"), output_field=UUIDField())
        return findings.annotate(
            dealing=Case(When(is_below_office, then=F("office")), default=moved, output_field=UUIDField())
        )

    def told(self) -> Self:
        """Load everything that determines the state of each, in the same query."""
        return self.select_related("organization", "office", "rectification__submission", "rectification__responsible")


def _nearest_above(on: date) -> Any:
    """Find the nearest organisation with an office above that of a finding, given as `own_place`."""
    own_path: Any = ExpressionWrapper(OuterRef("own_place__path"), output_field=TextField())
    above = Placement.objects.on(on).filter(kind__in=REVIEWING).annotate(own=own_path).filter(own__startswith=F("path"))
    return Subquery(above.exclude(path=F("own")).order_by("-path").values("organization")[:1])


class Finding(BaseModel):
    """Something that is not as it should be: seen on a visit, or reported with its witness; numbered by year."""

    year = models.PositiveSmallIntegerField()
    serial = models.PositiveIntegerField()
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="findings")
    office = models.ForeignKey(Organization, models.PROTECT, related_name="findings_made")  # it accepts what is done
    came_to_light = models.CharField(max_length=12, choices=CameToLight.choices)
    visit = models.ForeignKey(Visit, models.PROTECT, null=True, related_name="findings")
    # An array, so that the database itself refuses a finding on nothing; observations are never deleted.
    observations = ArrayField(models.UUIDField(), default=list)
    account = models.TextField(blank=True)  # without a visit: what was seen, and how it was looked into
    case = models.ForeignKey("cases.Case", models.PROTECT, null=True, related_name="findings")  # what led there
    stop = models.ForeignKey("inspections.TourStop", models.SET_NULL, null=True, related_name="findings")
    seen_on = models.DateField()
    seen_by = models.CharField(max_length=200)
    item = models.CharField(max_length=20, blank=True)  # of the checklist of that day
    institution = models.CharField(max_length=8, blank=True)
    shortfall = models.CharField(max_length=10, choices=Shortfall.choices)
    severity = models.CharField(max_length=8, choices=Severity.choices, default=Severity.MINOR)
    words = models.CharField(max_length=1000)
    came_back_of = models.ForeignKey("self", models.PROTECT, null=True, related_name="came_back")
    raised_at = models.DateTimeField()
    raised_by_id = models.UUIDField(null=True)
    raised_by_name = models.CharField(max_length=120)
    records_named_at = models.DateTimeField(null=True)  # when its office last said which records are false, if any
    withdrawn_at = models.DateTimeField(null=True)
    withdrawn_by_name = models.CharField(max_length=120, blank=True)
    withdrawn_because = models.CharField(max_length=200, blank=True)

    objects = FindingQuerySet.as_manager()

    class Meta:
        ordering = ("-year", "-serial")
        constraints = [
            models.UniqueConstraint(fields=["year", "serial"], name="a_finding_has_a_number_of_its_own"),
            models.CheckConstraint(
                condition=Q(visit__isnull=False, came_to_light__in=ON_VISITS) & ~Q(observations=[])
                | Q(visit__isnull=True) & ~Q(came_to_light__in=ON_VISITS) & ~Q(account=""),
                name="a_finding_stands_on_what_somebody_saw",
            ),
            models.CheckConstraint(condition=~Q(item="", institution=""), name="a_finding_names_its_clause"),
        ]
        indexes = [models.Index(fields=["organization", "raised_at"], name="finding_of_organization")]

    def __str__(self) -> str:
        return f"{self.number} {self.words}"

    @property
    def number(self) -> str:
        """Such as 2018-0007: gapless within its year."""
        return f"{self.year}-{self.serial:04d}"

    @property
    def state(self) -> FindingState:
        """The state; for a row fetched with told()."""
        if self.withdrawn_at is not None:
            return FindingState.WITHDRAWN
        rectification = self.rectification
        sent = rectification.submission
        decided = {
            State.SUBMITTED: FindingState.HANDED_IN,
            State.RETURNED: FindingState.RETURNED,
            State.APPROVED: FindingState.CLOSED,
        }
        if sent is not None and (finding_state := decided.get(State(sent.state))) is not None:
            return finding_state
        return FindingState.UNDER_WAY if rectification.planned_at else FindingState.TOLD

    def is_overdue(self, on: date) -> bool:
        """Check whether it is still with the organisation after its last day."""
        return self.state in OPEN_STATES and self.rectification.due_on < on


class Rectification(BaseModel):
    """What an organisation does about a finding until its last day; begun with the finding, closed by acceptance."""

    finding = models.OneToOneField(Finding, models.PROTECT, related_name="rectification")
    due_on = models.DateField()
    measures = models.CharField(max_length=1000, blank=True)
    responsible = models.ForeignKey("orgs.Person", models.PROTECT, null=True, related_name="rectifications")
    helper = models.CharField(max_length=120, blank=True)  # who helps, here or elsewhere, as people call them
    planned_at = models.DateTimeField(null=True)
    planned_by_name = models.CharField(max_length=120, blank=True)
    submission = models.OneToOneField(Submission, models.PROTECT, null=True, related_name="rectification")
    # The submission keeps its submitter from accepting it; this column lets the database refuse the person responsible.
    accepted_by_id = models.UUIDField(null=True)
    accepted_words = models.CharField(max_length=1000, blank=True)
    recheck_on = models.DateField(null=True)

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(planned_at__isnull=True) | (Q(responsible__isnull=False) & ~Q(measures="")),
                name="a_planned_rectification_says_what_and_who",
            ),
            models.CheckConstraint(
                condition=Q(accepted_by_id__isnull=True)
                | Q(responsible__isnull=True)
                | ~Q(accepted_by_id=F("responsible_id")),
                name="nobody_accepts_what_he_answers_for",
            ),
        ]

    def __str__(self) -> str:
        return self.measures or str(self.finding_id)


class Progress(BaseModel):
    """One entry on how a rectification goes, with a file if there is one worth showing."""

    rectification = models.ForeignKey(Rectification, models.PROTECT, related_name="progress")
    words = models.CharField(max_length=1000)
    evidence = models.OneToOneField("records.Evidence", models.PROTECT, null=True, related_name="progress")
    at = models.DateTimeField()
    by_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)

    class Meta:
        ordering = ("at", "id")
        verbose_name_plural = "progress"

    def __str__(self) -> str:
        return self.words


class Recheck(BaseModel):
    """A later check of what was put right: it holds, or it came back and there is a new finding."""

    rectification = models.OneToOneField(Rectification, models.PROTECT, related_name="recheck")
    checked_on = models.DateField()
    holds = models.BooleanField()
    words = models.CharField(max_length=1000, blank=True)
    at = models.DateTimeField()
    by_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)

    class Meta:
        constraints = [
            models.CheckConstraint(condition=Q(holds=True) | ~Q(words=""), name="what_came_back_is_told_in_words")
        ]

    def __str__(self) -> str:
        return f"{self.checked_on} {self.holds}"


class FindingObjectionQuerySet(PlacedQuerySet["FindingObjection"]):
    """Sets of objections to findings."""

    organization_field = "finding__organization"

    def waiting(self) -> Self:
        """Filter those that are neither answered nor withdrawn, and whose finding still names a record."""
        named = FalseRecord.objects.standing().values("finding_id")
        return self.filter(AWAITS_ANSWER, finding__in=named)


class FindingObjection(BaseObjection):
    """An organisation denies that its records are false. The district's office answers."""

    finding = models.ForeignKey(Finding, models.PROTECT, related_name="objections")

    objects = FindingObjectionQuerySet.as_manager()

    class Meta:
        ordering = ("at", "id")
        constraints = [
            models.CheckConstraint(condition=IS_ANSWERED_BY_ANOTHER, name="another_answers_an_objection_to_a_finding")
        ]

    def get_absolute_url(self) -> str:
        """Return the address of its page."""
        return f"/findings/objections/{self.pk}/"

    def get_withdrawal_url(self) -> str:
        """Return the address that withdraws the latest objection to its finding."""
        return f"/findings/{self.finding_id}/objection/withdrawal/"

    def count_cleared(self) -> int:
        """Count the records that were cleared while it waited. With any, a maintained finding upholds it in part."""
        rows = FalseRecord.objects.filter(finding_id=self.finding_id)
        remaining = rows.standing()
        if self.answered_at:
            remaining = rows.filter(at__lte=self.answered_at).exclude(ended_at__lte=self.answered_at)
        disputed = rows.filter(at__lte=self.at, ended_at__gte=self.at)
        return disputed.exclude(activity__in=remaining.values("activity")).count()


class LetterQuerySet(PlacedQuerySet["Letter"]):
    """Sets of letters; their place in the tree is that of the organisation they are addressed to."""

    def standing(self) -> Self:
        """Filter those not recalled."""
        return self.filter(recalled_at__isnull=True)


class Letter(BaseModel):
    """One letter about a finding that is not put right: its step, its number, its text as sent."""

    finding = models.ForeignKey(Finding, models.PROTECT, related_name="letters")
    office = models.ForeignKey(Organization, models.PROTECT, related_name="letters_sent")
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="letters_received")
    rung = models.PositiveSmallIntegerField()  # from 1 on, as the pack of its day lists them
    year = models.PositiveSmallIntegerField()
    serial = models.PositiveSmallIntegerField()
    # As it was printed: names of organisations and people may change, what went out does not.
    number = models.CharField(max_length=40, blank=True, default="", db_default="")  # empty if it is automatic
    title = models.CharField(max_length=60)
    office_name = models.CharField(max_length=200)
    addressee = models.CharField(max_length=200)
    copies_to = models.CharField(max_length=300, blank=True, default="", db_default="")
    text = models.TextField()
    due_on = models.DateField()
    signer = models.ForeignKey("orgs.Person", models.PROTECT, related_name="letters_signed")
    signer_name = models.CharField(max_length=60)
    issued_at = models.DateTimeField()
    issued_by_id = models.UUIDField(null=True)
    issued_by_name = models.CharField(max_length=120)
    # A receipt is given explicitly: opening a page confirms nothing.
    receipt_at = models.DateTimeField(null=True)
    receipt_by_name = models.CharField(max_length=120, blank=True)
    answer = models.CharField(max_length=1000, blank=True)
    answered_at = models.DateTimeField(null=True)
    answered_by_name = models.CharField(max_length=120, blank=True)
    recalled_at = models.DateTimeField(null=True)
    recalled_by_name = models.CharField(max_length=120, blank=True)
    recalled_because = models.CharField(max_length=200, blank=True)

    objects = LetterQuerySet.as_manager()

    class Meta:
        ordering = ("-issued_at", "-id")
        constraints = [
            models.UniqueConstraint(fields=["office", "year", "serial"], name="a_letter_has_its_own_number"),
            models.UniqueConstraint(
                fields=["finding", "rung"], condition=Q(recalled_at__isnull=True), name="a_rung_is_taken_once"
            ),
            models.CheckConstraint(
                condition=Q(issued_by_id__isnull=True) | ~Q(issued_by_id=models.F("signer_id")),
                name="nobody_signs_what_he_wrote",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.title} {self.year}-{self.serial}"
