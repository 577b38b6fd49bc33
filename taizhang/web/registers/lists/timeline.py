"""Entries over time: when each step was taken, and when the next one is due."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import pairwise

from django.utils.formats import date_format
from django.utils.translation import pgettext

from taizhang.core.language import in_words
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.turns.outlook import find_next_deadline
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.web.registers.lists.board import Card, Stage

MARGIN = timedelta(days=7)
ROOM = 90  # percent: behind it the name of a month would run out of the page
MOST_MONTHS = 8  # named above the lines; of a longer time every second or third one
COLOURS = 6  # of the style sheet; further steps begin with the first again
DONE = "done"
RUNNING = "running"
DUE = "due"
LATE = "late"


@dataclass(frozen=True, slots=True)
class Part:
    """A part of a line: from a step to the next one or to today, or between today and a deadline."""

    step: StepDefinition
    first: date
    last: date
    state: str


@dataclass(frozen=True, slots=True)
class Line:
    """An entry with the parts of its line."""

    card: Card
    parts: Sequence[Part]


@dataclass(frozen=True, slots=True)
class Timeline:
    """Lines over the same time, in groups by the step at which their entries stand."""

    definition: RegisterDefinition
    groups: Sequence[tuple[Stage, Sequence[Line]]]
    first: date
    last: date

    def place(self, day: date) -> float:
        """Return where a day stands, in percent of the time shown."""
        return round(100 * (day - self.first).days / (self.last - self.first).days, 2)

    def find_colour(self, code: str) -> int:
        """Return the number of the colour of a step."""
        return self.definition.order.index(code) % COLOURS if code in self.definition.steps else COLOURS - 1

    @property
    def months(self) -> list[tuple[str, float]]:
        """The months that are named above the lines, each with its place."""
        months = [month for month in _list_months(self.first, self.last) if month.first >= self.first]
        every = max(1, -(-len(months) // MOST_MONTHS))
        named = ((_name_month(month), self.place(month.first)) for month in months[::every])
        return [(name, begins) for name, begins in named if begins < ROOM]

    @property
    def legend(self) -> Mapping[str, str]:
        """The names of the steps that the lines show, in their order."""
        parts = (part for _stage, lines in self.groups for line in lines for part in line.parts)
        shown = {part.step.code for part in parts if part.state in (DONE, RUNNING)}
        return {code: in_words(step.label) for code, step in self.definition.steps.items() if code in shown}


def build_timeline(definition: RegisterDefinition, stages: Sequence[Stage], today: date) -> Timeline | None:
    """Lay out the entries; None while none has a step or a deadline."""
    groups = [(stage, [Line(card, list(_list_parts(card.state, today))) for card in stage.cards]) for stage in stages]
    parts = [part for _stage, lines in groups for line in lines for part in line.parts]
    if not parts:
        return None
    first = min(today, *(part.first for part in parts))
    last = max(today, *(part.last for part in parts))
    return Timeline(definition, [group for group in groups if group[1]], first - MARGIN, last + MARGIN)


def _list_parts(state: EntryState, today: date) -> Iterator[Part]:
    """Yield the time from each step to the next, from the last one until today, and that of the next deadline."""
    steps = state.definition.steps
    taken = sorted(
        (step for step in state.taken.values() if step.step in steps and step.day),
        key=lambda step: (step.on, step.place),
    )
    for earlier, later in pairwise(taken):
        yield Part(steps[earlier.step], earlier.on, later.on, DONE)
    if taken:
        is_running = bool(state.next_steps or state.waiting)
        latest = taken[-1]
        yield Part(steps[latest.step], latest.on, today if is_running else latest.on, RUNNING if is_running else DONE)
    if deadline := find_next_deadline(state):
        due, step = deadline
        yield Part(step, min(due, today), max(due, today), LATE if due < today else DUE)


def _name_month(month: Period) -> str:
    return date_format(month.first, pgettext("date format of a short month", "M Y"))


def _list_months(first: date, last: date) -> Iterator[Period]:
    month = Period.containing(first, Kind.MONTH)
    while month.first <= last:
        yield month
        month = month.next
