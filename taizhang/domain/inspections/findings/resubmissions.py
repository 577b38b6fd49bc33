"""Compare a rectification with what it was when its office sent it back."""

from django.utils.translation import gettext

from taizhang.core.models import AuditEntry
from taizhang.domain.inspections.models import Finding
from taizhang.domain.reviews.resubmissions import Difference, Resubmission, find_last_return

PLANNING = "findings.undertake"
RETURN = "findings.return"


def find_resubmission(finding: Finding) -> Resubmission | None:
    """Return why a finding's rectification was sent back and what has changed since, or None if it was not."""
    rectification = finding.rectification
    step = find_last_return(rectification.submission)
    if step is None:
        return None
    changes = _compare_plans(finding)
    for progress in rectification.progress.select_related("evidence"):
        if (progress.at, progress.pk) > (step.at, step.pk):
            changes.append(Difference(gettext("Corrections made"), "", progress.words))
            if progress.evidence:
                changes.append(Difference(gettext("Added file"), "", progress.evidence.name))
    return Resubmission(step.because, step.by_name, step.at, changes)


def _compare_plans(finding: Finding) -> list[Difference]:
    """List the changes of a rectification's plan since its last return. Only the audit trail has the earlier plan."""
    entries = AuditEntry.objects.filter(subject_id=finding.pk, verb__in=(PLANNING, RETURN)).order_by("number")
    returned: dict[str, str] = {}
    current: dict[str, str] = {}
    for verb, details in entries.values_list("verb", "details"):
        if verb == PLANNING:
            current = details
        else:
            returned = current
    labels = {
        "measures": gettext("Planned corrections"),
        "responsible": gettext("Person responsible for the correction"),
    }
    pairs = (Difference(label, returned.get(key, ""), current.get(key, "")) for key, label in labels.items())
    return [pair for pair in pairs if pair.before != pair.after]
