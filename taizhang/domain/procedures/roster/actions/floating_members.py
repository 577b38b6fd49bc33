"""Let the register of floating members and the list of members say the same, wherever it was entered."""

from collections.abc import Sequence
from datetime import date

from taizhang.core.actor import Actor
from taizhang.core.undo.row_log import watch
from taizhang.domain.orgs.actions.people import TEXT_FIELDS, update_person
from taizhang.domain.orgs.models import Person
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.catalogue.sealing import label_openly
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Change, StepDefinition
from taizhang.domain.registers.models import Entry


def find_step(definition: RegisterDefinition, change: Change) -> StepDefinition | None:
    """Return the step of a register of persons by which a member leaves, or returns."""
    steps = definition.steps.values() if definition.of_person else ()
    return next((step for step in steps if step.membership and step.membership.change is change), None)


def follow_floating(entries: Sequence[Entry], by: Actor) -> None:
    """Mark the members of open entries as floating, and no longer those who are back or were entered by mistake."""
    about = [entry for entry in entries if find_step(entry.register.definition, Change.LEAVES)]
    if not about:
        return
    people = Person.objects.in_bulk([entry.person_id for entry in about])
    watch(Person.objects.filter(pk__in=list(people)))
    for state in sorted(load_states(about, by.on), key=_is_open):
        person = people[state.entry.person_id]
        since, place = _find_floating(state, person, by.on)
        if (since, place) != (person.floating_since, person.floating_to):
            changes = {"floating_since": since, "floating_to": place}
            people[person.pk] = update_person(
                person=person,
                changes=changes,
                because=label_openly(state.entry),
                back_on=_find_return(state, by.on),
                by=by,
            )


def _find_return(state: EntryState, today: date) -> date:
    """Return the day on which a member was back; an entry that was removed as a mistake leaves no absence."""
    if state.entry.removed_at is not None:
        return date.min
    back = find_step(state.definition, Change.RETURNS)
    return state.taken[back.code].on if back and back.code in state.taken else today


def _is_open(state: EntryState) -> bool:
    back = find_step(state.definition, Change.RETURNS)
    return state.entry.removed_at is None and not state.closed and not (back and back.code in state.taken)


def _find_floating(state: EntryState, person: Person, today: date) -> tuple[date | None, str]:
    """Return since when and where somebody floats; an entry that has ended says nothing of a later time."""
    step = find_step(state.definition, Change.LEAVES)
    since = person.floating_since
    left = state.taken[step.code].day if step and step.code in state.taken else None
    if _is_open(state):
        place = state.entry.values.get(step.membership.to) if step and step.membership else None
        where = str(place or person.floating_to)[: TEXT_FIELDS["floating_to"].max_length]
        return left or since or min(state.entry.opened_on, today), where
    last = max([left or state.entry.opened_on, *(step_taken.on for step_taken in state.taken.values())])
    return (None, "") if since and since <= last else (since, person.floating_to)
