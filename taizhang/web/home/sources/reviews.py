"""What awaits the reader on the page of reviews, as one line for each kind."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Count, Min, Q, QuerySet, Value
from django.utils import timezone
from django.utils.translation import gettext, ngettext

from taizhang.core.statements import prepare
from taizhang.domain.access.roles import Permission
from taizhang.domain.access.staffing import find_unstaffed_offices
from taizhang.domain.orgs.models import Placement
from taizhang.domain.reviews.models import LATE_AFTER, Submission
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.reviews.decisions import Decider, DecisionKind
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.formats import format_day, format_number
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class OwnQueue:
    """How many records the reader is to review, how many of them are late, and since when the oldest waits."""

    count: int
    late: int
    oldest: datetime | None


@dataclass(frozen=True, slots=True)
class WaitingDecision:
    """A decision of any other kind."""

    since: datetime


def list_decisions(kind: DecisionKind, request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the waiting decisions of one kind."""
    if kind.is_for(desk):
        yield Lookup(prepare(kind.select, Decider.at(request, desk)), WaitingDecision, partial(_describe_kind, kind))


def _describe_kind(kind: DecisionKind, rows: list[WaitingDecision]) -> Iterator[ToDo]:
    if rows:
        what = kind.line.format(count=format_number(len(rows)))
        note = _choose_note(0) % {"day": format_day(timezone.localdate(min(row.since for row in rows)), "short")}
        yield ToDo(what, note, kind.url, "review", str(kind.action), urgent=True, decisions=len(rows))


def list_own_queue(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the records to review; the line is late when the oldest has waited for over a week."""
    if desk.may(Permission.RECORDS_REVIEW):
        queue = prepare(_select_queue, request.account.person_id, desk.place.path, request.on, request.today)
        yield Lookup(queue, OwnQueue, _describe)


def _select_queue(person_id: UUID, path: str, on: date, today: date) -> QuerySet[Any, Any]:
    """Select what waits at the office with a path, and at those below it that have no staff."""
    is_own = Q(path=path) | Q(organization__in=find_unstaffed_offices(today).values("organization"))
    offices = Placement.objects.on(on).under(path).filter(is_own)
    waiting = Submission.objects.waiting().of_records().known_on(on).exclude(submitted_by_id=person_id)
    rows = waiting.filter(reviewer__in=offices.values("organization")).order_by().values(all=Value(1))
    late = Count("pk", filter=Q(submitted_at__date__lt=on - LATE_AFTER))
    return rows.annotate(count=Count("pk"), late=late, oldest=Min("submitted_at"))


def _describe(queues: list[OwnQueue]) -> Iterator[ToDo]:
    for queue in queues:
        if queue.oldest:
            what = ngettext(
                "%(count)s record is waiting for your review",
                "%(count)s records are waiting for your review",
                queue.count,
            ) % {"count": format_number(queue.count)}
            note = _choose_note(queue.late) % {"day": format_day(queue.oldest, "short"), "count": queue.late}
            due_on = timezone.localdate(queue.oldest) + LATE_AFTER
            yield ToDo(
                what, note, "/reviews/", "review", gettext("Review"), due_on=due_on, urgent=True, decisions=queue.count
            )


def _choose_note(late: int) -> str:
    if not late:
        return gettext("The oldest was submitted on %(day)s.")
    return ngettext(
        "The oldest was submitted on %(day)s. %(count)s has waited for over a week and counts towards the light.",
        "The oldest was submitted on %(day)s. %(count)s have waited for over a week and count towards the light.",
        late,
    )
