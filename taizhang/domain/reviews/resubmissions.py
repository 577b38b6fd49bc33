"""The rule for work that is submitted again after it was sent back.

Its reviewer reads why it was sent back, and what has changed since. Each kind of work compares its own content, and
builds a `Resubmission` for the macro `resubmitted_note` of kit/returned.html. If nothing has changed, the submitter
must say why in a sentence.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from taizhang.domain.reviews.models import Step, Submission
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.workflow import Move, State

UNCHANGED = "reviews.unchanged"


class Difference(NamedTuple):
    """A part of returned work that has changed, as text. `before` is empty for an addition, `after` for a removal."""

    label: str
    before: str
    after: str


@dataclass(frozen=True, slots=True)
class Resubmission:
    """Why work was sent back, by whom and when, and what its submitter has done about that."""

    because: str
    by_name: str
    at: date
    changes: Sequence[Difference] | None  # None if the two versions cannot be compared.
    reply: str = ""  # The submitter's sentence.


def require_change_or_reply(*, is_changed: bool, reply: str = "") -> None:
    """Refuse to submit returned work again if nothing has changed, and the submitter does not say why."""
    if not (is_changed or reply.strip()):
        raise Refused(
            N_("Nothing has changed since this was sent back."),
            N_("Correct it, or say in a sentence why you submit it unchanged."),
            code=UNCHANGED,
        )


def find_last_return(submission: Submission | None) -> Step | None:
    """Return the step that last sent a submission back, or None if it was revoked or an approval has followed."""
    if submission is None:
        return None
    decisions = submission.steps.filter(move__in=(Move.RETURN, Move.RECALL, Move.APPROVE))
    step: Step | None = decisions.exclude(before=State.WITHDRAWN).last()
    return step if step and step.move == Move.RETURN else None
