"""Bring the entries of a register under another of its versions, with everything that is stored of them."""

from django.db.models import F
from django.db.models.functions import Coalesce

from taizhang.core.actor import Actor
from taizhang.domain.registers.actions.deadlines import follow_deadlines
from taizhang.domain.registers.calculation import load_states
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Entry, Register, StepTaken
from taizhang.domain.registers.stored_forms import cast_shown
from taizhang.domain.registers.stored_values import Reading, read_stored_values
from taizhang.kernel.errors import N_, Refused

NAMED = 3  # values in a sentence; pages list more


class StoredValuesRefused(Refused):
    """A version that cannot hold what is stored, with the first of these values and their entries."""

    def __init__(self, definition: RegisterDefinition, reading: Reading) -> None:
        super().__init__(
            N_("Version {version} cannot hold {count} values that are stored: {examples}."),
            N_("Correct these entries first, or keep the type and the options of the field."),
            code="registers.misfits",
            version=definition.version,
            count=reading.count,
            examples=[str(misfit) for misfit in reading.misfits[:NAMED]],
        )
        self.misfits = tuple(reading.misfits)


def bring_entries(register: Register, by: Actor) -> None:
    """Let the entries of all versions follow one; refuse, before anything is kept, if it cannot hold their values."""
    definition = register.definition
    reading = read_stored_values(definition, by.on, write=True)
    if reading.count:
        raise StoredValuesRefused(definition, reading)
    rows = Entry.objects.of(register.code).exclude(pk__in=reading.left)
    earlier = Register.objects.filter(pk__in=rows.values("register"))
    is_rescheduled = any(_list_times(version.readable) != _list_times(definition) for version in earlier)
    if definition.of_person:
        rows.update(register=register)
    else:
        rows.update(register=register, name=Coalesce(cast_shown(definition.fields[definition.key]), F("name")))
    for place, step in enumerate(definition.order):
        taken = StepTaken.objects.filter(entry__register_code=register.code, step=step)
        taken.exclude(place=place).update(place=place)
    if is_rescheduled:
        follow_deadlines(load_states(list(rows.standing().select_related("register")), by.on), by)


def _list_times(definition: RegisterDefinition | None) -> list[tuple[object, ...]]:
    """Return all that decides which duties the steps give, and what these are called."""
    steps = definition.steps.values() if definition else ()
    return [(step.code, step.label, step.within, step.due, step.between, step.closes) for step in steps]
