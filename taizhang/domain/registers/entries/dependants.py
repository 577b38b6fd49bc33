"""Name the open matters that modules have built on an entry, before the entry or one of its steps is taken back."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from taizhang.core.actor import Actor
from taizhang.core.doubts import Doubt, report_doubts
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.signals import dependants_wanted
from taizhang.kernel.errors import N_


@dataclass(frozen=True, slots=True)
class Dependant:
    """An open matter, the step on which it rests, and the action that withdraws it with `because` and `by`."""

    label: str
    step: str
    withdraw: Callable[..., object]


def list_dependants(entry: Entry, step: str = "") -> list[Dependant]:
    """List the open matters that rest on an entry, or on one of its steps."""
    answers: Sequence[tuple[object, Any]] = dependants_wanted.send(sender=Entry, entry=entry)
    return [dependant for _receiver, answer in answers for dependant in answer if step in ("", dependant.step)]


def ask_before_removal(entry: Entry) -> None:
    """Ask whether the open matters of an entry are to be withdrawn with it."""
    if labels := [dependant.label for dependant in list_dependants(entry)]:
        rule = N_("Removing “{name}” also withdraws these open matters: {matters}.")
        remedy = N_("Restoring the entry will not bring them back.")
        report_doubts([Doubt(rule, remedy, code="registers.dependants", name=entry.name, matters=labels)])


def ask_before_undoing(entry: Entry, step: str) -> None:
    """Ask whether the matters that rest on a step are to stay open, as they do while its day is corrected."""
    if labels := [dependant.label for dependant in list_dependants(entry, step)]:
        rule = N_("These matters of “{name}” stay open although the step is undone: {matters}.")
        remedy = N_("Record the step again, or withdraw them.")
        report_doubts([Doubt(rule, remedy, code="registers.dependants", name=entry.name, matters=labels)])


def withdraw_dependants(entry: Entry, because: str, by: Actor, step: str = "") -> None:
    """Withdraw the open matters that rest on an entry, or on one of its steps."""
    for dependant in list_dependants(entry, step):
        dependant.withdraw(because=because, by=by)
