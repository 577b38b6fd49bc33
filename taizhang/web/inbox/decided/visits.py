"""Past conclusions of visits."""

from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.models import AuditEntry
from taizhang.domain.inspections.models import Visit
from taizhang.web.inspections.lookups import find_reportable_visits
from taizhang.web.past_decisions import (
    Matter,
    Outcome,
    PastKind,
    UndoLink,
    build_plain_kind,
)
from taizhang.web.ui.formats import format_day


def build_kind() -> PastKind:
    """Build the `PastKind` for concluded visits."""
    outcomes = {"visits.conclude": Outcome(_("Conclude the visit"), "visits.reopen")}
    return build_plain_kind(outcomes, find_reportable_visits, _describe)


def _describe(_entry: AuditEntry, visit: Visit) -> Matter:
    name = gettext("Visit of {day}").format(day=format_day(visit.visits_on, "short"))
    undoing = UndoLink(reverse("inspections:reopening", args=[visit.pk]))
    return Matter(name, reverse("inspections:visit", args=[visit.pk]), visit.organization_id, undoing)
