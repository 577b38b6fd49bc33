"""Find the members and organisations behind a number of the annual return.

Each function takes the path of the counted organisation, or of one directly below it, as `unit`.
"""

from collections.abc import Iterable
from datetime import date, timedelta
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet

from taizhang.domain.indicators.movements import BEFORE, RECRUITED, TOTAL, Change, CountedYear
from taizhang.domain.indicators.return_form import ReturnColumn, Subject
from taizhang.domain.orgs.absences import is_absent
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.domain.orgs.models.absence import AbsenceKind
from taizhang.domain.reports.statistics.counts import FACT_SOURCES, find_members
from taizhang.kernel import trees
from taizhang.kernel.periods import add_years


def find_change_days(year: CountedYear, unit: str, column: ReturnColumn) -> dict[UUID, date] | None:
    """Find the rows of a column of changes, each with its day; None for a column that counts a stock."""
    if column.subject is Subject.ADMITTED:
        return _select_days(year.list_member_changes(), unit, {RECRUITED})
    if column.fact != "movement" or column.values & {BEFORE, TOTAL}:
        return None
    is_members = column.subject is Subject.MEMBERS
    changes = year.list_member_changes() if is_members else year.list_organization_changes()
    return _select_days(changes, unit, column.values)


def find_rows(year: CountedYear, unit: str, column: ReturnColumn, changes: Iterable[UUID] | None) -> QuerySet[Any]:
    """Find the memberships or placements of a column, given what `find_change_days` found."""
    day = year.opening if BEFORE in column.values else year.closing
    # The end of the unit's path, which is the same wherever the counted organisation stood.
    steps = trees.last_step(year.path) + unit.removeprefix(year.path)
    if column.subject is Subject.ORGANIZATIONS:
        if changes is not None:
            return Placement.objects.filter(pk__in=list(changes))
        places = Placement.objects.on(day).filter(path__contains=steps).exclude(kind=Kind.DISTRICT)
        return places if column.fact == "movement" else places.filter(**{f"{column.fact}__in": column.values})
    if changes is None:
        members = find_members(year.path, day).filter(org_path__contains=steps)
    else:
        members = Membership.objects.filter(pk__in=list(changes))
    rows: QuerySet[Any] = members if column.fact == "movement" else members.filter(_match_fact(column, members, day))
    return rows


def _select_days(changes: Iterable[Change], unit: str, movements: Iterable[str]) -> dict[UUID, date]:
    return {change.row_id: change.day for change in changes if change.path == unit and change.movement in movements}


def _match_fact(column: ReturnColumn, members: QuerySet[Any], on: date) -> Q:
    """Build the condition that `ReturnColumn.holds` is true of a member."""
    source, convert = FACT_SOURCES[column.fact]
    match column.fact:
        case "floating":
            return is_absent(AbsenceKind.FLOATING, on)
        case "age" | "joined" if column.is_unknown:
            return Q(**{source: None})
        case "age":
            first = None if column.most is None else add_years(on, -column.most - 1) + timedelta(days=1)
            return _between(source, first, None if column.least is None else add_years(on, -column.least))
        case "joined":
            return _between(source, column.least, column.most)
        case _:
            values = members.values_list(source, flat=True).distinct()
            return Q(**{f"{source}__in": [value for value in values if column.holds(convert(value, on))]})


def _between(source: str, first: date | str | None, last: date | str | None) -> Q:
    return Q(**{f"{source}__range": (first or date.min, last or date.max)})
