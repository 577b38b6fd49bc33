"""Make the duty to appraise members count as met only once the grades are announced."""

from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery

from taizhang.core.actor import Actor
from taizhang.core.days import end_of_day
from taizhang.domain.duties.models import Duty, Standard
from taizhang.domain.duties.results import ResultSource
from taizhang.domain.records.actions.results import follow_results
from taizhang.domain.reviews.models import has_state
from taizhang.kernel.errors import N_
from taizhang.kernel.workflow import State
from taizhang.modules.appraisal.models import Appraisal

# Only a requirement with a share of excellent grades has a sheet.
RULE = {"ceiling": {}, "evidence": [{"type": "grades", "required": True}]}


def build_source() -> ResultSource:
    """Build the `ResultSource` that makes announced grades the result of an appraisal duty."""
    return ResultSource(
        name="appraisal",
        standards=Standard.objects.filter(rule__contains=RULE),
        is_recorded=_is_announced,
        recorded_at=Subquery(_select_sheets(None).order_by("announced_at").values("announced_at")[:1]),
        missing=N_("It is complete once the members' grades are announced."),
        action=N_("Fill in the sheet"),
        address="/appraisals/new/{record}/",
    )


def update_appraisal_duties(appraisal: Appraisal, by: Actor) -> None:
    """Mark as met, or reopen, the branch's duties that need the grades of `appraisal`.

    These are the appraisal duties that begin in the appraised year, and those for which the gathering's record was
    submitted.
    """
    duties = Duty.objects.filter(build_source().applies, organization=appraisal.organization_id)
    follow_results(duties.filter(Q(first_on__year=appraisal.year) | Q(claims__activity=appraisal.activity_id)), by)


def _is_announced(on: date | None) -> Q:
    return Q(Exists(_select_sheets(on)))


def _select_sheets(on: date | None) -> QuerySet[Appraisal]:
    is_known = Q(announced_at__lt=end_of_day(on)) if on else Q(announced_at__isnull=False)
    is_of_duty = Q(year=OuterRef("first_on__year")) | Q(activity__claims__duty=OuterRef("pk"))
    sheets = Appraisal.objects.filter(is_known, is_of_duty, organization=OuterRef("organization"))
    return sheets.filter(~has_state("activity__submission", [State.WITHDRAWN], on))
