"""The single interface through which the register engine calls code that serves only some registers.

The engine never checks which kind of register it is handling. It gets the definition's procedure from `find_procedure`,
and calls its methods. A register that is pure data gets `Procedure` itself, whose methods do nothing.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import lru_cache

from taizhang.core.actor import Actor
from taizhang.core.app_hooks import run_hook
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.fillers import Filler
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import StepTaken, Turn
from taizhang.domain.registers.models.turns import TurnKind

HOOK = "provide_procedures"


@dataclass(frozen=True, slots=True)
class ExtraTurn:
    """A pending task on a register entry, other than taking a step or writing a log row.

    It is assigned to the roles in `filler`, or else to the organisation that owns the entry.
    """

    state: EntryState
    kind: TurnKind
    code: str  # The code of the step or field concerned.
    filler: Filler | None = None


class Procedure:
    """The hooks through which a kind of register adds behaviour beyond its definition.

    A subclass overrides what it needs, and keeps no state.
    """

    is_prompt = False  # Whether a step that another organisation awaits should be taken soon, whatever its deadline.

    def serves(self, definition: RegisterDefinition) -> bool:
        """Check whether a register needs this procedure, by looking only at its definition."""
        return True

    def check_step(self, state: EntryState, step: StepDefinition, on: date) -> None:
        """Raise `Refused`, or report doubts, if the entry's `step` cannot be taken on the day `on`.

        The step is not stored yet.
        """

    def apply_step(self, state: EntryState, step: StepDefinition, by: Actor) -> None:
        """Make the changes that follow from `step`, which is already in `state.taken`.

        This is called when the step takes effect: when it is taken or, if it needs review, when it is confirmed. It is
        not called for steps that are imported, or that were taken before their entry was added.
        """

    def undo_step(self, state: EntryState, taken: StepTaken, because: str, by: Actor) -> None:
        """Revert what `apply_step` changed. This is called for every step that counted, even an imported one."""

    def find_day_field(self, state: EntryState, step: StepDefinition) -> FieldDefinition | None:
        """Return the field whose date counts for the step's deadline, or None to use the step's own date."""
        return None

    def find_last_steps(self, definition: RegisterDefinition) -> Mapping[str, str]:
        """Map each kind of organisation that may take only some steps to the code of the last step it may take."""
        return definition.last_steps

    def map_refusals(self, definition: RegisterDefinition) -> Mapping[str, StepDefinition]:
        """Map the code of each closing step that records a refusal to the step that it refuses."""
        return {step.if_returned: step for step in definition.steps.values() if step.if_returned}

    def list_extra_turns(self, states: Sequence[EntryState], on: date) -> Iterable[ExtraTurn]:
        """List the tasks that are pending for these entries, other than their steps and logs."""
        return ()

    def address_turns(self, turns: list[Turn], states: Sequence[EntryState], on: date) -> list[Turn]:
        """Return the pending tasks `turns`, reassigning any that somebody other than the step's owner must do."""
        return turns


_procedures: list[Procedure] = [Procedure()]
_parts = defaultdict[type, list[object]](list)


def register_procedure(procedure: Procedure, *parts: object) -> None:
    """Register `procedure` with its helper objects `parts`.

    If several procedures serve a register, the one registered last is used.
    """
    run_hook(HOOK)
    _procedures.append(procedure)
    _parts[type(procedure)] += parts
    find_procedure.cache_clear()


@lru_cache(maxsize=512)
def find_procedure(definition: RegisterDefinition) -> Procedure:
    """Return the procedure that serves a register's `definition`, which is the plain `Procedure` by default."""
    run_hook(HOOK)
    return next(procedure for procedure in reversed(_procedures) if procedure.serves(definition))


def group_by_procedure(states: Iterable[EntryState]) -> dict[Procedure, list[EntryState]]:
    """Sort entries by their procedures, so that each procedure is called once for all of its entries."""
    groups = defaultdict[Procedure, list[EntryState]](list)
    for state in states:
        groups[find_procedure(state.definition)].append(state)
    return groups


def find_effective_day(state: EntryState, step: StepDefinition, otherwise: date) -> date:
    """Return the date in the field that the entry's procedure names for `step`, or `otherwise` if there is none."""
    field = find_procedure(state.definition).find_day_field(state, step)
    day = state.value(field.code) if field else None
    return day if isinstance(day, date) else otherwise


def add_part(procedure_class: type[Procedure], part: object) -> None:
    """Attach the helper object `part` to a procedure class and its subclasses, for `find_part` to return.

    A part holds a procedure's own rules for entries, earlier steps, imports, papers or pages.
    """
    run_hook(HOOK)
    _parts[procedure_class].append(part)


def find_part[Part](definition: RegisterDefinition, base: type[Part]) -> Part:
    """Return the instance of `base` that `add_part` attached to the register's procedure, or else a new `base()`."""
    for procedure_class in type(find_procedure(definition)).__mro__:
        for part in _parts.get(procedure_class, ()):
            if isinstance(part, base):
                return part
    return base()
