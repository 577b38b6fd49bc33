"""Base models of every app, the audit trail, and the last day on which the clock was trusted."""

from datetime import date, timedelta
from typing import Any, NoReturn, Self
from uuid import UUID

from django.db import models
from django.db.models.functions import TruncDate

from taizhang.core.actor import Channel
from taizhang.core.days import end_of_day
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.ids import uuid7

# The largest plausible jump of the clock. It is longer than a shutdown from New Year's Eve to the Lantern Festival, and
# shorter than a mistyped month.
LONGEST_STEP = timedelta(days=21)
TRUSTED_DAY_ID = UUID(int=1)  # The ID of the only `TrustedDay` row, and so the subject of its audit entries.


class BaseModel(models.Model):
    """The base of models with a UUID primary key.

    A client may generate the ID itself, so that submitting the same row twice is harmless.
    """

    id = models.UUIDField(primary_key=True, default=uuid7, editable=False)

    class Meta:
        abstract = True


def refuse_change() -> NoReturn:
    """Raise the refusal for an attempt to update or delete a row of an append-only table."""
    raise Refused(
        N_("Records in the ledger cannot be changed or deleted."),
        N_("To correct it, add a reversing entry."),
        code="audit.append-only",
    )


class AppendOnlyQuerySet[M: models.Model](models.QuerySet[M]):
    """A queryset that can only read and insert rows, and refuses bulk updates and deletions."""

    def update(self, **values: Any) -> int:
        """Refuse the update, because the table is append-only."""
        refuse_change()

    def delete(self) -> tuple[int, dict[str, int]]:
        """Refuse the deletion, because the table is append-only."""
        refuse_change()

    def _raw_delete(self, using: str | None) -> int:
        """Refuse the deletion, because the table is append-only.

        Django deletes through this private method and has no public hook for it. The test in
        tests/everywhere/refusals/test_append_only.py also calls Django's own method, and fails if that is removed.
        """
        refuse_change()

    def bulk_create(self, *args: Any, **options: Any) -> list[Any]:
        """Insert rows, but refuse `update_conflicts`, which would change existing ones."""
        if options.get("update_conflicts"):
            refuse_change()
        return super().bulk_create(*args, **options)

    def bulk_update(self, *args: Any, **options: Any) -> int:
        """Refuse the update, because the table is append-only."""
        refuse_change()


class AppendOnly(models.Model):
    """The base of models whose rows are never updated or deleted.

    The application's database role has only SELECT and INSERT on these tables.
    """

    objects = AppendOnlyQuerySet.as_manager()

    class Meta:
        abstract = True

    def save(self, *args: Any, **options: Any) -> None:
        """Insert the row, and refuse if it has already been saved."""
        if not self._state.adding:
            refuse_change()
        options["force_insert"] = True
        super().save(*args, **options)

    def delete(self, *args: Any, **options: Any) -> tuple[int, dict[str, int]]:
        refuse_change()

    @classmethod
    def add(cls, **values: Any) -> Self:
        """Insert one row and return it."""
        row = cls(**values)
        row.save()
        return row


class AuditQuerySet(AppendOnlyQuerySet["AuditEntry"]):
    """Audit entries, newest last."""

    def about(self, subject_id: UUID | str) -> AuditQuerySet:
        """Filter to the entries whose main subject is the row `subject_id`."""
        return self.filter(subject_id=subject_id)

    def involving(self, subject_id: UUID | str) -> AuditQuerySet:
        """Filter to all entries about the row `subject_id`, including those of actions on many rows.

        The query for the actions on many rows (`AuditSubject`) runs immediately.
        """
        numbers = list(AuditSubject.objects.filter(subject_id=subject_id).values_list("entry_id", flat=True))
        return self.filter(models.Q(subject_id=subject_id) | models.Q(number__in=numbers))

    def after(self, day: date) -> AuditQuerySet:
        """Filter to the entries written after the end of `day`."""
        return self.filter(at__gte=end_of_day(day))

    def not_undone(self) -> AuditQuerySet:
        """Exclude the audit entries that were written under a wrong future date that an operator later corrected.

        The correction is a `clock.undo` entry that has a higher number but an earlier date.
        """
        undoings = AuditEntry.objects.about(TRUSTED_DAY_ID).filter(
            verb="clock.undo", number__gt=models.OuterRef("number"), at__date__lt=models.OuterRef("day")
        )
        return self.alias(day=TruncDate("at")).filter(~models.Exists(undoings))


class AuditEntry(AppendOnly):
    """An entry of the audit trail: who did what to which row, when, and through which channel.

    Its hash covers the hash of the previous entry, so that the entries form a chain.
    """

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
            # The operator class also serves the history pages, which select verbs by prefix.
            models.Index(
                fields=["verb", "subject_id"], opclasses=["varchar_pattern_ops", "uuid_ops"], name="audit_entry_by_verb"
            )
        ]

    def __str__(self) -> str:
        return f"{self.number} {self.verb} {self.subject_label}"


class AuditSubject(AppendOnly):
    """A link from an audit entry to a further row that it is about, besides its main subject.

    Examples are the rows of a batch, or the second record of a merge. For a batch, the hash `subjects_sha256` in the
    entry's details proves which rows the entry was about.
    """

    entry = models.ForeignKey(AuditEntry, models.PROTECT, related_name="subjects", db_index=False)
    subject_id = models.UUIDField(db_index=True)

    def __str__(self) -> str:
        return f"{self.entry_id} {self.subject_id}"


class AuditDigest(AppendOnly):
    """The hashes of the rows that one action wrote to one table, signed together with its last audit entry."""

    number = models.BigIntegerField(primary_key=True)
    entry_number = models.BigIntegerField()  # This is 0 if the audit trail was still empty.
    entry_hash = models.CharField(max_length=64)
    table = models.CharField(max_length=63)
    # The number of the last `AuditDigest` that had been committed when the rows were read.
    read_after = models.BigIntegerField(null=True)
    lines = models.TextField()  # One line for each row: its key, its hash before the action, and its hash afterwards.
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
    doubted_day = models.DateField(null=True)  # The last date that the clock showed while it was not trusted.
    waited = models.DurationField(default=timedelta)  # How long the untrusted clock has run since it jumped.

    def __str__(self) -> str:
        return self.day.isoformat()

    def accepts(self, today: date) -> bool:
        """Check whether the clock's date `today` is plausible, given the last trusted day.

        A date that merely continues from an already doubted date remains implausible.
        """
        if self._has_run_on(today):
            return False
        return self.day - LONGEST_STEP <= today <= self.day + self.waited + LONGEST_STEP

    def observe(self, today: date) -> None:
        """Make `today` the trusted day if it is plausible. The row is not saved.

        An implausible date is stored as `doubted_day` instead, and the time that has passed since the previous doubted
        day is added to `waited`.
        """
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
