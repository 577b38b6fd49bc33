"""Tell the menu whether somebody has a political birthday this month."""

from typing import Any

from django.db.models import QuerySet

from taizhang.domain.access.roles import Permission
from taizhang.domain.records.birthdays import find_members, has_birthday
from taizhang.web.ui.concerns import concern
from taizhang.web.ui.pages import PageRequest, within


@concern("birthdays")
def find_birthdays(request: PageRequest) -> QuerySet[Any]:
    """Find the members within reach who joined in this month of an earlier year."""
    members = within(request, find_members(request.today), Permission.PEOPLE_VIEW)
    return members.filter(has_birthday(request.today.year, request.today.month))
