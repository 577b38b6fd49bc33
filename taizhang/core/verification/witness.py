"""The witness file, a copy of the audit trail's head outside the database that exposes truncation or rewriting.

The file is in the data folder, and gets a line after each action. Lines are only appended, because replacing the last
one would let the next action hide what happened before it.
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

HASH_LENGTH = 24  # The number of hexadecimal digits of a hash that a line keeps.
CHUNK_SIZE = 5000  # The number of lines that are compared at a time.
# Searching skips the remains of a line that a full disk has cut off.
_LINE = re.compile(rf"@(\d+) (\d+) (\w{{{HASH_LENGTH}}}) (\d+) (\w{{{HASH_LENGTH}}}|-)$", re.ASCII)

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class WitnessLine:
    """One line of the witness file: an action's last audit entry, and its last `AuditDigest` if it has one."""

    at: datetime
    entry_number: int
    entry_hash: str
    digest_number: int
    digest_signature: str


def witness_path() -> Path:
    """Return the path of the witness file of this database and schema. Districts may share a data folder."""
    return find_witness_file(Path(settings.HOME), connection.settings_dict)


def add_line(at: datetime, head: tuple[int, str], digest: AuditDigest | None) -> None:
    """Append a committed action's line to the witness file. A failure to write is only logged."""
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
    """Rename the audit trail's witness file, adding the time `at`, so that the next action starts a new one."""
    path = witness_path()
    if is_present(path):
        path.rename(path.with_name(f"{path.name}.until-{at:%Y%m%d-%H%M%S}"))


def find_lost() -> WitnessLine | None:
    """Return the first line of the witness file that no longer matches the database, or None.

    Do not call this inside a database snapshot, which would lack the actions of the newest lines.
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


def _read_lines() -> Iterator[WitnessLine]:
    if not is_present(witness_path()):
        return
    with witness_path().open(encoding="ascii", errors="replace") as file:
        for match in filter(None, map(_LINE.search, file)):
            at = datetime.fromtimestamp(int(match[1]), UTC)
            yield WitnessLine(at, int(match[2]), match[3], int(match[4]), match[5])
