"""Put the faults that were found in the stored data on the to-do list of the district office."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import partial

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext

from taizhang.core.models import AuditEntry
from taizhang.core.statements import prepare
from taizhang.core.stored_faults import EXAMINED, find_unsolved
from taizhang.domain.access.roles import Permission
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.pages import PageRequest

# A fault in a locked period may have to stay, so its line moves to the later work after a month, and ends after a year.
DUE_WITHIN = timedelta(days=30)
LISTED_FOR = timedelta(days=365)


@dataclass(frozen=True, slots=True)
class Examination:
    """An audit entry with the keys of the faulty rows by the code of their kind."""

    at: datetime
    details: dict[str, list[str]]


def list_stored_faults(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the query for the examinations that found something."""
    if desk.may(Permission.PACKS_PUBLISH) and request.on == request.today:
        yield Lookup(prepare(_select_examinations), Examination, partial(_describe, request.today))


def _select_examinations() -> QuerySet[AuditEntry]:
    return AuditEntry.objects.filter(verb=EXAMINED).order_by("-number")


def _describe(today: date, examinations: list[Examination]) -> Iterator[ToDo]:
    """Look at the noted rows again. Unlike other sources this runs queries, but only in a district that had faults."""
    for examination in examinations:
        age = today - timezone.localdate(examination.at)
        for kind, row in find_unsolved(examination.details if age <= LISTED_FOR else {}):
            yield ToDo(
                kind.label(row),
                gettext(kind.fault),
                kind.address(row) if kind.address else "",
                "review",
                gettext("View and correct"),
                about=row.pk,
                can_wait=age > DUE_WITHIN,
            )
