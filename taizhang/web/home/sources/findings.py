"""The to-do lines for findings that an organisation must rectify, or that its office must resolve."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Case, F, Q, QuerySet, When
from django.urls import reverse
from django.utils.translation import gettext, pgettext

from taizhang.core.statements import prepare
from taizhang.domain.access.roles import Permission
from taizhang.domain.inspections.findings.models import OPEN_STATES
from taizhang.domain.inspections.models import Finding
from taizhang.domain.orgs.waiting import find_ended
from taizhang.domain.reviews.models import last_return_reason
from taizhang.kernel.workflow import State
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.inspections.additions import UnnamedFinding, describe_unnamed
from taizhang.web.inspections.findings.labels import describe_time_left
from taizhang.web.ui.desk import Desk, DeskView
from taizhang.web.ui.formats import format_day, shorten_reason
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class OpenFinding:
    """An inspection finding that the organisation has yet to rectify."""

    pk: UUID
    words: str
    rectification__due_on: date
    because: str | None  # The reason why its rectification was sent back.


def list_findings(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield to-do items for the inspection findings that the organisation of `desk` must rectify.

    An office also gets items for two kinds of finding that it raised: open findings at organisations that have ended,
    and findings for which it has yet to say which records were false.
    """
    key = desk.place.organization_id
    if desk.may(Permission.FINDINGS_RECTIFY):
        yield Lookup(prepare(_select_open, key), OpenFinding, partial(_describe_open, request.on))
    if desk.view is not DeskView.OWN and desk.may(Permission.FINDINGS_RAISE):
        yield Lookup(prepare(_select_orphaned, key, request.on), OpenFinding, _describe_orphaned)
        yield Lookup(prepare(_select_unnamed, key, request.on), UnnamedFinding, describe_unnamed)


def _select_unnamed(office_id: UUID, on: date) -> QuerySet[Any, Any]:
    return (
        Finding.objects.awaiting_records()
        .with_responsible_office(on)
        .filter(dealing=office_id)
        .placed(F("seen_on"))
        .order_by("id")
    )


def _select_unanswered() -> QuerySet[Any, Any]:
    returned = When(
        rectification__submission__state=State.RETURNED, then=last_return_reason("rectification__submission")
    )
    return Finding.objects.in_state(*OPEN_STATES).annotate(because=Case(returned))


def _select_open(organization_id: UUID) -> QuerySet[Any, Any]:
    return _select_unanswered().filter(organization=organization_id).order_by("id")


def _select_orphaned(office_id: UUID, on: date) -> QuerySet[Any, Any]:
    """Select an office's open findings at organisations that have ended, where nobody is left to correct them."""
    ended = find_ended(on)
    is_own = Q(office=office_id) | Q(office__in=ended.filter(parent=office_id))
    return _select_unanswered().filter(is_own, organization__in=ended).order_by("id")


def _describe_orphaned(findings: list[OpenFinding]) -> Iterator[ToDo]:
    note = gettext("The organisation has ended. Withdraw the finding, and raise it at the successor if it remains.")
    action = gettext("Withdraw the finding")
    for finding in findings:
        url = reverse("findings:finding", args=[finding.pk])
        yield ToDo(finding.words, note, url, "flag", action)


def _describe_open(on: date, findings: list[OpenFinding]) -> Iterator[ToDo]:
    for finding in findings:
        due_on = finding.rectification__due_on
        url = reverse("findings:finding", args=[finding.pk])
        note = gettext("Correct by %(day)s · %(left)s") % {
            "day": format_day(due_on, "short"),
            "left": describe_time_left(due_on, on),
        }
        if finding.because:
            note = gettext("Sent back: %(because)s") % {"because": shorten_reason(finding.because)}
        action = pgettext("inbox", "Correct")
        yield ToDo(finding.words, note, url, "flag", action, due_on=due_on, urgent=bool(finding.because))
