"""Write down the end of the audit trail outside the database, so that it cannot be cut off or rewritten unnoticed.

A file in the data folder gets a line after each action. Lines are only added: one that replaced the last would let the
next action hide what happened before it.
"""

import fcntl
import logging
import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import islice
from pathlib import Path

from django.conf import settings
from django.db import connection

from taizhang.core.models import AuditDigest, AuditEntry
from taizhang.core.verification.witness_files import find_witness_file
from taizhang.kernel.system.paths import is_present

HASH_LENGTH = 24  # hexadecimal digits that a line keeps
CHUNK_SIZE = 5000  # lines that are compared at a time
# The search passes over the start of a line that a full disk has cut off.
_LINE = re.compile(rf"@(\d+) (\d+) (\w{{{HASH_LENGTH}}}) (\d+) (\w{{{HASH_LENGTH}}}|-)$", re.ASCII)

log = logging.getLogger("taizhang.core.witness")  # the name that operators' log filters know


@dataclass(frozen=True, slots=True)
class Witnessed:
    """The last audit entry of an action, and its last digests if it has any."""

    at: datetime
    entry_number: int
    entry_hash: str
    digest_number: int
    digest_signature: str


def witness_path() -> Path:
    """Return the file of this database and schema; several districts may share a data folder."""
    return find_witness_file(Path(settings.HOME), connection.settings_dict)


def add_line(at: datetime, head: tuple[int, str], digest: AuditDigest | None) -> None:
    """Add the line of a committed action, which stays done when the line cannot be written."""
    digests = f"{digest.number} {digest.signature[:HASH_LENGTH]}" if digest else "0 -"
    path = witness_path()
    try:
        path.parent.mkdir(exist_ok=True)
        with path.open("a", encoding="ascii") as file:
            fcntl.flock(file, fcntl.LOCK_EX)  # On NFS, two machines that append at once overwrite each other's line.
            file.write(f"@{max(int(at.timestamp()), 0)} {head[0]} {head[1][:HASH_LENGTH]} {digests}\n")
    except OSError as error:
        log.warning("Audit entry %s could not be written down in %s: %s", head[0], path, error)


def set_aside(at: datetime) -> None:
    """Begin a new file, and keep the one so far under another name."""
    path = witness_path()
    if is_present(path):
        path.rename(path.with_name(f"{path.name}.until-{at:%Y%m%d-%H%M%S}"))


def find_lost() -> Witnessed | None:
    """Find the first action whose entry or digests are no longer in the database as they were committed.

    Not within a snapshot of the database, which lacks the actions of the last lines.
    """
    lines = _read_lines()
    while chunk := list(islice(lines, CHUNK_SIZE)):
        entries = AuditEntry.objects.filter(number__in=[line.entry_number for line in chunk])
        digests = AuditDigest.objects.filter(number__in=[line.digest_number for line in chunk])
        hashes = dict(entries.values_list("pk", "hash"))
        signatures = dict(digests.values_list("pk", "signature"))
        for line in chunk:
            if line.entry_number and hashes.get(line.entry_number, "")[:HASH_LENGTH] != line.entry_hash:
                return line
            if signatures.get(line.digest_number, "-")[:HASH_LENGTH] != line.digest_signature:
                return line
    return None


def _read_lines() -> Iterator[Witnessed]:
    if not is_present(witness_path()):
        return
    with witness_path().open(encoding="ascii", errors="replace") as file:
        for match in filter(None, map(_LINE.search, file)):
            at = datetime.fromtimestamp(int(match[1]), UTC)
            yield Witnessed(at, int(match[2]), match[3], int(match[4]), match[5])
