"""The rows by which a duty is met or waived, and the conditions that ask for them as of a day."""

from collections.abc import Callable, Mapping
from datetime import date
from functools import lru_cache
from typing import Any

from django.db import models
from django.db.models import Case, Q, When

from taizhang.core.days import end_of_day
from taizhang.domain.duties.revocation import Revocable, RevocableQuerySet, revocable_constraint, revoked_index


class Fulfilment(Revocable):
    """The fulfilment of a duty: by what, when it was held, recorded and accepted; kept after it is undone."""

    duty = models.OneToOneField("duties.Duty", models.PROTECT, null=True, related_name="fulfilment")
    was_of = models.ForeignKey(
        "duties.Duty", models.PROTECT, null=True, related_name="former_fulfilments", db_index=False
    )
    source_kind = models.CharField(max_length=30)
    source_id = models.UUIDField(db_index=True)
    held_on = models.DateField()
    recorded_on = models.DateField()  # when it was first submitted or entered, however late it was approved
    learnt_at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)

    class Meta:
        constraints = [revocable_constraint("a_fulfilment_stands_or_was_taken_back")]
        indexes = [revoked_index("fulfilment_once_of_duty")]

    def __str__(self) -> str:
        return f"{self.about_id} {self.held_on}"


class Waiver(Revocable):
    """The waiver of a duty: who gave it and why; the duty does not count in rates until the waiver is withdrawn."""

    duty = models.OneToOneField("duties.Duty", models.PROTECT, null=True, related_name="waiver")
    was_of = models.ForeignKey("duties.Duty", models.PROTECT, null=True, related_name="former_waivers", db_index=False)
    because = models.CharField(max_length=400)
    lapsed = models.BooleanField(default=False, db_default=False)  # automatic: no rule or decision asks for it now
    requested_at = models.DateTimeField(null=True)  # if it had to await the district office
    confirmed_at = models.DateTimeField(null=True)  # when the district office confirmed it, or gave it itself
    at = models.DateTimeField()
    by_person_id = models.UUIDField(null=True)
    by_name = models.CharField(max_length=120)

    class Meta:
        constraints = [revocable_constraint("a_waiver_stands_or_was_taken_back")]
        indexes = [revoked_index("waiver_once_of_duty")]

    def __str__(self) -> str:
        return self.because


@lru_cache(maxsize=8)  # as those below: building subqueries takes longer than running them
def met(on: date | None = None) -> Q:
    """Return the condition that a duty is met: held, and known to us, by the end of a day if one is given.

    A fulfilment revoked only after that day was still valid then.
    """
    if on is None:
        return Q(fulfilment__isnull=False)
    return _hide_from_planner(fulfilled(on) | Q(pk__in=met_until_revoked(on).values("was_of")))


def met_by(on: date, build_lookups: Callable[[str], Mapping[str, Any]]) -> Q:
    """Return the condition that a duty is met by the end of a day, by a fulfilment that passes some lookups.

    `build_lookups` gets the prefix of the duty's own columns, which differs for a fulfilment that was revoked later.
    """
    standing = Q(**{f"fulfilment__{lookup}": value for lookup, value in build_lookups("").items()})
    once = met_until_revoked(on).filter(**build_lookups("was_of__"))
    return fulfilled(on) & standing | Q(pk__in=once.values("was_of"))


def met_until_revoked(on: date) -> RevocableQuerySet[Fulfilment]:
    """Return what had met a duty by the end of a day and was revoked later."""
    return Fulfilment.objects.still_on(on).filter(held_on__lte=on, learnt_at__lt=end_of_day(on))


def fulfilled(on: date) -> Q:
    """Return the condition that a duty was met by the end of a day, by what is still valid."""
    return Q(fulfilment__isnull=False, fulfilment__held_on__lte=on, fulfilment__learnt_at__lt=end_of_day(on))


@lru_cache(maxsize=8)
def waived(on: date | None = None) -> Q:
    """Return the condition that a duty is waived, by the end of a day if one is given."""
    if on is None:
        return Q(waiver__isnull=False)
    stands = Q(waiver__isnull=False, waiver__at__lt=end_of_day(on))
    return _hide_from_planner(stands | Q(pk__in=waived_until_revoked(on).values("was_of")))


def waived_until_revoked(on: date) -> RevocableQuerySet[Waiver]:
    """Return what had waived a duty by the end of a day and was revoked later."""
    return Waiver.objects.still_on(on).filter(at__lt=end_of_day(on))


def _hide_from_planner(condition: Q) -> Q:
    """Wrap a condition on an outer join, so that PostgreSQL expects half of the duties to meet it.

    Its statistics do not cover duties without a joined row. It would expect one unmet duty in the whole district, and
    then read all placements again for each of thousands.
    """
    return Q(Case(When(condition, then=True), default=False))
