"""Choose the few things worth doing on an office's home, each with its act."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from django.db.models import Count, Min, Q, Value
from django.utils import timezone
from django.utils.http import urlencode
from django.utils.translation import gettext, ngettext

from taizhang.domain.access.roles import Permission
from taizhang.domain.access.staffing import find_unstaffed_offices
from taizhang.domain.orgs import names
from taizhang.domain.orgs.models import Placement
from taizhang.domain.reviews.models import LATE_AFTER, Submission
from taizhang.kernel.workflow import State
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.home.desk import Desk
from taizhang.web.home.progress import MonthProgress, Part
from taizhang.web.orgs.acts import Act, offer_call
from taizhang.web.ui.formats import format_day, format_number
from taizhang.web.ui.pages import PageRequest

SUBMISSIONS = "organization__submissions_to_review"  # of a placement


@dataclass(frozen=True, slots=True)
class Concern:
    """A statement that opens its rows, a note, and what to do about it; `others` are folded statements of its kind."""

    title: str
    url: str
    note: str
    acts: Sequence[Act]
    primary: bool = False
    others: Sequence[Act] = ()


@dataclass(frozen=True, slots=True)
class Queue:
    """The records that wait for one office; `own` if it is for the reader to review them."""

    name: str
    code: str
    phone: str
    own: bool
    count: int
    late: int
    oldest: datetime


@dataclass(frozen=True, slots=True)
class OwnQueue:
    """How many records the reader is to review, and since when."""

    count: int
    oldest: datetime | None


def _is_reviewed_by(request: PageRequest, desk: Desk) -> Q:
    """Among the offices at and below a desk: its own, and those that have no staff."""
    return Q(pk=desk.place.pk) | Q(organization__in=find_unstaffed_offices(request.today).values("organization"))


def list_own_queue(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the records to review as one line of the inbox; it is late when the oldest has waited for over a week."""
    if desk.may(Permission.RECORDS_REVIEW):
        offices = Placement.objects.on(request.on).under(desk.place.path).filter(_is_reviewed_by(request, desk))
        waiting = Submission.objects.waiting().of_records().known_on(request.on)
        rows = waiting.filter(reviewer__in=offices.values("organization")).order_by().values(all=Value(1))
        yield Lookup(rows.annotate(count=Count("pk"), oldest=Min("submitted_at")), OwnQueue, _describe_own_line)


def _describe_own_line(queues: list[OwnQueue]) -> Iterator[ToDo]:
    for queue in queues:
        if queue.oldest:
            note = gettext("The oldest was submitted on %(day)s.") % {"day": format_day(queue.oldest, "short")}
            what, due_on = _count_reviews(queue.count), timezone.localdate(queue.oldest) + LATE_AFTER
            yield ToDo(what, note, "/reviews/", "review", gettext("Review"), due_on=due_on, urgent=True)


def _count_reviews(count: int) -> str:
    title = ngettext(
        "%(count)s record is waiting for your review", "%(count)s records are waiting for your review", count
    )
    return title % {"count": format_number(count)}


def find_queues(request: PageRequest, desk: Desk) -> list[Queue]:
    """Find the offices at and below a desk for which records wait, by name; one query."""
    own = _is_reviewed_by(request, desk) if desk.may(Permission.RECORDS_REVIEW) else Value(False)
    waits = {"state": State.SUBMITTED, "subject_kind": "activity", "submitted_at__date__lte": request.on}
    offices = Placement.objects.on(request.on).under(desk.place.path)
    rows: Any = offices.filter(**{f"{SUBMISSIONS}__{lookup}": value for lookup, value in waits.items()})
    rows = rows.annotate(own=own).values_list("short_name", "organization__code", "organization__contact_phone", "own")
    late = Q(**{f"{SUBMISSIONS}__submitted_at__date__lt": request.today - LATE_AFTER})
    rows = rows.annotate(
        count=Count(SUBMISSIONS), late=Count(SUBMISSIONS, filter=late), oldest=Min(f"{SUBMISSIONS}__submitted_at")
    )
    return [Queue(*row) for row in rows.order_by(*names.BY_NAME)]


def describe_queues(queues: Sequence[Queue], today: date) -> Iterator[Concern]:
    """Yield what the reader is to review, then the other office that has let most records wait too long."""
    if own := [queue for queue in queues if queue.own]:
        yield _describe_own(own)
    if slow := [queue for queue in queues if queue.late and not queue.own]:
        slowest = max(slow, key=lambda queue: queue.late)
        note = gettext("They are recorded and only need a review. The oldest was submitted on %(day)s.")
        yield Concern(
            *_describe_late(slowest, today),
            note % {"day": format_day(slowest.oldest, "short")},
            offer_call(slowest.phone),
            others=[Act(*_describe_late(queue, today)) for queue in slow if queue is not slowest],
        )


def _describe_own(queues: Sequence[Queue]) -> Concern:
    count, late = sum(queue.count for queue in queues), sum(queue.late for queue in queues)
    oldest = {"day": format_day(min(queue.oldest for queue in queues), "short"), "count": late}
    note = gettext("The oldest was submitted on %(day)s.")
    if late:
        note = ngettext(
            "The oldest was submitted on %(day)s. %(count)s has waited for over a week and counts towards the light.",
            "The oldest was submitted on %(day)s. %(count)s have waited for over a week and count towards the light.",
            late,
        )
    acts = [Act(gettext("Review"), "/reviews/")]
    return Concern(_count_reviews(count), "/reviews/", note % oldest, acts, primary=True)


def _describe_late(queue: Queue, today: date) -> tuple[str, str]:
    """Return the statement about an office's late records, and their address."""
    title = ngettext(
        "%(name)s: %(count)s record has waited for over a week",
        "%(name)s: %(count)s records have waited for over a week",
        queue.late,
    )
    query = {"state": State.SUBMITTED.value, "reviewer": queue.code, "submitted_before": str(today - LATE_AFTER)}
    return title % {"name": queue.name, "count": format_number(queue.late)}, f"/records/?{urlencode(query)}"


def describe_gaps(progress: MonthProgress, behind: Sequence[Part], code: str) -> Iterator[Concern]:
    """Yield the institution, then the part, with most duties that have no record; `code` is that of the office."""
    if not progress.columns:
        return
    institution = max(progress.columns, key=lambda key: progress.by_institution[key].unrecorded)
    url = f"{progress.build_url(code)}&institution={institution}&state=undone"
    title = _describe_gap(progress.columns[institution], progress.by_institution[institution].unrecorded)
    note = gettext("No institution has more left to do this month.")
    yield Concern(title, url, note, [Act(gettext("See who they are"), url)])
    if behind:
        part = max(behind, key=lambda part: progress.by_part[part.path].unrecorded)
        most = max(progress.columns, key=lambda key: progress.count_unrecorded(part, key))
        note = gettext("Most of them: %(name)s.") % {"name": progress.columns[most]}
        url = f"{progress.build_url(part.code)}&state=undone"
        acts = offer_call(part.phone) or [Act(gettext("See who they are"), url)]
        yield Concern(_describe_gap(part.name, progress.by_part[part.path].unrecorded), url, note, acts)


def _describe_gap(name: str, count: int) -> str:
    title = ngettext(
        "%(name)s: %(count)s duty has no record yet", "%(name)s: %(count)s duties have no record yet", count
    )
    return title % {"name": name, "count": format_number(count)}
