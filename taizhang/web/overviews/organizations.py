"""The overview of an organisation, with its duties, its progress and its direct children.

A `place` is a `Placement`: an organisation's name, kind and position in the tree during one period.

The overview works with two days. `request.on` is the day that the page shows. `day` is the day of the traffic light,
which is earlier for a user who sees the light only with a delay (`visible_light_day` in `web/orgs/context.py`).
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Count, Exists, QuerySet, Subquery, Value
from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.core.statements import prepare
from taizhang.domain.access import policy
from taizhang.domain.access.past_scopes import covered
from taizhang.domain.access.roles import Permission
from taizhang.domain.access.staffing import count_columns
from taizhang.domain.access.visibility import Visibility
from taizhang.domain.counts.indicators.duties.progress import Progress, ProgressBreakdown, count_progress_breakdown
from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.domain.duties.queries import (
    LightStatus,
    calculate_light,
    calculate_lights_of,
    count_left_waiting,
    find_published_day,
    list_current_duties,
)
from taizhang.domain.inspections.supervision.queries import find_supervisor
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Membership, Placement, Post
from taizhang.domain.orgs.names import BY_NAME, find_child_placements
from taizhang.domain.orgs.tree.successions import find_ended_around
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period
from taizhang.web.additions import organization_page, read_groups
from taizhang.web.duties.labels import DutyDetail, LightDetail, describe_duty, group_backlog
from taizhang.web.ledger.grid.months import build_year
from taizhang.web.orgs.acts import build_phone_url, list_acts, offer_finding, select_act_columns
from taizhang.web.orgs.context import (
    has_permission_over,
    holds_grant_at,
    link_if_readable,
    organization_heading,
    show_last_day,
    url_on_day,
    visible_light_day,
)
from taizhang.web.orgs.late_reviews import list_late_reviews
from taizhang.web.procedures.branch_changes.pages import offer_request
from taizhang.web.ui.areas import sees_area
from taizhang.web.ui.lists.paging import slice_rows
from taizhang.web.ui.page_names import get_page_name
from taizhang.web.ui.pages import (
    PageRequest,
    find_organization_or_past,
    page,
    render_page,
)
from taizhang.web.ui.readers import find_viewer

VIEW = Permission.ORGS_VIEW


@dataclass(frozen=True, slots=True)
class ChildOrganization:
    """A direct child organisation, with the year's completion of its subtree and its traffic light."""

    place: Placement
    completion: Measure
    light: LightStatus


@dataclass(frozen=True, slots=True)
class ChildrenPage:
    """One page of an organisation's direct children, with their total and the pagination cursors."""

    lines: list[ChildOrganization]
    count: int
    after: str = ""
    before: str = ""


def list_children(place: Placement, on: date, year: ProgressBreakdown, query: Mapping[str, str]) -> ChildrenPage:
    """Return the requested page of the direct children of `place`, sorted by name.

    If there are no children, the queries for their traffic lights are skipped.
    """
    children = find_child_placements(place, on)
    # Grouping by a constant gives one total, which the query for the page then fetches as a subquery.
    count = children.order_by().annotate(all=Value(1)).values("all").annotate(count=Count("pk")).values("count")
    part = slice_rows(children.annotate(siblings=Subquery(count)), BY_NAME, query)
    if not part.rows:
        return ChildrenPage([], 0)
    shown = calculate_lights_of([row.organization_id for row in part.rows], find_published_day(on))
    lines = [
        ChildOrganization(row, year.by_child.get(row.path, Progress()).met, shown[row.organization_id])
        for row in part.rows
    ]
    return ChildrenPage(lines, part.rows[0].siblings, part.after, part.before)  # type: ignore[attr-defined]  # annotated


@page(VIEW)
def organization(request: PageRequest, code: str) -> HttpResponse:
    """Show an organisation's outstanding duties, its progress this year, and its direct children."""
    place = find_organization_or_past(request, code, until=request.on)
    if not has_permission_over(request, VIEW, place):
        return _render_departed(request, place)
    show_last_day(request, place)
    context = organization_heading(request, place, "overview")
    context["is_whole"] = is_whole = sees_area(request, place)
    day = visible_light_day(request, place)
    # `glance` is the placement again, annotated with the figures of `_select_summary`.
    context["glance"] = glance = _summary_context(request, place, day)
    if has_permission_over(request, Permission.DUTIES_VIEW, place):
        context |= _status_context(request, place, day, glance.reviews)
    if has_permission_over(request, Permission.VISITS_VIEW, place):
        context["supervisor"] = find_supervisor(place, request.on)
    # Acts are shortcuts for dealing with another organisation, so a user with a role in this one gets none.
    context["acts"] = (
        [] if holds_grant_at(request, place) else list_acts(request, glance) + offer_finding(request, glance)
    )
    context["phone_url"] = build_phone_url(place.organization.contact_phone)
    additions = organization_page.collect(request, place)
    context["added"], context["requests"] = read_groups([additions, offer_request(request, place)])
    ended = find_ended_around(place.organization_id, request.on) if glance.has_ended_around and is_whole else ()
    context["ended_around"] = [(row, link_if_readable(request, row)) for row in ended]
    return render_page(request, "orgs/overview.html", context)


