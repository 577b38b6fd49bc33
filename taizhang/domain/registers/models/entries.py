"""Store the entries, steps and log rows of registers."""

from datetime import date
from enum import StrEnum
from typing import Self, TypeAlias, TypeVar

from django.contrib.postgres.constraints import ExclusionConstraint
from django.contrib.postgres.fields import ArrayField, DateTimeRangeField, RangeOperators
from django.contrib.postgres.indexes import GinIndex
from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.db.models import Case, Exists, F, Func, OuterRef, Q, Subquery, Value, When
from django.db.models.expressions import Combinable
from django.db.models.functions import Cast, Coalesce, ExtractYear
from django_stubs_ext import WithAnnotations

from taizhang.core.days import LockedDay, end_of_day
from taizhang.core.models import BaseModel
from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.orgs.models import Organization, PlaceColumns, PlacedQuerySet, Placement
from taizhang.domain.orgs.models.placement import PLACE_COLUMNS
from taizhang.domain.registers.models.meetings import StepMeeting
from taizhang.domain.registers.models.moves import has_later_moves, select_keeper
from taizhang.domain.registers.models.versions import Register, Rollover, RolloverOutcome

M = TypeVar("M", bound=models.Model)
PlacedEntry: TypeAlias = "WithAnnotations[Entry, EntryColumns]"


class EntryColumns(PlaceColumns):
    """What `placed()` and `annotate_past()` add to an entry."""

    name_then: str
    step_then: str


class EntryQuerySet(PlacedQuerySet[PlacedEntry]):
    """Sets of entries."""

    def of(self, code: str) -> Self:
        """Return the entries of a register, whatever their version."""
        return self.filter(register_code=code)

    def standing(self, on: date | None = None) -> Self:
        """Return the entries that were not taken out; with a day, those that existed by its end."""
        if on is None:
            return self.filter(removed_at=None)
        return self.filter(Q(removed_at=None) | Q(removed_at__gte=end_of_day(on)), opened_on__lte=on)

    def listed(self, on: date) -> Self:
        """Return the entries that the list of a day has."""
        is_new = Q(opened_on__year=on.year)  # These cannot be left behind, so they are spared the costly test.
        return self.standing(on).filter(is_new | ~is_left_behind(on))

    def placed(self, on: date | Combinable) -> Self:
        """Annotate the place of the organisation that kept each entry on a day."""
        if not isinstance(on, date) or not has_later_moves(on):
            return super().placed(on)
        places = Placement.objects.on(on).filter(organization=OuterRef("keeper_then")).order_by()
        columns = {name: Subquery(places.values(path.partition("__")[2])[:1]) for name, path in PLACE_COLUMNS.items()}
        return self.alias(keeper_then=select_keeper(on)).annotate(**columns)

    def placed_last(self, first: date, last: date) -> Self:
        """Annotate as org_path where each organisation stood last in some days, even if it was merged or closed.

        An entry that moved counts for its first keeper of the year, as long as that exists.
        """
        paths = Placement.objects.between(first, last).order_by("-starts_on").values("path")
        former = Subquery(paths.filter(organization=OuterRef("first_keeper"))[:1])
        present = Subquery(paths.filter(organization=OuterRef("organization"))[:1])
        entries = self.alias(first_keeper=select_keeper(date(last.year, 1, 1)))
        return entries.annotate(org_path=Coalesce(Case(When(has_moved=True, then=former)), present))


