"""The one interface through which the engine of registers calls code that serves only some registers.

The engine never asks which kind of register it has before it. It asks `find_procedure` for the procedure of a
definition, and calls its methods. A register that is pure data gets `Procedure` itself, whose methods do nothing.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from typing import TypeVar

from taizhang.core.actor import Actor
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.fillers import Filler
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import StepTaken, Turn
from taizhang.domain.registers.models.turns import TurnKind

Part = TypeVar("Part")


@dataclass(frozen=True, slots=True)
class ExtraTurn:
    """Something that an entry waits for beside its steps and logs. It goes to `filler`, or else to the keeper."""

    state: EntryState
    kind: TurnKind
    code: str  # the step or field concerned
    filler: Filler | None = None


class Procedure:
    """What a kind of register does beyond its definition. A subclass overrides what it needs, and keeps no state."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Check whether a register needs this procedure, by looking only at its definition."""
        return True

    def check_step(self, state: EntryState, step: StepDefinition, on: date) -> None:
        """Raise `Refused` if a step cannot be taken on a day, or report doubts. The step is not stored yet."""

    def apply_step(self, state: EntryState, step: StepDefinition, by: Actor) -> None:
        """Make the changes that follow from a step, which is now in `state.taken`.

        It is called when the step begins to count: when it is taken, or when its reviewer confirms it. It is not
        called for steps that are imported, or that were taken before their entry was added.
        """

    def undo_step(self, state: EntryState, taken: StepTaken, by: Actor) -> None:
        """Take back what `apply_step` changed. It is called for every step that counted, also an imported one."""

    def find_day_field(self, state: EntryState, step: StepDefinition) -> FieldDefinition | None:
        """Return the field whose day counts for the deadline of a step, in place of the step's own day."""
        return None

    def find_last_steps(self, definition: RegisterDefinition) -> Mapping[str, str]:
        """Return the last possible step for each kind of organisation that may not go all the way."""
        return definition.last_steps

    def map_refusals(self, definition: RegisterDefinition) -> Mapping[str, StepDefinition]:
        """Return the codes of the closing steps that record a refusal, each with the step that it refuses."""
        return {step.if_returned: step for step in definition.steps.values() if step.if_returned}

    def list_extra_turns(self, states: Sequence[EntryState], on: date) -> Iterable[ExtraTurn]:
        """List what entries wait for beside their steps and logs."""
        return ()

    def address_turns(self, turns: list[Turn], states: Sequence[EntryState], on: date) -> list[Turn]:
        """Return the turns for owed steps, replacing those that somebody other than the step's owner must take."""
        return turns


_procedures: list[Procedure] = [Procedure()]
_parts = defaultdict[type, list[object]](list)


def register_procedure(procedure: Procedure, *parts: object) -> None:
    """Make a procedure known, with its parts. If several serve a register, it gets the one that was registered last."""
    _procedures.append(procedure)
    _parts[type(procedure)] += parts
    find_procedure.cache_clear()


@lru_cache(maxsize=512)
def find_procedure(definition: RegisterDefinition) -> Procedure:
    """Return the procedure of a register."""
    return next(procedure for procedure in reversed(_procedures) if procedure.serves(definition))


def group_by_procedure(states: Iterable[EntryState]) -> dict[Procedure, list[EntryState]]:
    """Sort entries by their procedures, so that each procedure is called once for all of its entries."""
    groups = defaultdict[Procedure, list[EntryState]](list)
    for state in states:
        groups[find_procedure(state.definition)].append(state)
    return groups


def find_effective_day(state: EntryState, step: StepDefinition, otherwise: date) -> date:
    """Return the day that counts for a step: the one in the procedure's field for it, or else `otherwise`."""
    field = find_procedure(state.definition).find_day_field(state, step)
    day = state.value(field.code) if field else None
    return day if isinstance(day, date) else otherwise


def add_part(procedure_class: type[Procedure], part: object) -> None:
    """Give a procedure and its subclasses their own rules for entries, earlier steps, imports, papers or pages."""
    _parts[procedure_class].append(part)


def find_part(definition: RegisterDefinition, base: type[Part]) -> Part:
    """Return the part of a register's procedure that is derived from `base`, or else a plain `base`."""
    for procedure_class in type(find_procedure(definition)).__mro__:
        for part in _parts.get(procedure_class, ()):
            if isinstance(part, base):
                return part
    return base()