def _render_departed(request: PageRequest, place: Placement) -> HttpResponse:
    """Render the page for an organisation that left the user's scope, linking to data still readable."""
    code = place.organization.code
    scopes = partial(policy.scope, request.account, on=request.today)
    last_day = (place.ends_on or request.on).isoformat()
    offered: tuple[tuple[Permission, str, str, dict[str, str]], ...] = (
        (Permission.RECORDS_VIEW, gettext("Ledger"), "ledger:ledger", {"view": "duties", "until": last_day}),
        (Permission.SCORES_VIEW, gettext("Results and their use"), "scores:mine", {"view": "results"}),
    )
    links = [
        (label, reverse(route, query={"organization": code, **query}))
        for permission, label, route, query in offered
        if covered(scopes(permission), place.path)
    ]
    trail = [(get_page_name("/organizations/"), url_on_day("/organizations/", request)), (place.short_name, None)]
    return render_page(request, "orgs/departed.html", {"place": place, "trail": trail, "links": links})


def _status_context(request: PageRequest, place: Placement, day: date, reviews: int) -> dict[str, Any]:
    """Build the overview page's context for the traffic light, current duties and yearly progress.

    `day` is the day whose light the user may see. `reviews` is the number of reviews that the organisation's office has
    left overdue.
    """
    rules = find_pack(request.on)
    if rules is None:
        return {"owed": None}
    is_branch = place.kind in BRANCHES
    is_whole = sees_area(request, place)
    year = (
        ProgressBreakdown({}, {}, {})
        if is_branch
        else count_progress_breakdown(find_viewer(request), place, Period.of_year(request.on.year))
    )
    light_duties = list_current_duties(place.organization_id, day)
    light_details = [describe_duty(duty, rules, day, place) for duty in light_duties]
    # Higher offices see the light with a delay, but the duties as of the page's day.
    is_delayed = day != request.on
    current_details = light_details
    if is_delayed:
        current_duties = list_current_duties(place.organization_id, request.on)
        current_details = [describe_duty(duty, rules, request.on, place) for duty in current_duties]
    return {
        **_group_duties(current_details, request.on),
        "is_light_outdated": _find_unfinished(light_details) != _find_unfinished(current_details),
        "has_own_home": is_branch and holds_grant_at(request, place),
        "lamp": LightDetail(calculate_light(light_duties, day, reviews=reviews), rules, light_details),
        "late_reviews": list_late_reviews(request, place, day, rules) if reviews and is_whole else [],
        "light_day": day,
        "delayed": is_delayed,
        "shorts": {rule.code: in_words(rule.short) for rule in rules.institutions},
        "year": request.on.year,
        "months": build_year(request, place, rules) if is_branch else None,
        "requirements": [(code, progress) for code, progress in year.by_requirement.items() if progress.due],
        "children": list_children(place, request.on, year, request.GET) if is_whole else None,
    }


def _group_duties(details: list[DutyDetail], on: date) -> dict[str, Any]:
    """Return the template context with the unfinished duties (`owed`) and the finished ones (`settled`)."""
    return {
        "owed": group_backlog((detail for detail in details if detail.state != "done"), on),
        "settled": [detail for detail in details if detail.state == "done"],
    }


def _find_unfinished(details: Iterable[DutyDetail]) -> set[UUID]:
    return {detail.duty.pk for detail in details if not detail.finished}


def _summary_context(request: PageRequest, place: Placement, day: date) -> Any:
    """Return `place` annotated with its secretary, member count and overdue reviews, in one query."""
    places = prepare(_select_summary, request, place.organization_id, place.path, day, holds_grant_at(request, place))
    return places.filter(pk=place.pk).select_related("organization").fetch_first()


def _select_summary(request: PageRequest, organization_id: UUID, path: str, day: date, is_own: bool) -> QuerySet[Any]:
    """Select placements with the annotations that an organisation's overview page needs, such as its member count.

    `secretary_id` is set only if the user may open the secretary's page. If the user holds a role in the organisation
    (`is_own`), the annotations of `select_act_columns` are not needed and are left out.
    """
    secretary = Post.objects.on(request.on).filter(organization=organization_id, kind=PostKind.SECRETARY)
    visibility = Visibility.of(request.account, request.today)
    people = Membership.objects.on(request.on).placed(request.on).under(path)
    return Placement.objects.annotate(
        **count_columns({"members": people}),
        **({} if is_own else select_act_columns(request)),
        has_ended_around=Exists(find_ended_around(organization_id, request.on)),
        reviews=count_left_waiting(day, "organization"),
        secretary=Subquery(secretary.values("person__name")[:1]),
        secretary_id=Subquery(visibility.annotate_reach(secretary).filter(is_reached=True).values("person_id")[:1]),
    )
