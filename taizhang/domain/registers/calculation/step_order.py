"""Work out which steps an entry can take next, and when they are due.

The sequence is the register's steps in their order, without those that are possible only `between` two others.
`find_steps_ahead` lists all that an entry may still take. `find_next_steps` narrows them to those that are offered now,
and `find_possible_steps` adds those that may be taken out of turn. None is offered while a step waits for confirmation.
The attributes of a step are explained in `definitions/steps.py`.

For example, the sequence is A, B, C, D, and B does not hold up later steps. After A, both B and C are next. If C is
then taken, B is overtaken but still owed, so B and D are next.

`find_due_day` gives a step's deadline: the date in its `due` field, or else the end of its time limit. Two things can
postpone it. A limit that is handed over (started by another organisation's step) runs from when that step arrived. A
step that was submitted in time but sent back gets time for its correction.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from itertools import pairwise, takewhile
from typing import Protocol

from django.utils.timezone import localdate

from taizhang.domain.registers.definitions.fillers import Filler
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Interval, StepDefinition
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.reviews.corrections import find_correction_deadline
from taizhang.kernel.rules.terms import FormulaScope, Value
from taizhang.kernel.workdays import Calendar

MOST_EXTENSION = 120  # Months.


class Progress(FormulaScope, Protocol):
    """The part of `EntryState` that is needed to work out an entry's next steps and due days."""

    definition: RegisterDefinition
    calendar: Calendar
    steps: Sequence[StepTaken]
    returned: Sequence[StepTaken]
    parent_kind: str

    def value(self, name: str) -> Value | None:
        """Return the value of a field."""

    @property
    def taken(self) -> Mapping[str, StepTaken]:
        """The confirmed steps by their codes."""

    @property
    def waiting(self) -> StepTaken | None:
        """The step that waits for its confirmation."""

    @property
    def closed(self) -> bool:
        """Whether the entry has ended or taken a closing step."""


def find_next_steps(state: Progress) -> list[StepDefinition]:
    """Return the steps that the entry can take now.

    The next steps in the sequence come first, then their alternatives, repeatable steps and steps outside the sequence.
    """
    ahead = [] if state.waiting else find_steps_ahead(state)
    if state.definition.any_order:
        steps = (*ahead, *_list_repeatable(state))
        return [step for step in steps if step.requires is None or step.requires.holds(state)]
    in_sequence = _list_next_in_sequence(state, ahead)
    codes = {step.code for step in in_sequence}
    alternatives = [step for step in state.definition.steps.values() if step.instead_of in codes]
    outside_sequence = [step for step in ahead if step.between]
    return [*in_sequence, *alternatives, *_list_repeatable(state), *outside_sequence]


def _list_next_in_sequence(state: Progress, ahead: Sequence[StepDefinition]) -> list[StepDefinition]:
    """Return the ordered steps in `ahead` that can be taken now, up to the first that blocks later steps."""
    sequence = [step for step in ahead if not step.between]
    last_on = find_last_day(state)
    blocking = [step for step in sequence if step.holds_up]
    # A case dated before a step was added to the rules may skip that step.
    blocking_at_that_time = [step for step in blocking if step.since <= last_on]
    non_blocking = takewhile(lambda step: not step.holds_up, sequence)
    codes = {step.code for step in (*non_blocking, *blocking[:1], *blocking_at_that_time[:1])}
    return [step for step in sequence if step.code in codes]


def find_possible_steps(state: Progress) -> list[StepDefinition]:
    """Return the entry's next steps, then the later steps that may be taken ahead of the usual order."""
    next_steps = find_next_steps(state)
    if state.waiting or state.definition.has_plain_order:
        return next_steps
    later = (step for step in find_steps_ahead(state) if step.follows and step not in next_steps)
    return [*next_steps, *(step for step in later if not list_steps_between(state, step))]


def _list_repeatable(state: Progress) -> list[StepDefinition]:
    """Return the steps that can restart a cycle of repeatable steps which the entry has just completed."""
    steps = state.definition.steps.values()
    repeated = [(step, step.again.after) for step in steps if step.again and step.code in state.taken]
    if not repeated or state.closed or state.waiting:
        return []
    line = [step.code for step in steps if step.code in state.taken and not step.between]
    # In an ordered register, the step that ends the round must be the furthest one taken.
    return [step for step, after in repeated if after in (line if state.definition.any_order else line[-1:])]


