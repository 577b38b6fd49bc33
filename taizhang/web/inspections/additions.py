"""Offer on the home of an office what it starts most often: a visit, a finding and the review meeting."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access.roles import Permission
from taizhang.web.additions import Addition, Section, ToDo
from taizhang.web.assessments.review_meetings.lookups import HOLD
from taizhang.web.ui.desk import Desk, View
from taizhang.web.ui.pages import PageRequest


def list_inspection_shortcuts(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Add a link for each that the desk may start; a past day has none."""
    shortcuts = [
        (Permission.VISITS_PLAN, gettext("Plan a visit"), "inspections:new_visit", "inspect"),
        (Permission.FINDINGS_RAISE, gettext("Raise a finding"), "findings:new", "flag"),
    ]
    if desk.view is View.DISTRICT:
        shortcuts.append((HOLD, gettext("Call a review meeting"), "reviewing:new_meeting", "people"))
    for permission, label, route, icon in shortcuts:
        if desk.may(permission) and request.on == request.today:
            yield ToDo(label, "", reverse(route), icon, section=Section.SHORTCUT)
