"""Count the findings, with the state that the steps of each one's submission had reached."""

from django.utils.timezone import localdate

from taizhang.core.days import end_of_day
from taizhang.domain.inspections.models import Finding
from taizhang.domain.reviews.models import Step

SHOWN_STATES = ("told", "under-way", "returned", "overdue", "handed-in", "closed")


def count(case):
    cutoff = end_of_day(case.on)
    findings = [
        finding
        for finding in Finding.objects.select_related("rectification")
        if finding.raised_at < cutoff <= (finding.withdrawn_at or cutoff)
        and case.has(localdate(finding.raised_at))
        and case.locate(finding.organization_id, localdate(finding.raised_at))
    ]
    steps = Step.objects.filter(submission__rectification__isnull=False).order_by("at", "id")
    reached = {step.submission_id: step.after for step in steps if step.at < cutoff}
    states = [reached.get(finding.rectification.submission_id) for finding in findings]
    unclosed = [finding for finding, state in zip(findings, states, strict=True) if state != "approved"]
    shown = [_name_state(finding, state, case) for finding, state in zip(findings, states, strict=True)]
    return {
        **{f"findings.found+state:{state}": shown.count(state) for state in SHOWN_STATES},
        "findings.found": len(findings),
        "findings.closed": states.count("approved"),
        "findings.open": len(unclosed),
        "findings.waiting": states.count("submitted"),
        "findings.overdue": sum(finding.rectification.due_on < case.on for finding in unclosed),
        "findings.unanswered": sum(
            finding.rectification.due_on < case.on and reached.get(finding.rectification.submission_id) != "submitted"
            for finding in unclosed
        ),
        "findings.organizations": len({finding.organization_id for finding in findings}),
        "findings.rate": (states.count("approved"), len(findings)),
        "findings.open+severity:serious": sum(finding.severity == "serious" for finding in unclosed),
        "findings.found+origin:regular": sum(finding.came_to_light == "regular" for finding in findings),
        "findings.found+came_back": sum(finding.came_back_of_id is not None for finding in findings),
    }


def _name_state(finding, reached, case):
    rectification = finding.rectification
    if reached in ("approved", "submitted"):
        return "closed" if reached == "approved" else "handed-in"
    if rectification.due_on < case.on:
        return "overdue"
    if reached == "returned":
        return "returned"
    return "under-way" if rectification.planned_at and rectification.planned_at < end_of_day(case.on) else "told"
