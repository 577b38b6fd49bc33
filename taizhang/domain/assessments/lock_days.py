"""Find the day on which a period was locked: what is shown of it afterwards stays as it was known then."""

from collections.abc import Iterable
from datetime import date
from uuid import UUID

from taizhang.domain.duties.seals import Seal, find_seal
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period, Span


def find_known_day(path: str, days: Period | Span, on: date) -> date:
    """Return the day on which an office at or above a path first locked all of some days; `on` if none had by then."""
    seal = find_seal(path, days) if days.last < on else None
    return seal.limit(on) if seal else on


def list_locked_labels(organization_ids: Iterable[UUID], since: date) -> list[str]:
    """List the names of the locked results whose periods a change of some organisations from a day on would reach."""
    places = Placement.objects.between(since, date.max).filter(organization__in=organization_ids)
    paths = places.values_list("path", flat=True)
    seals = Seal.objects.standing().over(*paths).filter(last_on__gte=since).order_by("first_on")
    return list(dict.fromkeys(seals.values_list("label", flat=True)))
