"""Count what still waits for a review before a year is closed, with the conditions of the lists that show it."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import Count, QuerySet, Value
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access.roles import Permission
from taizhang.domain.registers.year_end import find_closing_year
from taizhang.kernel.workflow import State
from taizhang.web.additions import Addition, Lookup, OfficeYear, ToDo
from taizhang.web.assessments.scores.lookups import placed_objections
from taizhang.web.duties.lists import DutyFilter, find_chosen_duties
from taizhang.web.records.lists import find_records
from taizhang.web.registers.log_lookups import find_waiting_rows
from taizhang.web.registers.lookups import find_waiting_entries
from taizhang.web.ui.formats import format_number
from taizhang.web.ui.pages import PageRequest, within


@dataclass(frozen=True, slots=True)
class Total:
    """A number of rows."""

    count: int


def list_waiting(request: PageRequest, closing: OfficeYear) -> Iterator[Addition]:
    """Yield a line for each kind of which something waits; its `action_url` is the page on which that is settled."""
    place, days = closing.desk.place, closing.period
    records = find_records(request, closing.desk.code, place).filter(held_on__range=(days.first, days.last))
    url = reverse("records:list", query={**closing.query, "state": State.SUBMITTED.value})
    queue = reverse("reviews:queue", query={"everyone": "on"})
    yield _count(records.filter(submission__state=State.SUBMITTED), gettext("Records: {count}"), url, queue=queue)

    duties = find_chosen_duties(request, DutyFilter(state="explained", period=days), place)
    url = reverse("duties:list", query={**closing.query, "state": "explained"})
    yield _count(duties, gettext("Explanations: {count}"), url)

    if closing.year >= find_closing_year(request.today):  # their list is not divided by years
        entries, changes = find_waiting_entries(request), len(find_waiting_rows(request))
        yield _count(entries, gettext("Register entries: {count}"), reverse("registers:waiting"), more=changes)

    objections = placed_objections().waiting().filter(assessment__period=str(days))
    url = reverse("scores:objections", query={"state": "waits", "period": str(days)})
    yield _count(within(request, objections, Permission.SCORES_VIEW), gettext("Objections: {count}"), url)


def _count(rows: QuerySet[Any], words: str, url: str, *, queue: str = "", more: int = 0) -> Lookup[Total]:
    def describe(totals: list[Total]) -> Iterator[ToDo]:
        if count := sum(total.count for total in totals) + more:
            yield ToDo(words.format(count=format_number(count)), "", url, "review", action_url=queue or url)

    return Lookup(rows.order_by().values(all=Value(1)).annotate(count=Count("pk")), Total, describe)
