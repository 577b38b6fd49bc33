"""Show the score of an organisation, those below it, and its place in the group."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.http import HttpResponse, HttpResponseBase, HttpResponseRedirect
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext, pgettext_lazy

from taizhang.core.language import active_language, in_words
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.models import Objection, Override, Result, Stage
from taizhang.domain.assessments.scores import (
    MeanMark,
    OrganizationScore,
    ScoreSummary,
    calculate_live_lines,
    calculate_live_score,
    find_clauses,
    find_district_path,
    find_judging_schemes,
    find_scheme_version,
    find_score,
    include_expected_duties,
    load_scheme,
    summarize_scores,
)
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.models.placement import PlacementQuerySet
from taizhang.domain.orgs.names import right_under
from taizhang.domain.orgs.search import matches_words
from taizhang.kernel import trees
from taizhang.kernel.period_words import read_period
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import ByCount, ByRate, Scheme, Score, walk
from taizhang.kernel.scoring.telling import graded, summarize
from taizhang.web.assessments.scores import labels
from taizhang.web.assessments.scores.head import BELOW, OWN, build_head
from taizhang.web.assessments.scores.lookups import VIEW, standing_results
from taizhang.web.assessments.scores.navigation import (
    list_periods,
    running_period,
    running_periods,
    running_quarter,
    scheme_tabs,
    score_url,
)
from taizhang.web.assessments.scores.pending import describe_unreviewed
from taizhang.web.assessments.scores.statistics import (
    GroupPosition,
    PointGap,
    compare_score,
    find_group_position,
    grade_distribution,
    grade_lines,
    largest_gaps,
    measures_of_months,
    monthly_marks,
    trend_chart,
)
from taizhang.web.assessments.scores.tree import RowBuilder, explain_missing_mark
from taizhang.web.assessments.scores.views.assessments import scheme_title
from taizhang.web.duties.lookups import find_chosen_or_past, find_chosen_organization
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.orgs.lists import may_rank
from taizhang.web.ui.formats import format_period as written
from taizhang.web.ui.lists.filters import Filter, applied_by_view, condition
from taizhang.web.ui.lists.paging import cap_rows
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import Listing, render_list
from taizhang.web.ui.locked_periods import find_shown_day
from taizhang.web.ui.overviews import recent_counts
from taizhang.web.ui.pages import (
    PageRequest,
    find_organization_or_past,
    page,
    render_page,
    tree_day,
    within,
    within_then,
)
from taizhang.web.ui.templating import change_query, keep_day

LATEST_RESULTS = 6


@page(VIEW)
def score_detail(request: PageRequest, code: str, period: str) -> HttpResponse:
    """Show the score of an organisation in a period, frozen after it was closed, live before."""
    chosen_period = read_period(period)
    request.period_end = chosen_period.last
    place = find_organization_or_past(request, code, VIEW, until=chosen_period.last)
    score = find_score(place, chosen_period, request.on, request.GET.get("scheme", ""))
    context: dict[str, Any] = {"place": place, "period": chosen_period, "found": score, "words": labels}
    context |= {
        "has_left": not has_permission_over(request, VIEW, place),
        "beside": _neighbour_tabs(request, place, chosen_period),
        "schemes": _scheme_tabs(request, place, chosen_period),
    }
    if score is not None and score.score is not None:
        context |= score_context(request, place, score, score.score)
    return render_page(request, "assessments/scores/score.html", context)


def score_context(request: PageRequest, place: Placement, found: OrganizationScore, score: Score) -> dict[str, Any]:
    """Build the context of an existing score."""
    result = found.result
    if found.live:
        score = include_expected_duties(score, place.organization_id, found.on)
    known_on = found.on if found.on != request.today else None
    has_links = has_permission_over(request, VIEW, place)
    teller = RowBuilder(place.organization.code, find_clauses(found.version), known_on, has_links)
    units, calculated = result.units if result else score.units, found.graded
    grade = result.grade if result else calculated.grade if calculated else ""
    is_open = has_links and (result is None or result.assessment.stage not in (Stage.PUBLISHED, Stage.LOCKED))
    day = found.on if found.live else request.on
    return {
        "unreviewed": describe_unreviewed(place, found.period, found.scheme, day) if is_open else None,
        "teller": teller,
        "row": teller.row(score),
        "sentence": explain_missing_mark(place, found) if units is None else summarize(score, active_language()),
        "units": units,
        "overridden": result is not None and units != score.units,
        "grade": labels.grade_name(found.scheme, grade),
        "because": graded(found.scheme, units, calculated, active_language(), as_prose=True)
        if calculated and units is not None
        else "",
        "bands": grade_lines(found.scheme, grade),
        "compared": compare_score(place, found, score),
        "beyond": labels.next_band(found.scheme.bands, units)
        if calculated and grade and calculated.index == calculated.natural
        else None,
        "scheme_title": scheme_title(found.version),
        "ranked": result is not None and may_rank(request),
        **_result_context(request, place, found),
    }


def _result_context(request: PageRequest, place: Placement, score: OrganizationScore) -> dict[str, Any]:
    """Build the context of a result: its assessment, the objections, decisions against the rule, and who may object."""
    if score.result is None:
        return {}
    assessment, today = score.result.assessment, request.today
    may = policy.may(request.account, Permission.SCORES_OBJECT, place.organization_id, on=today)
    rows = Objection.objects.filter(assessment=assessment, organization=place.organization_id)
    decided = Override.objects.filter(assessment=assessment, organization=place.organization_id)
    return {
        "assessment": assessment,
        "objections": list(rows),
        "overrides": list(decided.filter(confirmed_at__isnull=False)),
        "may_object": may and _is_objection_open(assessment, today),
    }


def _is_objection_open(assessment: Any, today: date) -> bool:
    return bool(assessment.stage == Stage.PREVIEW and assessment.objections_until >= today)


def _scheme_tabs(request: PageRequest, place: Placement, period: Period) -> list[dict[str, Any]]:
    """Return the schemes of the period as tabs."""
    return scheme_tabs(request, find_judging_schemes(period, place.category))


def _neighbour_tabs(request: PageRequest, place: Placement, period: Period) -> Sequence[dict[str, Any]]:
    """Return the periods before and after, as far as they have begun, as tabs; by the same scheme."""
    near = (period.previous, period, period.next) if has_permission_over(request, VIEW, place) else (period,)
    query = change_query(request.GET.copy(), {})
    return [
        {
            "label": written(each),
            "url": reverse("scores:tree", args=[place.organization.code, str(each)]) + (query if query != "?" else ""),
            "current": each == period,
        }
        for each in near
        if each == period or each.first <= request.on
    ]


@page(VIEW)
def own_score(request: PageRequest) -> HttpResponse:
    """Show an organisation's score in a period, by default the running quarter, and its results so far."""
    place = find_chosen_organization(request, VIEW)
    period = _read_period(request)
    score = _find_own_score(request, place, period)
    if (score is None or score.score is None) and (url := _find_page_with_scores(request, place)):
        return HttpResponseRedirect(url)
    context: dict[str, Any] = {
        "place": place,
        "period": period,
        "found": score,
        "words": labels,
        "address_of": score_url,
        "head": build_head(request, OWN, place, period),
        "schemes": scheme_tabs(request, find_judging_schemes(period, place.category)),
        "results": _latest_results(place),
        "grades": _grade_names(request),
        "help": _may_record(request),
    }
    if score is not None and score.score is not None:
        context |= _score_context(request, place, score, score.score)
    return render_page(request, "assessments/scores/mine.html", context)


