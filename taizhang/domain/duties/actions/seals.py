"""Seal the duties on which published results rest, and lift the seals."""

from dataclasses import dataclass
from uuid import UUID

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.domain.duties.seals import Seal
from taizhang.domain.orgs.advisory_locks import Lock, wait_for_lock
from taizhang.domain.orgs.models import Organization
from taizhang.kernel.periods import Period


@dataclass(frozen=True, slots=True)
class JudgedScope:
    """The categories of organisations whose duties were assessed, and those whose visits were."""

    duties: str = "ABCD"
    visits: str = ""


@action
def seal_duties(
    *, office: Organization, period: Period, label: str, source_id: UUID, judged: JudgedScope, by: Actor
) -> Seal:
    """Seal what was due and seen in a period below an office, for the categories that were assessed."""
    wait_for_lock(Lock.SEALS)  # for anyone who is revoking what would be sealed
    return Seal.objects.create(
        organization=office,
        categories=judged.duties,
        visited=judged.visits,
        first_on=period.first,
        last_on=period.last,
        label=label[:120],
        source_id=source_id,
        at=by.at,
        by_name=by.name,
    )


@action
def lift_seals(*, source_id: UUID, by: Actor) -> int:
    """Lift the seal of whose results are unlocked; answers how many there were."""
    return Seal.objects.standing().filter(source_id=source_id).update(lifted_at=by.at)
