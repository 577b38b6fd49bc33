"""Create the data folders of an empty district, of the demo district, and of one ten times as large.

They are cached until the schema, the seeds or `bench.district_copies` change.
"""

import hashlib
import os
import shutil
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path

from taizhang.config.schema import expected_state

ROOT = Path(__file__).resolve().parents[1]
TIMES = 10
EMPTY, SMALL, LARGE = "empty", "demo", "tenfold"
STAMP = "made.sha256"
_MULTIPLY = (
    "from taizhang.config import cli; cli.prepare(); "
    f"from bench import district_copies; district_copies.alone({TIMES - 1})"
)
# For each folder: the one of which it begins as a copy, and the arguments with which Python completes it.
STEPS = {
    EMPTY: (None, ("-m", "taizhang.config.cli", "migrate", "--quiet")),
    SMALL: (EMPTY, ("-m", "taizhang.config.cli", "seed")),
    LARGE: (SMALL, ("-c", _MULTIPLY)),
}


def copy_folder(kept: Path, name: str, target: Path) -> None:
    """Fill a data folder with a copy of a cached one."""
    left_out = shutil.ignore_patterns("run", "pg.users", "pg.lock", STAMP)
    shutil.copytree(_provide(kept, name), target, ignore=left_out, dirs_exist_ok=True)


def folders(kept: Path) -> tuple[Path, Path]:
    """Return the demo's folder and the large one. Making them takes some five minutes, and four gigabytes."""
    small, large = _provide(kept, SMALL), _provide(kept, LARGE)
    for each in (small, large):
        _run(each, "-m", "taizhang.config.cli", "static")
    return small, large


def environment(folder: Path) -> Mapping[str, str]:
    """In which a process looks at one of them."""
    return {**os.environ, "TAIZHANG_HOME": str(folder)}


def _provide(kept: Path, name: str) -> Path:
    folder, (origin, arguments) = kept / name, STEPS[name]
    if not _is_made(folder):
        shutil.rmtree(folder, ignore_errors=True)
        kept.mkdir(parents=True, exist_ok=True)
        if origin:
            copy_folder(kept, origin, folder)
        print(f"   Making the {name} district …", file=sys.stderr, flush=True)
        _run(folder, *arguments)
        (folder / STAMP).write_text(_wanted())
    return folder


def _is_made(folder: Path) -> bool:
    stamp = folder / STAMP
    return stamp.exists() and stamp.read_text() == _wanted()


def _wanted() -> str:
    """One hash over whatever decides what lies in the database."""
    digest = hashlib.sha256(expected_state().encode())
    for path in sorted([*(ROOT / "taizhang" / "seeds").glob("*.py"), ROOT / "bench" / "district_copies.py"]):
        digest.update(path.read_bytes())
    return digest.hexdigest()


def _run(folder: Path, *words: str) -> None:
    subprocess.run([sys.executable, *words], cwd=ROOT, env=environment(folder), stdout=subprocess.DEVNULL, check=True)
