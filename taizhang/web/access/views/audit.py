"""Show, filter and verify the audit trail, for the audit administrator."""

import json
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.http import HttpResponse, HttpResponseBase
from django.utils import timezone
from django.utils.translation import gettext_lazy, pgettext_lazy

from taizhang.core.actor import Channel
from taizhang.core.audit_trail import verify_audit_trail
from taizhang.core.models import AuditEntry
from taizhang.domain.access.roles import Permission
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import Refused, _
from taizhang.web.access.verbs import CHANNELS, saying, verb_choices
from taizhang.web.history.entries import item_label
from taizhang.web.history.sealed import match_withheld, seal
from taizhang.web.history.subjects import SUBJECT_KINDS
from taizhang.web.ui.lists.filters import Filter, condition, match_number
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import Listing, render_list
from taizhang.web.ui.pages import PageRequest, page, render_page

EARLIEST, LATEST = date(1900, 1, 1), date(2999, 1, 1)
BREAKS = {
    "missing": gettext_lazy("a row is missing"),
    "link": gettext_lazy("it does not match the row before it"),
    "content": gettext_lazy("its content was changed"),
}


def _find_start_of_day(day: date) -> datetime:
    """Return the first moment of a day, within the years that a calendar can handle."""
    return timezone.make_aware(datetime.combine(min(max(day, EARLIEST), LATEST), time.min))


def _until(rows: QuerySet[Any], day: date) -> QuerySet[Any]:
    return rows.filter(at__lt=_find_start_of_day(min(day, LATEST) + timedelta(days=1)))


def _format_detail(value: object) -> str:
    """Format a stored detail; of a record's values before and after, show only which parts changed.

    Administrators see no business data: the values are shown on the record's own page.
    """
    if isinstance(value, dict):
        return json.dumps(sorted(value), ensure_ascii=False)
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def _filter_by_subject(rows: QuerySet[Any], query: str) -> QuerySet[Any]:
    """Filter by the subject's label or identifier; an entry of a sealed register is found by its number only."""
    found = Q(subject_label__icontains=query) & ~match_withheld()
    if number := match_number(query.rpartition(" ")[2]):
        found |= Q(subject_id__in=Entry.objects.filter(number).values("pk"))
    with suppress(ValueError):
        found |= Q(subject_id=UUID(query))
    return rows.filter(found)


@dataclass(frozen=True)
class AuditFilter(Filter):
    """Entries by actor, verb, subject and days."""

    actor: str = condition(gettext_lazy("Who"), "actor_name__icontains", default="", type="search")
    verb: str = condition(gettext_lazy("What"), "verb", default="", options=verb_choices)
    subject: str = condition(gettext_lazy("On what"), _filter_by_subject, default="", type="search")
    since: date | None = condition(
        gettext_lazy("Since"), lambda rows, day: rows.filter(at__gte=_find_start_of_day(day)), default=None, type="date"
    )
    until: date | None = condition(
        gettext_lazy("Until"),
        _until,
        default=None,
        type="date",
    )


AUDIT = Listing(
    gettext_lazy("Audit trail"),
    Table(
        (
            Column("number", gettext_lazy("No."), align="end", by=("number",), width="narrow"),
            Column("at", gettext_lazy("When")),
            Column("actor", gettext_lazy("Who"), "actor_name", heading=pgettext_lazy("workbook", "Who")),
            Column(
                "verb",
                gettext_lazy("What"),
                lambda entry: saying(entry.verb),
                heading=pgettext_lazy("workbook", "What"),
            ),
            Column("subject", gettext_lazy("On what"), "subject_label", width="wide"),
            Column("channel", gettext_lazy("Through"), lambda entry: str(CHANNELS[Channel(entry.channel)])),
            Column("hash", gettext_lazy("Hash"), lambda entry: entry.hash[:12]),
        ),
        order=("-number",),
    ),
    "access/audit.html",
)


@page(Permission.AUDIT_VIEW)
def audit(request: PageRequest) -> HttpResponseBase:
    """Show the trail, newest first."""
    listing = replace(AUDIT, table=replace(AUDIT.table, load=partial(seal, request)))
    return render_list(request, listing, AuditFilter.from_query(request.GET), AuditEntry.objects.all())


@page(Permission.AUDIT_VIEW)
def entry(request: PageRequest, number: int) -> HttpResponse:
    """Show one entry with all its details."""
    found = AuditEntry.objects.filter(number=number).first()
    if found is None:
        raise Refused(
            _("The audit trail has no entry {number}."),
            _("Look for it in the list."),
            code="access.audit.unknown",
            number=number,
        )
    seal(request, [found])
    details = [(item_label(name), _format_detail(value)) for name, value in sorted(found.details.items())]
    has_history = found.subject_id is not None and found.subject_kind in SUBJECT_KINDS
    context = {"entry": found, "what": saying(found.verb), "details": details, "has_history": has_history}
    return render_page(request, "access/audit_entry.html", context)


@page(Permission.AUDIT_VIEW, methods=("POST",))
def verification(request: PageRequest) -> HttpResponse:
    """Walk the whole chain and say whether it holds, or which row is the first that does not."""
    verified = verify_audit_trail()
    broken = verified.broken
    because = str(BREAKS[broken.because]) if broken else ""
    return render_page(request, "access/verification.html", {"verified": verified, "because": because})
