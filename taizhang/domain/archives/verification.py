"""Check an archive, packed or unpacked, against its checksums and against this installation's audit trail."""

import hashlib
import json
import zlib
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from io import FileIO
from pathlib import Path
from typing import IO
from zipfile import BadZipFile, ZipFile

from django.utils.translation import gettext

from taizhang.core.models import AuditEntry
from taizhang.core.verification.audit_trail import verify_audit_trail
from taizhang.domain.archives.actions import FINISH_VERB
from taizhang.domain.archives.packing import CHAIN_HEAD, CHECKSUMS, CHUNK
from taizhang.kernel.errors import N_, Refused

LARGEST_LIST = 256 * 1024 * 1024  # The most bytes of checksums that are read, which is enough for a million files.
UNREADABLE = (OSError, EOFError, BadZipFile, RuntimeError, UnicodeDecodeError, zlib.error)

Files = Mapping[str, Callable[[], IO[bytes]]]  # A function that opens each file, keyed by its path in the archive.


def find_faults(path: Path) -> list[str]:
    """Verify an archive's ZIP file or unpacked folder, and return a message for each fault.

    Refuse a path that cannot be read as an archive.
    """
    try:
        with _open_files(path) as files:
            checksums = _read(files, CHECKSUMS)
            return [*_check_files(files, checksums), *_check_trail(checksums, _read(files, CHAIN_HEAD))]
    except (KeyError, *UNREADABLE) as error:
        raise Refused(
            N_("“{name}” cannot be read as the archive of a year."),
            N_("Name the ZIP file, or the folder into which it was unpacked."),
            code="archives.unreadable",
            name=str(path),
        ) from error


@contextmanager
def _open_files(path: Path) -> Iterator[Files]:
    if path.is_dir() and (path / CHECKSUMS).is_file():
        yield {file.relative_to(path).as_posix(): partial(FileIO, file) for file in path.rglob("*") if file.is_file()}
        return
    with ZipFile(path) as zip_file:
        yield {info.filename: partial(zip_file.open, info) for info in zip_file.infolist() if not info.is_dir()}


def _read(files: Files, name: str) -> bytes:
    with files[name]() as file:
        return file.read(LARGEST_LIST)


def _check_files(files: Files, checksums: bytes) -> Iterator[str]:
    lines = (line.partition("  ") for line in checksums.decode().splitlines())
    listed = {name: sha256 for sha256, _gap, name in lines}
    for name, sha256 in listed.items():
        if name not in files:
            yield gettext("This file is missing: {name}").format(name=name)
        elif _hash(files[name]) != sha256:
            yield gettext("This file was changed: {name}").format(name=name)
    for name in sorted(files.keys() - listed.keys() - {CHECKSUMS}):
        yield gettext("This file was added: {name}").format(name=name)


def _hash(open_file: Callable[[], IO[bytes]]) -> str:
    """Return the SHA-256 of the file that `open_file` opens, or "" if it cannot be read."""
    digest = hashlib.sha256()
    try:
        with open_file() as file:
            while chunk := file.read(CHUNK):
                digest.update(chunk)
    except UNREADABLE:
        return ""
    return digest.hexdigest()


def _check_trail(checksums: bytes, head: bytes) -> Iterator[str]:
    sha256 = hashlib.sha256(checksums).hexdigest()
    if not AuditEntry.objects.filter(verb=FINISH_VERB, details__checksums_sha256=sha256).exists():
        yield gettext("The audit trail of this installation records no archive with these checksums.")
    if not _is_in_trail(head):
        yield gettext("The audit trail of this installation does not have the entry that the archive names.")
    if not verify_audit_trail().ok:
        yield gettext("The audit trail of this installation is broken. Run “taizhang verify audit”.")


def _is_in_trail(head: bytes) -> bool:
    try:
        entry = json.loads(head)
        return AuditEntry.objects.filter(number=int(entry["number"]), hash=str(entry["hash"])).exists()
    except ValueError, TypeError, KeyError:
        return False
