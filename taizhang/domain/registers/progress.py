"""Where an entry stands among its steps: the last one taken, and those that can be undone."""

from collections.abc import Container, Iterable
from uuid import UUID

from taizhang.domain.registers.calculation import EntryState
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.sealing import BEFORE_STEP, label_openly


def name_step(state: EntryState, code: str, sealed: Container[UUID] | None = None) -> str:
    """Return what a step of an entry is called where others read it too: in duties, queues and notices."""
    return f"{label_openly(state.entry, sealed)}{BEFORE_STEP}{state.definition.steps[code].label.zh}"


def find_last_step(definition: RegisterDefinition, taken: Iterable[StepTaken]) -> StepTaken | None:
    """Return the step at which an entry stands: its end, else the last of the order."""
    steps = definition.steps
    counted = [
        step for step in taken if step.step in steps and (steps[step.step].closes or not steps[step.step].between)
    ]
    return max(counted, key=lambda step: (steps[step.step].closes, step.place), default=None)


def find_undoable(state: EntryState) -> list[StepTaken]:
    """Return the steps on which no later one was built, the latest first."""
    steps = state.definition.steps
    standing = [step for step in state.steps if step.step in steps]
    if state.definition.any_order:
        named = {name for step in standing for name in _list_needed(state.definition, steps[step.step])}
        return sorted((step for step in standing if step.step not in named), key=lambda step: step.at, reverse=True)
    order = sorted(standing, key=lambda step: (steps[step.step].closes, step.on, step.at, step.place))
    line = [step for step in standing if not steps[step.step].between]
    return order[-1:] if order and steps[order[-1].step].between else line[-1:]


def _list_needed(definition: RegisterDefinition, step: StepDefinition) -> set[str]:
    """Return the steps without which one could not have been taken."""
    asked = definition.sources_of(step.requires) if step.requires else ()
    return {*asked, *step.between[:1]} - {step.code}
