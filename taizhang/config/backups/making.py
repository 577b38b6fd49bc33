"""Back up a district while it is in use."""

import errno
import gzip
import shutil
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from datetime import UTC, datetime
from importlib.metadata import version
from pathlib import Path
from tempfile import TemporaryFile

import psycopg
from psycopg import sql

from taizhang.config import demo
from taizhang.config.backups.archive import DATABASE, FILES, WITNESS, ArchiveWriter, Manifest
from taizhang.config.backups.drafts import find_working_folder, remove_abandoned_drafts, write_atomically
from taizhang.config.backups.keys import VARIABLES, Keys, add_to_key_file, check_key_file, find_keys
from taizhang.config.backups.leftovers import remove_leftover_folders, remove_leftover_schema
from taizhang.config.backups.reaching import reach_database
from taizhang.config.backups.record import record_backup
from taizhang.config.backups.spool import Spool
from taizhang.config.data_folder import demo_mark, require_data
from taizhang.config.keys.key_check import hold_keys
from taizhang.config.messages import InstallationError, format_message
from taizhang.config.postgres import database
from taizhang.config.postgres.binaries import find_client_tools
from taizhang.config.postgres.dumps import ClientFailed, count_dumped_rows, stream_client
from taizhang.config.postgres.schema import MIGRATING
from taizhang.config.processes import exclusive_lock
from taizhang.kernel.errors import N_
from taizhang.kernel.system.paths import is_present

SESSIONS = "django_session"  # Its rows are not backed up, because anybody who reads one can act as that user.
# Rosters that wait for their import hold identity numbers in the clear, and are deleted soon. Archives of a
# year are copies of other data, and can be made again.
SKIPPED_UPLOADS = ("archives", "imports", "evidence/.arriving", "evidence/.discarded")
SUFFIX = ".backup"
HAS_TABLE = "SELECT FROM pg_tables WHERE schemaname = %s AND tablename = %s"
UNWRITABLE = (errno.EROFS, errno.ENOSPC, errno.EDQUOT)


def back_up(folder: Path, keys: Keys, place: Path, key_file: Path) -> Path:
    """Write a backup of the district, add its keys to `key_file`, and return the backup's path.

    `place` is the backup file, or the folder in which to create it. The data folder may be full or read-only, because
    all working files are written beside the backup.
    """
    made_at = datetime.now(UTC)
    target = place if place.suffix and not place.is_dir() else place / _suggest_name(made_at)
    _check_places(target, key_file)
    if demo.unfinished_mark(folder).exists() or demo.is_incomplete(folder):
        raise InstallationError(
            format_message(
                N_("The demo district is only partly loaded. It is still loading, or loading was interrupted.")
            )
        )
    with _if_writable(exclusive_lock(folder / "backup.lock")):
        remove_leftover_folders(folder)
        for parent in (target.parent, key_file.parent):
            remove_abandoned_drafts(parent)
        with (
            write_atomically(target) as file,
            reach_database(folder, find_working_folder(Path(file.name))) as home,
            hold_keys(home, keys) as earlier_keys,
        ):
            check_key_file(key_file, keys, earlier_keys)
            address = database.database_url(home, "owner")
            remove_leftover_schema(address)
            _write_district(ArchiveWriter(file, keys), folder, address, target.parent, made_at)
            add_to_key_file(key_file, keys)
    record_backup(folder, made_at)
    return target


def list_uploads(root: Path) -> Iterator[Path]:
    """Yield every stored file that belongs into a backup."""
    skipped = {root / name for name in SKIPPED_UPLOADS}

    def walk(folder: Path) -> Iterator[Path]:
        for path in folder.iterdir():
            if path not in skipped:
                yield from walk(path) if path.is_dir() else [path]

    return walk(root)


def require_keys(folder: Path) -> Keys:
    """Return the installation's encryption keys, and refuse the backup if one is missing.

    Call this before Django is set up, because the setup would generate a new key in place of a lost one.
    """
    if not database.uses_external_server():
        require_data(folder)
    keys = find_keys(folder)
    if missing := [name for name in VARIABLES if name not in keys]:
        sentence = N_("The key “{name}” is neither in {folder} nor in the environment, so no backup can be made.")
        raise InstallationError(format_message(sentence, name=missing[0], folder=folder / "keys"))
    return keys