def _read_period(request: PageRequest) -> Period:
    """Read the period that the address names, or the running one of the kind that it names."""
    code = request.GET.get("period", "")
    return read_period(code) if code else running_period(request.on, request.GET.get("kind", ""))


def _find_own_score(request: PageRequest, place: Placement, period: Period) -> OrganizationScore | None:
    """Find the result of a past period; the score of a running one is loaded with the facts of its months."""
    code = request.GET.get("scheme", "")
    if request.on not in period.span:
        return find_score(place, period, request.on, code)
    version = find_scheme_version(period, code)
    months = measures_of_months(period, request.on)
    return calculate_live_score(version, place, period, request.on, months) if version else None


def _find_page_with_scores(request: PageRequest, place: Placement) -> str:
    """Return what opens instead of an empty score, unless that was asked for: another period, else the level below."""
    if request.GET.keys() & {"kind", "period", "scheme"}:
        return ""
    quarter = running_quarter(request.on)
    if not find_judging_schemes(quarter, place.category) and trees.depth(place.path) > 1:
        for period in running_periods(request.on, place.category).values():
            if find_judging_schemes(period, place.category):
                return _build_period_url(place, period) + keep_day(request, "&")
    if within(request, right_under(place, request.on)).exists():
        return reverse("scores:below", query={"organization": place.organization.code}) + keep_day(request, "&")
    return ""