def find_last_day(state: Progress) -> date:
    """Return the latest known day among the entry's confirmed steps, or `date.min` if there is none."""
    return max((taken.on for taken in state.taken.values() if taken.day), default=date.min)


def find_step_before(state: Progress, step: StepDefinition) -> StepTaken | None:
    """Return the taken step whose date is the earliest date allowed for `step`, or None if there is none."""
    definition = state.definition
    if definition.any_order:
        return None
    # A step with `follows` is bound only by the steps that the regulation puts first. Any other blocking step must not
    # precede any blocking step already taken, and a non-blocking one only those listed before it.
    if step.follows:
        ended_by_step = (other.code for other in definition.steps.values() if step.code in other.between[1:])
        codes = (*definition.prerequisites[step.code], *ended_by_step)
    elif step.holds_up:
        codes = definition.order
    else:
        codes = definition.order[: definition.order.index(step.code)]
    # The codes are reversed so that, of two steps on the same day, the one listed later is returned.
    taken = [state.taken[code] for code in reversed(codes) if code in state.taken and definition.steps[code].holds_up]
    dated = [row for row in taken if row.day]
    return max(dated, key=lambda row: row.on, default=None)


def list_steps_between(state: Progress, step: StepDefinition) -> list[StepDefinition]:
    """Return the prerequisite steps that the entry must still take before `step`."""
    line = [] if state.definition.any_order else [other for other in find_steps_ahead(state) if not other.between]
    if step not in line:
        return []
    return [other for other in line if other.code in state.definition.prerequisites[step.code]]


def find_end_of_wait(state: Progress, step: StepDefinition) -> date:
    """Return the earliest day that the mandatory waiting times allow for `step`, or `date.min` if none applies.

    The waiting times of its outstanding prerequisites count too.
    """
    waits = (other.earliest for other in (*list_steps_between(state, step), step))
    return max((find_end(state, wait) or date.min for wait in waits if wait and wait.blocks), default=date.min)


def find_steps_ahead(state: Progress) -> list[StepDefinition]:
    """Return the steps that the entry may still take. Steps skipped in its imported history are excluded."""
    if state.closed:
        return []
    steps = state.definition.steps.values()
    sequence = [step for step in steps if not step.between]
    outside_sequence = [step for step in steps if step.between and _is_between(state, step)]
    reached = _count_passed_steps(state, sequence)
    overtaken = []
    for before, step in pairwise(sequence[:reached]):
        if step.code not in state.taken and _is_still_owed(state, step, before):
            overtaken.append(step)
    ahead = (*overtaken, *sequence[reached:], *outside_sequence)
    return [step for step in ahead if step.code not in state.taken and _applies(state, step)]


def _count_passed_steps(state: Progress, sequence: Sequence[StepDefinition]) -> int:
    """Return the length of `sequence` up to the entry's furthest taken step, or 0 if steps can be in any order."""
    if state.definition.any_order:
        return 0
    return max((position for position, step in enumerate(sequence, 1) if step.code in state.taken), default=0)


def _is_still_owed(state: Progress, step: StepDefinition, before: StepDefinition) -> bool:
    """Return whether `step` must still be taken, although a later step has been.

    `before` is the step that precedes it in the register's order.
    """
    # A non-blocking step stays open, provided that the entry took the step just before it.
    if not step.holds_up:
        return before.code in state.taken
    definition = state.definition
    later = [state.taken[code] for code in definition.order[definition.order.index(step.code) :] if code in state.taken]
    # A later step that requires this one shows that it has been passed.
    if any(step.code in definition.prerequisites[taken.step] for taken in later):
        return False
    # Steps missing from an imported history are taken as passed, except conditional ones.
    return step.is_conditional or not any(taken.before_start for taken in later)


def _applies(state: Progress, step: StepDefinition) -> bool:
    """Return whether `step` is one of the ordered steps that apply to this entry.

    An alternative step (`instead_of`) gives False, because it is offered beside the step that it replaces.
    """
    return not step.instead_of and (not step.only_below or state.parent_kind in step.only_below)


def _is_between(state: Progress, step: StepDefinition) -> bool:
    after, *until = step.between
    has_begun = after in state.taken or (step.after_return and find_returned(state, after) is not None)
    return has_begun and not any(code in state.taken for code in until)


