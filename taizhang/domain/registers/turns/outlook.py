"""The urgency of register entries: their warning lights, next deadlines and waiting periods, and their ranking."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from uuid import UUID

from django.db.models import Q

from taizhang.core.rule_files.wording import Wording
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_end, find_steps_ahead
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition

WARNINGS = ("red", "yellow")  # The colours that need attention, the worse first.
SOON = timedelta(days=31)
MOST_RANKED = 2000  # The maximum number of a register's entries that a page ranks one by one.


@dataclass(frozen=True, slots=True)
class Wait:
    """A step that must wait for a period to pass, and the first day on which it is possible."""

    possible_on: date
    step: Wording


@dataclass(frozen=True, slots=True)
class Outlook:
    """The urgency of an entry: its warning light, its next deadline with that step's label, and its waiting period."""

    light: str = ""
    due_on: date | None = None
    step: Wording | None = None
    wait: Wait | None = None

    @property
    def possible_on(self) -> date | None:
        """The day on which the waiting period is over, or None without one."""
        return self.wait.possible_on if self.wait else None

    def rank(self, on: date) -> tuple[int, date, date]:
        """Return a sort key that orders entries by urgency: by warning light, and then by date.

        The date is the deadline or the end of a waiting period. A waiting period never ranks ahead of a deadline within
        the next month.
        """
        possible_on = self.possible_on or date.max
        day = min(self.due_on or date.max, max(possible_on, on + SOON))
        return WARNINGS.index(self.light) if self.light else len(WARNINGS), day, possible_on

    def is_late(self, on: date) -> bool:
        """Return whether the entry's next deadline is before `on`."""
        return match_late(on).holds(self)


@dataclass(frozen=True, slots=True)
class OutlookRange:
    """A condition that one attribute of an `Outlook`, or that column of a `StoredOutlook`, lies within two bounds."""

    attribute: str
    least: date | str
    most: date | str

    def holds(self, outlook: Outlook) -> bool:
        """Return whether a calculated outlook meets the condition."""
        value = getattr(outlook, self.attribute)
        return value is not None and self.least <= value <= self.most

    def build_filter(self) -> Q:
        """Return the condition as a filter of stored outlooks."""
        return Q(**{f"{self.attribute}__range": (self.least, self.most)})


def match_light(colour: str) -> OutlookRange:
    """Build the condition that an entry's light has `colour`."""
    warning = "" if colour == "green" else colour
    return OutlookRange("light", warning, warning)


def match_late(on: date) -> OutlookRange:
    """Build the condition that an entry's next deadline is before `on`."""
    return OutlookRange("due_on", date.min, on - timedelta(days=1))


def match_soon(on: date) -> OutlookRange:
    """Build the condition that an entry's next deadline is within a month from `on`."""
    return OutlookRange("due_on", on, on + SOON)


def match_ready(on: date) -> OutlookRange:
    """Build the condition that an entry's waiting period has ended by `on`, or ends within a month after it."""
    return OutlookRange("possible_on", date.min, on + SOON)


def has_deadlines(definition: RegisterDefinition) -> bool:
    return any(step.within or step.due for step in definition.steps.values())


def has_waits(definition: RegisterDefinition) -> bool:
    """Return whether any step of the register can be taken only after a waiting period."""
    return any(map(_needs_wait, definition.steps.values()))


def _needs_wait(step: StepDefinition) -> bool:
    time = step.earliest
    return bool(step.expected and not step.between and time and (time.months or time.days or time.working_days))


def _find_wait(state: EntryState) -> Wait | None:
    """Return the first outstanding step whose waiting period has begun, with its earliest day, or None."""
    for step in filter(_needs_wait, find_steps_ahead(state)):
        if possible_on := find_end(state, step.earliest):
            return Wait(possible_on, step.label)
    return None


def is_watched(definition: RegisterDefinition) -> bool:
    """Return whether the register has warning lights or deadlines, so that its entries can become urgent."""
    return bool(definition.lights) or has_deadlines(definition)


def find_next_deadline(state: EntryState) -> tuple[date, StepDefinition] | None:
    """Return an entry's earliest deadline with the step that it belongs to, or None if there is none."""
    first = min(state.deadlines, default=None)
    if first is None:
        return None
    steps = (*state.next_steps, *find_steps_ahead(state))
    return first, next(step for step in steps if state.due_on(step) == first)


def find_outlook(state: EntryState) -> Outlook:
    """Build the `Outlook` of an entry from its warning light, next deadline and waiting period."""
    light = state.light
    deadline = find_next_deadline(state)
    warning = light if light in WARNINGS else ""
    wait = _find_wait(state)
    return Outlook(warning, deadline[0], deadline[1].label, wait) if deadline else Outlook(warning, wait=wait)


def rank_entries(keys: Iterable[UUID], outlooks: Mapping[UUID, Outlook], on: date) -> Mapping[UUID, Outlook]:
    """Return the outlooks of those entries `keys` that have a warning, deadline or waiting period, by ID.

    The most urgent comes first, and equally urgent ones keep the order of `keys`.
    """
    notable = [key for key in keys if outlooks.get(key, Outlook()) != Outlook()]
    return {key: outlooks[key] for key in sorted(notable, key=lambda key: outlooks[key].rank(on))}