def _score_context(request: PageRequest, place: Placement, found: OrganizationScore, score: Score) -> dict[str, Any]:
    """Build the context of an existing score: what it lacks, and the months so far."""
    shown = score_context(request, place, found, score)
    shown["gaps"] = _gaps(shown, largest_gaps(score))
    if request.on not in found.period.span:
        return shown
    query: dict[str, str | None] = {"organization": place.organization.code}
    if "period" in request.GET:
        query |= {"kind": found.period.kind.value, "period": None}
    ways = reverse("scores:ways") + change_query(request.GET.copy(), query)
    chart = trend_chart(monthly_marks(place, found, request.on), pgettext("score", "Mark"))
    return shown | {"ways": ways, "chart": chart}


def _gaps(shown: dict[str, Any], lost: list[PointGap]) -> list[dict[str, Any]]:
    """Return the leaves that cost most, with links to their rows."""
    teller = shown["teller"]
    return [
        {"row": teller.row(gap.score), "period": written(gap.score.period), "lost": labels.mark(gap.lost)}
        for gap in lost
    ]


def _build_period_url(place: Placement, period: Period) -> str:
    query = {"organization": place.organization.code, "kind": period.kind.value}
    first = next(iter(find_judging_schemes(period, place.category)), None)
    if first is not None and first.overlay:  # only overlays judge it
        query["scheme"] = first.code
    return reverse("scores:mine", query=query)


def _latest_results(place: Placement) -> Any:
    """Return an organisation's latest results, previews too."""
    rows = standing_results().filter(organization=place.organization_id)
    return cap_rows(rows.order_by("-assessment__closed_at", "-pk"), LATEST_RESULTS)


def _grade_names(request: PageRequest) -> Any:
    """Build a function to name a result's grade."""

    def name(result: Result) -> str:
        return labels.grade_name(load_scheme(result.assessment.scheme), result.grade)

    return name


def _may_record(request: PageRequest) -> bool:
    return policy.may(request.account, Permission.RECORDS_WRITE, on=request.today)


@dataclass(frozen=True)
class SubtreeFilter(Filter):
    """Below whom, in which period, named how."""

    q: str = condition(_("Name"), lambda rows, text: rows.filter(matches_words(text)), default="", type="search")
    period: Period | None = condition(_("Period"), applied_by_view, default=None)
    scheme: str = condition(pgettext_lazy("assessment", "Scheme"), applied_by_view, default="", type="carried")
    organization: str = condition(_("Organisation"), applied_by_view, default="", type="hidden")
    on: str = condition(_("As of"), applied_by_view, default="", type="hidden")


@page(VIEW)
def subtree_scores(request: PageRequest) -> HttpResponseBase:
    """Show the scores below an organisation, and a map of institutions that links to their duties."""
    chosen = SubtreeFilter.from_query(request.GET)
    period = chosen.period or running_quarter(request.on)
    request.period_end = period.last
    place = find_chosen_or_past(request, VIEW, until=tree_day(request))
    version = find_scheme_version(period, chosen.scheme)
    scheme = load_scheme(version) if version else None
    with recent_counts(request):
        day = find_shown_day(request, place, period)
        summary = summarize_scores(place.path, period, day, chosen.scheme)
        is_open = summary is not None and not summary.is_closed
        unreviewed = describe_unreviewed(place, period, scheme, day) if scheme and is_open else None
    listing = Listing(_("Scores of organisations below"), _table(summary, scheme), "assessments/scores/below.html")
    rows = _find_children(request, place)
    context: dict[str, Any] = {"place": place, "period": period, "found": summary, "words": labels, "asked": chosen}
    context["schemes"] = scheme_tabs(request, find_judging_schemes(period))
    context["head"] = build_head(request, BELOW, place, period)
    context["unreviewed"] = unreviewed
    if summary is not None and scheme is not None:
        context |= {"spread": grade_distribution(scheme, summary.grades), "chart": trend_chart(summary.trend)}
        context["shared"] = any(band.share for band in scheme.bands)
    return render_list(request, listing, chosen, rows, options=_options(chosen, place, request.on), context=context)


