"""Count the published results of the main scheme."""

from decimal import Decimal

from taizhang.domain.assessments.models import Assessment
from taizhang.domain.indicators.query import format_days


def count(case):
    def find_depth(assessment):
        return min(place.path.count("/") for place in case.placements[assessment.organization_id])

    results = {}
    for assessment in sorted(Assessment.objects.select_related("scheme"), key=find_depth):
        is_published = assessment.stage in ("published", "locked")
        if is_published and assessment.period == format_days(case.days) and not assessment.scheme.overlay:
            for result in assessment.results.all():
                if result.revision == assessment.revision and case.place.organization.label in result.path.split("/"):
                    results.setdefault(result.organization_id, result)
    grades = [result.grade for result in results.values() if result.grade]
    scores = [Decimal(result.units) / 1_000_000 for result in results.values() if result.units is not None]
    return {
        "scores.judged": len(grades),
        "scores.participants": len(results),
        "scores.ungraded": len(results) - len(grades),
        "scores.judged+above_branches": sum(
            bool(result.grade) and "branch" not in result.kind for result in results.values()
        ),
        "scores.mean": (sum(scores), len(scores)),
        **{f"scores.judged+grade:{grade}+share": (grades.count(grade), len(grades)) for grade in set(grades)},
    }
