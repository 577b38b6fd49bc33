"""Select the duties that count in a period, and describe the pack in force for the article's figures."""

from datetime import date
from typing import Any

from django.db.models import F, Func, QuerySet, TextField, Value
from django.db.models.functions import Concat, Least

from taizhang.core.cache import per_request
from taizhang.domain.duties.models import (
    Duty,
    DutyQuerySet,
    Pack,
    ProgrammeItem,
    Standard,
)
from taizhang.domain.duties.packfile.definitions import STUDY_GROUP
from taizhang.domain.duties.programmes import find_programme
from taizhang.kernel import trees
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period, Span

_TEXT = TextField()
# The step of a path that follows a given one, or NULL. A regular expression would be slower.
_NEXT_STEP = "(NULLIF(split_part(split_part(%(expressions)s, 2), '/', 1), '') || '/')"
LONGEST_MONTH = 31  # days


def find_counted_duties(path: str, period: Period | Span, *, on: date) -> DutyQuerySet:
    """Return the duties of institutions due within a period that count for organisations at or below a path.

    Waived ones do not count. Each duty counts where its organisation was when it was due, or is on the day if that is
    earlier: after later moves, mergers or closures, past months keep their numbers, and a year is the sum of them.
    """
    counted = Duty.objects.filter(standard__isnull=False)
    return counted.in_period(period).placed(Least(F("due_on"), Value(on))).under(path).owed(on)


def find_last_counted_day(period: Period | Span, on: date) -> date:
    """Return the day by which a duty of a period must be due to count on a day, unless it was met early.

    A week or a month counts whole. A longer period counts up to the end of the running month.
    """
    is_short = (period.last - period.first).days < LONGEST_MONTH
    return period.last if is_short else min(period.last, Period.containing(on, Kind.MONTH).last)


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


def select_child_path(path: str) -> Any:
    """Select the path one step below, or the path itself, also for rows from before the organisation moved."""
    step = Func(F("org_path"), Value(trees.last_step(path)), template=_NEXT_STEP, output_field=_TEXT)
    return Concat(Value(path), step, output_field=_TEXT)
