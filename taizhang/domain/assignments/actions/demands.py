"""Give the demands of an issued document to the units that have to act, and withdraw them when it is recalled."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from taizhang.core.actions import action, lock_audit_trail, note
from taizhang.core.actor import Actor
from taizhang.core.repetition import require_same
from taizhang.core.statements import prepare_all
from taizhang.domain.assignments.following import follow_rows, settle_duties
from taizhang.domain.assignments.giving import give, withdraw
from taizhang.domain.assignments.models import Assignment, Origin, Recipient, WatchedRow
from taizhang.domain.assignments.watches import PlacedRow, find_open_rows, find_rows
from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.names import placement, right_under
from taizhang.kernel import trees


@dataclass(frozen=True)
class DemandEntry:
    """A sentence of a document, and the rows that it asks to be dealt with; `watch` names their kind."""

    id: UUID
    office: Organization
    text: str
    due_on: date
    watch: str
    rows: Sequence[UUID]
    report_id: UUID


@action
def give_demand(*, entry: DemandEntry, by: Actor) -> Assignment | None:
    """Give one duty to each unit directly below the office that has rows left; None if no unit has.

    Rows are left out if another demand of the office covers them. Twice is harmless.
    """
    Organization.objects.select_for_update(no_key=True).get(pk=entry.office.pk)  # one document at a time
    if existing := Assignment.objects.filter(pk=entry.id).first():
        return require_same(existing, {"text": entry.text, "first_due_on": entry.due_on})
    open_rows = find_open_rows(entry.watch, set(entry.rows) - _find_covered(entry, by.on), by.on)
    # A row that has been dealt with since the document was counted is watched too, because that may be undone.
    others = set(entry.rows) - open_rows.keys() - _find_watched(entry, by.on)
    rows = find_rows(entry.watch, others, by.on) | open_rows
    all_units = _split_among_units(entry.office, rows, by.on)
    units = {unit: keys for unit, keys in all_units.items() if not open_rows.keys().isdisjoint(keys)}
    if not units:
        return None
    assignment = Assignment(
        id=entry.id,
        organization=entry.office,
        origin=Origin.DEMAND,
        source_id=entry.report_id,
        text=entry.text.strip(),
        watch=entry.watch,
        due_on=entry.due_on,
    )
    WatchedRow.objects.bulk_create(
        WatchedRow(recipient=recipient, row_id=key, organization_id=rows[key].organization_id, is_open=key in open_rows)
        for recipient in give(assignment, units, by)
        for key in units[recipient.duty.organization_id]
    )
    return assignment


@action
def withdraw_demands(*, report_id: UUID, because: str, by: Actor) -> None:
    """Withdraw the demands of a recalled report; what is done stays done."""
    withdraw(Assignment.objects.filter(origin=Origin.DEMAND, source_id=report_id), because, by)


@action
def follow_demands(*, by: Actor) -> int:
    """Check all watched rows, since time alone changes some; return how many duties have ended or come back."""
    lock_audit_trail()
    # A duty that was waived meanwhile has not followed its rows.
    current = Recipient.objects.filter(assignment__origin=Origin.DEMAND, assignment__withdrawn_at=None)
    keys = list(current.filter(duty__closes_on__gte=by.on, duty__issued_at__lte=by.at).values_list("pk", flat=True))
    notes = [*follow_rows(prepare_all(WatchedRow), by), *settle_duties(keys, by)]
    for change in notes:
        note(change)
    return len(notes)


def _find_covered(entry: DemandEntry, on: date) -> set[UUID]:
    recipients = Recipient.objects.owing(on).filter(assignment__organization=entry.office)
    rows = WatchedRow.objects.filter(recipient__in=recipients, row_id__in=entry.rows, is_open=True)
    return set(rows.values_list("row_id", flat=True))


def _find_watched(entry: DemandEntry, on: date) -> set[UUID]:
    """Find the rows that a demand of the office asks for, or would ask for again."""
    recipients = Recipient.objects.filter(
        assignment__organization=entry.office, assignment__withdrawn_at=None, duty__closes_on__gte=on
    )
    rows = WatchedRow.objects.filter(recipient__in=recipients, row_id__in=entry.rows)
    return set(rows.values_list("row_id", flat=True))


def _split_among_units(office: Organization, rows: Mapping[UUID, PlacedRow], on: date) -> dict[UUID, list[UUID]]:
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
