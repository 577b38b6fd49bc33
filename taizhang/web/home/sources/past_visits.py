"""The to-do lines for visits that have taken place, and lack their conclusion or their findings."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.statements import prepare
from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.waiting import is_outsider
from taizhang.domain.inspections.models import Assignment, Finding, Observation, Seen, Visit
from taizhang.domain.inspections.visits.queries import assigned_to
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.decision_kinds import group_lines
from taizhang.web.home.sources.visits import TABLES as VISIT_TABLES
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

TABLES = (*VISIT_TABLES, "orgs_membership", "orgs_post")
# An office may judge that an unmet item needs no finding, and nothing records that. The line therefore moves to the
# later work after a month, and ends after a year.
FINDINGS_DUE_WITHIN = timedelta(days=30)
FINDINGS_LISTED_FOR = timedelta(days=365)


@dataclass(frozen=True, slots=True)
class PastVisit:
    """A visit whose day has passed."""

    pk: UUID
    org_name: str | None
    visits_on: date


def list_unconcluded(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the past visits without a conclusion on which the user was an inspector.

    The staff of the inspecting office also get those that they planned, and those without inspectors.
    """
    if desk.may(Permission.VISITS_VIEW) and request.on == request.today:
        office_id = desk.place.organization_id if desk.may(Permission.VISITS_PLAN) else None
        visits = prepare(_select_unconcluded, request.account.person_id, office_id, request.today)
        yield Lookup(visits, PastVisit, _describe_unconcluded)


def list_without_findings(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the office's concluded visits on which an item was not met, if no finding was raised."""
    if desk.may(Permission.FINDINGS_RAISE) and request.on == request.today:
        visits = prepare(_select_without_findings, desk.place.organization_id, request.today)
        yield Lookup(visits, PastVisit, partial(_describe_without_findings, request.today))


def _select_unconcluded(person_id: UUID, office_id: UUID | None, today: date) -> QuerySet[Any, Any]:
    is_own = assigned_to(person_id)
    if office_id:
        has_inspectors = Exists(Assignment.objects.filter(visit=OuterRef("pk")))
        is_left_to_office = Q(planned_by_id=person_id) | ~Q(has_inspectors)
        is_own |= Q(is_left_to_office, is_outsider(person_id, today), plan__organization=office_id)
    return Visit.objects.missing(today).filter(is_own).placed(F("visits_on"))


def _select_without_findings(office_id: UUID, today: date) -> QuerySet[Any, Any]:
    replacements = Observation.objects.filter(visit=OuterRef("visit"), replaces__contains=[OuterRef("pk")])
    unmet = Observation.objects.filter(~Exists(replacements), visit=OuterRef("pk"), seen=Seen.UNMET)
    has_findings = Exists(Finding.objects.filter(visit=OuterRef("pk")))
    recent = Visit.objects.made().filter(visits_on__gte=today - FINDINGS_LISTED_FOR)
    visits = recent.filter(plan__organization=office_id).placed(today)
    return visits.filter(Q(org_path__isnull=False), Exists(unmet), ~has_findings)


def _describe_unconcluded(visits: list[PastVisit]) -> list[ToDo]:
    lines = [_describe(visit, "inspections:visit", gettext("Conclude the visit")) for visit in visits]
    return group_lines(lines, gettext("Visits to conclude"), reverse("inspections:visits"))


def _describe_without_findings(today: date, visits: list[PastVisit]) -> Iterator[ToDo]:
    current: list[ToDo] = []
    later: list[ToDo] = []
    for visit in visits:
        line = _describe(visit, "findings:of_visit", gettext("Raise a finding"))
        (current if today <= visit.visits_on + FINDINGS_DUE_WITHIN else later).append(line)
    label = gettext("Visits with unmet items and no finding")
    yield from group_lines(current, label, reverse("inspections:visits"))
    yield from (replace(line, can_wait=True) for line in group_lines(later, label, reverse("inspections:visits")))


def _describe(visit: PastVisit, route: str, action: str) -> ToDo:
    what = gettext("Visit of {day}").format(day=format_day(visit.visits_on, "short"))
    return ToDo(what, visit.org_name or "", reverse(route, args=[visit.pk]), "inspect", action)
