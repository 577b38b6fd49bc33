"""Store the meeting at which a step is taken, and question one whose record has changed."""

from collections.abc import Iterator
from datetime import date

from taizhang.core.doubts import Doubt
from taizhang.domain.registers.calculation import EntryState
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.meetings.changes import SENTENCES, RecordChange, load_meetings
from taizhang.domain.registers.meetings.choices import Occasion, read_choice
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.models.meetings import StepMeeting
from taizhang.kernel.errors import N_, Refused


def store_occasion(state: EntryState, step: StepDefinition, when: date | Occasion) -> tuple[date, StepMeeting | None]:
    """Return the day of a step, with the stored facts of its meeting if it names one."""
    occasion = when if isinstance(when, Occasion) else Occasion(when)
    if occasion.meeting is None:
        return occasion.on, None
    meeting = read_choice(state, step, occasion.meeting, occasion.on)
    meeting.save()
    return meeting.held_on, meeting


def find_meeting_doubts(state: EntryState, *steps: StepTaken) -> Iterator[Doubt]:
    """Doubt the confirmation of steps whose records no longer say the same. Refuse it after a false meeting."""
    meetings = load_meetings([state], state.on)
    corrects = any(taken.proposes for taken in steps)  # Several false meetings are replaced one at a time.
    for taken in steps if corrects else state.steps:
        if taken.pk in meetings and meetings[taken.pk].change is RecordChange.FALSE:
            raise Refused(
                N_("“{step}” rests on a record that was found to be false."),
                N_("Name another meeting for that step, or undo it."),
                code="records.false",
                step=state.definition.steps[taken.step].label,
            )
    remedy = N_("Compare the step with the record before you confirm it.")
    for taken in steps:
        if (meeting := meetings.get(taken.pk)) and meeting.change:
            differences = str(meeting.differences)
            yield Doubt(SENTENCES[meeting.change], remedy, code="registers.meeting.changed", differences=differences)
