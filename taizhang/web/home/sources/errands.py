"""The forms that an organisation is to fill in, and the record that the reader was drawn to read."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from django.db.models import F
from django.db.models.functions import Least
from django.urls import reverse
from django.utils.translation import gettext, pgettext

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.burden.models import Answer
from taizhang.domain.cases.models import Reading
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.home.desk import Desk
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class WaitingForm:
    """An answer that was not given yet."""

    pk: UUID
    title: str
    last_day: date


@dataclass(frozen=True, slots=True)
class WaitingReading:
    """A reading that was neither done nor declined."""

    pk: UUID


def list_forms(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the forms that the organisation of the desk can still answer."""
    scope = policy.scope(request.account, Permission.FORMS_FILL, on=request.today)
    if scope.covers(desk.place.path) and request.on == request.today:
        answers = Answer.objects.waiting(request.today).filter(organization=desk.place.organization_id)
        last_day = Least("sending__due_on", "sending__form__expires_on")
        yield Lookup(answers.annotate(title=F("sending__form__title"), last_day=last_day), WaitingForm, _describe_forms)


def _describe_forms(forms: list[WaitingForm]) -> Iterator[ToDo]:
    for form in forms:
        note = gettext("Form to fill in by %(day)s") % {"day": format_day(form.last_day, "short")}
        url, action = reverse("form_answer", args=[form.pk]), pgettext("inbox", "Fill in")
        yield ToDo(form.title, note, url, "report", action, due_on=form.last_day)


def list_readings(request: PageRequest, _desk: Desk) -> Iterator[Addition]:
    """Yield the record of another branch that waits for the reader; it may be declined, so it is never late."""
    if request.on == request.today:
        readings = Reading.objects.waiting().filter(person=request.account.person_id)
        yield Lookup(readings[:1], WaitingReading, _describe_readings)


def _describe_readings(readings: list[WaitingReading]) -> Iterator[ToDo]:
    if readings:
        what, note = gettext("Record for me to read"), gettext("You were drawn to read it, and may decline")
        yield ToDo(what, note, reverse("samples_mine"), "eye", pgettext("inbox", "Read"))
