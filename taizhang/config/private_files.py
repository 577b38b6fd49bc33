"""Write a small file that holds keys, so that a crash leaves either all of the old content or all of the new."""

import os
from pathlib import Path

from taizhang.kernel.system.atomic_files import PRIVATE, remove_drafts, replace_file


def write_private_file(path: Path, content: bytes) -> None:
    """Create or replace a file that only its owner can read; return when it is on the disk."""
    target = path.resolve()
    target.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    remove_drafts(target)  # They would keep a replaced key.
    with replace_file(target, mode=PRIVATE) as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
        # When root replaces the file, the service's account must still be able to read it.
        if os.geteuid() == 0 and target.exists():
            os.fchown(file.fileno(), target.stat().st_uid, target.stat().st_gid)
    _sync_folder(target.parent)


def _sync_folder(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    except OSError:  # Not every file system can sync a single folder.
        os.sync()
    finally:
        os.close(descriptor)
