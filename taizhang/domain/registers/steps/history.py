"""The part of a procedure that deals with steps which were taken before their entry was kept here."""

from collections.abc import Collection
from datetime import date
from uuid import UUID

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.procedure import find_part


class HistoryRules:
    """What a procedure knows of the earlier steps of an entry that was imported, or that began at a later step."""

    # If it is true, the values that such steps require may be unknown.
    excuses_values = False

    def check_earlier_step(self, state: EntryState, step: StepDefinition) -> None:
        """Raise `Refused` if a step cannot have been taken before a new entry begins."""

    def find_vouched_steps(self, entries: Collection[Entry]) -> dict[UUID, list[str]]:
        """Return by entry the steps whose result is stored elsewhere, so that importing them needs no reviewer."""
        return {}

    def is_taken_elsewhere(self, state: EntryState, taken: StepTaken) -> bool:
        """Check whether an organisation outside the district took a step, although it was entered here."""
        return False

    def find_binding_step(
        self, state: EntryState, step: StepDefinition, on: date, before: StepTaken
    ) -> StepTaken | None:
        """Return the step whose day limits that of `step`, when the day `on` is earlier than the step `before` it."""
        return before


def is_taken_elsewhere(state: EntryState, taken: StepTaken) -> bool:
    """Ask the procedure of an entry whether an organisation outside the district took one of its steps."""
    return find_part(state.definition, HistoryRules).is_taken_elsewhere(state, taken)
