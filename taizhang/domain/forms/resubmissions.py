"""Find why a submitted answer to a form had been sent back."""

from datetime import datetime

from taizhang.core.models import AuditEntry
from taizhang.domain.forms.models import Answer
from taizhang.domain.reviews.resubmissions import Resubmission


def find_resubmission(answer: Answer) -> Resubmission | None:
    """Return why `answer` was last sent back, or None if it never was or has not been submitted since.

    The changed values are not repeated, because the answer's page lists them as far as its reader may see them.
    """
    if not (answer.submitted_at and answer.reopened_until):
        return None
    entries = AuditEntry.objects.involving(answer.pk).filter(verb__in=("forms.answer", "forms.reopen"))
    entry = entries.order_by("number").last()
    if entry is None or entry.verb != "forms.reopen":  # Only the deadline of a missing answer was extended.
        return None
    is_changed = any(datetime.fromisoformat(correction["at"]) >= entry.at for correction in answer.corrections)
    return Resubmission(answer.reopened_because, entry.actor_name, entry.at, None if is_changed else [])
