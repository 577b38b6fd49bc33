"""Completion: duties met of those owed, by institution, organisation or month; every number links to its rows."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.db.models import Count, F, Func, QuerySet, TextField, Value
from django.db.models.functions import Concat, Least

from taizhang.core.cache import per_request
from taizhang.core.statements import Statement, as_statement
from taizhang.domain.duties.completion import Completion
from taizhang.domain.duties.explanations import handed_in
from taizhang.domain.duties.models import (
    Duty,
    DutyQuerySet,
    Pack,
    ProgrammeItem,
    Standard,
    due_or_met,
    met,
    met_in_time,
)
from taizhang.domain.duties.packfile.definitions import STUDY_GROUP
from taizhang.domain.duties.programmes import find_programme
from taizhang.kernel import trees
from taizhang.kernel.measures import Measure
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period, Span

Counts = dict[str, "Completion"]
_TEXT = TextField()
# The step of a path that follows a given one, or NULL. A regular expression would be slower.
_NEXT_STEP = "(NULLIF(split_part(split_part(%(expressions)s, 2), '/', 1), '') || '/')"
LONGEST_MONTH = 31  # days


def find_counted_duties(
    path: str, period: Period | Span, *, on: date, due_so_far: bool = False, decided: bool = False
) -> DutyQuerySet:
    """Return the duties of institutions due within a period that count for organisations at or below a path.

    `decided` adds those that follow from decisions and from steps of registers, which no rate of completion counts.
    Waived ones do not count. `due_so_far` leaves out what is neither due by the day nor met early, so that a running
    period is not judged by its end. Each duty counts where its organisation was when it was due, or is on the day if
    that is earlier: after later moves, mergers or closures, past months keep their numbers, and the months of a year
    add up to it.
    """
    counted = Duty.objects.all() if decided else Duty.objects.filter(standard__isnull=False)
    duties = counted.in_period(period).placed(Least(F("due_on"), Value(on))).under(path)
    if not due_so_far or period.last <= on:
        return duties.owed(on)
    return duties.owed(on).filter(due_or_met(on))


def find_last_counted_day(period: Period | Span, on: date) -> date:
    """Return the day by which a duty of a period must be due to count on a day, unless it was met early.

    A week or a month counts whole. A longer period counts up to the end of the running month.
    """
    is_short = (period.last - period.first).days < LONGEST_MONTH
    return period.last if is_short else min(period.last, Period.containing(on, Kind.MONTH).last)


def find_duties_to_date(path: str, period: Period | Span, *, on: date) -> DutyQuerySet:
    """Return the counted duties that are due by that day, or were met early."""
    duties = find_counted_duties(path, period, on=on)
    last = find_last_counted_day(period, on)
    return duties if last == period.last else duties.filter(due_or_met(on, last))


def grouped(duties: DutyQuerySet | Statement, on: date, by: str = "", path: str = "/") -> Counts:
    """Count the duties met of those owed, in total (key "") or grouped, in one query.

    `by` is "institution", "child", "category", "month" or "organization". A child's key is its path (the path itself
    for the organisation's own duties), a month's "2018-M05".
    """
    rows = as_statement(duties)
    if not by:
        return {"": _completion(rows.build().order_by().aggregate(**_counts(on)))}
    return {str(row["group"]): _completion(row) for row in rows.then(_grouped, on, by, path).fetch_dicts()}


def _grouped(duties: DutyQuerySet, on: date, by: str, path: str) -> QuerySet[Duty, Mapping[str, Any]]:
    groups = duties.order_by().annotate(group=_group_key(by, path)).values("group")
    return groups.annotate(**_counts(on)).order_by("group")


def life_institutions(on: date) -> int:
    """Count the institutions of Party life that the pack in force has as standards."""
    return find_life_standards(on).count()


def find_life_standards(on: date) -> QuerySet[Standard]:
    """Find these standards; the study group of a committee is not one of them."""
    return standards(on).exclude(rule__attendees=STUDY_GROUP)


def standards_categories(on: date) -> int:
    """Count the categories of organisations for which the pack in force has standards."""
    return len(set("".join(standards(on).values_list("categories", flat=True))))


def programme_projects(on: date) -> int:
    """Count the projects of the programme."""
    return len(find_programme(on).projects)


def programme_mechanisms(on: date) -> int:
    """Count the mechanisms of the programme."""
    return len(find_programme(on).mechanisms)


def standards(on: date) -> QuerySet[Standard]:
    """Return the standards of the pack in force that are switched on."""
    return Standard.objects.filter(pack=_in_force(on), pack__isnull=False).exclude(rule__contains={"active": False})


def programme(on: date, kind: str) -> QuerySet[ProgrammeItem]:
    """Return the projects or mechanisms in the pack in force."""
    return ProgrammeItem.objects.filter(pack=_in_force(on), pack__isnull=False, kind=kind)


@per_request
def _in_force(on: date) -> Pack | None:
    return Pack.objects.defer("content").in_force(on)


def _counts(on: date) -> dict[str, Count]:
    return {
        "owed_count": Count("pk"),
        "met_count": Count("pk", filter=met(on)),
        "in_time_count": Count("pk", filter=met_in_time(on)),
        "waiting_count": Count("pk", filter=~met(on) & handed_in(on)),
    }


def _completion(row: Mapping[str, int]) -> Completion:
    owed = row["owed_count"]
    return Completion(Measure(row["met_count"], owed), Measure(row["in_time_count"], owed), row["waiting_count"])


def select_child_path(path: str) -> Any:
    """Select the path one step below, or the path itself, also for rows from before the organisation moved."""
    step = Func(F("org_path"), Value(trees.last_step(path)), template=_NEXT_STEP, output_field=_TEXT)
    return Concat(Value(path), step, output_field=_TEXT)


def _month(path: str) -> Any:
    return Func(F("due_on"), Value('YYYY"-M"MM'), function="to_char", output_field=_TEXT)


def _group_key(by: str, path: str) -> Any:
    """Build the expression by which duties below a path are grouped."""
    match by:
        case "institution":
            return F("institution")
        case "category":
            return F("org_place__category")
        case "organization":
            return F("organization_id")
        case "child":
            return select_child_path(path)
        case "month":
            return _month(path)
    raise KeyError(by)
