"""Build the home pages of offices and of the district."""

from collections import Counter
from datetime import date
from urllib.parse import quote
from uuid import UUID

from django.db.models import Q

from taizhang.core.cache import cached
from taizhang.domain.access.roles import Permission
from taizhang.domain.access.staffing import count_columns
from taizhang.domain.duties import queries
from taizhang.domain.duties.indicators.progress import count_months, count_parts
from taizhang.domain.duties.months import find_unissued_months
from taizhang.domain.duties.packs import PackRules, find_pack
from taizhang.domain.orgs import names
from taizhang.domain.orgs.calendar import find_missing_year
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.measures import Light
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.web.home.concerns import find_concerns
from taizhang.web.home.next_steps import has_approved_record, has_no_duties, next_steps
from taizhang.web.programme.progress import FIRST_DAYS, MonthProgress, Part
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.readers import find_viewer

TURN_OF_YEAR = (11, 12, 1, 2)  # months in which the holidays of a new year are entered


def build_office_home(request: PageRequest, desk: Desk) -> dict[str, object]:
    """Build everything the page shows, in a fixed number of queries."""
    rules = find_pack(request.on)
    if rules is None:
        return {"rules": None}
    return _build_overview(request, desk, rules)


def build_district_home(request: PageRequest, desk: Desk) -> dict[str, object]:
    """Build everything the page shows, in a fixed number of queries; for a new district the next steps come first."""
    rules = find_pack(request.on)
    may_issue = desk.may(Permission.DUTIES_ISSUE)
    steps = [] if rules and _has_begun(request, desk) else next_steps(request, desk)
    unissued = find_unissued_months(request.today) if may_issue else []
    common = {"steps": steps, "missing": _year_to_enter(request, desk), "unissued": unissued}
    if rules is None or has_no_duties(steps):
        return {"rules": None, "may_publish": desk.may(Permission.PACKS_PUBLISH), **common}
    return {**_build_overview(request, desk, rules), **common}


def _has_begun(request: PageRequest, desk: Desk) -> bool:
    """Check whether a district is past its first steps. Only a new one has to count its duties for this."""
    if has_approved_record():
        return True
    return any(met.numerator for met in count_months(find_viewer(request), desk.place).values())


def _build_overview(request: PageRequest, desk: Desk, rules: PackRules) -> dict[str, object]:
    """Build what the homes of all offices share. While a month has hardly begun, they show the one before."""
    place = desk.place
    viewer = find_viewer(request)
    office = Part(place.path, place.kind, place.short_name, desk.code)
    units, _total = _survey(place.organization_id, place.path, request.on, queries.find_published_day(request.on))

    def count(month: Period) -> MonthProgress:
        return MonthProgress(request, month, count_parts(viewer, place, month), rules, office, units)

    running = count(Period.containing(request.on, Kind.MONTH))
    ended = count(running.month.previous) if request.on.day <= FIRST_DAYS else running
    return {
        "rules": rules,
        "running": running,
        "progress": ended if ended.parts.total.owed else running,
        "concerns": find_concerns(request, desk),
        "lights": describe_lights(place, request.on),
    }


@cached(*TREE_TABLES)
def _survey(organization_id: UUID, path: str, on: date, seen: date) -> tuple[list[Part], int]:
    """Return those right under a place, by name, and how many were at or below it on the day `seen`; one query."""
    places = Placement.objects.on(on).filter(Q(parent_id=organization_id) | Q(organization_id=organization_id))
    total = count_columns({"total": Placement.objects.on(seen).under(path)})["total"]
    columns = ("path", "kind", "short_name", "organization__code")
    rows = list(places.order_by(*names.BY_NAME).values_list(*columns, total))
    return [Part(*row[:-1]) for row in rows if row[0] != path], rows[0][-1] if rows else 0


def describe_lights(place: Placement, on: date) -> list[tuple[str, int, str]]:
    """Return each colour, how many organisations at and below a place are shown with it, and their list's address."""
    seen = queries.find_published_day(on)
    counts = Counter(line.light for line in queries.calculate_lights([place.path], seen).values())
    _children, total = _survey(place.organization_id, place.path, on, seen)
    counts[Light.GREEN] += total - counts.total()  # those without duties
    listed = f"/organizations/?street={quote(place.organization.code)}&light="
    return [(light.value, counts[light], listed + light.value) for light in Light]


def _year_to_enter(request: PageRequest, desk: Desk) -> int | None:
    """Return the year whose holidays the reader should enter; at other times of the year the calendar shows it."""
    if request.today.month not in TURN_OF_YEAR or not desk.may(Permission.CALENDAR_SET):
        return None
    return find_missing_year(request.today)
