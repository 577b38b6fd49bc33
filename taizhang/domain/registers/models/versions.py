"""Store the published versions of registers, and what becomes of them after a year."""

from datetime import date
from functools import lru_cache
from typing import Self

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import F, Q

from taizhang.core.days import end_of_day
from taizhang.core.models import BaseModel
from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.registers.definitions.reader.files import RegisterFileRefused, parse_definition
from taizhang.domain.registers.definitions.register import RegisterDefinition


@lru_cache(maxsize=100)
def _parse(text: str, name: str) -> RegisterDefinition:
    return parse_definition(text.encode(), name, stored=True)


class RegisterQuerySet(models.QuerySet["Register"]):
    """Sets of register versions."""

    def begun(self, day: date) -> Self:
        """Return of each register the latest version that had begun by a day; one that ended can still be read."""
        begun = self.filter(starts_on__lte=day).order_by("code", "-version").distinct("code")
        return self.filter(pk__in=begun.values("pk"))

    def on(self, day: date) -> Self:
        """Return the versions that are kept on a day; one that was withdrawn no longer is on that day."""
        begun = self.begun(day).filter(ends_on__gte=day)
        return begun.filter(Q(withdrawn_at=None) | Q(withdrawn_at__gte=end_of_day(day)))


class Register(BaseModel):
    """A published version of a definition; never edited, succeeded by the next version."""

    code = models.CharField(max_length=20)
    version = models.PositiveIntegerField()
    title_zh = models.CharField(max_length=200)
    title_en = models.CharField(max_length=200)
    text = models.TextField()  # the definition file
    sha256 = models.CharField(max_length=64)
    starts_on = models.DateField()
    ends_on = models.DateField()
    published_at = models.DateTimeField()
    published_by_name = models.CharField(max_length=120)
    withdrawn_at = models.DateTimeField(null=True)
    withdrawn_by_name = models.CharField(max_length=120, blank=True, db_default="")
    withdrawn_because = models.CharField(max_length=300, blank=True, db_default="")

    objects = RegisterQuerySet.as_manager()

    class Meta:
        ordering = ("code", "-version")
        constraints = [
            models.UniqueConstraint(fields=["code", "version"], name="a_register_version_is_published_once"),
            models.CheckConstraint(condition=Q(ends_on__gte=F("starts_on")), name="a_register_ends_after_starting"),
        ]

    def __str__(self) -> str:
        return f"{self.title_zh} v{self.version}"

    @property
    def definition(self) -> RegisterDefinition:
        """The definition as objects."""
        return _parse(self.text, self.code)

    @property
    def title(self) -> Wording:
        """Its title, whether or not the definition can be read."""
        return Wording(self.title_zh, self.title_en)

    @property
    def readable(self) -> RegisterDefinition | None:
        """The definition; None where its text can no longer be read, so that one register does not stop the others."""
        try:
            return self.definition
        except RegisterFileRefused:
            return None


class RolloverOutcome(models.TextChoices):
    """What an office has chosen for a register that ends with a year."""

    CONTINUED = "continued"
    RESTARTED = "restarted"
    ENDED = "ended"


class Rollover(BaseModel):
    """What becomes of a register after a year.

    A register that begins afresh has the same code and rows. From 1 January its list leaves out the entries that were
    finished by then, so that nothing is copied, and what is entered after the choice counts too.
    """

    register_code = models.CharField(max_length=20)
    year = models.PositiveSmallIntegerField()  # that ends
    outcome = models.CharField(max_length=10, choices=RolloverOutcome)
    last_on = models.DateField()  # the last day of the register before the choice
    # As the definition had them at the end of the year; without any steps, every entry is finished.
    finishing_steps = ArrayField(models.TextField(), null=True)
    period_field = models.TextField(blank=True)
    at = models.DateTimeField()
    by_name = models.CharField(max_length=120)

    class Meta:
        ordering = ("register_code", "year")
        constraints = [models.UniqueConstraint(fields=["register_code", "year"], name="a_year_ends_once_in_a_register")]

    def __str__(self) -> str:
        return f"{self.register_code} {self.year}"
