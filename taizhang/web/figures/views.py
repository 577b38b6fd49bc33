"""List the records behind a figure of the overview, and compare figures with a 2018 source article."""

from functools import partial

from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse

from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.packs.programmes import is_revised
from taizhang.domain.orgs.models import PlacedQuerySet, Placement
from taizhang.domain.registers.models import Entry
from taizhang.domain.reports.figures import figure as calculate_figure
from taizhang.domain.reports.figures import find_sources, is_article_district, printed_figures
from taizhang.kernel.errors import N_, Refused
from taizhang.web.figures.lists import build_row_listing, row_url
from taizhang.web.orgs.context import day_context, find_readable_place
from taizhang.web.programme.figures import find_counted_path, write_figure_sentence
from taizhang.web.register_lookups import find_readable_entries
from taizhang.web.ui.areas import require_area
from taizhang.web.ui.http import see_other
from taizhang.web.ui.lists.filters import Filter
from taizhang.web.ui.lists.views import render_list
from taizhang.web.ui.pages import PageRequest, find_highest_organization, page, render_page
from taizhang.web.ui.requests.programs import no_export_error
from taizhang.web.ui.templating.environment import keep_day

VIEW = Permission.RECORDS_VIEW
PORTION = 10  # The number of figures that one request of the comparison calculates.


@page(VIEW)
def figure_comparison(request: PageRequest) -> HttpResponse:
    """Compare the figures printed in the 2018 source article with those calculated from the records.

    No page links here. The calculation is slow, so the figures are loaded a few at a time unless `?all` is given.
    """
    is_compared = _chosen_place(request).parent_id is None and is_article_district()
    sources = find_sources(request.on) if is_compared else {}
    quoted = [printed for printed in printed_figures() if printed.id in sources]
    ids = [printed.id for printed in quoted]
    start = ids.index(request.GET["from"]) if request.GET.get("from") in ids else 0
    end = len(ids) if "all" in request.GET else start + PORTION
    context = {
        **day_context(request),
        "figures": [calculate_figure(printed, sources[printed.id], request.on) for printed in quoted[start:end]],
        "following": ids[end] if end < len(ids) else "",
    }
    return render_page(request, "figures/comparison.html", context, block="portion")


@page(VIEW)
def figure_rows(request: PageRequest, figure: str) -> HttpResponseBase:
    """List the records that a figure of the overview counts."""
    if request.account.key:  # The rows need various permissions, which the endpoints that `figures` links to check.
        raise no_export_error()
    source = find_sources(request.on).get(figure)
    if source is None:
        sentence = N_("There is no figure “{figure}”.")
        raise Refused(sentence, N_("Start with the first item."), code="figures.unknown", figure=figure)
    if figure.startswith("programme.") and is_revised(request.on):  # The pack's rows are not what was counted.
        return see_other(reverse("programme:overview") + keep_day(request))
    place = _chosen_place(request)
    rows = source.rows(request.on, find_counted_path(place))
    if isinstance(rows, PlacedQuerySet) and not rows.is_placed:
        rows = rows.placed(request.on)
    context = {**day_context(request), "place": place, "figure": figure, "address": row_url, "hidden": 0}
    context["write_sentence"] = partial(write_figure_sentence, place, request.on, figure)  # An export needs none.
    if rows.model is Entry:  # Register entries may name people, so only those that the user may open are listed.
        count = rows.count()
        rows = rows.filter(pk__in=find_readable_entries(request).values("pk"))
        context |= {"count": count, "hidden": count - rows.count()}
    return render_list(request, build_row_listing(), Filter.from_query(request.GET), rows, context=context)


def _chosen_place(request: PageRequest) -> Placement:
    """Return the organisation in `?organization=`, or else the highest that the user may see."""
    code = request.GET.get("organization", "")
    if code:
        return require_area(request, find_readable_place(request, code))
    first = find_highest_organization(request)
    if first is None:
        raise Refused(
            N_("There is no organisation you can view on this day."),
            N_("Choose another date."),
            code="figures.nowhere",
        )
    return require_area(request, first)
