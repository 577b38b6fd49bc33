"""Describe findings that are not rectified for the list of those who are behind."""

from collections.abc import Collection
from uuid import UUID

from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.inspections.models import Finding
from taizhang.web.reminders.lists import OwedItem
from taizhang.web.ui.pages import PageRequest


def describe_owed_findings(request: PageRequest, keys: Collection[UUID]) -> list[OwedItem]:
    """Describe some open findings; one query. The message has only their numbers, as their words may name people."""
    findings = Finding.objects.filter(pk__in=keys).select_related("rectification").order_by("year", "serial")
    return [
        OwedItem(
            finding.pk,
            finding.organization_id,
            gettext("Rectify: {finding}").format(finding=finding.words),
            reverse("findings:finding", args=[finding.pk]),
            gettext("Rectify finding {number}").format(number=finding.number),
            due_on=finding.rectification.due_on,
            is_overdue=finding.rectification.due_on < request.today,
        )
        for finding in findings
    ]
