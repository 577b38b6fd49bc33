"""Count the members of offices who have finished a Party spirit check-up."""

from datetime import date

from django.db.models import F, Q

from taizhang.core.days import end_of_day
from taizhang.domain.orgs.kinds import Category
from taizhang.kernel.trees import ROOT
from taizhang.modules.exams.models import Purpose, Sitting
from taizhang.modules.exams.models.sittings import SittingQuerySet
from taizhang.web.ui import clock


def find_checked_members(on: date, path: str = ROOT) -> SittingQuerySet:
    """Find the first such sitting of each member in the year of a day, without its answers."""
    first = _find_checkups(on, path).order_by("person_id", "held_on", "id").distinct("person_id")
    sittings = Sitting.objects.filter(pk__in=first.values("pk")).placed(F("held_on"))
    return sittings.select_related("person").only("held_on", "exam_id", "organization_id", "person__name")


def count_checked_members(on: date, path: str = ROOT) -> int:
    """Count these members."""
    return _find_checkups(on, path).values("person_id").distinct().count()


def build_checked_members_url(on: date) -> str:
    """Return the API address of what is counted."""
    return f"/api/v1/checked-members?on={on.isoformat()}"


def _find_checkups(on: date, path: str) -> SittingQuerySet:
    stands = Q(exam__withdrawn_at=None) | Q(exam__withdrawn_at__gte=end_of_day(on))
    finished = Sitting.objects.finished_by(on, clock.now())
    sittings = finished.filter(stands, exam__purpose=Purpose.CHECKUP, held_on__year=on.year)
    return sittings.placed(F("held_on")).under(path).filter(Q(org_category=Category.OFFICE))
