"""Say how long an organisation has to correct work that an office has sent back.

Work that came by its last day gets a week from its return, and so does each correction that came in time. Late work
gets nothing, and neither does work that the organisation has withdrawn itself.
"""

from datetime import date, timedelta
from typing import Any

from django.db.models import Case, DateField, Exists, F, Func, OuterRef, QuerySet, Subquery, When
from django.db.models.functions import TruncDate

TIME_TO_CORRECT = timedelta(days=7)


def find_correction_deadline(due_on: date, submitted_on: date, returned_on: date) -> date:
    """Return the last day of returned work. The time for which it lay with the office is not the organisation's."""
    return max(due_on, returned_on + TIME_TO_CORRECT) if submitted_on <= due_on else due_on


def select_correction_end(returned_at: str) -> Func:
    """Select the last day of the week that follows the return in a column."""
    template = f"(%(expressions)s + {TIME_TO_CORRECT.days})"
    return Func(TruncDate(returned_at), template=template, output_field=DateField())


def select_decisive_day(
    submissions: QuerySet[Any], returns: QuerySet[Any], returned_at: str, first_day: str = ""
) -> Subquery:
    """Select the day of the last submission that did not follow a return within a week.

    All rounds were in time if this day was, so SQL needs no recursion. Submissions have their moment in `at`, and
    `returns` is a subquery of them. `first_day` can name a column that gives the day of the first submission instead.
    """
    earlier = returns.filter(**{f"{returned_at}__lte": OuterRef("at")}, pk__lt=OuterRef("pk"))
    is_correction = Exists(earlier.alias(end=select_correction_end(returned_at)).filter(end__gte=OuterRef("day")))
    others = submissions.annotate(day=TruncDate("at")).filter(~is_correction)
    decisive = Case(When(Exists(earlier), then=F("day")), default=F(first_day)) if first_day else F("day")
    return Subquery(others.order_by("-at").values(decisive_day=decisive)[:1])
