"""Chain audit entries by their hashes (SHA-256), and verify the chain."""

import hashlib
import json
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, NamedTuple

from django.db import connection

from taizhang.core.models import AuditEntry
from taizhang.core.verification.witness import find_lost

GENESIS = "0" * 64
_JSON = json.JSONEncoder(ensure_ascii=False, sort_keys=True, separators=(",", ":"))
CHUNK_SIZE = 2000  # rows held in memory at a time
CHAIN_LOCK = 0x7A_68_61_6E  # one advisory lock per database for the head of the chain
# Foreign keys are checked when a transaction ends. Existing rows are checked before the lock, to keep it short.
_LOCK = """
    SET CONSTRAINTS ALL IMMEDIATE; SET CONSTRAINTS ALL DEFERRED;
    SELECT pg_advisory_xact_lock(%s, hashtext(current_schema()))
"""
_HEAD = "SELECT number, hash FROM audit_auditentry ORDER BY number DESC LIMIT 1"


class Probe(NamedTuple):
    """A condition in SQL, with its parameters."""

    sql: str
    parameters: Sequence[Any]


def lock_chain() -> tuple[int, str]:
    """Wait for other actions that are writing their entries; then they wait until this transaction ends.

    Return the head of the chain, read by a statement of its own once the lock is held.
    """
    return lock_chain_and_probe(())[0]


def lock_chain_and_probe(probes: Sequence[Probe]) -> tuple[tuple[int, str], list[bool]]:
    """Lock the chain likewise, and evaluate some conditions in the statement that reads its head."""
    columns = ", ".join(["head.number", "head.hash", *(probe.sql for probe in probes)])
    parameters = [value for probe in probes for value in probe.parameters]
    with connection.cursor() as cursor:
        query = f"SELECT {columns} FROM (SELECT) one LEFT JOIN ({_HEAD}) head ON true"  # noqa: S608  # written in the source
        cursor.execute(f"{_LOCK}; {query}", [CHAIN_LOCK, *parameters])
        while cursor.nextset():
            pass
        number, previous, *answers = cursor.fetchone()
    return (number or 0, previous or GENESIS), answers


def read_chain_head() -> tuple[int, str]:
    """Return the number and the hash of the last entry."""
    with connection.cursor() as cursor:
        cursor.execute(_HEAD)
        number, previous = cursor.fetchone() or (0, GENESIS)
    return number, previous


def canonical_json(entry: AuditEntry) -> str:
    """Return the hashed fields of an entry as JSON with sorted keys and UTC times."""
    fields = {
        "number": entry.number,
        "at": entry.at.astimezone(UTC).isoformat(timespec="microseconds"),
        "actor_id": str(entry.actor_id or ""),
        "actor_name": entry.actor_name,
        "channel": str(entry.channel),
        "verb": entry.verb,
        "subject_kind": entry.subject_kind,
        "subject_id": str(entry.subject_id or ""),
        "subject_label": entry.subject_label,
        "organization_id": str(entry.organization_id or ""),
        "details": entry.details,
    }
    return _JSON.encode(fields)


def hash_entry(entry: AuditEntry, previous: str) -> str:
    """Hash an entry together with the hash before it."""
    return hashlib.sha256(f"{previous}\n{canonical_json(entry)}".encode()).hexdigest()


@dataclass(frozen=True, slots=True)
class ChainBreak:
    """The first row at which the chain does not hold, and why."""

    number: int
    at: datetime
    because: str


def find_first_break(entries: Iterable[AuditEntry], after: AuditEntry | None = None) -> ChainBreak | None:
    """Walk the chain from its beginning, or on from a row, and name the first broken row, if any."""
    previous, expected = (after.hash, after.number + 1) if after else (GENESIS, 1)
    for entry in entries:
        if entry.number != expected:
            return ChainBreak(expected, entry.at, "missing")
        if entry.previous_hash != previous:
            return ChainBreak(entry.number, entry.at, "link")
        if entry.hash != hash_entry(entry, previous):
            return ChainBreak(entry.number, entry.at, "content")
        previous = entry.hash
        expected = expected + 1
    return None


@dataclass(frozen=True, slots=True)
class AuditVerification:
    """How many rows were read, and the first broken one, if any."""

    count: int
    broken: ChainBreak | None

    @property
    def ok(self) -> bool:
        """Whether the chain holds."""
        return self.broken is None


def verify_audit_trail() -> AuditVerification:
    """Walk the chain from its first row; stops at the first row that does not hold. Then ask the witness."""
    rows = _Counted(AuditEntry.objects.order_by("number").iterator(chunk_size=CHUNK_SIZE))
    broken = find_first_break(rows)
    return AuditVerification(rows.count, broken or _find_lost_end())


def _find_lost_end() -> ChainBreak | None:
    """Find where a chain that holds in itself was cut off, or written again."""
    lost = find_lost()
    if lost is None:
        return None
    last, _hash = read_chain_head()
    if lost.entry_number > last:
        return ChainBreak(last + 1, lost.at, "missing")
    return ChainBreak(lost.entry_number, lost.at, "content")


@dataclass
class _Counted:
    """Rows that are counted while they pass."""

    rows: Iterable[AuditEntry]
    count: int = field(default=0, init=False)

    def __iter__(self) -> Iterator[AuditEntry]:
        for row in self.rows:
            self.count += 1
            yield row
