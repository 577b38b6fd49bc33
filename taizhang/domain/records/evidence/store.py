"""Where files lie: each content once, under its SHA-256, and nothing half-written in between."""

import errno
import fcntl
import hashlib
import os
import shutil
from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from uuid import uuid4

from django.conf import settings

from taizhang.core.file_locks import hold_lock
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.system.paths import is_present

LIMIT = 20 * 1024 * 1024  # bytes, unless EVIDENCE_LIMIT says otherwise
_FULL = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)  # no space, no quota, no larger files
_CLOSED = (errno.EROFS, errno.EACCES, errno.EPERM)  # read-only, or not for this account
LONGEST_UPLOAD = timedelta(days=1)  # what arrives for longer was cut off


@dataclass(frozen=True, slots=True)
class Blob:
    """A file that has arrived but is not yet in its place."""

    path: Path
    sha256: str
    size: int  # bytes


def folder() -> Path:
    """Return the evidence folder."""
    return Path(settings.MEDIA_ROOT) / "evidence"


def place(sha256: str) -> Path:
    """Return a content's path."""
    return folder() / sha256[:2] / sha256


def list_files() -> list[Path]:
    """List the stored files, and the removed ones that a backup has collected."""
    return [*folder().glob("??/*"), *_discarded().glob("*")]


@contextmanager
def workbench() -> Iterator[Path]:
    """Provide a folder for one upload and always delete it; refuse if the disk is full or closed."""
    bench = _arrivals() / uuid4().hex
    try:
        _arrivals().mkdir(parents=True, exist_ok=True)
        with _lock_arrivals(fcntl.LOCK_SH):
            bench.mkdir(mode=0o700)
            try:
                yield bench
            finally:
                shutil.rmtree(bench)
    except OSError as error:
        if error.errno in _FULL:
            raise _disk_full() from error
        if error.errno in _CLOSED:
            raise _read_only() from error
        raise


def clear_abandoned() -> int:
    """Remove what killed uploads left behind, whatever its age, unless an upload is running; return how many."""
    try:
        with _lock_arrivals(fcntl.LOCK_EX | fcntl.LOCK_NB):
            abandoned = list(_arrivals().iterdir())
            for bench in abandoned:
                shutil.rmtree(bench)
    except OSError:  # no upload so far, one that is running, or a folder that is read-only
        return 0
    return len(abandoned)


def clear_cut_off(at: datetime) -> int:
    """Remove what killed uploads left behind long ago, also while others are running."""
    abandoned = [bench for bench in _arrivals().glob("*") if bench.stat().st_mtime < (at - LONGEST_UPLOAD).timestamp()]
    for bench in abandoned:
        shutil.rmtree(bench)
    return len(abandoned)


def require_size(name: str, size: int) -> None:
    """Refuse a file over the size limit; if it declares its size, before reading any of it."""
    limit: int = getattr(settings, "EVIDENCE_LIMIT", LIMIT)
    if size > limit:
        raise Refused(
            N_("“{name}” is larger than {limit} MB."),
            N_("Make it smaller, or upload it in parts."),
            code="evidence.too-large",
            name=name,
            limit=limit // (1024 * 1024),
        )


def receive(name: str, chunks: Iterable[bytes], into: Path) -> Blob:
    """Write what arrives and take its SHA-256; refused when it is too large, empty or breaks off."""
    digest = hashlib.sha256()
    size = 0
    with into.open("xb") as file:
        for chunk in _receive_chunks(name, chunks):
            size += len(chunk)
            require_size(name, size)
            digest.update(chunk)
            file.write(chunk)
    if not size:
        raise Refused(N_("“{name}” is empty."), N_("Choose the file again."), code="evidence.empty", name=name)
    return Blob(into, digest.hexdigest(), size)


def measure(path: Path) -> Blob:
    """Return a workbench file's SHA-256 and size."""
    with path.open("rb") as file:
        return Blob(path, hashlib.file_digest(file, "sha256").hexdigest(), path.stat().st_size)


def digest(sha256: str) -> str:
    """Return the SHA-256 of what is stored for a content: its own, another if altered, or nothing."""
    path = place(sha256)
    return measure(path).sha256 if is_present(path) else ""


def put(blob: Blob) -> None:
    """Bring a file to its place unless the same content lies there; a power cut afterwards takes nothing away."""
    target = place(blob.sha256)
    if target.exists():
        return
    target.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    _sync(blob.path)
    blob.path.chmod(0o600)
    blob.path.replace(target)
    _sync(target.parent)  # which holds its name
    _sync(target.parent.parent)


def forget(sha256: str) -> None:
    """Remove a content that nothing refers to any more; a running backup may still need it."""
    try:
        place(sha256).replace(_discarded() / sha256)
    except FileNotFoundError:
        place(sha256).unlink(missing_ok=True)


@contextmanager
def keep_discarded() -> Iterator[Path]:
    """Provide a folder that collects the contents removed until the block ends."""
    for path in (folder().parent, folder(), _discarded()):
        path.mkdir(exist_ok=True, mode=0o700)
    try:
        yield _discarded()
    finally:
        shutil.rmtree(_discarded(), ignore_errors=True)


def _sync(path: Path) -> None:
    """Wait until the disk has a file, or the names in a folder."""
    handle = os.open(path, os.O_RDONLY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)


def _arrivals() -> Path:
    return folder() / ".arriving"


def _discarded() -> Path:
    return folder() / ".discarded"


def _lock_arrivals(operation: int) -> AbstractContextManager[None]:
    """Return the lock that running uploads share. It lies beside the uploaded files, so backups leave it out."""
    return hold_lock(Path(f"{settings.MEDIA_ROOT}.lock"), operation)


def _receive_chunks(name: str, chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the chunks; refuse if the connection is lost."""
    try:
        yield from chunks
    except OSError as error:
        raise Refused(
            N_("The connection was lost before “{name}” finished uploading."),
            N_("Nothing was saved. Upload the file again."),
            code="evidence.broken-off",
            name=name,
        ) from error


def _disk_full() -> Refused:
    return Refused(
        N_("The server's disk is full, so the file was not saved."),
        N_("Nothing was written. Tell the system administrator and upload the file again later."),
        code="evidence.disk-full",
    )


def _read_only() -> Refused:
    return Refused(
        N_("The server cannot write to its file folder, so the file was not saved."),
        N_("Nothing was written. Tell the system administrator and upload the file again later."),
        code="evidence.read-only",
    )
