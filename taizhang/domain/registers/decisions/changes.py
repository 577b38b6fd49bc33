"""Load how the fields and logs of entries have changed, in the order in which the changes took effect."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

from taizhang.core.models import AuditEntry
from taizhang.core.statements import bind_keys
from taizhang.domain.registers.calculation.withholding import list_withheld
from taizhang.domain.registers.models import Correction, Entry, LogRow
from taizhang.domain.registers.values.written_texts import is_same

Values = Mapping[str, Any]


class Moment(NamedTuple):
    """The time and row ID of a stored change, for sorting.

    All rows of one action share the same time, and their IDs sort in order of creation.
    """

    at: datetime
    key: UUID


@dataclass(frozen=True, slots=True)
class FieldChange:
    """A change of one field, with all values of the entry before and after it."""

    code: str
    moment: Moment
    by_name: str
    reason: str
    before: Values
    after: Values


@dataclass(frozen=True, slots=True)
class LogChange:
    """A row of the log `code` that was added, replaced or removed."""

    code: str
    moment: Moment
    by_name: str
    reason: str
    before: LogRow | None
    after: LogRow | None
    first: LogRow  # The first row in the chain of replacements.


Change = FieldChange | LogChange


def load_field_changes(entries: Sequence[Entry]) -> Mapping[UUID, list[FieldChange]]:
    """Load the changes to the entries' fields, keyed by entry ID.

    A correction that no longer changes anything, as can happen after two people are merged, is left out. So are the
    changes to a decision that the entry withholds.
    """
    corrections = defaultdict(list)
    for correction in Correction.objects.filter(entry__in=bind_keys([entry.pk for entry in entries])):
        corrections[correction.entry_id].append(correction)
    return {entry.pk: list(_split_corrections(entry, corrections[entry.pk])) for entry in entries}


def _split_corrections(entry: Entry, corrections: Sequence[Correction]) -> Iterator[FieldChange]:
    values = [*(correction.before for correction in corrections), entry.values]
    withheld = list_withheld(entry)
    for correction, after in zip(corrections, values[1:], strict=True):
        moment = Moment(correction.at, correction.pk)
        for code in correction.fields:
            if code not in withheld and not is_same(correction.before, after, code):
                yield FieldChange(code, moment, correction.by_name, correction.reason, correction.before, after)


def load_log_changes(keys: Collection[UUID]) -> Mapping[UUID, list[LogChange]]:
    """Load the changes to the logs of the entries with the IDs `keys`, except changes that never took effect."""
    stored = LogRow.objects.filter(entry__in=bind_keys(keys), confirmed=True, removes=False) if keys else ()
    rows = {row.pk: row for row in stored}
    replaced = {row.replaces_id for row in rows.values()}
    removed = {row for row in rows.values() if row.pk not in replaced and row.removed_at}
    removers = _name_removers(removed)
    changes = defaultdict(list)
    for row in rows.values():
        first = row
        while first.replaces_id in rows:
            first = rows[first.replaces_id]
        earlier = rows.get(row.replaces_id) if row.replaces_id else None
        moment = Moment(row.since or row.at, row.pk)
        changes[row.entry_id].append(LogChange(row.log, moment, row.by_name, row.reason, earlier, row, first))
        if row.removed_at and row in removed:
            name = removers.get((row.entry_id, row.removed_at), "")
            moment = Moment(row.removed_at, row.pk)
            changes[row.entry_id].append(LogChange(row.log, moment, name, row.removed_because, row, None, first))
    return {key: sorted(listed, key=lambda change: change.moment) for key, listed in changes.items()}


def _name_removers(rows: Collection[LogRow]) -> dict[tuple[UUID | None, datetime], str]:
    """Look up in the audit trail who removed log rows. Return the names, keyed by entry ID and time of removal."""
    if not rows:
        return {}
    notes = AuditEntry.objects.filter(
        verb__in=("registers.unlog", "registers.log-confirm"), subject_id__in={row.entry_id for row in rows}
    )
    return {(key, at): name for key, at, name in notes.values_list("subject_id", "at", "actor_name")}
