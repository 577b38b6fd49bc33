"""List the tabs of the roster: the branch and the register, whose addresses depend on the user, and its other views."""

from typing import Any

from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission, Role
from taizhang.web.orgs.lookups import find_recorded_branch
from taizhang.web.ui.page_views import build_view_tabs
from taizhang.web.ui.pages import PageRequest

KEEP = Permission.RECORDS_WRITE  # only those who keep a branch's own records hold it
BRANCH = "branch"  # a value of ?view=
REGISTER = "register"  # a value of ?view=


def list_roster_tabs(request: PageRequest, current: str = "") -> list[dict[str, Any]]:
    """List the tabs; `current` names the view that is open, if it is the branch or the register."""
    kept = {name: request.GET[name] for name in ("organization", "on") if request.GET.get(name)}
    if _keeps_branch(request):
        own = [
            (BRANCH, gettext("Party life this year"), {"view": BRANCH}),
            (REGISTER, gettext("Register of members"), {"view": REGISTER, **kept}),
        ]
    else:
        own = [(REGISTER, gettext("Register of members"), kept)]
    return [
        *(
            {"label": label, "url": reverse("people", query=query), "current": view == current}
            for view, label, query in own
        ),
        *build_view_tabs(request, "/people/"),
    ]


def _keeps_branch(request: PageRequest) -> bool:
    if not policy.may(request.account, KEEP, on=request.today):
        return False
    is_secretary = Role.SECRETARY in policy.roles(request.account, request.today)  # It saves them a query.
    return is_secretary or find_recorded_branch(request) is not None