def _find_children(request: PageRequest, place: Placement) -> PlacementQuerySet:
    """Return those right below at the end of the period, if they stood in the scope then or stand in it today."""
    children = right_under(place, tree_day(request))
    return within_then(request, children, until=tree_day(request)) | within(request, children)


def _options(chosen: SubtreeFilter, place: Placement, on: date) -> dict[str, Sequence[tuple[str, Any]]]:
    """Return the choices of the filter; the current quarter is the default."""
    first = running_quarter(on)
    periods = dict.fromkeys([*list_periods(on), *([chosen.period] if chosen.period else [])])
    others = [period for period in periods if period != first or period == chosen.period]
    return {
        "organization": [(place.organization.code, place.short_name)],
        "period": [("", written(first)), *((str(period), written(period)) for period in others)],
    }


def _table(summary: ScoreSummary | None, scheme: Scheme | None) -> Table:
    """Build the table of direct children with their mean and one column for each institution that is owed."""
    means, rates = (summary.means, summary.rates) if summary else ({}, {})
    owed = {institution for _step, institution in rates}

    def mean(row: Placement) -> float | None:
        return labels.mark_as_number(means[row.path].units) if row.path in means else None

    def share(code: str) -> Any:
        def of(row: Placement) -> float | None:
            measure = rates.get((row.path, code))
            return measure.numerator / measure.denominator if measure else None

        return of

    institutions = [(code, name) for code, name in _institutions(scheme).items() if code in owed]
    return Table(
        (
            Column("name", _("Organisation"), "short_name", by=("sort_key",), width="wide"),
            Column("marked", pgettext_lazy("score", "With a mark"), lambda row: _marked_count(means, row), align="end"),
            Column("mean", _("Average score"), mean, align="end"),
            *(Column(code, name, share(code), align="end", kind="percent") for code, name in institutions),
        ),
        order=("path", "id"),
        phone=("marked", "mean"),
    )


def _institutions(scheme: Scheme | None) -> dict[str, str]:
    """Return the institutions that a scheme reads, by its names."""
    found: dict[str, str] = {}
    for tree in scheme.trees.values() if scheme else ():
        for node in walk(tree):
            if isinstance(node, ByRate | ByCount) and node.measure.startswith("duty:"):
                found.setdefault(node.measure.split(":")[1], in_words(node.name))
    found.pop("*", None)
    return found


def _marked_count(means: dict[str, MeanMark], row: Placement) -> int:
    return means[row.path].marked if row.path in means else 0


@page(VIEW)
def group_position(request: PageRequest) -> HttpResponse:
    """Show where the live mark of an organisation lies in its group of the district: a page, or part of one."""
    period_code = request.GET.get("period", "")
    period = read_period(period_code) if period_code else running_quarter(request.on)
    place = find_chosen_or_past(request, VIEW, until=period.last)
    position = _live_group_position(request, place, period)
    return render_page(
        request, "assessments/scores/group.html", {"place": place, "period": period, "among": position}, block="group"
    )


def _live_group_position(request: PageRequest, place: Placement, period: Period) -> GroupPosition | None:
    """Return the quarter of the group in which the mark lies; None without a mark or in a very small group."""
    code = request.GET.get("scheme", "")
    version = find_scheme_version(period, code)
    lines = calculate_live_lines(find_district_path(place.path), str(period), request.on, code) if version else ()
    own_line = next((line for line in lines if line.organization_id == place.organization_id), None)
    if version is None or own_line is None or own_line.units is None:
        return None
    marks = [line.units for line in lines if line.group == own_line.group]
    return find_group_position(own_line.units, marks, load_scheme(version).fewest)
