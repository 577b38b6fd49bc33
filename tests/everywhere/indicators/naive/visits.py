"""Count the concluded visits."""

from taizhang.core.days import end_of_day
from taizhang.domain.inspections.models import Conclusion, Finding


def count(case):
    conclusions = Conclusion.objects.select_related("visit__round")
    concluded = [conclusion.visit for conclusion in conclusions if conclusion.concluded_at < end_of_day(case.on)]
    visits = [
        visit
        for visit in concluded
        if case.days.first <= visit.visits_on <= case.day and case.locate(visit.organization_id, visit.visits_on)
    ]
    kinds = [visit.round.kind if visit.round else "regular" for visit in visits]
    cutoff = end_of_day(case.on)
    standing = [
        finding for finding in Finding.objects.all() if finding.raised_at < cutoff <= (finding.withdrawn_at or cutoff)
    ]
    return {
        "visits.without_findings": len({visit.pk for visit in visits} - {finding.visit_id for finding in standing}),
        "visits.made": len(visits),
        "visits.organizations": len({visit.organization_id for visit in visits}),
        **{f"visits.{kind}": kinds.count(kind) for kind in ("regular", "random", "unannounced")},
    }
