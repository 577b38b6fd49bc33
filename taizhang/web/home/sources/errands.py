"""The to-do lines for forms to fill in, and for a record that the user was drawn to peer-review."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import F, QuerySet
from django.db.models.functions import Greatest, Least
from django.urls import reverse
from django.utils.translation import gettext, pgettext

from taizhang.core.statements import prepare
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.cases.models import Reading
from taizhang.domain.forms.models import Answer
from taizhang.domain.orgs.models import Placement
from taizhang.web.additions import Addition, Lookup, Section, ToDo
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class WaitingForm:
    """A collection form that the organisation has yet to answer."""

    pk: UUID
    title: str
    closes_on: date
    submitted_by_name: str  # Set only if an earlier answer was sent back.


@dataclass(frozen=True, slots=True)
class WaitingReading:
    """A pending peer review of a sampled record, which the reviewer has neither done nor declined."""

    pk: UUID


def list_forms(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield to-do items for the collection forms that the organisation of `desk` can still answer."""
    scope = policy.scope(request.account, Permission.FORMS_FILL, on=request.today)
    if scope.covers(desk.place.path) and request.on == request.today:
        yield Lookup(prepare(_select_forms, desk.place.organization_id, request.today), WaitingForm, _describe_forms)


def hand_over_forms(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Yield the forms that a branch has yet to answer, for its handover list."""
    if has_permission_over(request, Permission.FORMS_VIEW, place):
        yield Lookup(prepare(_select_forms, place.organization_id, request.today), WaitingForm, _describe_forms)


def _select_forms(organization_id: UUID, today: date) -> QuerySet[Any, Any]:
    answers = Answer.objects.waiting(today).filter(organization=organization_id)
    last_day = Least(Greatest("sending__due_on", "reopened_until"), "sending__form__expires_on")
    return answers.annotate(title=F("sending__form__title"), closes_on=last_day)


def _describe_forms(forms: list[WaitingForm]) -> Iterator[ToDo]:
    for form in forms:
        text = (
            gettext("Form sent back; submit it again by %(day)s")
            if form.submitted_by_name
            else gettext("Form to fill in by %(day)s")
        )
        note = text % {"day": format_day(form.closes_on, "short")}
        url = reverse("form_answer", args=[form.pk])
        action = pgettext("inbox", "Fill in")
        yield ToDo(form.title, note, url, "report", action, due_on=form.closes_on, urgent=bool(form.submitted_by_name))


def list_readings(request: PageRequest, _desk: Desk) -> Iterator[Addition]:
    """Yield a to-do item if the user was randomly chosen to peer-review another branch's record.

    The review may be declined, so it has no deadline.
    """
    if request.on == request.today:
        yield Lookup(prepare(_select_reading, request.account.person_id), WaitingReading, _describe_readings)


def _select_reading(person_id: UUID) -> QuerySet[Any, Any]:
    return Reading.objects.waiting().filter(person=person_id)[:1]


def _describe_readings(readings: list[WaitingReading]) -> Iterator[ToDo]:
    if readings:
        what = gettext("Record for me to review")
        note = gettext("You were drawn to read it, and may decline")
        yield ToDo(what, note, reverse("samples_mine"), "eye", pgettext("inbox", "Read"), section=Section.NEWS)
