"""Compare the answer to an assignment with the one that was sent back."""

from django.utils.translation import gettext

from taizhang.core.models import AuditEntry
from taizhang.domain.records.models import Closing
from taizhang.domain.reviews.resubmissions import Difference, Resubmission


def find_resubmission(closing: Closing) -> Resubmission | None:
    """Return why an earlier answer was sent back and how the answer `closing` differs, or None if none was."""
    returns = AuditEntry.objects.filter(subject_id=closing.duty_id, verb="assignments.return")
    entry = returns.order_by("number").last()
    if entry is None:
        return None
    returned = Closing.objects.select_related("evidence").filter(pk=entry.details.get("answer")).first()
    if returned is None:  # The duty was met by a record, or the return does not name its answer.
        return Resubmission(entry.details["because"], entry.actor_name, entry.at, None)
    changes = [Difference(gettext("Answer"), returned.words, closing.words)] if returned.words != closing.words else []
    old = returned.evidence
    if closing.evidence and (old is None or old.sha256 != closing.evidence.sha256):
        changes.append(Difference(gettext("Files"), old.name if old else "", closing.evidence.name))
    return Resubmission(entry.details["because"], entry.actor_name, entry.at, changes)