class Entry(BaseModel):
    """One thing in a register, of one organisation or one person, with a number and its values.

    `step` is the last step taken, kept here so that a board of many entries need not read the steps.
    """

    register = models.ForeignKey(Register, models.PROTECT, related_name="entries")  # the version it was added under
    register_code = models.CharField(max_length=20)  # numbers and lists run over all versions
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="register_entries")
    person = models.ForeignKey("orgs.Person", models.PROTECT, null=True, related_name="register_entries")
    year = models.PositiveSmallIntegerField()
    serial = models.PositiveIntegerField()
    name = models.CharField(max_length=200)  # the value of the field by which the register recognises entries
    values = models.JSONField(encoder=DjangoJSONEncoder)
    opened_on = models.DateField()
    step = models.CharField(max_length=40, blank=True)
    step_on = models.DateField(null=True)
    finished_rounds = models.JSONField(null=True)  # how many, by the code of each step that is repeated
    added_at = models.DateTimeField()
    added_by_person_id = models.UUIDField(null=True)
    added_by_name = models.CharField(max_length=120)
    removed_at = models.DateTimeField(null=True)
    removed_because = models.CharField(max_length=300, blank=True)
    has_moved = models.BooleanField(default=False, db_default=False)  # spares the others a query for their moves
    ending = models.CharField(max_length=12, blank=True, default="", db_default="")  # why it closed without a step
    ended_on = models.DateField(null=True)
    ended_at = models.DateTimeField(null=True)  # Without an `ending`, it is when a refusal was acknowledged.
    ended_by_hand = models.BooleanField(default=False, db_default=False)  # and not because of the roster
    successors = models.JSONField(
        null=True
    )  # by field, the `people` who took over from those named, and `on` which day
    from_roster = models.BooleanField(default=False, db_default=False)  # a transfer that was made without a letter
    cleared_on = models.DateField(null=True)  # when the details of its applicant expired

    objects = EntryQuerySet.as_manager()

    class Meta:
        ordering = ("-year", "-serial")
        verbose_name_plural = "entries"
        constraints = [
            models.UniqueConstraint(fields=["register_code", "year", "serial"], name="a_number_names_one_entry")
        ]
        indexes = [
            models.Index(fields=["register_code", "step", "year", "serial"], name="register_entry_by_step"),
            models.Index(fields=["organization"], name="register_entry_of_organization"),
            GinIndex(fields=["values"], opclasses=["jsonb_path_ops"], name="register_entry_by_value"),
        ]

    def __str__(self) -> str:
        """Its label in the audit trail, from which no name of a person could ever be deleted."""
        definition = self.register.readable
        return self.name if definition and not definition.sensitive else self.reference.zh

    def find_ending(self, on: date) -> str:
        """Return the ground on which it had been closed without a step by a day, if it had."""
        is_after_lock = isinstance(on, LockedDay) and self.ended_at is not None and self.ended_at >= on.cutoff
        return self.ending if self.ended_on and self.ended_on <= on and not is_after_lock else ""

    @property
    def reference(self) -> Wording:
        """Its register and number, by which it is called where its name must not be read."""
        title = self.register.title
        return Wording(f"{title.zh} {self.number}", f"{title.en} {self.number}")

    @property
    def number(self) -> str:
        """Its number, such as 2018-0007."""
        return f"{self.year}-{self.serial:04}"


class Correction(BaseModel):
    """A change of the values of an entry, with all values as they were until then: past days keep them."""

    entry = models.ForeignKey(Entry, models.PROTECT, related_name="corrections")
    before = models.JSONField(encoder=DjangoJSONEncoder)
    fields = ArrayField(models.TextField())  # those that were changed
    reason = models.CharField(max_length=300, blank=True, default="", db_default="")
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)

    class Meta:
        ordering = ("at", "id")
        indexes = [models.Index(fields=["entry", "at"], name="register_correction_by_time")]

    def __str__(self) -> str:
        return f"{self.entry_id} {self.at}"


class DatedRowQuerySet(models.QuerySet[M]):
    """Sets of steps or log rows."""

    def standing(self, on: date | None = None) -> Self:
        """Return the rows that count now; with a day, those that had happened and counted by its end."""
        if on is None:
            return self.filter(removed_at=None)
        end = end_of_day(on)
        return self.filter(Q(removed_at=None) | Q(removed_at__gte=end), Q(since=None) | Q(since__lt=end), on__lte=on)


class LogRowQuerySet(DatedRowQuerySet["LogRow"]):
    """Sets of log rows."""

    def standing(self, on: date | None = None) -> Self:
        """Return the rows that count, which those that wait for a second person do not."""
        return super().standing(on).filter(confirmed=True)

    def waiting(self) -> Self:
        """Return the rows that wait for a second person."""
        return self.filter(removed_at=None, confirmed=False)


class StepQuerySet(DatedRowQuerySet["StepTaken"]):
    """Sets of steps."""

    def standing(self, on: date | None = None) -> Self:
        """Return the steps that were taken or submitted, without the proposals about them."""
        return super().standing(on).filter(proposes="")

    def proposals(self, on: date | None = None) -> Self:
        """Return the proposals that wait for a second person; with a day, those that did at its end."""
        return super().standing(on).exclude(proposes="")

    def waiting(self) -> Self:
        """Return the steps and proposals that wait for a confirmation."""
        return self.filter(removed_at=None, confirmed=False)

    def returned(self, on: date) -> Self:
        """Return the steps and proposals that were sent back or revoked by the end of a day."""
        return self.filter(returned_at__lt=end_of_day(on), in_finished_round=False)


