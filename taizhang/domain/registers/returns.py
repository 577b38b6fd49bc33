"""Find the steps and log rows that were sent back."""

from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery

from taizhang.core.days import end_of_day
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Notice
from taizhang.domain.registers.models import Entry, LogRow, StepTaken
from taizhang.domain.reviews.corrections import TIME_TO_CORRECT, select_correction_end, select_decisive_day
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.workflow import State

REOPENED = "reopened"  # why a step was taken out


def find_returned_steps(on: date) -> QuerySet[StepTaken]:
    """Find the steps that a reviewer had sent back by the end of a day, or whose confirmation was revoked."""
    is_returned = Q(pk__in=Submission.objects.filter(state=State.RETURNED).values("subject_id"))
    is_revoked = Q(confirmed=True, confirmed_for__isnull=False) & ~Q(removed_because=REOPENED)
    steps: QuerySet[StepTaken] = StepTaken.objects.filter(is_returned | is_revoked, removed_at__lt=end_of_day(on))
    return steps


def select_submission_day(step: str, on: date, until: date) -> Subquery:
    """Select the day that must have been in time for an entry's returned step to have time `until` a day."""
    returns: QuerySet[Any] = find_returned_steps(on).filter(step=step, reopens=None)
    same = returns.filter(entry=OuterRef("entry"))
    decisive = select_decisive_day(same.filter(at__lte=OuterRef("at")), same, "removed_at")
    recent = returns.alias(end=select_correction_end("removed_at")).filter(entry=OuterRef("pk"), end__gte=until)
    return Subquery(recent.order_by("removed_at").values(submitted_on=decisive)[:1])


def find_returned_rows(entry: Entry) -> QuerySet[LogRow]:
    """Find an entry's returned log rows, until their day is entered again or the log goes on a week later.

    Only the notice to its author tells a returned row from a withdrawn one.
    """
    notices = Notice.objects.filter(person=OuterRef("by_person_id"), kind=Kind.STEP_RETURNED, about_id=OuterRef("pk"))
    later = entry.log_rows.filter(log=OuterRef("log"), at__gte=OuterRef("removed_at"), pk__gt=OuterRef("pk"))
    is_settled = Exists(later.filter(Q(on=OuterRef("on")) | Q(at__gt=OuterRef("removed_at") + TIME_TO_CORRECT)))
    rows: QuerySet[LogRow] = entry.log_rows.filter(Exists(notices), ~is_settled, confirmed=False)
    return rows
