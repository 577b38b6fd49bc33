"""Describe unmet duties for the list of those who are behind."""

from collections.abc import Collection
from datetime import date
from typing import Any
from uuid import UUID

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.assignments.models import WatchedRow
from taizhang.domain.assignments.watches import WATCHES
from taizhang.domain.duties.models import Duty, is_within_reach
from taizhang.domain.duties.packs import find_pack
from taizhang.web.duties.labels import DutyDetail, describe_duty, name_with_period
from taizhang.web.reminders.lists import MOST_LISTED, OwedItem, ReminderList, build_reminder_list, may_remind
from taizhang.web.ui.pages import PageRequest

REMINDED_STATES = ("undone", "open", "overdue")  # of the list of duties


def describe_owed_duties(request: PageRequest, keys: Collection[UUID]) -> list[OwedItem]:
    """Describe some duties as of today; one query."""
    today = request.today
    rules = find_pack(today)
    duties = Duty.objects.filter(pk__in=keys).known(today).annotate(is_in_reach=is_within_reach(today))
    duties = duties.order_by("due_on", "institution", "id")
    return [_describe(describe_duty(duty, rules, today, has_note=False), today) for duty in duties]


def asks_for_duties_below(request: PageRequest, duty: Any) -> bool:
    """Check whether a placed duty is an office's demand about duties, whose page lists those who are behind."""
    watch = duty.recipient.assignment.watch if duty.source_id and hasattr(duty, "recipient") else ""
    return bool(watch) and WATCHES[watch].model is Duty and may_remind(request, duty.org_kind, request.on)


def list_behind_demand(request: PageRequest, duty: Duty) -> ReminderList:
    """List the duties that such a demand still asks for, as far as the user may see them."""
    watched = WatchedRow.objects.filter(recipient__duty=duty, is_open=True).values("row_id")
    duties = Duty.objects.filter(pk__in=watched)
    visible = policy.within(duties, request.account, Permission.DUTIES_VIEW, on=request.today)
    keys = list(visible.order_by("due_on", "pk").values_list("pk", flat=True)[: MOST_LISTED + 1])
    return build_reminder_list(request, describe_owed_duties, keys, set(keys[:MOST_LISTED]))


def _describe(detail: DutyDetail, today: date) -> OwedItem:
    """Remind nobody of a duty that was explained, has not begun, or can no longer be recorded."""
    duty: Any = detail.duty
    name = name_with_period(detail, today)
    is_explained = bool(duty.explained)
    is_reminded = not is_explained and duty.starts_on <= today and duty.is_in_reach
    return OwedItem(
        duty.pk,
        duty.organization_id,
        name,
        detail.url,
        name if is_reminded else "",
        due_on=duty.due_on if today <= duty.due_on else duty.last_day,
        is_overdue=detail.state == "overdue" and not is_explained,
        state=detail.when if is_explained or detail.rejected else "",
    )