def find_due_day(state: Progress, step: StepDefinition) -> date | None:
    """Return the due day of `step`: the date in its field, or else the end of its time limit, or None.

    Sending the step back can extend the deadline. `expressions.py` does the same calculation in SQL.
    """
    if step.again and step.again.after in state.taken:  # The due day of the last round does not apply to a new round.
        return None
    day = state.value(step.due) if step.due else None
    due_on = day if isinstance(day, date) else _find_end_for_owner(state, step)
    if due_on is None or not state.returned or not can_be_returned(state.definition, step):
        return due_on
    returned = [taken for taken in state.returned if taken.step == step.code and not taken.proposes]
    for taken in returned:
        # The first submission is judged by the step's own day, however late it was entered. A correction must be
        # entered in time.
        submitted_on = taken.on if taken is returned[0] else localdate(taken.at)
        due_on = find_correction_deadline(due_on, submitted_on, localdate(taken.returned_at))
    return due_on


def _find_end_for_owner(state: Progress, step: StepDefinition) -> date | None:
    """Return the last day of the time limit for taking `step`, or None if it has no running limit.

    If the limit starts with a step that another organisation takes, it runs from the day on which that step was entered
    in the system.
    """
    end = max(filter(None, (find_end(state, step.within), find_end(state, step.or_within))), default=None)
    if end is None or step.within is None or not is_handed_over(state.definition, step):
        return end
    arrived_on = find_arrival_day(state.taken[step.within.after])
    taken = state.taken.get(step.code)
    # The step was taken before the other one was entered, so the case had arrived on paper.
    if taken and taken.on < arrived_on:
        return end
    from_arrival = step.within.end(arrived_on, state.calendar, _find_extension(state, step.within))
    last_possible = find_end(state, step.latest) or date.max
    # A late arrival can only postpone the deadline, and not beyond the step's `latest` limit.
    return max(end, min(from_arrival, last_possible))


def is_handed_over(definition: RegisterDefinition, step: StepDefinition) -> bool:
    """Return whether the time limit of `step` starts with a step that a different organisation or role takes."""
    before = definition.steps.get(step.within.after) if step.within else None
    if before is None:
        return False
    return (find_filler(definition, before), before.party) != (find_filler(definition, step), step.party)


def find_arrival_day(taken: StepTaken) -> date:
    """Return the day on which the step `taken` became visible to the organisation that must act next.

    For a step from an imported history, or one stored by a management command, this is the step's own day.
    """
    if taken.before_start or taken.by_person_id is None:
        return taken.on
    # `since` is the moment of a confirmation, but also that of a corrected day, which must not start the time again.
    arrived_at = taken.since if taken.since and taken.confirmed_by_name else taken.at
    return max(taken.on, localdate(arrived_at))


def find_filler(definition: RegisterDefinition, step: StepDefinition) -> Filler | None:
    """Return the `Filler` that restricts who may take `step`, or None if there is no restriction.

    If the step itself has no restriction, the first restriction on one of its required fields applies.
    """
    needed = (definition.fields[code] for code in step.fields if definition.fields[code].required_from == step.code)
    return step.filled_by or step.owner or next((field.filled_by for field in needed if field.filled_by), None)


def changes_hands(definition: RegisterDefinition) -> bool:
    """Return whether any step of a register may belong to an organisation other than the entry's owner."""
    return any(step.party or find_filler(definition, step) for step in definition.steps.values())


def can_be_returned(definition: RegisterDefinition, step: StepDefinition) -> bool:
    """Return whether `step` can be sent back, by a reviewer or by the organisation that receives the case."""
    return bool(step.review) or changes_hands(definition)


def find_returned(state: Progress, code: str) -> StepTaken | None:
    """Return the latest submission of the step `code` that was sent back.

    Return None if there is none, or if the step has been taken again since.
    """
    if any(taken.step == code for taken in state.steps):
        return None
    return next((taken for taken in reversed(state.returned) if taken.step == code and not taken.proposes), None)


def find_end(state: Progress, interval: Interval | None) -> date | None:
    """Return the last day of the time limit `interval`, or None until the step that starts it has been taken."""
    start = state.taken[interval.after].day if interval and interval.after in state.taken else None
    if interval is None or start is None or start < interval.since:
        return None
    return interval.end(start, state.calendar, _find_extension(state, interval))


def _find_extension(state: Progress, interval: Interval) -> int:
    """Return the months by which a field of the entry extends the time limit `interval`.

    If a step requires that field, the extension counts only once the step is confirmed.
    """
    field = state.definition.fields.get(interval.extended_by)
    if field is None or (field.required_from and field.required_from not in state.taken):
        return 0
    months = state.value(field.code)
    return min(max(int(months), 0), MOST_EXTENSION) if isinstance(months, Decimal) else 0
