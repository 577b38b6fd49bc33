"""The open decisions of a committee meeting are withdrawn with it."""

from collections.abc import Sequence

from django.db.models import Exists, OuterRef, Q, QuerySet

from taizhang.core.actor import Actor
from taizhang.core.dependants import Ask, Basis, Dependant, declare
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.kernel.errors import N_
from taizhang.modules.committees.actions import withdraw_resolution
from taizhang.modules.committees.models import Resolution
from taizhang.modules.committees.queries import HELD


def find_decisions_without_meeting(among: Q) -> QuerySet[Resolution]:
    """Find the open decisions whose meeting was removed from its register, or no longer counts as held."""
    is_held = Exists(StepTaken.objects.active().filter(entry=OuterRef("entry"), entry__removed_at=None, step=HELD))
    resolutions = Resolution.objects.filter(among, ~is_held, duty__waiver=None, duty__fulfilment=None)
    return resolutions.select_related("entry").order_by("pk")


def _withdraw(resolutions: Sequence[Resolution], by: Actor) -> None:
    """Withdraw decisions with the reason for which their meeting was removed or undone."""
    for resolution in resolutions:
        meeting = resolution.entry
        undone = meeting if meeting.removed_at else meeting.steps_taken.filter(step=HELD).latest("removed_at", "pk")
        withdraw_resolution(resolution=resolution, because=undone.removed_because, by=by)


declare(
    Dependant(
        code="registers.dependants",
        bases=[Basis(Entry, "entry", verbs=["registers.remove", "registers.unstep"])],
        find=find_decisions_without_meeting,
        policy=Ask(
            N_("This also withdraws the meeting's open decisions: {rows}."),
            N_("They do not come back with the meeting. If only its day is wrong, correct the day instead."),
            _withdraw,
        ),
        fault=N_("The decision is open, but its meeting was removed. Withdraw it, or restore the meeting."),
        address=lambda resolution: f"/committees/decisions/{resolution.pk}/",
    )
)
