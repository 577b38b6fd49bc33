"""Base models of every app, the audit trail, and the last day on which the clock was trusted."""

from datetime import date, timedelta
from typing import Any, NoReturn, Self, TypeVar
from uuid import UUID

from django.db import models
from django.db.models.functions import TruncDate

from taizhang.core.actor import Channel
from taizhang.core.days import end_of_day
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.ids import uuid7

M = TypeVar("M", bound=models.Model)
# Longer than a shutdown from New Year's Eve to the Lantern Festival, and shorter than a mistyped month.
LONGEST_STEP = timedelta(days=21)
TRUSTED_DAY_ID = UUID(int=1)  # of the only row, and so of the subject of its audit entries


class BaseModel(models.Model):
    """A row with an identifier that a client may have made; sending it twice is harmless."""

    id = models.UUIDField(primary_key=True, default=uuid7, editable=False)

    class Meta:
        abstract = True


def refuse_change() -> NoReturn:
    """Say that a ledger row is corrected by another row and never edited."""
    raise Refused(
        N_("Records in the ledger cannot be changed or deleted."),
        N_("To correct it, add a reversing entry."),
        code="audit.append-only",
    )


class AppendOnlyQuerySet(models.QuerySet[M]):
    """Rows that can only be read and added; the ORM's bulk changes are refused too."""

    def update(self, **values: Any) -> int:
        """Refuse: append-only."""
        refuse_change()

    def delete(self) -> tuple[int, dict[str, int]]:
        """Refuse: append-only."""
        refuse_change()

    def _raw_delete(self, using: str | None) -> int:
        """Refuse: append-only.

        Django 5.2 deletes by this private method, and names no public one. The test in
        tests/everywhere/refusals/test_append_only.py calls Django's own too, and fails when it is gone.
        """
        refuse_change()

    def bulk_create(self, *args: Any, **options: Any) -> list[Any]:
        """Insert; refuse to change those that are there already."""
        if options.get("update_conflicts"):
            refuse_change()
        return super().bulk_create(*args, **options)

    def bulk_update(self, *args: Any, **options: Any) -> int:
        """Refuse: append-only."""
        refuse_change()


class AppendOnly(models.Model):
    """A row that exists for good; the serving role has only SELECT and INSERT on its table."""

    objects = AppendOnlyQuerySet.as_manager()

    class Meta:
        abstract = True

    def save(self, *args: Any, **options: Any) -> None:
        """Insert; a second save is refused."""
        if not self._state.adding:
            refuse_change()
        options["force_insert"] = True
        super().save(*args, **options)

    def delete(self, *args: Any, **options: Any) -> tuple[int, dict[str, int]]:
        """Refuse: append-only."""
        refuse_change()

    @classmethod
    def add(cls, **values: Any) -> Self:
        """Insert one row and return it."""
        row = cls(**values)
        row.save()
        return row


class AuditQuerySet(AppendOnlyQuerySet["AuditEntry"]):
    """Audit entries, newest last."""

    def about(self, subject_id: UUID | str) -> "AuditQuerySet":
        """Return the history of one record."""
        return self.filter(subject_id=subject_id)

    def telling(self, subject_id: UUID | str) -> "AuditQuerySet":
        """Return the history of one record, including actions on many records; queries for those immediately."""
        numbers = list(AuditSubject.objects.filter(subject_id=subject_id).values_list("entry_id", flat=True))
        return self.filter(models.Q(subject_id=subject_id) | models.Q(number__in=numbers))

    def after(self, day: date) -> "AuditQuerySet":
        """Return the entries of later days."""
        return self.filter(at__gte=end_of_day(day))

    def not_undone(self) -> "AuditQuerySet":
        """Leave out the entries that lay in the future when an operator undid the work of a wrong clock."""
        undoings = AuditEntry.objects.about(TRUSTED_DAY_ID).filter(
            verb="clock.undo", number__gt=models.OuterRef("number"), at__date__lt=models.OuterRef("day")
        )
        return self.alias(day=TruncDate("at")).filter(~models.Exists(undoings))


