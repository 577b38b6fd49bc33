"""Decisions that an organisation has still to carry out."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from functools import partial
from uuid import UUID

from django.utils.translation import gettext

from taizhang.domain.duties.explanations import accounted_for
from taizhang.domain.duties.models import Duty
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.home.desk import Desk, View
from taizhang.web.home.sources.records import may_record
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class OpenDecision:
    """The duty that follows from a decision."""

    pk: UUID
    title: str
    due_on: date
    assignee__name: str | None


def list_decisions(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the open decisions of a branch, each with the person responsible."""
    if desk.view is View.OWN:
        duties = Duty.objects.filter(organization=desk.place.organization_id, source_id__isnull=False)
        duties = duties.begun(request.on).unfinished(request.on).exclude(accounted_for(request.on))
        yield Lookup(duties.order_by("due_on", "id"), OpenDecision, partial(_describe, may_record(request, desk)))


def _describe(may_close: bool, duties: list[OpenDecision]) -> Iterator[ToDo]:
    for duty in duties:
        note = gettext("Decision · %(name)s · %(when)s") % {
            "name": duty.assignee__name or gettext("nobody named"),
            "when": gettext("due by %(day)s") % {"day": format_day(duty.due_on, "short")},
        }
        url, action = f"/duties/{duty.pk}/", gettext("Close it") if may_close else ""
        yield ToDo(duty.title, note, url, "calendar", action, f"{url}#close", due_on=duty.due_on)
