"""What a reviewer should know of the day of a step: entered long afterwards, overdue, or early."""

from datetime import date, timedelta

from django.utils import timezone

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_end
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.procedure import find_effective_day
from taizhang.domain.registers.steps.history import is_taken_elsewhere
from taizhang.domain.registers.steps.offices import is_recorded_for_owner
from taizhang.kernel.errors import N_, Refused

LONG_PAST = timedelta(days=30)


def find_day_of_entry(taken: StepTaken) -> date | None:
    """Return the day on which a step was entered, if its own day was long past by then."""
    entered_on = timezone.localtime(taken.at).date()
    return entered_on if entered_on - taken.on > LONG_PAST else None


def list_remarks(state: EntryState, taken: StepTaken) -> list[Refused]:
    """Return what is unusual about a step and its day, as sentences; none of it blocks."""
    if taken.before_start:
        return []
    if is_taken_elsewhere(state, taken):
        return [Refused(N_("Done at the former branch, before the transfer."))]
    step = state.definition.steps[taken.step]
    refusals = (
        [Refused(N_("Recorded by the branch on the office's behalf."))] if is_recorded_for_owner(step, taken) else []
    )
    due = state.due_on(step)
    entered_on = find_day_of_entry(taken)
    # The day of entry matters while a step awaits review, and where only the stated day meets the deadline.
    if entered_on and (state.waiting or (due and taken.on <= due < entered_on)):
        refusals.append(Refused(N_("Entered afterwards, on {day}."), day=entered_on))
    if due and find_effective_day(state, step, taken.on) > due:
        refusals.append(Refused(N_("It was due by {day}."), day=due))
    if (first := find_end(state, step.earliest)) and taken.on < first:
        refusals.append(Refused(N_("It was not expected before {day}."), day=first))
    return refusals
