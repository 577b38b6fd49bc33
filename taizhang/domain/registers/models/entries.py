"""Store the entries, steps and log rows of registers."""

from collections.abc import Mapping
from datetime import date
from enum import StrEnum
from types import MappingProxyType
from typing import Any, Self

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
from taizhang.core.rule_files.wording import Wording
from taizhang.domain.orgs.models import Organization, PlaceColumns, PlacedQuerySet, Placement
from taizhang.domain.orgs.models.placement import PLACE_COLUMNS
from taizhang.domain.registers.models.meetings import StepMeeting
from taizhang.domain.registers.models.moves import has_later_moves, select_keeper
from taizhang.domain.registers.models.versions import Register, Rollover, RolloverOutcome

type PlacedEntry = WithAnnotations[Entry, EntryColumns]


class EntryColumns(PlaceColumns):
    """The annotations that `placed()` and `annotate_past()` add to a register entry."""

    name_then: str
    step_then: str


class EntryQuerySet(PlacedQuerySet[PlacedEntry]):
    def of(self, code: str) -> Self:
        """Filter to the entries of the register with this `code`, under any of its versions."""
        return self.filter(register_code=code)

    def active(self, on: date | None = None) -> Self:
        """Filter to the entries that are not removed, or with `on`, to those that existed at the end of that day."""
        if on is None:
            return self.filter(removed_at=None)
        return self.filter(Q(removed_at=None) | Q(removed_at__gte=end_of_day(on)), opened_on__lte=on)

    def listed(self, on: date) -> Self:
        """Filter to the entries in the register's list on the day `on`.

        Entries left behind in an earlier year's list by a restart of the register are excluded.
        """
        # Entries of this year cannot be left behind, so they are spared the costly test.
        is_new = Q(opened_on__year=on.year)
        return self.active(on).filter(is_new | ~is_left_behind(on))

    def placed(self, on: date | Combinable) -> Self:
        """Annotate each entry with the placement of the organisation that kept it on the day `on`."""
        if not isinstance(on, date) or not has_later_moves(on):
            return super().placed(on)
        places = Placement.objects.on(on).filter(organization=OuterRef("keeper_then")).order_by()
        columns = {name: Subquery(places.values(path.partition("__")[2])[:1]) for name, path in PLACE_COLUMNS.items()}
        return self.alias(keeper_then=select_keeper(on)).annotate(**columns)

    def placed_last(self, first: date, last: date) -> Self:
        """Annotate `org_path`, the last tree path that each entry's organisation had from `first` to `last`.

        This works even if the organisation was merged or closed. An entry that moved is attributed to the organisation
        that owned it on 1 January of the year of `last`, provided that this organisation existed between `first` and
        `last`.
        """
        paths = Placement.objects.between(first, last).order_by("-starts_on").values("path")
        former = Subquery(paths.filter(organization=OuterRef("first_keeper"))[:1])
        present = Subquery(paths.filter(organization=OuterRef("organization"))[:1])
        entries = self.alias(first_keeper=select_keeper(date(last.year, 1, 1)))
        return entries.annotate(org_path=Coalesce(Case(When(has_moved=True, then=former)), present))


class Entry(BaseModel):
    """One numbered item in a register, about an organisation or a person, with its field values.

    `step` is the last step taken. It is stored here so that a board of many entries need not read their steps.
    """

    # The version of the register under which the entry was added.
    register = models.ForeignKey(Register, models.PROTECT, related_name="entries")
    register_code = models.CharField(max_length=20)  # Numbers and lists span all versions of a register.
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="register_entries")
    person = models.ForeignKey("orgs.Person", models.PROTECT, null=True, related_name="register_entries")
    year = models.PositiveSmallIntegerField()
    serial = models.PositiveIntegerField()
    name = models.CharField(max_length=200)  # The value of the field by which the register identifies entries.
    values = models.JSONField(encoder=DjangoJSONEncoder)
    opened_on = models.DateField()
    step = models.CharField(max_length=40, blank=True)
    step_on = models.DateField(null=True)
    # The number of finished rounds, keyed by the code of each repeating step.
    finished_rounds = models.JSONField(null=True)
    added_at = models.DateTimeField()
    added_by_person_id = models.UUIDField(null=True)
    added_by_name = models.CharField(max_length=120)
    removed_at = models.DateTimeField(null=True)
    removed_because = models.CharField(max_length=300, blank=True)
    # Lets entries that never moved skip the query for their moves.
    has_moved = models.BooleanField(default=False, db_default=False)
    # The reason why the entry was closed without a step.
    ending = models.CharField(max_length=12, blank=True, default="", db_default="")
    ended_on = models.DateField(null=True)
    ended_at = models.DateTimeField(null=True)  # Without an `ending`, this is when a refusal was acknowledged.
    # True if a user ended the entry, rather than a change of the roster.
    ended_by_hand = models.BooleanField(default=False, db_default=False)
    successors = models.JSONField(
        null=True
    )  # For each field, the `people` who took over from those named, and the day (`on`).
    # True for a transfer that was made in the roster, without a letter.
    from_roster = models.BooleanField(default=False, db_default=False)
    cleared_on = models.DateField(null=True)  # The day on which the applicant's personal details expired.

    # Not stored: the unapproved decisions that `withhold_decisions` took out of the `values` of this copy.
    withheld: Mapping[str, Any] = MappingProxyType({})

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
        """Return the entry's label for the audit trail.

        In a sensitive register this is only its reference, because a name could never be deleted from the trail.
        """
        definition = self.register.readable
        return self.name if definition and not definition.sensitive else self.reference.zh

    def find_ending(self, on: date) -> str:
        """Return the reason why the entry had been closed without a step by the day `on`, or "" if it had not."""
        is_after_lock = isinstance(on, LockedDay) and self.ended_at is not None and self.ended_at >= on.cutoff
        return self.ending if self.ended_on and self.ended_on <= on and not is_after_lock else ""

    @property
    def reference(self) -> Wording:
        """The register's title with the entry's number, used where the entry's name must not be shown."""
        title = self.register.title
        return Wording(f"{title.zh} {self.number}", f"{title.en} {self.number}")

    @property
    def number(self) -> str:
        """The entry's number, made of its year and serial number, such as 2018-0007."""
        return f"{self.year}-{self.serial:04}"


