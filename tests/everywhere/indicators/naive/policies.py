"""Count the policy documents by the steps of each."""

from django.utils.timezone import localdate

from taizhang.core.days import end_of_day
from taizhang.domain.reports.models import Report


def count(case):
    issuers = []
    for report in Report.objects.filter(kind="policy"):
        days = {step.move: localdate(step.at) for step in report.steps.all() if step.at < end_of_day(case.on)}
        day = days.get("issue")
        if day and "recall" not in days and case.has(day) and case.locate(report.organization_id, day):
            issuers.append(report.organization_id)
    return {"policies.issued": len(issuers), "policies.issued+own_issue": issuers.count(case.place.organization_id)}