def _suggest_name(made_at: datetime) -> str:
    schema = database.schema_name()
    return f"{'taizhang' if schema == 'public' else schema}-{made_at.astimezone():%Y-%m-%d-%H%M%S}{SUFFIX}"


def _check_places(target: Path, key_file: Path) -> None:
    if target.exists() or target.resolve() == key_file.resolve():
        raise InstallationError(format_message(N_("The name {file} is taken. Choose another one."), file=target))


def _write_district(archive: ArchiveWriter, folder: Path, address: str, work: Path, made_at: datetime) -> None:
    """Write the database dump, the witness file (a copy of the audit trail's head) and the uploads into `archive`.

    The witness file is read first, then the database, then the uploads. The dump thus contains the audit entry that the
    witness file names, and the uploads include every file that the dump refers to.
    """
    from taizhang.core.verification.witness import witness_path
    from taizhang.domain.records.evidence import store

    with _if_writable(store.keep_discarded()) as discarded:
        with TemporaryFile(dir=work) as witness_file, TemporaryFile(dir=work) as dump_file:
            witness = Spool(witness_file)
            dump = Spool(dump_file)
            with suppress(FileNotFoundError), witness_path().open("rb") as file:
                shutil.copyfileobj(file, witness)
            major = _dump_database(address, dump)
            manifest = _describe(folder, dump, major, made_at)
            archive.add_spool(DATABASE, dump)
            archive.add_spool(WITNESS, witness)
        if is_present(folder / FILES):
            for path in list_uploads(folder / FILES):
                _add_upload(archive, path.relative_to(folder), path)
        # The dump may still refer to files that were discarded while the backup ran.
        if discarded:
            for path in discarded.iterdir():
                _add_upload(archive, store.get_stored_path(path.name).relative_to(folder), path)
    archive.finish(manifest)


def _add_upload(archive: ArchiveWriter, name: Path, path: Path) -> None:
    try:
        file = path.open("rb")
    except FileNotFoundError:  # The file was discarded just now, and is added with the discarded ones.
        return
    with file:
        archive.add(str(name), file)


def _dump_database(address: str, dump: Spool) -> int:
    """Dump the district's schema, and return the server's major version."""
    schema = database.schema_name()
    with psycopg.connect(address, autocommit=True) as connection:
        major = connection.info.server_version // 10_000
        tools = find_client_tools(major)
        connection.execute("SET statement_timeout = 0; SET idle_session_timeout = 0")
        connection.execute("SELECT pg_advisory_lock_shared(%s)", [MIGRATING])
        if not connection.execute(HAS_TABLE, [schema, SESSIONS]).rowcount:
            sentence = N_("The schema {schema} holds no district. Check TAIZHANG_HOME and TAIZHANG_SCHEMA.")
            raise InstallationError(format_message(sentence, schema=schema))
        pattern = sql.Identifier(schema).as_string(connection)
        selection = [f"--schema={pattern}", f"--exclude-table-data={pattern}.{SESSIONS}"]
        form = ["--no-owner", "--no-privileges", "--no-tablespaces", "--encoding=UTF8", "--compress=3"]
        try:
            stream_client([tools / "pg_dump", *selection, *form], address, dump)
        except ClientFailed:
            connection.execute("SELECT 1")  # If the server has stopped, this raises a more helpful error.
            raise
    return major


def _describe(folder: Path, dump: Spool, major: int, made_at: datetime) -> Manifest:
    """Build the backup's manifest.

    Rows are counted in the dump itself, because sharing a snapshot with pg_dump would make the server write a file.
    """
    with gzip.open(dump.open()) as lines:
        rows = count_dumped_rows(lines)
    mark = demo_mark(folder).read_text() if demo_mark(folder).exists() else None
    return Manifest(made_at.isoformat(), version("taizhang"), major, database.schema_name(), mark, rows)


@contextmanager
def _if_writable[Value](guard: AbstractContextManager[Value]) -> Iterator[Value | None]:
    """Enter the context manager `guard` and yield its value, or yield None if the disk is full or read-only."""
    with ExitStack() as stack:
        try:
            value = stack.enter_context(guard)
        except OSError as error:
            if error.errno not in UNWRITABLE:
                raise
            value = None
        yield value
