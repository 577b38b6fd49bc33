"""Load the demo district into the data folder. `taizhang.seeds` builds it, using only actions."""

import os
import sys
from collections.abc import Callable
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path

import psycopg
from psycopg import sql

from taizhang.config.data_folder import demo_mark, find_data_folder, incomplete_demo_mark
from taizhang.config.messages import format_message
from taizhang.config.postgres import database
from taizhang.config.postgres.bulk_loading import SchemaOwner
from taizhang.config.postgres.schema import recorded_state
from taizhang.config.processes import exclusive_lock, run_taizhang, start_taizhang
from taizhang.config.serving.timing import timed
from taizhang.kernel.errors import N_, Refused
from taizhang.seeds import TODAY

Progress = Callable[[float, str], None]
SEEDS = "taizhang.seeds.demo"
LOCK = "demo.lock"
FIRST_PART = 0.45  # The first part's share of the total loading time.
EMPTYING = 0.15  # The share of the first part's time that it takes to delete an earlier demo.


def available() -> bool:
    """Check whether this installation includes the code of the demo district."""
    return find_spec(SEEDS) is not None


def may_load(folder: Path) -> bool:
    """Check whether the demo may be loaded: the database is empty, or an earlier load was interrupted."""
    return unfinished_mark(folder).exists() or _empty(database.database_url(folder, "app"))


def load(*, again: bool = False, first_part: bool = False) -> None:
    """Load the demo district, or finish an incomplete load, and show a progress bar.

    Refuse to change a district that is not a demo.
    """
    folder = find_data_folder()
    with exclusive_lock(folder / LOCK) as waited:
        has_first_part = demo_mark(folder).exists() and not unfinished_mark(folder).exists()
        # Continue a load that another process has begun, instead of starting again.
        is_continued = has_first_part and not again and (waited or is_incomplete(folder))
        show = progress_bar()
        # The first part takes this share of the progress bar, and the second part the rest.
        if first_part:
            first_share = 1.0
        elif is_continued:
            first_share = 0.0
        else:
            first_share = FIRST_PART
        if not is_continued:
            _load_first_part(folder, _within(show, 0.0, first_share), again=again)
        if not first_part:
            _load_second_part(folder, _within(show, first_share, 1.0), in_use=is_continued)
        show(1.0, format_message(N_("Done")))


def is_incomplete(folder: Path) -> bool:
    """Return whether this is a demo that lacks all or some of its second part, such as visits and reports."""
    return demo_mark(folder).exists() and incomplete_demo_mark(folder).exists()


def complete_in_background(folder: Path) -> None:
    """Load the demo's second part, if it is missing, in a child process that ends when this process does."""
    if is_incomplete(folder):
        start_taizhang("seed", "--parent", str(os.getpid()), environment=os.environ)


def complete(folder: Path) -> None:
    """Block until the demo is fully loaded: wait for the loading process, then load whatever is still missing."""
    if not is_incomplete(folder):
        return
    with exclusive_lock(folder / LOCK):
        if unfinished_mark(folder).exists():
            raise Refused(
                N_("Loading the demo district was interrupted."),
                N_("Load it again: taizhang seed"),
                code="demo.unfinished",
            )
        if is_incomplete(folder):
            sentence = N_("Loading the demo's visits, results, reports and registers …")
            print(format_message(sentence), file=sys.stderr, flush=True)
            with timed(N_("Visits, results, reports and registers")):
                _load_second_part(folder, lambda _share, _step: None, in_use=True)


def _within(show: Progress, start: float, end: float) -> Progress:
    """Wrap the progress callback `show` so that a step's progress from 0 to 1 maps to `start` to `end`."""
    return lambda share, step: show(start + (end - start) * share, step)


def _load_second_part(folder: Path, show: Progress, *, in_use: bool) -> None:
    if not is_incomplete(folder):
        return
    for share, step in import_module(SEEDS).load_second_part(in_use=in_use):
        show(share, format_message(step))
    incomplete_demo_mark(folder).unlink()
    # This refines the rough query statistics of the first part. It runs last so that no visitor waits for it.
    database.analyze(folder)


