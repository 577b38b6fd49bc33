"""The to-do lines for upcoming visits to an organisation, and for visits that the user will make."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.utils.translation import gettext, pgettext

from taizhang.core.statements import prepare
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.inspections.models import Visit
from taizhang.domain.inspections.offices import office_name
from taizhang.domain.inspections.visits.models import secret
from taizhang.domain.inspections.visits.queries import assigned_to, visible_to_person
from taizhang.domain.orgs.models import Placement
from taizhang.web.additions import Addition, Lookup, Section, ToDo
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

MOST_VISITS = 3
TABLES = tuple(f"inspections_{name}" for name in ("assignment", "cancellation", "conclusion", "plan", "round", "visit"))


@dataclass(frozen=True, slots=True)
class ComingVisit:
    """A visit that has not been made yet."""

    pk: UUID
    organization: UUID
    org_name: str | None
    office_name: str | None
    visits_on: date
    purpose: str


def list_visits(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield to-do lines for upcoming visits, with unannounced ones only for users who may know of them."""
    if desk.may(Permission.VISITS_VIEW):
        key = desk.place.organization_id
        yield Lookup(prepare(_select_coming, request, key).limit(MOST_VISITS), ComingVisit, partial(_describe, key))


def hand_over_visits(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Yield the announced visits to a branch. An unannounced one stays off its handover list, whoever prints it."""
    if has_permission_over(request, Permission.VISITS_VIEW, place):
        today = request.today
        visits = Visit.objects.coming(today).filter(~secret(today), organization=place.organization_id).placed(today)
        rows = visits.annotate(office_name=office_name("plan__organization", today))
        yield Lookup(rows, ComingVisit, partial(_describe, place.organization_id))


def _select_coming(request: PageRequest, organization_id: UUID) -> QuerySet[Any, Any]:
    person_id = request.account.person_id
    on = request.on
    plans = policy.scope(request.account, Permission.VISITS_PLAN, on=request.today)
    to_desk = Q(organization=organization_id) & visible_to_person(person_id, plans, on=request.today)
    visits = Visit.objects.coming(on).filter(to_desk | assigned_to(person_id)).placed(on)
    return visits.annotate(office_name=office_name("plan__organization", on)).order_by("visits_on", "id")


def _describe(organization_id: UUID, visits: list[ComingVisit]) -> Iterator[ToDo]:
    for visit in visits:
        yield _describe_awaited(visit) if visit.organization == organization_id else _describe_own(visit)


def _describe_own(visit: ComingVisit) -> ToDo:
    note = gettext("%(name)s on %(day)s; the checklist also works offline") % {
        "name": visit.org_name,
        "day": format_day(visit.visits_on, "week"),
    }
    what = gettext("You are going on a visit")
    action = pgettext("inbox", "Checklist")
    day = visit.visits_on
    return ToDo(what, note, f"/field/#{visit.pk}", "inspect", action, due_on=day, is_appointment=True, begins_on=day)


def _describe_awaited(visit: ComingVisit) -> ToDo:
    note = gettext("%(name)s will visit on %(day)s: %(purpose)s") % {
        "name": visit.office_name,
        "day": format_day(visit.visits_on, "week"),
        "purpose": visit.purpose,
    }
    what = gettext("A visit is scheduled")
    action = pgettext("inbox", "View")
    url = f"/visits/{visit.pk}/"
    return ToDo(what, note, url, "inspect", action, due_on=visit.visits_on, is_appointment=True, section=Section.NEWS)
