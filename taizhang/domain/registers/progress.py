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

MOST_EXTENSION = 120  # months


def find_next_steps(state: EntryState) -> list[StepDefinition]:
    """Return the steps that can be taken now: the next of the order first, then those outside it."""
    if state.waiting or state.closed:
        return []
    left = [step for step in state.definition.steps.values() if step.code not in state.taken]
    aside = [step for step in left if step.between and _is_between(state, step)]
    if state.definition.any_order:
        free = [step for step in left if not step.between]
        return [step for step in (*free, *aside) if step.requires is None or step.requires.holds(state)]
    line = [step for step in state.definition.steps.values() if not step.between]
    last = max((place for place, step in enumerate(line) if step.code in state.taken), default=-1)
    return [*line[last + 1 : last + 2], *aside]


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
