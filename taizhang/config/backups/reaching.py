"""Reach the database for a backup, even if the embedded one cannot start in its data folder."""

import shutil
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from taizhang.config.backups.archive import make_folders
from taizhang.config.messages import InstallationError, format_message
from taizhang.config.postgres import database
from taizhang.config.postgres.server import CannotStart, PostgresServer, ensure_running
from taizhang.kernel.errors import N_

MEGABYTE = 1_000_000


@contextmanager
def reach_database(folder: Path, spare_folder: Path) -> Iterator[Path]:
    """Yield a data folder whose database is running: `folder`, or else `spare_folder` with a temporary copy."""
    if database.uses_external_server():
        database.require_own_connections(database.database_url(folder, "owner"))
        yield folder
    elif _start_in_place(folder):
        yield folder
    else:
        with _run_copy(PostgresServer(folder), PostgresServer(spare_folder, durable=False)):
            yield spare_folder


def _start_in_place(folder: Path) -> bool:
    try:
        ensure_running(folder)
    except PermissionError:
        raise  # The command runs as the wrong account, so a copy would fail too.
    except OSError, CannotStart:
        return False
    return True


@contextmanager
def _run_copy(original: PostgresServer, copy: PostgresServer) -> Iterator[None]:
    with original.reserve():
        if not original.died():
            sentence = N_("The built-in database is running but accepts no connections. Stop Taizhang, and try again.")
            raise InstallationError(format_message(sentence))
        _require_space(original.data, copy.home.parent)
        sentence = N_("The database cannot start in {folder}. The backup uses a temporary copy of it in {target}.")
        print(format_message(sentence, folder=original.home, target=copy.home.parent), file=sys.stderr, flush=True)
        make_folders(copy.home)
        shutil.copytree(original.data, copy.data, ignore=shutil.ignore_patterns("postmaster.pid"))
    copy.enter()
    try:
        yield
    finally:
        copy.leave()


def _require_space(cluster: Path, target: Path) -> None:
    needed = sum(path.stat().st_size for path in cluster.rglob("*"))
    if shutil.disk_usage(target).free < needed:
        sentence = N_(
            "The database cannot start in {folder}, and a temporary copy of it needs {size} MB. Choose a target with "
            "that much free space besides the backup itself."
        )
        raise InstallationError(format_message(sentence, folder=cluster.parent, size=needed // MEGABYTE + 1))
