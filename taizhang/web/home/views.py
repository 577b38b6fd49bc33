"""Show the home page of the chosen post, and the inbox."""

from collections.abc import Callable

from django.http import HttpResponse, HttpResponseRedirect

from taizhang.domain.access.roles import Permission
from taizhang.web.additions import read_lines
from taizhang.web.help.views import get_offered_tour
from taizhang.web.home import desk
from taizhang.web.home.administrator import build_admin_home
from taizhang.web.home.desk import Desk, View
from taizhang.web.home.inbox import read_home_lines, read_inbox
from taizhang.web.home.offices import build_district_home, build_office_home
from taizhang.web.home.organization import build_organization_home
from taizhang.web.home.sources.visits import list_visits
from taizhang.web.ui.pages import PageRequest, page, render_page

Shown = dict[str, object]
SHOWN: dict[View, tuple[str, Callable[[PageRequest, Desk], Shown]]] = {
    View.OWN: ("home/own.html", build_organization_home),
    View.BELOW: ("home/below.html", build_office_home),
    View.DISTRICT: ("home/district.html", build_district_home),
    View.ADMINISTRATOR: ("home/administrator.html", build_admin_home),
}


@page(signed_in=True)
def home(request: PageRequest) -> HttpResponse:
    """Show what should be done now; redirect a member without a post to their own page."""
    desks = desk.desks(request)
    current_desk = desk.chosen(request, desks)
    if current_desk is None:
        return HttpResponseRedirect("/me/")
    template, context = SHOWN[current_desk.view]
    choices = desks if len(desks) > 1 else []
    base_context = {
        "desk": current_desk,
        "desks": choices,
        "lines": read_home_lines(request, current_desk),
        "tour": get_offered_tour(request, current_desk.roles[0].value),
    }
    return render_page(request, template, {**base_context, **context(request, current_desk)})


@page(signed_in=True)
def inbox(request: PageRequest) -> HttpResponse:
    """Show all that waits for the reader; a member without a post finds that on their own page."""
    desks = desk.desks(request)
    if not desks:
        return HttpResponseRedirect("/me/")
    lines = read_inbox(request, desks)
    late = sum(line.is_late(request.on) for line in lines)
    return render_page(request, "home/inbox.html", {"lines": lines, "late": late})


@page(Permission.VISITS_VIEW)
def coming(request: PageRequest) -> HttpResponse:
    """Show only the visits of the inbox, as part of a page."""
    current_desk = desk.chosen(request, desk.desks(request))
    visits = read_lines(list_visits(request, current_desk)) if current_desk else []
    return render_page(request, "home/visits.html", {"visits": visits})
