"""The contents of a backup: a tar archive of the database, witness file, uploads and manifest.

The manifest comes last.
"""

import hashlib
import json
import os
import shutil
import tarfile
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field
from io import BytesIO
from pathlib import Path, PurePosixPath
from typing import IO, Any, cast

from taizhang.config.backups.encryption import DamagedBackup, Encryptor, decrypt, join_pieces
from taizhang.config.backups.keys import Keys
from taizhang.config.backups.spool import Spool

DATABASE = "database.sql.gz"
WITNESS = "witness.txt"
FILES = "files"
MANIFEST = "manifest.json"
PARTS = (DATABASE, WITNESS, FILES)
BLOCK_BYTES = 64 * 1024


@dataclass(frozen=True)
class Manifest:
    """The metadata of a backup: when and by which version it was made, its row counts and its hashes."""

    made_at: str  # ISO 8601
    version: str  # The version of Taizhang.
    postgres: int
    schema: str
    demo: str | None  # The content of the demo marker file, or None for a real district.
    rows: dict[str, int]  # The number of rows, keyed by table.
    # Keyed by part of the backup. Each hash covers the name, size and content of the part's files.
    sha256: dict[str, str] = field(default_factory=dict)


class _Digests:
    """The running SHA-256 hashes of a backup, one for each top-level file or folder of its archive."""

    def __init__(self) -> None:
        self._parts = {part: hashlib.sha256() for part in PARTS}

    def add(self, member: tarfile.TarInfo, file: IO[bytes]) -> None:
        digest = self._parts[member.name.partition("/")[0]]
        digest.update(os.fsencode(f"{member.name}\0{member.size}\0"))
        while block := file.read(BLOCK_BYTES):
            digest.update(block)

    def as_dict(self) -> dict[str, str]:
        return {part: digest.hexdigest() for part, digest in self._parts.items()}


class ArchiveWriter:
    """A writer of an encrypted backup archive into an open file."""

    def __init__(self, file: IO[bytes], keys: Keys) -> None:
        self._encryptor = Encryptor(file, keys)
        self._tar = tarfile.TarFile(fileobj=cast(IO[bytes], self._encryptor), mode="w")
        self._digests = _Digests()

    def add(self, name: str, file: IO[bytes]) -> None:
        """Add the content of `file` to the archive under `name`."""
        size = file.seek(0, os.SEEK_END)
        file.seek(0)
        member = self._write(name, size, file)
        file.seek(0)
        self._digests.add(member, file)

    def add_spool(self, name: str, spool: Spool) -> None:
        """Add the content of `spool`, an encrypted temporary file, to the archive under `name`."""
        member = self._write(name, spool.size, spool.open())
        self._digests.add(member, spool.open())

    def finish(self, manifest: Manifest) -> None:
        """End the backup with its manifest."""
        content = json.dumps(asdict(manifest) | {"sha256": self._digests.as_dict()}).encode()
        self._write(MANIFEST, len(content), BytesIO(content))
        self._tar.close()
        self._encryptor.finish()

    def _write(self, name: str, size: int, file: IO[bytes]) -> tarfile.TarInfo:
        member = tarfile.TarInfo(name)
        member.size = size
        member.mode = 0o600
        self._tar.addfile(member, file)
        _forget_members(self._tar)
        return member


def read_manifest(path: Path, keys: Keys) -> Manifest:
    """Read a whole backup and return its manifest; refuse it unless every byte is as it was written."""
    digests = _Digests()
    manifest = None
    with join_pieces(decrypt(path, keys)) as stream:
        for member, file in read_members(stream, path, (*PARTS, MANIFEST)):
            if member.name == MANIFEST:
                manifest = Manifest(**json.load(file))
            else:
                digests.add(member, file)
        stream.read()  # Read to the end, because the tar archive may end before the last encrypted piece.
    if manifest is None or manifest.sha256 != digests.as_dict():
        raise DamagedBackup(path)
    return manifest


def unpack(stream: IO[bytes], path: Path, parts: tuple[str, ...], folder: Path) -> None:
    """Write the files of the tar archive in `stream`, which comes from `path`, into a folder."""
    for member, file in read_members(stream, path, parts):
        target = folder / member.name
        make_folders(target.parent)
        target.touch(mode=0o600)
        with target.open("wb") as copy:
            shutil.copyfileobj(file, copy)


def read_members(stream: IO[bytes], path: Path, parts: tuple[str, ...]) -> Iterator[tuple[tarfile.TarInfo, IO[bytes]]]:
    """Yield each file of the tar archive in `stream`, with its header.

    Raise `DamagedBackup` for a link, a device, or a path outside the top-level names in `parts`.
    """
    try:
        with tarfile.open(fileobj=stream, mode="r|", bufsize=BLOCK_BYTES) as tar:
            while member := tar.next():
                _forget_members(tar)
                inside = member.name.partition("/")[0] in parts and ".." not in PurePosixPath(member.name).parts
                if not inside or not (member.isfile() or member.isdir()):
                    raise DamagedBackup(path)
                if file := tar.extractfile(member):
                    yield member, file
    except tarfile.TarError:
        raise DamagedBackup(path) from None


def make_folders(folder: Path) -> None:
    """Create `folder` and its missing parents, with access for their owner only."""
    if not folder.is_dir():
        make_folders(folder.parent)
        folder.mkdir(mode=0o700, exist_ok=True)


def _forget_members(tar: Any) -> None:
    """Clear the tar file's list of members to keep memory constant."""
    tar.members.clear()
