"""The procedure of registers whose steps change the roster, or whose entries name its members."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date

from taizhang.core.actor import Actor
from taizhang.domain.orgs.models import Membership
from taizhang.domain.procedures.roster.actions.floating_members import (
    add_floating_members,
    find_step,
    update_floating_members,
)
from taizhang.domain.procedures.roster.actions.groups import join_corrected_group, join_group, leave_group
from taizhang.domain.procedures.roster.actions.memberships import change_membership, require_membership, undo_membership
from taizhang.domain.procedures.roster.disagreements import find_overtaken_step
from taizhang.domain.procedures.roster.vacancies import list_vacancies, load_whereabouts
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_step_before
from taizhang.domain.registers.definitions.people import list_naming_fields, moves_with_person
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Change, StepDefinition
from taizhang.domain.registers.entries.keepers import find_keeper
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.models import Correction, Register, StepTaken
from taizhang.domain.registers.models.turns import TurnKind
from taizhang.domain.registers.procedure import ExtraTurn, Procedure
from taizhang.domain.registers.steps.history import HistoryRules


class RosterProcedure(Procedure):
    """The procedure that changes memberships and Party groups when a register step declares such a change.

    The procedures for admission and transfers extend it.
    """

    def serves(self, definition: RegisterDefinition) -> bool:
        """Check whether a register changes the roster, tracks one person per entry, or names people who may leave."""
        changes_roster = any(step.membership or step.group for step in definition.steps.values())
        return changes_roster or moves_with_person(definition) or bool(list_naming_fields(definition))

    def check_step(self, state: EntryState, step: StepDefinition, on: date) -> None:
        """Refuse `step` if its change of membership contradicts the roster."""
        require_membership(state, step, on)

    def apply_step(self, state: EntryState, step: StepDefinition, by: Actor) -> None:
        """Change the membership and the Party group of the entry's person."""
        change_membership(state, step, by)
        join_group(state.entry, step, by)

    def undo_step(self, state: EntryState, taken: StepTaken, because: str, by: Actor) -> None:
        """Revert the changes of Party group and membership that the step `taken` made."""
        leave_group(state.entry, state.definition.steps[taken.step], by)
        undo_membership(state, taken, by)

    def list_extra_turns(self, states: Sequence[EntryState], on: date) -> Iterator[ExtraTurn]:
        """Yield to-do items for replacing people who have left, and for steps that the roster already shows."""
        where = load_whereabouts(states, on)
        for state in states:
            for vacancy in list_vacancies(state, where):
                if vacancy.is_owed:
                    yield ExtraTurn(state, TurnKind.REPLACE, vacancy.field.code, vacancy.field.filled_by)
            if step := find_overtaken_step(state, where):
                yield ExtraTurn(state, TurnKind.CATCH_UP, step.code)


class RosterEntryRules(EntryRules):
    """The entry rules that copy the Party group and floating status of members from their entries to the roster."""

    def correct(self, corrections: Sequence[Correction], by: Actor) -> None:
        """Move each member whose Party group was corrected in an entry into the new group."""
        for correction in corrections:
            join_corrected_group(correction.entry, correction.fields, by)

    def apply(self, definition: RegisterDefinition, states: Iterable[EntryState], by: Actor) -> None:
        """Update the members' floating status on the roster, if this is a register of floating members."""
        if find_step(definition, Change.LEAVES):
            update_floating_members(states, by)

    def add_missing_entries(self, register: Register, by: Actor) -> None:
        """Add an entry to `register` for each floating member on the roster who has no open one."""
        add_floating_members(register, by)


class RosterHistoryRules(HistoryRules):
    """The rules for the order of steps, allowing for steps that a member took in a former branch."""

    def find_binding_step(
        self, state: EntryState, step: StepDefinition, on: date, before: StepTaken
    ) -> StepTaken | None:
        """Return the recorded step before whose date `step` may not be dated. Normally that is `before`.

        The exception is when `before` assigned a Party group in a branch that the member joined only later. The step
        that precedes `before` then applies.
        """
        person_id = state.entry.person_id
        if not (person_id and state.definition.steps[before.step].group):
            return before
        other_steps = [row for row in state.steps if row is not before]
        earlier = find_step_before(replace(state, steps=other_steps), step)
        memberships = Membership.objects.on(max(on, earlier.on) if earlier else on).filter(person=person_id)
        was_there = memberships.filter(organization=find_keeper(state, before.step)).exists()
        return before if was_there else earlier
