"""Past judgements of anomalies."""

from typing import Any

from django.db.models import QuerySet
from django.urls import reverse

from taizhang.core.models import AuditEntry
from taizhang.domain.access.roles import Permission
from taizhang.domain.anomalies.models import Anomaly
from taizhang.web.anomalies.labels import KIND_LABELS, STATE_LABELS
from taizhang.web.past_decisions import (
    COMPLETED,
    Matter,
    Outcome,
    PastKind,
    build_plain_kind,
)
from taizhang.web.ui.pages import PageRequest, within_or_past


def build_kind() -> PastKind:
    """Build the `PastKind` for judgements of anomalies."""
    return build_plain_kind({"oddities.judge": Outcome(COMPLETED, "oddities.reopen")}, _find_anomalies, _describe)


def _find_anomalies(request: PageRequest) -> QuerySet[Any]:
    return within_or_past(request, Anomaly.objects.all(), Permission.RECORDS_VIEW)


def _describe(entry: AuditEntry, anomaly: Anomaly) -> Matter:
    url = reverse("oddities:oddity", args=[anomaly.pk])
    outcome = str(STATE_LABELS[entry.details["says"]])
    return Matter(str(KIND_LABELS[anomaly.kind]), url, anomaly.organization_id, outcome=outcome)