class Correction(BaseModel):
    """A change to the values of a register entry.

    `before` holds all the values until then, so that past days can still be shown as they were.
    """

    entry = models.ForeignKey(Entry, models.PROTECT, related_name="corrections")
    before = models.JSONField(encoder=DjangoJSONEncoder)
    fields = ArrayField(models.TextField())  # The codes of the fields that were changed.
    reason = models.CharField(max_length=300, blank=True, default="", db_default="")
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)

    class Meta:
        ordering = ("at", "id")
        indexes = [models.Index(fields=["entry", "at"], name="register_correction_by_time")]

    def __str__(self) -> str:
        return f"{self.entry_id} {self.at}"


class DatedRowQuerySet[M: models.Model](models.QuerySet[M]):
    """Queries common to the steps and the log rows of register entries."""

    def active(self, on: date | None = None) -> Self:
        """Filter to the rows that are not removed, or with `on`, to those in effect at the end of that day."""
        if on is None:
            return self.filter(removed_at=None)
        end = end_of_day(on)
        return self.filter(Q(removed_at=None) | Q(removed_at__gte=end), Q(since=None) | Q(since__lt=end), on__lte=on)


class LogRowQuerySet(DatedRowQuerySet["LogRow"]):
    """Queries for the log rows of register entries."""

    def active(self, on: date | None = None) -> Self:
        """Filter to the confirmed log rows that are in effect now, or at the end of the day `on`."""
        return super().active(on).filter(confirmed=True)

    def waiting(self) -> Self:
        """Filter to the log rows that await confirmation by a second person."""
        return self.filter(removed_at=None, confirmed=False)


class StepQuerySet(DatedRowQuerySet["StepTaken"]):
    """Queries for the steps taken in register entries."""

    def active(self, on: date | None = None) -> Self:
        """Filter to the steps taken or submitted that are in effect now, or on the day `on`, without proposals."""
        return super().active(on).filter(proposes="")

    def proposals(self, on: date | None = None) -> Self:
        """Filter to the proposals that await a second person now, or did at the end of the day `on`."""
        return super().active(on).exclude(proposes="")

    def waiting(self) -> Self:
        """Return the steps and proposals that wait for a confirmation."""
        return self.filter(removed_at=None, confirmed=False)

    def returned(self, on: date) -> Self:
        """Return the steps and proposals that were sent back or revoked by the end of a day."""
        return self.filter(returned_at__lt=end_of_day(on), in_finished_round=False)


class Proposal(StrEnum):
    """The changes to a confirmed step that can be proposed, and that a second person must approve."""

    CORRECTION = "correction"  # A correction of values on which the step rests.
    REVOCATION = "revocation"  # The revocation of the step.
    REMOVAL = "removal"  # The removal of the step's entry.


