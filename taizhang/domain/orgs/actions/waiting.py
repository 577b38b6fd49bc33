"""Let waiting work follow the changes that took effect without an action."""

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.signals import day_begun


@action
def follow_waiting_work(*, by: Actor) -> None:
    """Let each app end or pass on what waits for a person or an organisation that is gone. It is safe to repeat."""
    day_begun.send(sender=Placement, by=by)
