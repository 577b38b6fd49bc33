"""Findings that an organisation is to rectify, and those that its office is to accept or check again."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any
from urllib.parse import quote
from uuid import UUID

from django.db.models import Case, F, Q, QuerySet, When
from django.urls import reverse
from django.utils.translation import gettext, ngettext, pgettext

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
from taizhang.web.inspections.findings.lookups import count_office_work
from taizhang.web.ui.desk import Desk, View
from taizhang.web.ui.formats import format_day, shorten_reason
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class OpenFinding:
    """A finding that is with the organisation."""

    pk: UUID
    words: str
    rectification__due_on: date
    because: str | None  # why its correction was sent back


@dataclass(frozen=True, slots=True)
class FindingCounts:
    """How many corrections an office is to accept, and how many findings to check again."""

    accept: int
    again: int


def list_findings(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the findings at the desk's own organisation, then what waits for it as an office."""
    key = desk.place.organization_id
    if desk.may(Permission.FINDINGS_RECTIFY):
        yield Lookup(prepare(_select_open, key), OpenFinding, partial(_describe_open, request.on))
    if desk.view is not View.OWN and desk.may(Permission.FINDINGS_RAISE):
        yield Lookup(prepare(count_office_work, key, request.on), FindingCounts, partial(_describe_counts, desk))
        yield Lookup(prepare(_select_orphaned, key, request.on), OpenFinding, _describe_orphaned)
        yield Lookup(prepare(_select_unnamed, key, request.on), UnnamedFinding, describe_unnamed)


def _select_unnamed(office_id: UUID, on: date) -> QuerySet[Any, Any]:
    return Finding.objects.awaiting_records().dealt(on).filter(dealing=office_id).placed(F("seen_on")).order_by("id")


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
    for finding in findings:
        yield ToDo(finding.words, note, reverse("findings:finding", args=[finding.pk]), "flag")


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
        yield ToDo(finding.words, note, url, "flag", pgettext("inbox", "Correct"), due_on=due_on)


def _describe_counts(desk: Desk, rows: list[FindingCounts]) -> Iterator[ToDo]:
    url = reverse("findings:findings")
    office = f"office={quote(desk.code)}"
    note = gettext("Findings")
    for counts in rows:
        if counts.accept:
            what = ngettext("%(count)s correction to accept", "%(count)s corrections to accept", counts.accept)
            what = what % {"count": counts.accept}
            action = pgettext("inbox", "Accept")
            yield ToDo(
                what, note, f"{url}?state=handed-in&{office}", "flag", action, urgent=True, decisions=counts.accept
            )
        if counts.again:
            what = ngettext("%(count)s finding to re-check", "%(count)s findings to re-check", counts.again)
            what = what % {"count": counts.again}
            action = pgettext("inbox", "Re-check")
            yield ToDo(what, note, f"{url}?recheck=1&{office}", "flag", action)
