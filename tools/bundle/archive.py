"""Write the checksums of the bundle, and pack it."""

import hashlib
import stat
import tarfile
from pathlib import Path

from tools.bundle.commands import BuildError

CHECKSUMS = "SHA256SUMS"
MEGABYTE = 1_000_000
LARGEST = 400 * MEGABYTE


def write_checksums(top: Path) -> None:
    """Write the file SHA256SUMS for all files below `top`, in the format of `sha256sum -c`."""
    files = [path for path in sorted(top.rglob("*")) if path.is_file() and not path.is_symlink()]
    (top / CHECKSUMS).write_text("".join(_format_checksum(path, top) for path in files), "utf-8")


def pack(top: Path, archive: Path, *, compression: int) -> None:
    """Pack the folder `top` into `archive`, and write the archive's checksum to a .sha256 file beside it.

    A failure leaves no partial archive.
    """
    draft = archive.with_name(f"{archive.name}.part")
    try:
        with tarfile.open(draft, "w:gz", compresslevel=compression, format=tarfile.GNU_FORMAT) as file:
            file.add(top, top.name, filter=_normalise)
        if (size := draft.stat().st_size) > LARGEST:
            raise BuildError(f"The archive has {size // MEGABYTE} MB, but the limit is {LARGEST // MEGABYTE} MB.")
        draft.replace(archive)
    finally:
        draft.unlink(missing_ok=True)
    archive.with_name(f"{archive.name}.sha256").write_text(_format_checksum(archive, archive.parent), "utf-8")


def _format_checksum(path: Path, folder: Path) -> str:
    with path.open("rb") as file:
        return f"{hashlib.file_digest(file, 'sha256').hexdigest()}  {path.relative_to(folder)}\n"


def _normalise(member: tarfile.TarInfo) -> tarfile.TarInfo:
    """Make a tar member owned by root and readable by all, whatever the account and umask of the build."""
    mode = 0o755 if member.isdir() or member.mode & stat.S_IXUSR else 0o644
    member.mode = mode
    member.uid = 0
    member.gid = 0
    member.uname = "root"
    member.gname = "root"
    return member
