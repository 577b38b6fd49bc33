"""Let a document's demand follow overdue elections."""

from collections.abc import Collection, Iterable
from datetime import date
from uuid import UUID

from taizhang.domain.assignments.watches import Watch
from taizhang.domain.orgs.models import Organization, Placement
from taizhang.kernel.errors import N_
from taizhang.modules.elections.terms import is_overdue, with_term_ends


def build_watch() -> Watch:
    """Build the watch of placements, which are dealt with once their organisation's term is no longer overdue."""
    return Watch(
        "elections", "placement", Placement, _select_overdue, (Organization,), title=N_("Hold the overdue elections")
    )


def _select_overdue(keys: Collection[UUID], on: date) -> Iterable[tuple[UUID, UUID, UUID]]:
    """Follow the organisation: a new name or place continues a placement in a new row."""
    overdue = with_term_ends(Placement.objects.on(on)).filter(is_overdue(on))
    places = Placement.objects.filter(pk__in=keys, organization__in=overdue.values("organization"))
    return places.order_by().values_list("pk", "organization_id", "organization_id")
