"""Name the witnesses of a data folder, one for each district. Needs no Django, as restoring runs without it."""

from collections.abc import Mapping
from hashlib import sha256
from pathlib import Path
from typing import Any

FOLDER = "witness"
NAME_LENGTH = 12


def find_witness_file(home: Path, database: Mapping[str, Any]) -> Path:
    """Return the file of the database and schema that an entry of Django's DATABASES names."""
    address = f"{database['NAME']} {database['OPTIONS'].get('options')}"
    return home / FOLDER / sha256(address.encode()).hexdigest()[:NAME_LENGTH]


def list_witness_files(home: Path) -> set[Path]:
    """Return the files of all districts that have used a data folder, without those set aside."""
    return set((home / FOLDER).glob("?" * NAME_LENGTH))
