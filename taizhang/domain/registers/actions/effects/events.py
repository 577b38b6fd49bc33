"""Report the steps of registers to other programs."""

from collections.abc import Sequence
from enum import StrEnum

from taizhang.core.actor import Actor
from taizhang.domain.notices.actions.subscriptions import report_event
from taizhang.domain.notices.models import Subscription
from taizhang.domain.registers.models import Entry, StepTaken


class StepState(StrEnum):
    """What happened to a step."""

    TAKEN = "taken"
    WAITING = "waiting"  # for the office above
    CONFIRMED = "confirmed"
    UNDONE = "undone"


def topic_of(code: str) -> str:
    """Return the topic of the steps of a register."""
    return f"register:{code}"


def report_steps(steps: Sequence[StepTaken], state: StepState, by: Actor) -> None:
    """Report many steps; without a program that listens, at the cost of one query."""
    topics = {topic_of(step.entry.register_code) for step in steps}
    if topics and Subscription.objects.filter(topic__in=topics).exists():
        for step in steps:
            report_step(step.entry, step, state, by)


def report_step(entry: Entry, step: StepTaken, state: StepState, by: Actor) -> None:
    """Report a step without any value of the entry: a program reads these with its own key."""
    event = {
        "event": "register.step",
        "register": entry.register_code,
        "entry": str(entry.pk),
        "number": entry.number,
        "step": step.step,
        "on": step.on.isoformat(),
        "state": state.value,
        "href": f"/api/v1/registers/entries/{entry.pk}",
    }
    report_event(topic_of(entry.register_code), event, by.at)
