"""Loading the demo district, which `taizhang.seeds` builds through actions only."""

import sys
from collections.abc import Callable
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path

import psycopg
from psycopg import sql

from taizhang.config import database
from taizhang.config.data_folder import demo_mark, find_data_folder
from taizhang.config.messages import format_message
from taizhang.config.processes import exclusive_lock, run_taizhang
from taizhang.config.schema import recorded_state
from taizhang.kernel.errors import Refused, _
from taizhang.seeds import TODAY

Progress = Callable[[float, str], None]
EMPTYING = 0.2  # share of the time that it takes to throw an earlier demo away


def available() -> bool:
    """True when this installation carries the demo district."""
    return find_spec("taizhang.seeds.demo") is not None


def may_load(folder: Path) -> bool:
    """True when the demo may be loaded: nothing is there yet, or loading it was interrupted."""
    return unfinished_mark(folder).exists() or _empty(database.database_url(folder, "app"))


def load(*, again: bool = False) -> None:
    """Builds the demo with a progress bar. Refuses to touch a district that is not a demo."""
    folder = find_data_folder()
    with exclusive_lock(folder / "demo.lock") as waited:
        if waited and not again and demo_mark(folder).exists() and not unfinished_mark(folder).exists():
            return  # the other process has just loaded it
        _load(folder, progress_bar(), again=again)


def _load(folder: Path, show: Progress, *, again: bool) -> None:
    unfinished, start = unfinished_mark(folder), 0.0
    if recorded_state(database.database_url(folder, "app")) is None:
        run_taizhang("migrate", "--quiet")
    if unfinished.exists() or (again and demo_mark(folder).exists()):
        start = EMPTYING
        show(0.0, format_message(_("Deleting the existing demo data")))
        _start_over(database.database_url(folder, "owner"))
    elif not _empty(database.database_url(folder, "app")):
        raise Refused(
            _("There is already data here. The demo district can only be loaded into an empty database."),
            _("Set TAIZHANG_HOME to an empty data folder, or reload the demo district: taizhang seed --again"),
            code="demo.not_empty",
        )
    seeds = import_module("taizhang.seeds.demo")
    unfinished.touch()
    # The mark comes first: half a demo is a demo too, and must not be served to the world.
    demo_mark(folder).write_text(TODAY.isoformat())
    seeds.load(progress=lambda share, what: show(start + (1 - start) * share, format_message(what)))
    database.analyze(folder)  # the first pages should not wait for the planner to learn what was loaded
    unfinished.unlink()


def progress_bar(width: int = 30) -> Progress:
    """Return a function of (share done from 0 to 1, step) that draws a progress bar, or prints a line per step."""
    said = ""

    def show(share: float, what: str) -> None:
        nonlocal said
        if sys.stderr.isatty():
            full = round(share * width)
            sys.stderr.write(f"\r\x1b[K{'█' * full}{'░' * (width - full)} {share:4.0%} {what}" + "\n" * (share >= 1))
        elif what != said:
            sys.stderr.write(f"{share:4.0%} {what}\n")
        said = what
        sys.stderr.flush()

    return show


def unfinished_mark(folder: Path) -> Path:
    """Return the path of the file that exists while the demo is loading, and remains if that was interrupted."""
    return folder / "demo.unfinished"


def mark_restored_demo(folder: Path) -> None:
    """Mark a data folder into which a demo backup was restored: its passwords are public."""
    if demo_mark(folder).exists():
        return
    accounts = sql.Identifier(database.schema_name(), "access_account")
    with psycopg.connect(database.database_url(folder, "app")) as connection:
        offered = connection.execute(sql.SQL("SELECT 1 FROM {} WHERE demo LIMIT 1").format(accounts)).fetchone()
    if offered:
        demo_mark(folder).write_text(TODAY.isoformat())


def _empty(address: str) -> bool:
    """True when no organisation exists yet."""
    table = sql.Identifier(database.schema_name(), "orgs_organization")
    with psycopg.connect(address) as connection:
        return connection.execute(sql.SQL("SELECT 1 FROM {} LIMIT 1").format(table)).fetchone() is None


def _start_over(owner: str) -> None:
    """Drop the district's schema and create it again, since rows of ledgers cannot be deleted."""
    from taizhang.core.witness import witness_path

    witness_path().unlink(missing_ok=True)
    with psycopg.connect(owner) as connection:
        connection.execute(sql.SQL("DROP SCHEMA {} CASCADE").format(sql.Identifier(database.schema_name())))
    run_taizhang("migrate", "--quiet")
