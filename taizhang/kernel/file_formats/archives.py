"""Open zip archives from outside, such as workbooks and Word files, so that none can fill the memory.

What an archive says about itself may be false. `zipfile` trusts it, and other libraries may find other parts in the
same bytes. So parts are unpacked in pieces and counted, and libraries get a copy that was written here.
"""

from __future__ import annotations

import zipfile
import zlib
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from copy import copy
from functools import partial
from io import SEEK_END, BytesIO
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO

MOST_PARTS = 5_000
MOST_RATIO = 200  # unpacked to packed; a roster has about 10, a bomb 1,000
SMALL = 10 * 1024 * 1024  # unpacked bytes; below this the ratio means nothing
CHUNK = 1024 * 1024  # bytes
# `zipfile` unpacks bzip2 and LZMA whole, however little is asked for. No office program writes them.
METHODS = frozenset({zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED})
LISTED = b"PK\x01\x02"  # begins each entry of the list of parts: APPNOTE.TXT 4.3.12
MOST_LISTED = 4 * MOST_PARTS  # archives within an archive show their entries, too
# What `zipfile` raises for bytes that it does not expect; RuntimeError is for a password.
FAILURES = (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError, ValueError, OverflowError, OSError)


class ArchiveError(Exception):
    """An archive that is not read. Whoever opens it tells the user what was expected instead."""


class UnreadableArchive(ArchiveError):
    """It is damaged, locked, packed by an unusual method, or wrong about its sizes."""


class OversizedArchive(ArchiveError):
    """It has too many parts, or unpacks to too much."""


class Archive:
    """An open archive, none of whose parts gives more bytes than `sizes` says."""

    def __init__(self, packed: zipfile.ZipFile) -> None:
        self._packed = packed
        self.sizes: Mapping[str, int] = {part.filename: part.file_size for part in _list_parts(packed)}

    def read(self, name: str) -> bytes:
        """Return a part."""
        return b"".join(self.read_chunks(name))

    def read_chunks(self, name: str) -> Iterator[bytes]:
        """Yield a part in pieces."""
        part = copy(self._packed.getinfo(name))
        left = self.sizes[name]
        part.file_size += 1  # `zipfile` cuts a part at this size, which would hide that more follows
        with _reading(), self._packed.open(part) as stream:
            while chunk := stream.read(CHUNK):
                left -= len(chunk)
                yield chunk
        if left:
            raise UnreadableArchive

    def verify(self) -> None:
        """Unpack every part without keeping it, to refuse the archive if one is not as announced."""
        for name in self.sizes:
            for _chunk in self.read_chunks(name):
                pass

    @contextmanager
    def repack(self) -> Iterator[IO[bytes]]:
        """Yield an uncompressed copy for a library that opens archives by itself."""
        with TemporaryFile() as file:
            with zipfile.ZipFile(file, "w") as plain:
                for name in self.sizes:
                    with plain.open(name, "w") as part:
                        part.writelines(self.read_chunks(name))
            file.seek(0)
            yield file


def is_archive(content: bytes) -> bool:
    """Return whether a file ends as a zip archive does; nothing is unpacked."""
    try:
        return zipfile.is_zipfile(BytesIO(content))
    except zipfile.BadZipFile:  # one of several disks
        return True


@contextmanager
def open_archive(source: Path | bytes, *, most: int) -> Iterator[Archive]:
    """Open an archive that may unpack to `most` bytes. Nothing is unpacked before its list of parts has passed."""
    with source.open("rb") if isinstance(source, Path) else BytesIO(source) as file:
        if sum(chunk.count(LISTED) for chunk in iter(partial(file.read, CHUNK), b"")) > MOST_LISTED:
            raise OversizedArchive  # the list alone would take ten times the size of the file
        size = file.seek(0, SEEK_END)
        with _reading():
            packed = zipfile.ZipFile(file)
        with packed:
            _check_parts(_list_parts(packed), size, most)
            yield Archive(packed)


@contextmanager
def open_repacked(file: IO[bytes]) -> Iterator[Archive]:
    """Open the copy that `Archive.repack` has written, whose parts have passed already."""
    with zipfile.ZipFile(file) as packed:
        yield Archive(packed)


def pack_archive(parts: Iterable[tuple[str, bytes]]) -> bytes:
    """Write named parts into a new archive; the same parts always give the same bytes."""
    file = BytesIO()
    with zipfile.ZipFile(file, "w") as packed:
        for name, content in parts:
            packed.writestr(zipfile.ZipInfo(name), content, zipfile.ZIP_DEFLATED)
    return file.getvalue()


def _list_parts(packed: zipfile.ZipFile) -> list[zipfile.ZipInfo]:
    return [part for part in packed.infolist() if not part.filename.endswith("/")]


def _check_parts(parts: list[zipfile.ZipInfo], size: int, most: int) -> None:
    unpacked = sum(part.file_size for part in parts)
    if len(parts) > MOST_PARTS or unpacked > min(most, max(SMALL, MOST_RATIO * size)):
        raise OversizedArchive
    if any(part.compress_type not in METHODS or not part.filename for part in parts):
        raise UnreadableArchive
    share_names = len({part.filename for part in parts}) < len(parts)
    share_bytes = sum(part.compress_size for part in parts) > size
    if share_names or share_bytes:
        raise UnreadableArchive


@contextmanager
def _reading() -> Iterator[None]:
    try:
        yield
    except FAILURES as error:
        raise UnreadableArchive from error
