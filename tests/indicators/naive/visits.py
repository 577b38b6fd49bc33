"""Count the concluded visits."""

from taizhang.core.days import end_of_day
from taizhang.domain.inspections.models import Conclusion


def count(case):
    conclusions = Conclusion.objects.select_related("visit__round")
    concluded = [conclusion.visit for conclusion in conclusions if conclusion.concluded_at < end_of_day(case.on)]
    visits = [
        visit
        for visit in concluded
        if case.days.first <= visit.visits_on <= case.day and case.locate(visit.organization_id, visit.visits_on)
    ]
    kinds = [visit.round.kind if visit.round else "regular" for visit in visits]
    return {
        "visits.made": len(visits),
        "visits.organizations": len({visit.organization_id for visit in visits}),
        **{f"visits.{kind}": kinds.count(kind) for kind in ("regular", "random", "unannounced")},
    }
