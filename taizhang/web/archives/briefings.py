"""Show and download the briefing on an organisation, and download a branch's handover list."""

from django.http import HttpResponse
from django.utils.translation import override

from taizhang.core.personal_numbers.masking import mask_document
from taizhang.domain.access.roles import Permission
from taizhang.domain.archives.briefings.composing import compose_briefing, compose_handover_list
from taizhang.domain.archives.briefings.scope import BriefingScope, Errand
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.models import Placement
from taizhang.domain.reports.fields.scope import DOCUMENT_LANGUAGE
from taizhang.domain.reports.typesetting.formats import CONTENT_TYPES, typeset_leaflet
from taizhang.domain.reports.typesetting.leaflet import Leaflet
from taizhang.kernel.periods import Span
from taizhang.web.additions import handover_list, read_lines
from taizhang.web.orgs.context import organization_heading, show_last_day
from taizhang.web.ui.areas import find_area
from taizhang.web.ui.http import download_response
from taizhang.web.ui.locked_periods import show_as_locked
from taizhang.web.ui.pages import PageRequest, page, render_page
from taizhang.web.ui.readers import find_viewer


@page(Permission.PEOPLE_VIEW)
def briefing(request: PageRequest, code: str) -> HttpResponse:
    """Show the briefing on an organisation, with its downloads."""
    scope = _find_scope(request, code)
    context = {
        **organization_heading(request, scope.place, "printouts"),
        "leaflet": mask_document(compose_briefing(scope)),
        "is_branch": scope.is_branch,
    }
    return render_page(request, "archives/briefing.html", context)


@page(Permission.PEOPLE_VIEW)
def briefing_file(request: PageRequest, code: str, ending: str) -> HttpResponse:
    """Download the briefing on an organisation."""
    return _download(request, compose_briefing(_find_scope(request, code)), ending)


@page(Permission.PEOPLE_VIEW)
def handover_file(request: PageRequest, code: str, ending: str) -> HttpResponse:
    """Download the handover list of a branch."""
    return _download(request, compose_handover_list(_find_scope(request, code)), ending)


def _find_scope(request: PageRequest, code: str) -> BriefingScope:
    """Find the organisation and the day of a briefing.

    A day in the future becomes today, because work that is still to come would be called overdue.
    """
    request.on = min(request.on, request.today)
    place = show_last_day(request, find_area(request, code))
    show_as_locked(request, place, Span(request.on, request.on))
    return BriefingScope(place, find_viewer(request), _list_errands(request, place))


def _list_errands(request: PageRequest, place: Placement) -> list[Errand]:
    """List the open work that other apps know of a branch. They have no history of it for a past day."""
    if place.kind not in BRANCHES or request.on < request.today:
        return []
    with override(DOCUMENT_LANGUAGE):
        lines = read_lines(handover_list.collect(request, place))
    return [Errand(line.what, line.note if line.is_appointment else "", line.due_on) for line in lines]


def _download(request: PageRequest, leaflet: Leaflet, ending: str) -> HttpResponse:
    content = typeset_leaflet(leaflet, ending, request.today)
    return download_response(content, f"{leaflet.title}{request.on:%Y%m%d}.{ending}", CONTENT_TYPES[ending])
