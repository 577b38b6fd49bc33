"""Observation tours."""

from typing import Any

from taizhang.domain.inspections.models import ObservationTour, TourStop
from taizhang.domain.orgs.models import Organization
from tests.everywhere.authorization.matrix import rows
from tests.everywhere.authorization.world import DAY, MOMENT, World


def tour(world: World, at: Organization) -> dict[str, Any]:
    """A tour that an organisation organises and hosts."""
    values = {"organization": at, "office": at, "held_on": DAY, "participants": "各村书记", "planned_at": MOMENT}
    return {"key": world.once("tour", at, lambda: ObservationTour.objects.create(**values)).pk}


def stop(world: World, at: Organization) -> dict[str, Any]:
    """A recorded stop of it."""
    values = {"tour_id": tour(world, at)["key"], "organization": at, "position": 1, "recorded_at": MOMENT}
    return {"key": world.once("stop", at, lambda: TourStop.objects.create(seen="阵地整洁", **values)).pk}


rows("visits.view", "tours:list")
rows("visits.view", "tours:tour", keys=tour)
rows("visits.plan", "tours:new", query=lambda at: f"?organization={at.code}")
rows("visits.plan", "tours:plan", "tours:comments", "tours:cancellation", "tours:restoration", keys=tour)
rows("visits.plan", "tours:stop", "tours:withdrawal", keys=stop)
