"""The `Seal` model, the only record that a period is locked, and the checks that protect such periods."""

from collections.abc import Callable, Iterable, Sequence
from datetime import date, datetime, timedelta
from functools import reduce
from operator import or_
from typing import Protocol
from uuid import UUID

from django.db import models
from django.db.models import Exists, F, OuterRef, Q, Value
from django.db.models.functions import Concat
from django.db.models.lookups import StartsWith
from django.utils import timezone

from taizhang.core.cache import cached
from taizhang.core.days import LockedDay, end_of_day
from taizhang.core.models import BaseModel
from taizhang.core.statements import prepare_all
from taizhang.domain.orgs.models import Organization, Placement
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period, Span
from taizhang.kernel.recurrence.occurrence import BOOKS_CLOSE


class SealQuerySet(models.QuerySet["Seal"]):
    """The queryset of seals, which lock periods."""

    def active(self) -> SealQuerySet:
        """Filter to the seals that have not been lifted."""
        return self.filter(lifted_at__isnull=True)

    def on(self, day: date) -> SealQuerySet:
        """Filter to the seals that were in force at the end of `day`."""
        end = end_of_day(day)
        return self.filter(Q(lifted_at__isnull=True) | Q(lifted_at__gte=end), at__lt=end)

    def at_moment(self, moment: OuterRef) -> SealQuerySet:
        """Filter to the period locks that were in force at `moment`, even if they have been lifted since."""
        return self.filter(Q(lifted_at=None) | Q(lifted_at__gt=moment), at__lt=moment)

    def holding(self, day: date) -> SealQuerySet:
        """Filter to the seals whose locked period contains `day`."""
        return self.filter(first_on__lte=day, last_on__gte=day)

    def counting(self, day: date) -> SealQuerySet:
        """Filter to the period locks whose frozen totals include `day`.

        This includes days earlier in the year than the locked period, because study hours add up from 1 January.
        """
        return self.filter(first_on__year__lte=day.year, last_on__gte=day)

    def over(self, *paths: str) -> SealQuerySet:
        """Filter to the seals of the offices at or above any of the tree `paths`."""
        return self.filter(organization__label__in=list_office_labels(paths))

    def of(self, organization: UUID | OuterRef) -> SealQuerySet:
        """Filter to the period locks whose office is or was at or above `organization`."""
        key = OuterRef(organization) if isinstance(organization, OuterRef) else organization
        places = Placement.objects.filter(
            organization=key,
            path__contains=Concat(Value("/"), OuterRef("organization__label"), Value("/")),
        )
        return self.filter(Exists(places))


class Seal(BaseModel):
    """The lock of a period for an office and all organisations below it.

    The locked assessment results are based on the duties of organisations in `categories`, and on the inspection visits
    to organisations in the categories `visited`.
    """

    # The organisation whose office made the assessment.
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="seals")
    categories = models.CharField(max_length=10)  # The categories whose duties were assessed, such as "ABCD".
    visited = models.CharField(max_length=10)  # The categories whose visits were assessed.
    first_on = models.DateField()
    last_on = models.DateField()
    label = models.CharField(max_length=120)  # The name of the locked results.
    source_id = models.UUIDField()  # The ID of the row that set this lock, such as an assessment.
    at = models.DateTimeField()
    by_name = models.CharField(max_length=120)
    lifted_at = models.DateTimeField(null=True)

    objects = SealQuerySet.as_manager()

    class Meta:
        ordering = ("-at", "-id")
        constraints = [
            models.CheckConstraint(condition=Q(last_on__gte=F("first_on")), name="a_seal_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["source_id"], condition=Q(lifted_at__isnull=True), name="what_is_locked_is_sealed_once"
            ),
        ]

    def __str__(self) -> str:
        return self.label

    @property
    def period(self) -> Period:
        """The period that is locked."""
        periods = (Period.containing(self.first_on, kind) for kind in PeriodKind)
        return next(period for period in periods if (period.first, period.last) == (self.first_on, self.last_on))

    def select_places(self) -> models.QuerySet[Placement]:
        """Select the placements that were at or below the seal's office on any day of its period."""
        places = Placement.objects.between(self.first_on, self.last_on)
        return places.filter(path__contains=f"/{self.organization.label}/")

    def limit(self, on: date) -> LockedDay:
        """Return a `LockedDay` for `on` that ignores everything entered after this lock was made.

        If `on` is later than the day of the lock, the day of the lock is used instead.
        """
        if isinstance(on, LockedDay) and on.cutoff <= self.at:
            return on  # A later lock must not add what was entered after an earlier cutoff.
        day = min(on, timezone.localdate(self.at))
        locked: LockedDay = LockedDay(day.year, day.month, day.day, self.at + timedelta.resolution)
        return locked