class Proposal(StrEnum):
    """What a second person is asked to allow although a step was confirmed."""

    CORRECTION = "correction"  # of values on which the step rests
    REVOCATION = "revocation"  # of the step
    REMOVAL = "removal"  # of its entry


class StepTaken(BaseModel):
    """A step that was taken: on which day, by whom, with what note and files; one taken back stays, with the reason.

    A step that the office above reviews counts from its confirmation on. One that takes the place of another counts
    `since` then, so that past days have the earlier one.

    A row that `proposes` something never counts. It waits beside the confirmed step that it `reopens`, with its reason
    as its note, and is confirmed, returned or withdrawn like a step.
    """

    entry = models.ForeignKey(Entry, models.PROTECT, related_name="steps_taken")
    step = models.CharField(max_length=40)
    place = models.PositiveSmallIntegerField()  # in the order of the steps
    on = models.DateField()
    note = models.CharField(max_length=1000, blank=True)
    files = models.ManyToManyField("records.Evidence", related_name="register_steps")
    since = models.DateTimeField(null=True)
    meeting = models.ForeignKey(StepMeeting, models.PROTECT, null=True, related_name="steps")
    reopens = models.ForeignKey("self", models.PROTECT, null=True, related_name="+")
    in_finished_round = models.BooleanField(default=False, db_default=False)
    confirmed = models.BooleanField()
    confirmed_for = models.ForeignKey(Organization, models.PROTECT, null=True, related_name="+")  # whose office did
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)
    removed_at = models.DateTimeField(null=True)
    removed_because = models.CharField(max_length=300, blank=True)
    confirmed_by_name = models.CharField(max_length=120, blank=True, default="", db_default="")
    returned_at = models.DateTimeField(null=True)
    returned_by_name = models.CharField(max_length=120, blank=True, default="", db_default="")
    before_start = models.BooleanField(default=False, db_default=False)  # taken before the entry was kept here
    found_in_roster = models.BooleanField(default=False, db_default=False)  # which already had its change
    day_unknown = models.BooleanField(default=False, db_default=False)  # `on` is then only an upper bound
    proposes = models.CharField(max_length=10, blank=True, default="", db_default="")  # a `Proposal`
    proposed_fields = ArrayField(models.TextField(), null=True)  # those without a value are to be emptied
    proposed_values = models.JSONField(encoder=DjangoJSONEncoder, null=True)

    objects = StepQuerySet.as_manager()

    class Meta:
        ordering = ("place",)
        constraints = [
            models.UniqueConstraint(
                fields=["entry", "step", "proposes"], condition=Q(removed_at=None), name="a_step_is_taken_once"
            )
        ]
        indexes = [
            models.Index(fields=["entry"], condition=Q(returned_at__isnull=False), name="register_step_returned")
        ]

    def __str__(self) -> str:
        return f"{self.step} {self.on}"

    @property
    def day(self) -> date | None:
        """The day on which it was taken, if that is known."""
        return None if self.day_unknown else self.on


class LogRow(BaseModel):
    """A dated row under an entry: a payment, a month's investment, a session.

    One that takes the place of another counts `since` then, so that past days have the earlier one. One that `removes`
    it only asks a second person for that, and never counts.
    """

    entry = models.ForeignKey(Entry, models.PROTECT, related_name="log_rows")
    log = models.CharField(max_length=40)
    on = models.DateField()
    values = models.JSONField(encoder=DjangoJSONEncoder)
    since = models.DateTimeField(null=True)
    replaces = models.ForeignKey("self", models.PROTECT, null=True, related_name="+")
    removes = models.BooleanField(default=False, db_default=False)
    reason = models.CharField(max_length=300, blank=True, default="", db_default="")  # of the correction or removal
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)
    confirmed = models.BooleanField(default=True, db_default=True)  # not while it waits for a second person
    confirmed_by_name = models.CharField(max_length=120, blank=True, default="", db_default="")
    removed_at = models.DateTimeField(null=True)
    removed_because = models.CharField(max_length=300, blank=True)
    returned_at = models.DateTimeField(null=True)
    returned_by_name = models.CharField(max_length=120, blank=True, default="", db_default="")
    reviewer = models.ForeignKey(Organization, models.PROTECT, null=True, related_name="+")  # of a step resting on it

    objects = LogRowQuerySet.as_manager()

    class Meta:
        ordering = ("on", "id")
        indexes = [
            models.Index(fields=["entry", "log", "on"], name="register_log_row_by_day"),
            models.Index(fields=["entry"], condition=Q(confirmed=False), name="register_log_row_waiting"),
        ]

    def __str__(self) -> str:
        return f"{self.log} {self.on}"


