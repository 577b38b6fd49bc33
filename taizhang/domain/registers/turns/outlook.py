"""What entries need next: their lights and next deadlines, and the order that follows from these."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from uuid import UUID

from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_end, find_steps_ahead
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition

WARNINGS = ("red", "yellow")  # the lights that ask for attention, the worse first
SOON = timedelta(days=31)
MOST_RANKED = 2000  # entries of a register that are calculated one by one for a page


@dataclass(frozen=True, slots=True)
class Wait:
    """A step that needs a waiting time, and its first possible day."""

    possible_on: date
    step: Wording


@dataclass(frozen=True, slots=True)
class Outlook:
    """The light of an entry if it warns, its next deadline with the name of the step, and its waiting time."""

    light: str = ""
    due_on: date | None = None
    step: Wording | None = None
    wait: Wait | None = None

    def rank(self, on: date) -> tuple[int, date, date]:
        """Return its place in a list: by the light, then by the day. A waiting time follows this month's deadlines."""
        possible_on = self.wait.possible_on if self.wait else date.max
        day = min(self.due_on or date.max, max(possible_on, on + SOON))
        return WARNINGS.index(self.light) if self.light else len(WARNINGS), day, possible_on

    def is_ready(self, on: date) -> bool:
        """Return whether its waiting time has ended, or ends within a month."""
        return self.wait is not None and self.wait.possible_on <= on + SOON

    def is_late(self, on: date) -> bool:
        """Return whether the deadline had passed by a day."""
        return self.due_on is not None and self.due_on < on

    def is_soon(self, on: date) -> bool:
        """Return whether the deadline comes within a month."""
        return self.due_on is not None and on <= self.due_on <= on + SOON


def has_deadlines(definition: RegisterDefinition) -> bool:
    """Return whether a step of a register has a last day."""
    return any(step.within or step.due for step in definition.steps.values())


def has_waits(definition: RegisterDefinition) -> bool:
    """Return whether a step of a register needs a waiting time."""
    return any(map(_needs_wait, definition.steps.values()))


def _needs_wait(step: StepDefinition) -> bool:
    time = step.earliest
    return bool(step.expected and not step.between and time and (time.months or time.days or time.working_days))


def _find_wait(state: EntryState) -> Wait | None:
    """Find the first waiting time that has begun, and whose step has not been taken."""
    for step in filter(_needs_wait, find_steps_ahead(state)):
        if possible_on := find_end(state, step.earliest):
            return Wait(possible_on, step.label)
    return None


def is_watched(definition: RegisterDefinition) -> bool:
    """Return whether entries of a register can need attention."""
    return bool(definition.lights) or has_deadlines(definition)


def find_next_deadline(state: EntryState) -> tuple[date, StepDefinition] | None:
    """Return the earliest of `EntryState.deadlines`, with its step."""
    first = min(state.deadlines, default=None)
    if first is None:
        return None
    steps = (*state.next_steps, *find_steps_ahead(state))
    return first, next(step for step in steps if state.due_on(step) == first)


def find_outlook(state: EntryState) -> Outlook:
    """Return what an entry needs next."""
    light = state.light
    deadline = find_next_deadline(state)
    warning = light if light in WARNINGS else ""
    wait = _find_wait(state)
    return Outlook(warning, deadline[0], deadline[1].label, wait) if deadline else Outlook(warning, wait=wait)


def rank_entries(states: Iterable[EntryState]) -> Mapping[UUID, Outlook]:
    """Return the entries with a warning or a day to watch, the most urgent first; equal ones keep their order."""
    outlooks = ((state, find_outlook(state)) for state in states)
    ranked = [(outlook.rank(state.on), state.entry.pk, outlook) for state, outlook in outlooks if outlook != Outlook()]
    return {key: outlook for _rank, key, outlook in sorted(ranked, key=lambda row: row[0])}