class Due(Protocol):
    """Anything with an organisation and a due day, such as a duty."""

    organization_id: UUID
    due_on: date


def list_office_labels(paths: Iterable[str]) -> list[str]:
    """List the tree labels (path segments) of the organisations at or above any of `paths`."""
    return sorted({trees.label(office) for path in paths for office in (*trees.above(path), path)})


@cached(Seal._meta.db_table, Organization._meta.db_table)
def list_seals() -> list[Seal]:
    """List the seals that have not been lifted, with their offices, oldest first."""
    return prepare_all(Seal).then(SealQuerySet.active).select_related("organization").order_by("at", "id").fetch()


def find_seal(path: str, days: Period | Span, among: list[Seal] | None = None) -> Seal | None:
    """Return the earliest seal of an office at or above `path` that locks all of `days`, or None."""
    offices = list_office_labels([path])
    seals = list_seals() if among is None else among
    covering = (seal for seal in seals if seal.first_on <= days.first and days.last <= seal.last_on)
    return next((seal for seal in covering if seal.organization.label in offices), None)


def find_known_day(path: str, days: Period | Span, on: date) -> date:
    """Return the day as of which to show the figures of the period `days` for the organisation at `path`.

    This is `on`, unless the period has ended and is locked. In that case it is a `LockedDay` that ignores later
    entries.
    """
    seal = find_seal(path, days) if days.last < on else None
    return seal.limit(on) if seal else on


def list_locked_labels(organization_ids: Iterable[UUID], since: date) -> list[str]:
    """List the names of the locked assessment results that changing these organisations from `since` would affect."""
    places = Placement.objects.between(since, date.max).filter(organization__in=organization_ids)
    paths = places.values_list("path", flat=True)
    seals = Seal.objects.active().over(*paths).filter(last_on__gte=since).order_by("first_on")
    return list(dict.fromkeys(seals.values_list("label", flat=True)))


def in_locked_year(on: date) -> Q:
    """Return the condition that a requirement's duty was due by the end of a year that is locked on `on`.

    Duties that arise from decisions never match, because somebody still has to carry them out. Last year is checked,
    and in the first quarter also the year before, because a duty whose grace period ends in January stays open until
    March of the next year.
    """
    years = [on.year - 1, on.year - 2] if on.month <= BOOKS_CLOSE[0] else [on.year - 1]
    return reduce(or_, (_due_by_end_of_locked(Period.of_year(year), on) for year in years))


def _due_by_end_of_locked(year: Period, on: date) -> Q:
    seals = Seal.objects.on(on).filter(first_on=year.first, last_on=year.last)
    places = Placement.objects.on(year.last)
    offices = places.filter(StartsWith(OuterRef("path"), F("path")), organization__in=seals.values("organization"))
    locked = places.filter(Exists(offices))
    return Q(due_on__lte=year.last, standard__isnull=False, organization__in=locked.values("organization"))


