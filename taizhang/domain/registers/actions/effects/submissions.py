"""Hand steps to whoever confirms them, and take them out again."""

from collections.abc import Sequence
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.bulk import update_many
from taizhang.core.undo.row_log import log_rows
from taizhang.domain.duties.actions.decisions import await_review
from taizhang.domain.registers.actions.effects.deadlines import SUBJECT, find_deadline_key
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.turns.news import describe
from taizhang.domain.registers.turns.notifications import notify_waiting, withdraw_waiting_notices
from taizhang.domain.reviews.actions.submit import submit
from taizhang.domain.reviews.actions.transitions import apply_move
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.workflow import Move


def hand_in(state: EntryState, taken: StepTaken, office_id: UUID, by: Actor) -> None:
    """Ask an office to confirm a step; meanwhile its deadline is not overdue for those who handed it in."""
    submission = submit_step(taken, office_id, by)
    await_review(decision_id=find_deadline_key(state.entry, taken.step), submission=submission)
    notify_waiting(state, taken, office_id, by)


def submit_step(taken: StepTaken, office_id: UUID, by: Actor) -> Submission:
    """Put a step or a proposal into the queue of an office."""
    with log_rows():  # A review's history cannot be deleted, so undoing an import must leave it alone.
        return submit(
            subject_kind=SUBJECT,
            subject_id=taken.pk,
            organization_id=taken.entry.organization_id,
            reviewer_id=office_id,
            label=describe(taken).label,
            by=by,
        )


def get_submission(taken: StepTaken) -> Submission:
    """Return the submission of a step that waits."""
    submission = Submission.objects.filter(subject_kind=SUBJECT, subject_id=taken.pk).first()
    if submission is None:
        rule = N_("This step no longer waits for a decision.")
        raise Refused(rule, N_("Open the entry again."), code="registers.reviewer")
    return submission


def decide(taken: StepTaken, move: Move, by: Actor, because: str = "") -> None:
    """End the wait of a step."""
    with log_rows():
        apply_move(submission_id=get_submission(taken).pk, move=move, because=because, by=by)
    withdraw_waiting_notices(taken)


def remove_step(taken: StepTaken, because: str, by: Actor, *, is_returned: bool = False) -> None:
    """Let a step count no longer, and end the proposals about it; past days keep it."""
    taken.removed_at = by.at
    taken.removed_because = because
    if is_returned:
        taken.returned_at = by.at
        taken.returned_by_name = by.name
    update_many(StepTaken, [taken], ("removed_at", "removed_because", "returned_at", "returned_by_name"))
    for proposal in StepTaken.objects.proposals().filter(reopens=taken) if taken.confirmed else ():
        withdraw_step(proposal, because, by)


def withdraw_step(taken: StepTaken, because: str, by: Actor) -> None:
    """Take back a step or a proposal that waits."""
    decide(taken, Move.WITHDRAW, by)
    remove_step(taken, because, by)


def withdraw_waiting_steps(entries: Sequence[Entry], because: str, by: Actor) -> None:
    """Take back what was handed in for entries that are taken out."""
    for taken in StepTaken.objects.waiting().filter(entry__in=entries):
        withdraw_step(taken, because, by)
