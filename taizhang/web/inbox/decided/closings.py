"""The decisions of meetings, and the assignments, that the user has marked as done."""

from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse

from taizhang.core.models import AuditEntry
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.models import Duty
from taizhang.web.past_decisions import (
    COMPLETED,
    Matter,
    Outcome,
    PastKind,
    build_plain_kind,
)
from taizhang.web.ui.pages import PageRequest, within_or_past


def build_kind() -> PastKind:
    """Build the `PastKind` for duties that were marked as done. The page of each offers to undo that."""
    return build_plain_kind({"duties.close": Outcome(COMPLETED, "duties.reopen")}, _find_duties, _describe)


def _find_duties(request: PageRequest) -> QuerySet[Any]:
    """Find the duties that the user may open, and those that are assigned to the user in person."""
    visible = within_or_past(request, Duty.objects.all(), Permission.DUTIES_VIEW)
    duties = Duty.objects.annotate(is_visible=Exists(visible.filter(pk=OuterRef("pk"))))
    return duties.filter(Q(is_visible=True) | Q(assignee=request.account.person_id))


def _describe(_entry: AuditEntry, duty: Any) -> Matter:
    url = reverse("duties:duty" if duty.is_visible else "duties:assigned", args=[duty.pk])
    return Matter(duty.title, url, duty.organization_id)