def require_unsealed(duties: Iterable[Due], since: datetime | None = None) -> None:
    """Refuse to change how `duties` were met if locked assessment results are based on any of them.

    `since` is the time at which the data to change was entered. If it is given, only locks made from then on count.
    This takes one query if nothing is locked.
    """
    owed = list(duties)
    if not owed:
        return
    days = [due.due_on for due in owed]
    seals = Seal.objects.active().filter(first_on__lte=max(days), last_on__gte=min(days))
    for seal in seals.filter(at__gte=since) if since else seals:
        due_dates = {due.organization_id: due.due_on for due in owed if seal.first_on <= due.due_on <= seal.last_on}
        place = _below(due_dates, seal, seal.categories) if due_dates else None
        if place is not None:
            raise _sealed(
                N_(
                    "The duties of {organization} due on {day} are included in the assessment results for "
                    "“{label}”. {name} locked these results, so they cannot be changed."
                ),
                seal,
                place.short_name,
                due_dates[place.organization_id],
            )


def leave_out_sealed[D: "Due"](duties: Sequence[D]) -> list[D]:
    """Return those `duties` on which no locked assessment results are based."""
    days = [due.due_on for due in duties]
    remaining = list(duties)
    if not days:
        return remaining
    for seal in Seal.objects.active().filter(first_on__lte=max(days), last_on__gte=min(days)):
        assessed_ids = set(_find_judged(seal, seal.categories).values_list("organization", flat=True))
        remaining = [
            due
            for due in remaining
            if due.organization_id not in assessed_ids or not seal.first_on <= due.due_on <= seal.last_on
        ]
    return remaining


def leave_out_locked[T](rows: Sequence[T], locate: Callable[[T], tuple[UUID, date]]) -> list[T]:
    """Return the `rows` that lie outside all locked periods.

    `locate` returns a row's organisation ID and day. A lock counts whichever categories of organisation it assessed.
    """
    located = [(row, *locate(row)) for row in rows]
    if not located:
        return []
    seals = Seal.objects.active().filter(last_on__gte=min(day for _row, _key, day in located))
    for seal in seals.select_related("organization"):
        below = set(seal.select_places().values_list("organization", flat=True))
        located = [
            (row, key, day) for row, key, day in located if key not in below or not seal.first_on <= day <= seal.last_on
        ]
    return [row for row, _key, _day in located]


def require_visit_unsealed(organization_id: UUID, held_on: date) -> None:
    """Refuse to change the conclusion of a visit if locked assessment results are based on it."""
    for seal in Seal.objects.active().holding(held_on):
        place = _below([organization_id], seal, seal.visited)
        if place is not None:
            raise _sealed(
                N_(
                    "The conclusion of the visit to {organization} on {day} is included in the assessment "
                    "results for “{label}”. {name} locked these results, so they cannot be changed."
                ),
                seal,
                place.short_name,
                held_on,
            )


def _below(organizations: Iterable[UUID], seal: Seal, categories: str) -> Placement | None:
    """Return the placement of one of `organizations` that the period lock `seal` covers, or None.

    Only organisations in `categories` count. Of several, the first in tree order is returned.
    """
    return _find_judged(seal, categories).filter(organization__in=list(organizations)).order_by("path").first()


def _find_judged(seal: Seal, categories: str) -> models.QuerySet[Placement]:
    """Select the placements of the organisations in `categories` that the period lock `seal` covers.

    These were below the lock's office on the last day of the locked period.
    """
    places = Placement.objects.on(seal.last_on)
    path = places.filter(organization_id=seal.organization_id).values_list("path", flat=True).first()
    if path is None:
        return places.none()
    return places.under(path).filter(category__in=categories).exclude(organization=seal.organization_id)


def _sealed(rule: str, seal: Seal, name: str, day: date) -> Refused:
    return Refused(
        rule,
        N_(
            "If a change is needed, two people can unlock them with a reason: one proposes this on the "
            "assessment page, and the other approves it. A year that was locked without an assessment is unlocked "
            "on the year-end page."
        ),
        code="duties.sealed",
        organization=name,
        day=day,
        label=seal.label,
        name=seal.by_name,
    )