class Participation(BaseModel):
    """The time for which a person counts as present in a row of a log; nobody is in two places at once."""

    row = models.ForeignKey(LogRow, models.CASCADE, related_name="participations")
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="participations")
    during = DateTimeRangeField()

    class Meta:
        constraints = [
            ExclusionConstraint(
                name="a_person_is_in_one_place_at_a_time",
                expressions=[("person", RangeOperators.EQUAL), ("during", RangeOperators.OVERLAPS)],
            )
        ]

    def __str__(self) -> str:
        return f"{self.person_id} {self.during}"


class Certificate(BaseModel):
    """The hours for which a person was present up to a day, certified; whoever has the code can check it."""

    code = models.CharField(max_length=12, unique=True)
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="certificates")
    register_code = models.CharField(max_length=20)
    title = models.CharField(max_length=200)  # of the register
    hours = models.DecimalField(max_digits=8, decimal_places=2)
    activities = models.PositiveIntegerField()
    until = models.DateField()
    issued_at = models.DateTimeField()
    issued_by_name = models.CharField(max_length=120)

    class Meta:
        ordering = ("-issued_at",)

    def __str__(self) -> str:
        return self.code


class Layout(BaseModel):
    """How an organisation's own workbook of a register looks, so that it can have its list back in the same way."""

    register_code = models.CharField(max_length=20)
    organization = models.ForeignKey(Organization, models.CASCADE, related_name="register_layouts")
    sheet = models.CharField(max_length=31)
    above = models.JSONField()  # the lines above the headings
    columns = models.JSONField()  # the heading of each column and its field, "" for one that is not imported
    entries = ArrayField(models.UUIDField(), default=list, blank=True)  # those that its last file had
    kept_at = models.DateTimeField()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["register_code", "organization"], name="an_organization_has_one_layout")
        ]

    def __str__(self) -> str:
        return f"{self.register_code} {self.sheet}"


def has_ended(on: date) -> Q:
    """Return the condition that an entry had been closed without a step by a day."""
    is_known = Q(ended_at__lt=on.cutoff) if isinstance(on, LockedDay) else Q()
    return Q(is_known, ended_on__isnull=False, ended_on__lte=on)


def is_left_behind(on: date) -> Exists:
    """Return the condition that an entry stayed in an earlier year's list when its register began afresh."""
    restarts = Rollover.objects.filter(
        register_code=OuterRef("register_code"),
        outcome=RolloverOutcome.RESTARTED,
        year__lt=on.year,
        year__gte=ExtractYear(OuterRef("opened_on")),
    )
    reached = find_steps_until(OuterRef("year")).filter(entry=OuterRef(OuterRef("pk")), step=OuterRef(OuterRef("step")))
    # In each condition the cheap test comes first, so that the database can skip the costly one.
    is_finished = Q(finishing_steps=None) | (Q(finishing_steps__contains=[OuterRef("step")]) & Q(Exists(reached)))
    is_past = Q(period_field="") | Q(year__gte=read_period_year(OuterRef("values"), F("period_field")))
    return Exists(restarts.filter(is_finished, is_past))


def find_steps_until(year: int | OuterRef) -> models.QuerySet[StepTaken]:
    """Return the steps that counted at the end of a year."""
    steps = StepTaken.objects.filter(Q(since=None) | Q(since__year__lte=year), confirmed=True, on__year__lte=year)
    return steps.filter(Q(removed_at=None) | Q(removed_at__year__gt=year))


def read_period_year(values: F, field: F | Value) -> Coalesce:
    """Return the year with which the period of an entry begins, or 0."""
    period = Func(values, field, function="jsonb_extract_path_text", output_field=models.TextField())
    return Coalesce(Cast(Func(period, Value("^[0-9]{4}"), function="substring"), models.IntegerField()), 0)
