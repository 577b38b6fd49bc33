"""Constants and steps that several test files share."""

from datetime import UTC, date, datetime

from taizhang.core.actor import Actor
from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.inspections.models import Visit
from taizhang.domain.inspections.visits.actions.observations import ObservationEntry, store_observations
from taizhang.domain.orgs.models import Organization, Person
from taizhang.domain.orgs.names import placement
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from tests.support.factories import inspections
from tests.support.factories.orgs import person

THERE = datetime(2018, 6, 12, 2, tzinfo=UTC)  # ten in the morning, local time


def goes(visit: Visit, name: str = "赵敏", *, leads: bool = True, at: datetime = THERE) -> Actor:
    """Somebody who goes on the visit."""
    who: Person = inspections.assignment(visit, person(name=name), leads=leads).person
    return Actor(who.name, at, who.pk)


def saw(item: str = "K1.1", seen: str = "met", **more) -> ObservationEntry:
    values = {"id": uuid7(), "words": "", "replaces": (), "device_at": THERE, **more}
    return ObservationEntry(item=item, seen=seen, **values)


def sent(visit: Visit, by: Actor, *entries: ObservationEntry, at: datetime | None = None) -> list[str]:
    """What becomes of each entry."""
    return [one.received for one in store_observations(visit=visit, entries=entries, sent_at=at or by.at, by=by)]


def read_indicators(organization: Organization, period: str, on: date, *codes: str) -> list[int]:
    """Count some indicators of a period, as they are known on a day."""
    calculation = Calculation(Viewer(None, on, on), placement(organization, on))
    catalogue = Catalogue(on)
    return [calculation.read(catalogue.parse(code), Period.parse(period)).part for code in codes]
