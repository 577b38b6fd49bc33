"""What visits found of records, and what looks odd in them."""

from typing import Any

from taizhang.domain.anomalies.models import Anomaly, AnomalyKind
from taizhang.domain.inspections.models import Recount
from taizhang.domain.orgs.models import Organization
from taizhang.kernel.ids import uuid7
from tests.everywhere.authorization.apps.calendar import visit
from tests.everywhere.authorization.matrix import rows
from tests.everywhere.authorization.nouns import activity
from tests.everywhere.authorization.world import DAY, MOMENT, World

Keys = dict[str, Any]


def recount(world: World, at: Organization) -> Keys:
    """A record of an organisation, recounted on a visit there."""

    def make() -> Recount:
        counted = {"held": True, "reported": 0, "found": 0, "drawn": False, "visited_on": DAY, "received_at": MOMENT}
        keys = {"visit_id": visit(world, at)["key"], "activity_id": activity(world, at)["key"]}
        return Recount.add(**keys, **counted, organization=at, person=world.member(at))

    return {**visit(world, at), "made": world.once("recount", at, make).pk}


rows("visits.view", "recounts:recounts")
rows("visits.view", "recounts:visit", keys=visit)
rows("visits.plan", "recounts:recounting", keys=visit)
rows("visits.plan", "recounts:removal", keys=recount)


def anomaly(world: World, at: Organization) -> Keys:
    """A record of an organisation that came at the end of its quarter."""

    def make() -> Anomaly:
        of = {"kind": AnomalyKind.BUNCHING, "count": 6, "whole": 7, "since": DAY}
        return Anomaly.add(id=uuid7(), organization=at, happened_on=DAY, noticed_at=MOMENT, **of)

    return {"key": world.once("oddity", at, make).pk}


rows("records.view", "oddities:oddities")
rows("records.view", "oddities:oddity", keys=anomaly)
rows("records.write", "oddities:explanation", keys=anomaly)
rows("records.review", "oddities:judgement", "oddities:reopening", keys=anomaly)
