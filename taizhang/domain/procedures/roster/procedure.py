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
from taizhang.domain.registers.definitions.people import follows_person, list_naming_fields
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Change, StepDefinition
from taizhang.domain.registers.entries.keepers import find_keeper
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.models import Correction, Register, StepTaken
from taizhang.domain.registers.models.turns import TurnKind
from taizhang.domain.registers.procedure import ExtraTurn, Procedure
from taizhang.domain.registers.steps.history import HistoryRules


class RosterProcedure(Procedure):
    """Changes memberships and Party groups when a step says so. Admission and transfers build on it."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Serve a register that changes the roster, follows one person, or names people who may leave."""
        changes_roster = any(step.membership or step.group for step in definition.steps.values())
        return changes_roster or follows_person(definition) or bool(list_naming_fields(definition))

    def check_step(self, state: EntryState, step: StepDefinition, on: date) -> None:
        """Refuse a step that cannot agree with the roster."""
        require_membership(state, step, on)

    def apply_step(self, state: EntryState, step: StepDefinition, by: Actor) -> None:
        """Change the membership and the Party group of the entry's person."""
        change_membership(state, step, by)
        join_group(state.entry, step, by)

    def undo_step(self, state: EntryState, taken: StepTaken, by: Actor) -> None:
        """Take both changes back."""
        leave_group(state.entry, state.definition.steps[taken.step], by)
        undo_membership(state, taken, by)

    def list_extra_turns(self, states: Sequence[EntryState], on: date) -> Iterator[ExtraTurn]:
        """Ask for successors of people who have left, and for the steps whose result the roster already has."""
        where = load_whereabouts(states, on)
        for state in states:
            for vacancy in list_vacancies(state, where):
                if vacancy.is_owed:
                    yield ExtraTurn(state, TurnKind.REPLACE, vacancy.field.code, vacancy.field.filled_by)
            if step := find_overtaken_step(state, where):
                yield ExtraTurn(state, TurnKind.CATCH_UP, step.code)


class RosterEntryRules(EntryRules):
    """Keeps the Party groups and the absences of members equal to what their entries say."""

    def correct(self, corrections: Sequence[Correction], by: Actor) -> None:
        """Move a member whose Party group was corrected."""
        for correction in corrections:
            join_corrected_group(correction.entry, correction.fields, by)

    def apply(self, definition: RegisterDefinition, states: Iterable[EntryState], by: Actor) -> None:
        """Mark the members of a register of floating members on the roster."""
        if find_step(definition, Change.LEAVES):
            update_floating_members(states, by)

    def add_missing_entries(self, register: Register, by: Actor) -> None:
        """Add the members whom only the roster has as floating."""
        add_floating_members(register, by)


class RosterHistoryRules(HistoryRules):
    """Knows that a member may have taken steps in a former branch."""

    def find_binding_step(
        self, state: EntryState, step: StepDefinition, on: date, before: StepTaken
    ) -> StepTaken | None:
        """Let what a former branch did come before the placing in a Party group of the new one."""
        person_id = state.entry.person_id
        if not (person_id and state.definition.steps[before.step].group):
            return before
        other_steps = [row for row in state.steps if row is not before]
        earlier = find_step_before(replace(state, steps=other_steps), step)
        memberships = Membership.objects.on(max(on, earlier.on) if earlier else on).filter(person=person_id)
        was_there = memberships.filter(organization=find_keeper(state, before.step)).exists()
        return before if was_there else earlier