class AuditEntry(AppendOnly):
    """One action: who, what, on what, when, through which channel, and the hash that chains it to the entry before."""

    number = models.BigIntegerField(primary_key=True)
    at = models.DateTimeField(db_index=True)
    actor_id = models.UUIDField(null=True, db_index=True)
    actor_name = models.CharField(max_length=120)
    channel = models.CharField(max_length=10, choices=[(c.value, c.value) for c in Channel])
    verb = models.CharField(max_length=60)
    subject_kind = models.CharField(max_length=40)
    subject_id = models.UUIDField(null=True, db_index=True)
    subject_label = models.CharField(max_length=300, blank=True)
    organization_id = models.UUIDField(null=True, db_index=True)
    details = models.JSONField(default=dict)
    previous_hash = models.CharField(max_length=64)
    hash = models.CharField(max_length=64)

    objects = AuditQuerySet.as_manager()  # type: ignore[misc]  # the stubs take a manager for an instance variable

    class Meta:
        ordering = ("number",)
        indexes = [
            # The operator class also serves the histories, which select verbs by their beginning.
            models.Index(
                fields=["verb", "subject_id"], opclasses=["varchar_pattern_ops", "uuid_ops"], name="audit_entry_by_verb"
            )
        ]

    def __str__(self) -> str:
        return f"{self.number} {self.verb} {self.subject_label}"


class AuditSubject(AppendOnly):
    """A further record that an entry is about: one of many entered at once, or the other side of a merger.

    The hash in the details of an entry about many records proves which rows it was about.
    """

    entry = models.ForeignKey(AuditEntry, models.PROTECT, related_name="subjects", db_index=False)
    subject_id = models.UUIDField(db_index=True)

    def __str__(self) -> str:
        return f"{self.entry_id} {self.subject_id}"


class AuditDigest(AppendOnly):
    """The digests of the rows of one table that an action wrote, signed together with its last audit entry."""

    number = models.BigIntegerField(primary_key=True)
    entry_number = models.BigIntegerField()  # 0 before the first entry
    entry_hash = models.CharField(max_length=64)
    table = models.CharField(max_length=63)
    read_after = models.BigIntegerField(null=True)  # the last digests that were committed when the rows were read
    lines = models.TextField()  # one a row: its key, its digest before, its digest after
    signature = models.CharField(max_length=64)

    class Meta:
        ordering = ("number",)
        indexes = [models.Index(fields=["table", "number"], name="audit_digest_of_table")]

    def __str__(self) -> str:
        return f"{self.number} {self.table}"


class TrustedDay(models.Model):
    """The last day on which the installation ran with a plausible clock, and what the clock has shown since."""

    id = models.UUIDField(primary_key=True, default=TRUSTED_DAY_ID, editable=False)
    day = models.DateField()
    doubted_day = models.DateField(null=True)  # what the clock showed last, while it is not trusted
    waited = models.DurationField(default=timedelta)  # how long it has run since the jump

    def __str__(self) -> str:
        return self.day.isoformat()

    def accepts(self, today: date) -> bool:
        """Check whether a day is plausible; a wrong clock does not become so by running on."""
        if self._has_run_on(today):
            return False
        return self.day - LONGEST_STEP <= today <= self.day + self.waited + LONGEST_STEP

    def observe(self, today: date) -> None:
        """Move to a plausible day, without saving; of another, remember only how much time has passed."""
        if self.accepts(today):
            self.day = today
            self.doubted_day = None
            self.waited = timedelta()
            return
        if self.doubted_day and self._has_run_on(today):
            self.waited += today - self.doubted_day
        self.doubted_day = today

    def _has_run_on(self, today: date) -> bool:
        return self.doubted_day is not None and self.doubted_day <= today <= self.doubted_day + LONGEST_STEP