class StepTaken(BaseModel):
    """A step taken in a register entry, with its day, author, note and files.

    An undone step keeps its row, with the reason. A step that needs a higher office's review takes effect only once it
    is confirmed. A step that replaces another is in effect from the time `since`, so that views of past days still show
    the replaced step.

    If `proposes` is set, the row is not a step but a proposal to change the confirmed step `reopens`, and `note` holds
    the reason. A proposal is confirmed, returned or withdrawn like a step.
    """

    entry = models.ForeignKey(Entry, models.PROTECT, related_name="steps_taken")
    step = models.CharField(max_length=40)
    place = models.PositiveSmallIntegerField()  # The position in the order of the register's steps.
    on = models.DateField()
    note = models.CharField(max_length=1000, blank=True)
    files = models.ManyToManyField("records.Evidence", related_name="register_steps")
    since = models.DateTimeField(null=True)
    meeting = models.ForeignKey(StepMeeting, models.PROTECT, null=True, related_name="steps")
    reopens = models.ForeignKey("self", models.PROTECT, null=True, related_name="+")
    in_finished_round = models.BooleanField(default=False, db_default=False)
    confirmed = models.BooleanField()
    # The organisation whose office confirmed the step.
    confirmed_for = models.ForeignKey(Organization, models.PROTECT, null=True, related_name="+")
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)
    removed_at = models.DateTimeField(null=True)
    removed_because = models.CharField(max_length=300, blank=True)
    confirmed_by_name = models.CharField(max_length=120, blank=True, default="", db_default="")
    returned_at = models.DateTimeField(null=True)
    returned_by_name = models.CharField(max_length=120, blank=True, default="", db_default="")
    # True if the step was taken before the entry was added to this system.
    before_start = models.BooleanField(default=False, db_default=False)
    # True if the roster already had the step's membership change.
    found_in_roster = models.BooleanField(default=False, db_default=False)
    day_unknown = models.BooleanField(default=False, db_default=False)  # If true, `on` is only an upper bound.
    # A value of `Proposal`, or "" for a real step.
    proposes = models.CharField(max_length=10, blank=True, default="", db_default="")
    # A field that is listed here without a proposed value is to be emptied.
    proposed_fields = ArrayField(models.TextField(), null=True)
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
        """The day on which the step was taken, or None if that is unknown."""
        return None if self.day_unknown else self.on


class LogRow(BaseModel):
    """A dated row in a log of a register entry, such as a payment, a month's investment or a session.

    A row that `replaces` another is in effect from the time `since`, so that views of past days still show the replaced
    row. A row with `removes` set is never in effect: it only asks a second person to approve the removal of the row in
    `replaces`.
    """

    entry = models.ForeignKey(Entry, models.PROTECT, related_name="log_rows")
    log = models.CharField(max_length=40)
    on = models.DateField()
    values = models.JSONField(encoder=DjangoJSONEncoder)
    since = models.DateTimeField(null=True)
    replaces = models.ForeignKey("self", models.PROTECT, null=True, related_name="+")
    removes = models.BooleanField(default=False, db_default=False)
    # The reason for the correction or removal.
    reason = models.CharField(max_length=300, blank=True, default="", db_default="")
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)
    confirmed = models.BooleanField(default=True, db_default=True)  # False while the row awaits a second person.
    confirmed_by_name = models.CharField(max_length=120, blank=True, default="", db_default="")
    removed_at = models.DateTimeField(null=True)
    removed_because = models.CharField(max_length=300, blank=True)
    returned_at = models.DateTimeField(null=True)
    returned_by_name = models.CharField(max_length=120, blank=True, default="", db_default="")
    # The reviewing office of a step that rests on this row.
    reviewer = models.ForeignKey(Organization, models.PROTECT, null=True, related_name="+")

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
    """The time during which a person counts as present in a log row. One person's times never overlap."""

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
    """A certificate of a person's hours of service up to a day, which anyone with its `code` can verify."""

    code = models.CharField(max_length=12, unique=True)
    person = models.ForeignKey("orgs.Person", models.PROTECT, related_name="certificates")
    register_code = models.CharField(max_length=20)
    title = models.CharField(max_length=200)  # The title of the register.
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
    """The layout of an organisation's own workbook for a register, kept so that exports can reproduce it."""

    register_code = models.CharField(max_length=20)
    organization = models.ForeignKey(Organization, models.CASCADE, related_name="register_layouts")
    sheet = models.CharField(max_length=31)
    above = models.JSONField()  # The lines above the column headings.
    # Each column's heading and field code. The code is "" for a column that is not imported.
    columns = models.JSONField()
    # The entries that the last imported file contained.
    entries = ArrayField(models.UUIDField(), default=list, blank=True)
    kept_at = models.DateTimeField()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["register_code", "organization"], name="an_organization_has_one_layout")
        ]

    def __str__(self) -> str:
        return f"{self.register_code} {self.sheet}"


def has_ended(on: date) -> Q:
    """Return a filter for the register entries that had been closed without a closing step by the day `on`."""
    is_known = Q(ended_at__lt=on.cutoff) if isinstance(on, LockedDay) else Q()
    return Q(is_known, ended_on__isnull=False, ended_on__lte=on)


def is_left_behind(on: date) -> Exists:
    """Return the condition that an entry stayed in an earlier year's list when its register was restarted."""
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
    """Return the confirmed steps of register entries that were in effect at the end of `year`."""
    steps = StepTaken.objects.filter(Q(since=None) | Q(since__year__lte=year), confirmed=True, on__year__lte=year)
    return steps.filter(Q(removed_at=None) | Q(removed_at__year__gt=year))


def read_period_year(values: F, field: F | Value) -> Coalesce:
    """Return an expression for the year at the start of an entry's period `field` in `values`, or 0 without one."""
    period = Func(values, field, function="jsonb_extract_path_text", output_field=models.TextField())
    return Coalesce(Cast(Func(period, Value("^[0-9]{4}"), function="substring"), models.IntegerField()), 0)
