"""Find the work that other organisations owe an office today.

Work below a lower office is summarised under that office, which has to chase it.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any
from urllib.parse import urlencode

from django.db.models import Count, F, Q, QuerySet, Subquery
from django.db.models.functions import Greatest, Least
from django.urls import reverse
from django.utils.translation import gettext, ngettext

from taizhang.domain.access.roles import Permission
from taizhang.domain.access.staffing import find_unstaffed_offices
from taizhang.domain.assignments.models import Assignment
from taizhang.domain.counts.indicators.duties.reminders import DAYS_AHEAD
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.models.duty import is_within_reach
from taizhang.domain.duties.states import build_state_filters
from taizhang.domain.forms.models import Answer
from taizhang.domain.inspections.findings.models import OPEN_STATES
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import REVIEWING
from taizhang.domain.reviews.models import LATE_AFTER, Submission
from taizhang.kernel import trees
from taizhang.kernel.periods import Period
from taizhang.web.assignments.additions import LINE_LENGTH
from taizhang.web.duties.lists import DutyFilter
from taizhang.web.duties.reminders import describe_owed_duties
from taizhang.web.inspections.findings.lookups import find_visible_findings
from taizhang.web.inspections.findings.reminders import describe_owed_findings
from taizhang.web.reminders.lists import OwedItem
from taizhang.web.reminders.offices import select_below
from taizhang.web.ui.desk import Desk, DeskView
from taizhang.web.ui.formats import format_day, format_number
from taizhang.web.ui.pages import PageRequest, cached_for_user, within


def list_owed_work(request: PageRequest, desks: Sequence[Desk]) -> list[OwedItem]:
    """List the work owed to the user's offices, without duplicates.

    Items due in more than a week get no reminder text yet.
    """
    offices = [
        desk for desk in desks if desk.view in (DeskView.BELOW, DeskView.DISTRICT) and request.on == request.today
    ]
    items = (item for desk in offices for item in _list_for_desk(request, desk))
    distinct = {(item.organization_id, item.url, item.what): item for item in items}.values()
    soon = request.today + DAYS_AHEAD
    return [item if (item.due_on or soon) <= soon else replace(item, reminder="") for item in distinct]


def _list_for_desk(request: PageRequest, desk: Desk) -> Iterator[OwedItem]:
    offices = _list_offices_below(request, desk)
    if desk.may(Permission.DUTIES_VIEW):
        yield from _list_duties(request, desk, offices)
        key = ("overdue duties", [office.path for office in offices])
        yield from cached_for_user(request, key, lambda: list(_count_overdue_duties(request, offices)))
        yield from _pass_to_offices(_list_assignments(request, desk), offices)
    if desk.may(Permission.RECORDS_VIEW):
        yield from _count_late_reviews(request, offices)
    if desk.may(Permission.FINDINGS_VIEW):
        yield from _list_findings(request, desk)
    if desk.may(Permission.FORMS_VIEW):
        yield from _pass_to_offices(_list_forms(request, desk), offices)


def _list_offices_below(request: PageRequest, desk: Desk) -> list[Placement]:
    """List the nearest offices below the organisation of `desk`.

    An office without staff is skipped, because nobody there could pass a reminder on.
    """
    below = Placement.objects.under(desk.place.path).filter(kind__in=REVIEWING).exclude(path=desk.place.path)
    staffed = below.exclude(organization__in=find_unstaffed_offices(request.today).values("organization"))
    offices = within(request, staffed, Permission.ORGS_VIEW).select_related("organization")
    paths = {office.path for office in offices}
    return [office for office in offices if paths.isdisjoint(trees.above(office.path))]


def _list_duties(request: PageRequest, desk: Desk, offices: Sequence[Placement]) -> list[OwedItem]:
    """List the requirement duties below the organisation of `desk` that are overdue or due within a week.

    The duties of `offices` and of the organisations below them are left out.
    """
    today = request.today
    office_paths = tuple(office.path for office in offices)
    below = Placement.objects.on(today).under(desk.place.path).exclude(path=desk.place.path).order_by()
    keys = [key for key, path in below.values_list("organization", "path") if not path.startswith(office_paths)]
    duties = Duty.objects.filter(standard__isnull=False, organization__in=keys)
    duties = duties.filter(due_on__lte=today + DAYS_AHEAD).begun(today).within_reach(today).to_do(today)
    visible = within(request, duties.placed(today), Permission.DUTIES_VIEW)
    return describe_owed_duties(request, list(visible.values_list("pk", flat=True)))


def _count_overdue_duties(request: PageRequest, offices: Sequence[Placement]) -> Iterator[OwedItem]:
    """Yield an item for each of `offices` with the number of overdue duties at and below it.

    Duties are counted from the due day of the earliest one that can still be recorded.
    """
    if not offices:
        return
    today = request.today
    first = Period.of_year(today.year - 1).first  # The duties of earlier years have closed.
    recent = Duty.objects.filter(standard__isnull=False, due_on__gte=first)
    # No office's count begins before this day, so the state of earlier duties need not be calculated.
    earliest_open = recent.within_reach(today).order_by("due_on").values("due_on")[:1]
    duties = recent.filter(build_state_filters(today)["overdue"], due_on__gte=Subquery(earliest_open))
    placed: Any = within(request, duties.placed(F("due_on")), Permission.DUTIES_VIEW)
    groups = placed.order_by().values_list("org_path", "due_on", is_within_reach(today)).annotate(Count("pk"))
    by_label = defaultdict[str, list[tuple[date, bool, int]]](list)
    for path, due_on, is_open, count in groups:
        for label in path.strip("/").split("/"):
            by_label[label].append((due_on, is_open, count))
    for office in offices:
        rows = by_label[trees.label(office.path)]
        if since := min((due_on for due_on, is_open, _count in rows if is_open), default=None):
            total = sum(count for due_on, _is_open, count in rows if due_on >= since)
            text = ngettext("Follow up {count} overdue duty", "Follow up {count} overdue duties", total)
            url = DutyFilter(organization=office.organization.code, state="overdue", since=since).build_url()
            yield _describe_count(office, text.format(count=format_number(total)), url)


def _count_late_reviews(request: PageRequest, offices: Sequence[Placement]) -> Iterator[OwedItem]:
    """Count the records that have waited at each office for over a week."""
    before = request.today - LATE_AFTER
    by_id = {office.organization_id: office for office in offices}
    late = Submission.objects.waiting().of_records().filter(reviewer__in=by_id, submitted_at__date__lt=before)
    for office_id, count in late.order_by().values_list("reviewer").annotate(Count("pk")):
        office = by_id[office_id]
        query = {"view": "records", "state": "submitted", "reviewer": office.organization.code}
        url = reverse("ledger:ledger", query={**query, "submitted_before": before.isoformat()})
        text = ngettext(
            "Review {count} record that has waited for over a week as of {day}",
            "Review {count} records that have waited for over a week as of {day}",
            count,
        )
        what = text.format(count=format_number(count), day=format_day(request.today, "short"))
        yield _describe_count(office, what, url)


def _describe_count(office: Placement, what: str, url: str) -> OwedItem:
    return OwedItem(office.pk, office.organization_id, what, url, what, is_overdue=True)


def _pass_to_offices(placed: Iterable[tuple[str, OwedItem]], offices: Sequence[Placement]) -> Iterator[OwedItem]:
    """Yield the outstanding items in `placed`, summarising those of organisations below any of `offices`.

    `placed` pairs each item with the tree path of its organisation. Below an office, all items about the same
    assignment or form become one item for that office, with their count.
    """
    by_path = {office.path: office for office in offices}
    below = defaultdict[tuple[str, str], list[OwedItem]](list)
    for path, item in placed:
        if office_path := next((above for above in trees.above(path) if above in by_path), None):
            below[office_path, item.url].append(item)
        else:
            yield item
    for (office_path, url), items in below.items():
        office = by_path[office_path]
        first = min(items, key=lambda item: item.due_on or date.max)
        text = ngettext("Follow up {count} organisation: {what}", "Follow up {count} organisations: {what}", len(items))
        what = text.format(count=format_number(len(items)), what=first.what)
        rows_url = f"{url}?{urlencode({'followed_by': office.organization.code})}"
        yield replace(first, organization_id=office.organization_id, what=what, url=rows_url, reminder=what)


def _select_issuers(request: PageRequest, desk: Desk) -> QuerySet[Any, Any]:
    """Select the IDs of the office of `desk` and of the organisations above it.

    The office must follow up the assignments and forms that any of them issues.
    """
    paths = (*trees.above(desk.place.path), desk.place.path)
    return Placement.objects.on(request.today).filter(path__in=paths).values("organization")


def _list_assignments(request: PageRequest, desk: Desk) -> Iterator[tuple[str, OwedItem]]:
    """Yield the open assignments of organisations below the office of `desk`, each with the organisation's path.

    Demands that track items from a report are left out, because they only repeat other outstanding work.
    """
    today = request.today
    issuers = _select_issuers(request, desk)
    duties = Duty.objects.filter(recipient__assignment__organization__in=issuers, recipient__assignment__watch="")
    duties = duties.within_reach(today).to_do(today).placed(today)
    visible = select_below(within(request, duties, Permission.DUTIES_VIEW), desk.place).order_by("due_on", "id")
    columns = ("org_path", "pk", "organization", "due_on", "source_id", "recipient__assignment__text")
    for path, key, organization_id, due_on, assignment_id, text in visible.values_list(*columns):
        what = Assignment(text=text).shorten(LINE_LENGTH)
        url = reverse("assignments:assignment", args=[assignment_id])
        yield path, OwedItem(key, organization_id, what, url, what, due_on, is_overdue=due_on < today)


def _list_findings(request: PageRequest, desk: Desk) -> list[OwedItem]:
    """List the open findings that the office of `desk` handles, and all overdue findings of organisations below it."""
    office_id = desk.place.organization_id
    is_followed = Q(dealing=office_id) | Q(rectification__due_on__lt=request.today)
    findings = find_visible_findings(request).in_state(*OPEN_STATES).under(desk.place.path).filter(is_followed)
    keys = findings.exclude(organization=office_id).values_list("pk", flat=True)
    return describe_owed_findings(request, list(keys))


def _list_forms(request: PageRequest, desk: Desk) -> Iterator[tuple[str, OwedItem]]:
    """Yield the forms that organisations below the office of `desk` have yet to answer, each with their tree path.

    Forms that can no longer be answered are left out.
    """
    answers = Answer.objects.waiting(request.today)
    answers = answers.filter(sending__form__organization__in=_select_issuers(request, desk))
    visible = select_below(within(request, answers, Permission.FORMS_VIEW), desk.place)
    last_day = Least(Greatest("sending__due_on", "reopened_until"), "sending__form__expires_on")
    columns = ("org_path", "pk", "organization", "sending", "sending__form__title", last_day)
    for path, key, organization_id, sending_id, title, due_on in visible.order_by("sending").values_list(*columns):
        what = gettext("Fill in “{title}”").format(title=title)
        yield path, OwedItem(key, organization_id, what, reverse("form_answers", args=[sending_id]), what, due_on)