def _load_first_part(folder: Path, show: Progress, *, again: bool) -> None:
    unfinished = unfinished_mark(folder)
    start = 0.0
    if recorded_state(database.database_url(folder, "app")) is None:
        run_taizhang("migrate", "--quiet")
    if unfinished.exists() or (again and demo_mark(folder).exists()):
        start = EMPTYING
        unfinished.touch()
        incomplete_demo_mark(folder).touch()
        show(0.0, format_message(N_("Deleting the existing demo data")))
        _start_over(database.database_url(folder, "owner"))
    elif not _empty(database.database_url(folder, "app")):
        raise Refused(
            N_("There is already data here. The demo district can only be loaded into an empty database."),
            N_("Set TAIZHANG_HOME to an empty data folder, or reload the demo district: taizhang seed --again"),
            code="demo.not_empty",
        )
    unfinished.touch()
    incomplete_demo_mark(folder).touch()
    # The mark is set before loading, because a half-loaded demo must not be served publicly either.
    mark_as_demo(folder)
    for share, step in import_module(SEEDS).load_first_part(SchemaOwner(database.database_url(folder, "owner"))):
        unfinished.write_text(f"{share} {step}", "utf-8")
        _within(show, start, 1.0)(share, format_message(step))
    unfinished.unlink()


def read_progress(folder: Path) -> tuple[float | None, str]:
    """Return the progress (0 to 1) and current step of the process that loads the demo's first part.

    Return (None, "") if they are not known.
    """
    try:
        share, _space, step = unfinished_mark(folder).read_text("utf-8").partition(" ")
        return float(share), step
    except OSError, ValueError:  # The load is about to begin, has just ended, or is writing the file.
        return None, ""


def progress_bar(width: int = 30) -> Progress:
    """Return a function of (share done from 0 to 1, step) that draws a progress bar, or prints a line per step."""
    last_step = ""

    def show(share: float, step: str) -> None:
        nonlocal last_step
        if sys.stderr.isatty():
            filled = round(share * width)
            bar = "█" * filled + "░" * (width - filled)
            end = "\n" if share >= 1 else ""
            # The escape sequence returns to the start of the line and clears it.
            sys.stderr.write(f"\r\x1b[K{bar} {share:4.0%} {step}{end}")
        elif step != last_step:
            sys.stderr.write(f"{share:4.0%} {step}\n")
        last_step = step
        sys.stderr.flush()

    return show


def unfinished_mark(folder: Path) -> Path:
    """Return the path of the marker file that exists until the first of the demo's two parts is loaded.

    The file remains if loading is interrupted.
    """
    return folder / "demo.unfinished"


def mark_restored_demo(folder: Path) -> None:
    """Mark the data folder as a demo if the restored database has demo accounts, whose passwords are public."""
    if demo_mark(folder).exists():
        return
    accounts = sql.Identifier(database.schema_name(), "access_account")
    with psycopg.connect(database.database_url(folder, "app")) as connection:
        offered = connection.execute(sql.SQL("SELECT 1 FROM {} WHERE demo LIMIT 1").format(accounts)).fetchone()
    if offered:
        mark_as_demo(folder)


def mark_as_demo(folder: Path) -> None:
    """Write the demo marker file with the demo's day.

    A correct file is not rewritten, because another process may be reading it.
    """
    mark = demo_mark(folder)
    day = TODAY.isoformat()
    if not mark.exists() or mark.read_text() != day:
        mark.write_text(day)


def _empty(address: str) -> bool:
    """Check whether the database at `address` has no organisation yet."""
    table = sql.Identifier(database.schema_name(), "orgs_organization")
    with psycopg.connect(address) as connection:
        return connection.execute(sql.SQL("SELECT 1 FROM {} LIMIT 1").format(table)).fetchone() is None


def _start_over(owner: str) -> None:
    """Drop the district's schema and create it again, since rows of append-only tables cannot be deleted."""
    from taizhang.core.verification.witness import witness_path

    witness_path().unlink(missing_ok=True)
    with psycopg.connect(owner) as connection:
        connection.execute(sql.SQL("DROP SCHEMA {} CASCADE").format(sql.Identifier(database.schema_name())))
    run_taizhang("migrate", "--quiet")
