"""Find and unpack the district of each stored format. See tests/releases/README.md.

python -m tests.operation.releases.stored NUMBER FOLDER
"""

import shutil
import sys
import tarfile
from pathlib import Path

STORED_RELEASES = Path(__file__).resolve().parents[2] / "releases"
# The folder of each format by its number. A folder is named by that number and a commit.
FORMATS = {int(folder.name[:2]): folder for folder in sorted(STORED_RELEASES.glob("[0-9][0-9]-*/"))}
LAST_PACKED = 24
PACKED_PARTS = {"dumps-01-24.tar.xz": ("district.sql",), "files-01-24.tar.xz": ("keys.tar", "files.tar")}


def unpack_backup(number: int, target: Path) -> Path:
    """Put the backup of a format into the folder `target`, from which `taizhang restore` reads it, and return that."""
    target.mkdir(parents=True, exist_ok=True)
    if number > LAST_PACKED:
        for path in FORMATS[number].glob("*.xz"):
            shutil.copy(path, target)
        return target
    for archive, parts in PACKED_PARTS.items():
        _extract(STORED_RELEASES / archive, {f"{FORMATS[number].name}/{part}" for part in parts}, target)
    return target


def _extract(path: Path, names: set[str], target: Path) -> None:
    """Extract some files of an archive without their folders, and read no further than the last of them."""
    missing = set(names)
    with tarfile.open(path) as archive:
        for member in archive:
            if member.name in missing:
                (target / Path(member.name).name).write_bytes(archive.extractfile(member).read())
                missing.remove(member.name)
            if not missing:
                return
    raise LookupError(f"{path} lacks {sorted(missing)}.")


if __name__ == "__main__":
    unpack_backup(int(sys.argv[1]), Path(sys.argv[2]))
