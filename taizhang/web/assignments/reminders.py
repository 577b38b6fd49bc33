"""Remind the organisations that owe an assignment, and those whose work a demand of a document is about."""

from typing import Any

from django.utils.translation import gettext

from taizhang.domain.assignments.models import Assignment
from taizhang.domain.duties.models import DutyQuerySet
from taizhang.web.reminders.lists import MOST_LISTED, number_lines
from taizhang.web.ui.formats import format_day


def write_assignment_reminder(assignment: Assignment, duties: DutyQuerySet) -> str:
    """Name an assignment and the organisations of some of its duties, but no person; "" for none or too many."""
    ordered: Any = duties.order_by("org_path")  # type: ignore[misc]  # an annotation
    names = [name for name in ordered.values_list("org_name", flat=True)[: MOST_LISTED + 1] if name]
    request = gettext("These are not done yet. Please do it by {day}:")
    return number_lines(f"{assignment}\n{request.format(day=format_day(assignment.due_on, 'short'))}", names)
