"""Cases that an office is to answer, and the help that it offers to a branch."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import OuterRef, QuerySet, Subquery
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext, ngettext

from taizhang.core.statements import prepare
from taizhang.domain.access.roles import Permission
from taizhang.domain.cases.actions.support import needs_help
from taizhang.domain.cases.kinds import CaseKind, CaseState
from taizhang.domain.cases.models import TERMS, Case
from taizhang.domain.duties.queries import calculate_lights_of
from taizhang.domain.orgs.models import Placement
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.ui.desk import Desk, may_record
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest, cached_for_user

MOST_CASES = 2  # with a line of their own, so that many of them do not crowd out all else


@dataclass(frozen=True, slots=True)
class OpenCase:
    """A case without an answer."""

    pk: UUID
    kind: CaseKind
    subject: str  # an offer of help has none
    about: str | None
    due_on: date
    offered_to: UUID | None  # the organisation, if this is an offer of help that it has not taken up


@dataclass(frozen=True, slots=True)
class Offer:
    """Help that an office offers."""

    year: int
    serial: int


def list_cases(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the cases that wait for the answer of the desk's office."""
    if desk.may(Permission.CASES_ANSWER) and request.on == request.today:
        cases = prepare(_select_cases, desk.place.organization_id, request.today)
        yield Lookup(cases, OpenCase, partial(_describe_cases, request, desk))


def _select_cases(office_id: UUID, today: date) -> QuerySet[Any, Any]:
    cases = Case.objects.standing().shared(today).unanswered()
    about = Placement.objects.on(today).filter(organization=OuterRef("organization")).values("name")
    offers = Case.objects.unsolicited().filter(pk=OuterRef("pk")).order_by()
    cases = cases.annotate(offered_to=Subquery(offers.values("organization")))
    return cases.filter(office=office_id).annotate(about=Subquery(about[:1])).order_by("due_on", "id")


def _describe_cases(request: PageRequest, desk: Desk, rows: list[OpenCase]) -> Iterator[ToDo]:
    red = _filter_red(request, desk, [case.offered_to for case in rows if case.offered_to])
    cases = [case for case in rows if case.offered_to is None or case.offered_to in red]
    for case in cases[:MOST_CASES]:
        kind = str(TERMS[case.kind].name)
        url = reverse("case", args=[case.pk])
        note = gettext("%(kind)s · answer by %(day)s") % {"kind": kind, "day": format_day(case.due_on, "short")}
        yield ToDo(
            case.subject or case.about or kind, note, url, "inbox", gettext("Answer"), due_on=case.due_on, decisions=1
        )
    if len(cases) > MOST_CASES:
        what = ngettext("%(count)s case to answer in all", "%(count)s cases to answer in all", len(cases))
        url = f"{reverse('cases')}?{urlencode({'state': CaseState.OPEN, 'office': desk.code})}"
        yield ToDo(
            what % {"count": len(cases)},
            "",
            url,
            "inbox",
            due_on=cases[MOST_CASES].due_on,
            decisions=len(cases) - MOST_CASES,
        )


def list_offers_of_help(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the help that is offered because the light is red; it may be ignored, so it is never late."""
    if may_record(request, desk):
        yield Lookup(
            prepare(_select_offer, desk.place.organization_id), Offer, partial(_describe_offers, request, desk)
        )


def _select_offer(organization_id: UUID) -> QuerySet[Any, Any]:
    return Case.objects.standing().unanswered().unsolicited().filter(organization=organization_id)[:1]


def _describe_offers(request: PageRequest, desk: Desk, offers: list[Offer]) -> Iterator[ToDo]:
    if offers and _filter_red(request, desk, [desk.place.organization_id]):
        [offer] = offers
        number = Case(year=offer.year, serial=offer.serial).number
        what = gettext("You have a red light, so the office above is offering help")
        note = gettext("%(number)s: say what help you need, or that you do not need any") % {"number": number}
        yield ToDo(what, note, reverse("support"), "help", gettext("Answer"), urgent=True)


def _filter_red(request: PageRequest, desk: Desk, organization_ids: list[UUID]) -> set[UUID]:
    """Return the organisations that still need their offers; only the nightly job closes those of the others.

    A light is too costly for the query of all lines, so it is read separately, and only where an offer is open.
    """

    def read() -> set[UUID]:
        lights = calculate_lights_of(organization_ids, request.today)
        return {key for key in organization_ids if needs_help(lights, key)}

    return cached_for_user(request, ("red", *organization_ids), read, (desk.place.path,)) if organization_ids else set()
