"""Switches turned on through their own action."""

from datetime import timedelta

from taizhang.core.actor import Actor
from taizhang.domain.switches.actions import LegalBasisEntry, turn_on
from taizhang.domain.switches.definitions import Switch
from taizhang.domain.switches.models import LegalBasis
from tests.support.factories import orgs


def entry(by: Actor = orgs.SEED, **changes) -> LegalBasisEntry:
    """A document for thirty days from the day of an actor."""
    values = {
        "number": "二七办〔2018〕12号",
        "title": "关于开展试点工作的通知",
        "issuer": "中共郑州市二七区委办公室",
        "starts_on": by.on,
        "ends_on": by.on + timedelta(days=30),
        "because": "上级部署的试点",
    }
    return LegalBasisEntry(**{**values, **changes})


def legal_basis(switch: Switch = Switch.RANKING, by: Actor = orgs.SEED, **changes) -> LegalBasis:
    """A switch that is on."""
    return turn_on(switch=switch, basis=entry(by, **changes), by=by)
