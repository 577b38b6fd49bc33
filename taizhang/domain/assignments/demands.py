"""Read the demands that an office has made. Each unit owes at most one for each kind of rows."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from django.contrib.postgres.expressions import ArraySubquery
from django.db.models import OuterRef, QuerySet

from taizhang.domain.assignments.models import Recipient, RecipientQuerySet, Repetition, WatchedRow
from taizhang.domain.assignments.watches import PlacedRow, find_open_rows
from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.names import placement, right_under
from taizhang.kernel import trees


@dataclass(frozen=True, slots=True)
class OpenDemand:
    """What a unit still owes, with the documents that have asked for it."""

    due_on: date
    report_ids: frozenset[UUID | None]
    open_rows: frozenset[UUID]
    has_progress: bool


def find_owed_demands(on: date) -> RecipientQuerySet:
    """Find the recipients that owe a demand, the oldest first."""
    recipients = Recipient.objects.owing(on).exclude(assignment__watch="").filter(assignment__given_on__lte=on)
    return recipients.select_related("assignment", "duty").order_by("assignment__given_on", "assignment_id", "pk")


def list_open_demands(office_id: UUID, watch: str, on: date) -> dict[UUID, OpenDemand]:
    """List by unit those of an office about one kind of rows."""
    owed = find_owed_demands(on).filter(assignment__organization=office_id, assignment__watch=watch)
    watched = WatchedRow.objects.filter(recipient=OuterRef("pk")).values("row_id")
    recipients: QuerySet[Any] = owed.annotate(
        row_ids=ArraySubquery(watched),
        open_ids=ArraySubquery(watched.filter(is_open=True)),
        repeated_in=ArraySubquery(Repetition.objects.filter(recipient=OuterRef("pk")).values("report_id")),
    )
    keys = {key for recipient in recipients for key in recipient.open_ids}
    open_keys = set(find_open_rows(watch, keys, on)) if keys else set()
    demands: dict[UUID, OpenDemand] = {}
    for recipient in recipients:
        rows = frozenset(recipient.row_ids)
        reports = frozenset([recipient.assignment.source_id, *recipient.repeated_in])
        if open_rows := rows.intersection(open_keys):
            demand = OpenDemand(recipient.duty.due_on, reports, open_rows, open_rows != rows)
            demands.setdefault(recipient.duty.organization_id, demand)
    return demands


def split_among_units(office: Organization, rows: Mapping[UUID, PlacedRow], on: date) -> dict[UUID, list[UUID]]:
    """Give each row to the unit at or above it, or to the office if it is its own; leave out rows from elsewhere."""
    place = placement(office, on)
    below = dict(right_under(place, on).values_list("path", "organization_id"))
    units = defaultdict(list)
    for key, row in rows.items():
        if row.path == place.path:
            units[office.pk].append(key)
        for path in below.keys() & {*trees.above(row.path), row.path}:
            units[below[path]].append(key)
    return units
