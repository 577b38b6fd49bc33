"""The week or the month of an organisation on a page, on paper and as a workbook: the same lines each time."""

from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.http import HttpResponseBase
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.origins import Origin
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.web.summary.report import TABLE, SummaryReport
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.formats import format_period as written
from taizhang.web.ui.lists.exports import print_response, workbook_response
from taizhang.web.ui.lists.filters import Filter, applied_by_view, condition
from taizhang.web.ui.locked_periods import get_lock_note, mention_corrections, show_as_locked
from taizhang.web.ui.overviews import recent_counts
from taizhang.web.ui.pages import PageRequest, find_highest_organization, find_organization_or_past, page, render_page
from taizhang.web.ui.templating import organization_options

VIEW = Permission.RECORDS_VIEW


@dataclass(frozen=True)
class Asked(Filter):
    """Of which organisation, over which week or month."""

    organization: str = condition(_("Organisation"), applied_by_view, default="")
    period: Period | None = condition(_("Week or month"), applied_by_view, default=None, type="hidden")
    on: date | None = None


@page(VIEW)
def summary(request: PageRequest) -> HttpResponseBase:
    """Show the results of a week or a month, calculated from the records."""
    filters = Asked.from_query(request.GET)
    period = filters.period or Period.containing(request.on, Kind.WEEK)
    place, spans = _place(request, filters.organization), _spans(filters, request.on, period)
    report = SummaryReport(request, place, period, locked_on=show_as_locked(request, place, period))
    mention_corrections(request, place, period)
    with recent_counts(request):
        parts, title = report.parts, f"{report.place.short_name} · {written(period)}"
    lines = [replace(line, part=part.name) for part in parts for line in part.lines]
    if (output_format := request.GET.get("format", "")) == "xlsx":
        origin = Origin(title, request.path)
        return workbook_response(TABLE, lines, f"{place.short_name}-{period}", origin, note=get_lock_note(request))
    if output_format == "print":
        return print_response(request, TABLE, lines, title, [(gettext("Days"), _days(period))])
    context = {
        "asked": filters,
        "report": report,
        "parts": parts,
        "title": title,
        "filters": filters.fields(organization=organization_options(report.book.around)),
        "spans": spans,
    }
    return render_page(request, "summary/summary.html", context)


def _place(request: PageRequest, code: str) -> Placement:
    """Return the organisation chosen, or the highest one in scope."""
    if code:
        return find_organization_or_past(request, code)
    place = find_highest_organization(request)
    if place is None:
        raise Refused(
            N_("You do not have access to any organisation on this day."),
            N_("Ask the security administrator to grant you your post."),
            code="summary.unknown",
        )
    return place


def _spans(filters: Asked, on: date, period: Period) -> list[dict[str, Any]]:
    """List the week and the month of the day and those before them, each with its URL."""
    offered = []
    for kind, now, before in (
        (Kind.WEEK, _("This week"), _("Last week")),
        (Kind.MONTH, _("This month"), _("Last month")),
    ):
        current = Period.containing(on, kind)
        offered += [(now, current), (before, current.previous)]
    return [
        {"label": label, "url": filters.query_string(period=one), "current": one == period} for label, one in offered
    ]


def _days(period: Period) -> str:
    return f"{format_day(period.first)} – {format_day(period.last)}"
