"""Note in the data folder when a district was last backed up."""

import sys
from datetime import datetime
from pathlib import Path

from taizhang.config.messages import format_message
from taizhang.config.postgres.database import schema_name
from taizhang.config.private_files import write_private_file
from taizhang.kernel.errors import N_


def record_backup(folder: Path, made_at: datetime) -> None:
    """Store the time of this district's newest backup in the data folder, or print a warning if that fails."""
    try:
        write_private_file(_find_record(folder), made_at.isoformat().encode())
    except OSError as error:
        sentence = N_("The time of the backup cannot be noted in {folder} ({why}), so “taizhang doctor” will miss it.")
        print(format_message(sentence, folder=folder, why=error.strerror), file=sys.stderr)


def read_last_backup(folder: Path) -> datetime | None:
    """Return the time of this district's newest backup, None if none is known."""
    try:
        return datetime.fromisoformat(_find_record(folder).read_text())
    except FileNotFoundError, ValueError:
        return None


def _find_record(folder: Path) -> Path:
    return folder / f"last-backup.{schema_name()}"
