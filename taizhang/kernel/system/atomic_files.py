"""Replace a file so that its readers see either all of the old content or all of the new."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO
from uuid import uuid4

DRAFT = ".{name}.{key}.part"
PRIVATE = 0o600
USUAL = 0o666  # As with `open`, the process's umask narrows it.


@contextmanager
def replace_file(path: Path, *, mode: int = USUAL) -> Iterator[IO[bytes]]:
    """Yield a draft beside `path`, and rename it to `path` unless the block raises an exception.

    Each draft has a name of its own, so several processes and machines may write the same file.
    """
    draft = path.with_name(DRAFT.format(name=path.name, key=uuid4().hex))
    try:
        with os.fdopen(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode), "wb") as file:
            yield file
        draft.replace(path)
    finally:
        draft.unlink(missing_ok=True)


def remove_drafts(path: Path) -> None:
    """Delete the drafts of `path` that killed processes have left. No process may be writing the file."""
    for draft in path.parent.glob(DRAFT.format(name=path.name, key="*")):
        draft.unlink(missing_ok=True)
