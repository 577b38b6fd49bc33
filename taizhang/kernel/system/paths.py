"""Tell a missing file from one that cannot be reached."""

from pathlib import Path


def is_present(path: Path) -> bool:
    """Check whether a path exists; raise the error if its folder is closed to this account or its disk fails.

    `Path.exists` returns False in these cases, so keys or data would be taken for missing.
    """
    try:
        path.stat()
    except FileNotFoundError, NotADirectoryError:
        return False
    return True
