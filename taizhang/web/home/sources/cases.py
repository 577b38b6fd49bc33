"""Cases that an office is to answer, and the help that it offers to a branch."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import OuterRef, QuerySet, Subquery
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.statements import prepare
from taizhang.domain.access.roles import Permission
from taizhang.domain.cases.actions.support import needs_help
from taizhang.domain.cases.models import Case
from taizhang.domain.duties.queries import calculate_lights_of
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.cases.decisions import describe_cases
from taizhang.web.decision_kinds import Decider, DecisionKind, build_count_line, describe_deadline, register_kind
from taizhang.web.ui.desk import Desk, may_record
from taizhang.web.ui.pages import PageRequest, cached_for_user

ORDER = ("due_on", "year", "serial")


@dataclass(frozen=True, slots=True)
class OpenCase:
    """A case without an answer."""

    pk: UUID
    due_on: date
    offered_to: UUID | None  # the organisation, if this is an offer of help that it has not taken up


@dataclass(frozen=True, slots=True)
class Offer:
    """Help that an office offers."""

    year: int
    serial: int


def register_cases() -> None:
    """Put cases on the to-do list. They have their own count, since no query knows whether an offer is still needed."""
    kind = DecisionKind(
        "cases", _("Cases"), (Permission.CASES_ANSWER,), _select_cases, describe_cases, action=_("Answer")
    )
    register_kind(kind, order=6, reads=(), count=_count_cases)


def _count_cases(kind: DecisionKind, request: PageRequest, desk: Desk) -> Iterator[Addition]:
    if kind.is_for(desk) and request.on == request.today:
        cases = prepare(_select_cases, Decider.at(request, desk))
        yield Lookup(cases, OpenCase, partial(_describe_count, kind, request, desk))


def _select_cases(decider: Decider) -> QuerySet[Any, Any]:
    """Select the cases that wait for an office, except the reader's own."""
    cases = Case.objects.standing().shared(decider.on).unanswered()
    offers = Case.objects.unsolicited().filter(pk=OuterRef("pk")).order_by()
    cases = cases.annotate(offered_to=Subquery(offers.values("organization")))
    return cases.filter(office=decider.office_id).exclude(person=decider.person_id).order_by(*ORDER)


def _describe_count(kind: DecisionKind, request: PageRequest, desk: Desk, rows: list[OpenCase]) -> Iterator[ToDo]:
    red = _filter_red(request, desk, [case.offered_to for case in rows if case.offered_to])
    cases = [case for case in rows if case.offered_to is None or case.offered_to in red]
    if cases:
        due_on = cases[0].due_on
        line = build_count_line(kind, len(cases), partial(_split, kind, [case.pk for case in cases]))
        yield replace(line, due_on=due_on, when=describe_deadline(due_on, request.on))


def _split(kind: DecisionKind, keys: list[UUID], request: PageRequest, part: slice) -> list[ToDo]:
    cases = Case.objects.standing().filter(pk__in=keys[part]).select_related("person")
    return kind.list_lines(request, list(cases.order_by(*ORDER)))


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
