"""What an office often begins, though nothing waits for it."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access.roles import Permission
from taizhang.web.additions import Addition, Section, ToDo
from taizhang.web.home.desk import Desk, View
from taizhang.web.ui.pages import PageRequest


def list_shortcuts(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the way to a new circular."""
    if desk.view is not View.OWN and desk.may(Permission.NOTICES_SEND) and request.on == request.today:
        yield ToDo(gettext("Send a circular"), "", reverse("notices:circular_new"), "mail", section=Section.SHORTCUT)
