"""Query the open demands that an office's documents have made of its units.

A demand tracks rows of one kind, such as findings. A unit owes at most one demand for each kind.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.contrib.postgres.expressions import ArraySubquery
from django.db.models import OuterRef, QuerySet

from taizhang.domain.assignments.models import Recipient, RecipientQuerySet, WatchedRow
from taizhang.domain.assignments.watches import PlacedRow, find_open_rows
from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.names import find_child_placements, placement
from taizhang.kernel import trees


class MadeDemand(NamedTuple):
    """One document's demand on a unit: the report, the deadline and the IDs of the rows to deal with."""

    report_id: UUID | None
    due_on: date
    rows: frozenset[UUID]


@dataclass(frozen=True, slots=True)
class OpenDemand:
    """A demand that a unit still owes, with its open rows and the documents that have made it."""

    made: tuple[MadeDemand, ...]  # Oldest first.
    open_rows: frozenset[UUID]

    @property
    def due_on(self) -> date:
        """The deadline set by the first document that made the demand."""
        return self.made[0].due_on

    @property
    def report_ids(self) -> frozenset[UUID | None]:
        """The IDs of the reports that have made this demand."""
        return frozenset(made.report_id for made in self.made)

    @property
    def has_progress(self) -> bool:
        """Whether any of the demanded rows has been dealt with."""
        return any(not made.rows <= self.open_rows for made in self.made)

    def narrow(self, rows: Collection[UUID]) -> OpenDemand | None:
        """Return this demand with the history of whichever of `rows` was demanded by the most reports.

        Return None if none of `rows` is open in this demand. This is needed because an organisation owes a single
        demand for all its missing duties, and a newly missing duty must not appear to have been reported before.
        """
        histories = {tuple(made for made in self.made if row in made.rows) for row in self.open_rows.intersection(rows)}
        demands = [OpenDemand(history, self.open_rows) for history in histories if history]
        return min(demands, key=lambda demand: (-len(demand.report_ids), demand.due_on), default=None)


def find_owed_demands(on: date) -> RecipientQuerySet:
    """Find the assignment recipients that have yet to meet a document's demand, the oldest demand first."""
    recipients = Recipient.objects.owing(on).exclude(assignment__watch="").filter(assignment__given_on__lte=on)
    return recipients.select_related("assignment", "duty").order_by("assignment__given_on", "assignment_id", "pk")


def list_open_demands(office_id: UUID, watch: str, on: date) -> dict[UUID, OpenDemand]:
    """Return the open demands of an office for one kind of watched row, keyed by the unit's ID."""
    owed = find_owed_demands(on).filter(assignment__organization=office_id, assignment__watch=watch)
    watched = WatchedRow.objects.filter(recipient=OuterRef("pk")).values("row_id")
    recipients: QuerySet[Any] = owed.annotate(
        first_ids=ArraySubquery(watched.filter(is_added=False)),
        open_ids=ArraySubquery(watched.filter(is_open=True)),
    ).prefetch_related("repetitions")
    watched_ids = {key for recipient in recipients for key in recipient.open_ids}
    open_ids = set(find_open_rows(watch, watched_ids, on)) if watched_ids else set()
    demands: dict[UUID, OpenDemand] = {}
    for recipient in recipients:
        made_demands = [
            MadeDemand(recipient.assignment.source_id, recipient.duty.due_on, frozenset(recipient.first_ids))
        ]
        for repetition in recipient.repetitions.all():
            made_demands.append(MadeDemand(repetition.report_id, repetition.due_on, frozenset(repetition.row_ids)))
        if open_rows := frozenset(open_ids.intersection(recipient.open_ids)):
            demands.setdefault(recipient.duty.organization_id, OpenDemand(tuple(made_demands), open_rows))
    return demands


def split_among_units(office: Organization, rows: Mapping[UUID, PlacedRow], on: date) -> dict[UUID, list[UUID]]:
    """Group the IDs of `rows` by the unit directly below `office` that is responsible for them.

    The office's own rows go to the office. Rows outside its subtree are omitted.
    """
    office_place = placement(office, on)
    unit_ids_by_path = dict(find_child_placements(office_place, on).values_list("path", "organization_id"))
    units = defaultdict(list)
    for row_id, row in rows.items():
        if row.path == office_place.path:
            units[office.pk].append(row_id)
        for path in unit_ids_by_path.keys() & {*trees.above(row.path), row.path}:
            units[unit_ids_by_path[path]].append(row_id)
    return units
