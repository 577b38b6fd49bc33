"""Look-ups of the reports that a user may read, write or sign."""

from functools import reduce
from operator import or_
from typing import NoReturn
from uuid import UUID

from django.db.models import Q
from django.db.models.functions import TruncDate

from taizhang.domain.access import policy
from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Organization
from taizhang.domain.reports.actions.reports import require_own_office
from taizhang.domain.reports.models import Report, ReportQuerySet
from taizhang.kernel.errors import N_, Refused
from taizhang.web.notices.lookups import find_visible_circulars
from taizhang.web.ui.pages import PageRequest, find_organization, within, within_or_past

VIEW = Permission.REPORTS_VIEW
WRITE = Permission.REPORTS_WRITE
SIGN = Permission.REPORTS_SIGN
REPORT_DAY = TruncDate("as_of")  # a report stays with its office as that was when its numbers were counted


def visible_reports(request: PageRequest) -> ReportQuerySet:
    """Return signed reports in the user's scope or issued to them, and drafts where they write or sign."""
    rows: ReportQuerySet = Report.objects.placed(REPORT_DAY)
    signed = ~Q(code="")
    drafts = _reach_condition(request, WRITE, SIGN)
    if drafts is None:
        return rows
    in_scope = _reach_condition(request, VIEW)
    return rows.filter(
        drafts | (signed if in_scope is None else signed & (in_scope | Q(circular__in=find_visible_circulars(request))))
    )


def _reach_condition(request: PageRequest, *permissions: Permission) -> Q | None:
    """Build the condition that the user holds one of some permissions over a report; None if one is unlimited."""
    if any(policy.scope(request.account, permission, on=request.today).boundless for permission in permissions):
        return None
    reports = Report.objects.placed(REPORT_DAY).order_by()
    return reduce(
        or_,
        (Q(pk__in=within_or_past(request, reports, permission).values("pk")) for permission in permissions),
    )


def find_report(request: PageRequest, key: UUID) -> Report:
    """Find a report that the user may see."""
    report: Report | None = visible_reports(request).select_related("circular", "organization").filter(pk=key).first()
    return report or refuse_unknown_report()


def find_own_report(request: PageRequest, key: UUID, permission: Permission = WRITE) -> Report:
    """Find a report of an office for which the user writes, or signs."""
    report: Report | None = within(request, Report.objects.filter(pk=key), permission).first()
    return report or refuse_unknown_report()


def find_office(request: PageRequest, code: str) -> Organization:
    """Find an office for which the user writes: one that their role is granted for, not any below it."""
    place = find_organization(request, code, WRITE)
    require_own_office(place.organization, Authority(request.by, WRITE, request.account))
    return place.organization


def refuse_unknown_report() -> NoReturn:
    """Refuse what is not there for the person."""
    raise Refused(
        N_("This report does not exist or you do not have access to it."),
        N_("The draft may have been deleted. Find it in the list of reports."),
        code="reports.unknown",
    )
