"""Where an entry stands among its steps: which can be taken now, and from when to when."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from taizhang.domain.orgs.calendar import load_calendar
from taizhang.domain.registers.definitions import RegisterDefinition
from taizhang.domain.registers.step_definitions import WEEK, Interval, StepDefinition
from taizhang.kernel.workdays import Calendar

if TYPE_CHECKING:
    from taizhang.domain.registers.calculation import EntryState
    from taizhang.domain.registers.models import StepTaken

MOST_EXTENSION = 120  # months


def name_step(state: EntryState, code: str) -> str:
    """Return what a step of an entry is called where others read it too: in duties, queues and notices."""
    return f"{state.public_name} · {state.definition.steps[code].label.zh}"


def find_next_steps(state: EntryState) -> list[StepDefinition]:
    """Return the steps that can be taken now: the next of the order first, then those outside it."""
    ahead = [] if state.waiting else find_steps_ahead(state)
    if state.definition.any_order:
        return [step for step in ahead if step.requires is None or step.requires.holds(state)]
    return [*[step for step in ahead if not step.between][:1], *(step for step in ahead if step.between)]


def find_steps_ahead(state: EntryState) -> list[StepDefinition]:
    """Return the steps that may still come; those that an old book left out do not."""
    if state.closed:
        return []
    steps = state.definition.steps.values()
    line = [step for step in steps if not step.between]
    passed = [] if state.definition.any_order else [at for at, step in enumerate(line, 1) if step.code in state.taken]
    aside = [step for step in steps if step.between and _is_between(state, step)]
    return [step for step in (*line[max(passed, default=0) :], *aside) if step.code not in state.taken]


def find_last_step(definition: RegisterDefinition, taken: Iterable[StepTaken]) -> StepTaken | None:
    """Return the step at which an entry stands: its end, else the last of the order."""
    steps = definition.steps
    counted = [
        each for each in taken if each.step in steps and (steps[each.step].closes or not steps[each.step].between)
    ]
    return max(counted, key=lambda each: (steps[each.step].closes, each.place), default=None)


def find_undoable(state: EntryState) -> list[StepTaken]:
    """Return the steps on which no later one was built, the latest first."""
    steps = state.definition.steps
    standing = [each for each in state.steps if each.step in steps]
    if state.definition.any_order:
        named = {name for each in standing for name in _list_needed(state.definition, steps[each.step])}
        return sorted((each for each in standing if each.step not in named), key=lambda each: each.at, reverse=True)
    order = sorted(standing, key=lambda each: (steps[each.step].closes, each.on, each.at, each.place))
    line = [each for each in standing if not steps[each.step].between]
    return order[-1:] if order and steps[order[-1].step].between else line[-1:]


def _list_needed(definition: RegisterDefinition, step: StepDefinition) -> set[str]:
    """Return the steps without which one could not have been taken."""
    asked = definition.sources_of(step.requires) if step.requires else ()
    return {*asked, *step.between[:1]} - {step.code}


def _is_between(state: EntryState, step: StepDefinition) -> bool:
    after, *until = step.between
    return after in state.taken and not any(code in state.taken for code in until)


def find_due_day(state: EntryState, step: StepDefinition) -> date | None:
    """Return by when a step is due: the day in its field, else the end of its time."""
    day = state.value(step.due) if step.due else None
    return day if isinstance(day, date) else find_end(state, step.within)


def find_end(state: EntryState, interval: Interval | None) -> date | None:
    """Return the day on which a time ends, once the step from which it counts has been taken."""
    if interval is None or interval.after not in state.taken:
        return None
    return interval.end(state.taken[interval.after].on, state.calendar, _find_extension(state, interval))


def _find_extension(state: EntryState, interval: Interval) -> int:
    """Return the further months of a time; those that a step asks for count once that step does."""
    field = state.definition.fields.get(interval.extended_by)
    if field is None or (field.required_from and field.required_from not in state.taken):
        return 0
    months = state.value(field.code)
    return min(max(int(months), 0), MOST_EXTENSION) if isinstance(months, Decimal) else 0


def load_working_days(definitions: Iterable[RegisterDefinition]) -> Calendar:
    """Load the holidays, if one of these registers counts working days."""
    times = (each for definition in definitions for step in definition.steps.values() for each in step.intervals)
    return load_calendar(date.min, date.max) if any(each.working_days for each in times) else WEEK
