"""Show an unapproved decision to the users who may enter or approve it. `calculation/withholding.py` has the rule."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from uuid import UUID

from django.utils.functional import cached_property

from taizhang.core.actor import Actor
from taizhang.domain.access.models import Account
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.calculation.withholding import list_withheld, withhold_decisions, withhold_fields
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.fillers import is_only_above
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.rights import Rights
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.steps.closures import Reviewers


class DecisionReader:
    """A lazily loaded check of whether a user may see unapproved steps of entries, as their author or reviewer."""

    def __init__(self, states: Sequence[EntryState], by: Actor, account: Account | None = None) -> None:
        self._states = states
        self._by = by
        self._account = account

    def may_read(self, state: EntryState, step: StepDefinition, field: FieldDefinition | None = None) -> bool:
        """Check whether the user may see the unapproved `step` or its `field`, because they may review or enter it."""
        if step.review and self._rights.acts_for(self._offices[state.entry.pk, step.code]):
            return True
        if field and field.filled_by:
            return self._rights.may_enter(state.entry, field)
        return self._rights.may_take(state.entry, step)

    def list_hidden(self, state: EntryState, codes: Iterable[str]) -> set[str]:
        """Return those of an entry's withheld fields `codes` that the user may not see."""
        hidden = set()
        for code in codes:
            field = state.definition.fields[code]
            asking = (step for step in state.definition.steps.values() if code in step.fields)
            deciding = (step for step in asking if is_only_above(field.filled_by or step.filled_by))
            if not all(self.may_read(state, step, field) for step in deciding):
                hidden.add(code)
        return hidden

    @cached_property
    def _offices(self) -> dict[tuple[UUID, str], UUID]:
        reviewers = Reviewers(self._states, self._by.on)
        steps = ((state, step) for state in self._states for step in state.definition.steps.values() if step.review)
        return {(state.entry.pk, step.code): reviewers.find(state, step) for state, step in steps}

    @cached_property
    def _rights(self) -> Rights:
        keepers = (state.entry.organization_id for state in self._states)
        return Rights.of(self._by, {*keepers, *self._offices.values()}, self._account)


def add_readable_decisions(states: Sequence[EntryState], by: Actor, account: Account | None = None) -> list[EntryState]:
    """Return `states` with the unapproved decisions that the user may see, to show each entry by itself.

    Their lights and deadlines stay as they are for everybody. Entries without such decisions cost no query.
    """
    reader = DecisionReader([state for state in states if state.entry.withheld], by, account)
    shown = []
    for state in states:
        entry = state.entry
        if entry.withheld:
            entry = withhold_fields(entry, reader.list_hidden(state, list_withheld(entry)))
        shown.append(state if entry is state.entry else replace(state, entry=entry, counted_entry=state.entry))
    return shown


def hide_unreadable_decisions(entries: Sequence[Entry], by: Actor) -> list[Entry]:
    """Return `entries` with the values that the user may see now. Copies replace those that hide a decision.

    Compare a user's input with these, so that the answer does not tell whether a guess was right.
    """
    pending = [entry for entry in withhold_decisions(entries, by.on) if entry.withheld]
    states = add_readable_decisions(load_states(pending, by.on), by) if pending else []
    hiding = {state.entry.pk: state.entry for state in states if state.entry.withheld}
    return [hiding.get(entry.pk, entry) for entry in entries]
