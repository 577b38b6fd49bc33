"""Move the embedded database to the installed version of PostgreSQL, when another version created it.

A copy is built beside it and compared table by table. Only then are the folders renamed, and the old one is kept.
"""

import os
import shutil
import sys
from contextlib import ExitStack
from pathlib import Path

import psycopg
from psycopg import sql

from taizhang.config.messages import InstallationError, format_message
from taizhang.config.postgres.binaries import OLDEST_POSTGRES, Binaries, find_binaries
from taizhang.config.postgres.dumps import load_dump, run_client
from taizhang.config.postgres.server import DATABASE, OWNER_ROLE, SERVING_ROLE, SUPERUSER, PostgresServer
from taizhang.kernel.errors import N_

DRAFT = "takeover"
PREVIOUS = "pg.old"
DATABASES = "SELECT datname, datdba::regrole::text FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres'"
TABLES = "SELECT schemaname, tablename FROM pg_tables WHERE schemaname NOT IN ('pg_catalog', 'information_schema')"
# The sum does not depend on the order of the rows.
CHECKSUM = "SELECT count(*), sum(('x' || left(md5(ROW(stored.*)::text), 15))::bit(60)::bigint) FROM {} stored"
EXISTING_ROLES = {f"CREATE ROLE {role};\n".encode() for role in (SUPERUSER, OWNER_ROLE, SERVING_ROLE)}


def is_too_old(home: Path) -> bool:
    """Check whether the embedded database must be moved before Django can use it."""
    return (PostgresServer(home).version or OLDEST_POSTGRES) < OLDEST_POSTGRES


def take_over(home: Path) -> None:
    """Move the embedded database to a newer PostgreSQL, or to the version in TAIZHANG_PG_BIN, unless it is in use.

    If that fails, the database stays with the version that made it.
    """
    old = PostgresServer(home)
    if not old.version:
        return
    target = find_binaries()
    if old.version == target.major or (old.version > target.major and not os.environ.get("TAIZHANG_PG_BIN")):
        return
    with old.reserve() as unused:
        if not unused or old.version == target.major:  # Another process may have moved the database meanwhile.
            return
        source = find_binaries(old.version)
        values = {"old": source.major, "new": target.major, "folder": home / PREVIOUS}
        _print_message(N_("Moving the database from PostgreSQL {old} to {new} …"), **values)
        try:
            _move(old, source)
        except (InstallationError, OSError, psycopg.Error) as error:
            _print_message(
                N_("The database stays on PostgreSQL {old}, because moving it failed: {why}"), why=error, **values
            )
        else:
            _print_message(N_("Every table was compared. You can delete the previous database: {folder}"), **values)


def _move(old: PostgresServer, source: Binaries) -> None:
    new = PostgresServer(old.home / DRAFT, durable=False)
    _discard(new)
    with ExitStack() as cleanup:
        cleanup.callback(_discard, new)
        cleanup.callback(old.halt)
        if not old.answers():
            old.start()
        new.enter()
        _copy_cluster(old, new, source)
        new.leave()
        old.halt()
        if not (old.died() and new.died()):
            raise InstallationError(format_message(N_("PostgreSQL did not stop.")))
        os.sync()
        for stale in (old.home / PREVIOUS, old.successor):
            shutil.rmtree(stale, ignore_errors=True)
        new.data.rename(old.successor)
        old.data.rename(old.home / PREVIOUS)
        old.successor.rename(old.data)


def _copy_cluster(old: PostgresServer, new: PostgresServer, source: Binaries) -> None:
    """Copy every role and database, also those that the operator has added."""
    dump = new.home / "dump.sql"
    dump.touch(mode=0o600)
    run_client([source / "pg_dumpall", "--roles-only", f"--file={dump}"], old.dsn(SUPERUSER, "postgres"))
    with psycopg.connect(new.dsn(SUPERUSER, "postgres")) as connection, dump.open("rb") as lines:
        load_dump(connection, (line for line in lines if line not in EXISTING_ROLES))
    with psycopg.connect(old.dsn(SUPERUSER, "postgres")) as connection:
        databases = connection.execute(DATABASES).fetchall()
    for name, owner in databases:
        if name != DATABASE:
            with psycopg.connect(new.dsn(SUPERUSER, "postgres"), autocommit=True) as connection:
                connection.execute(sql.SQL("CREATE DATABASE {} OWNER {}").format(sql.Identifier(name), sql.SQL(owner)))
        run_client([source / "pg_dump", f"--file={dump}"], old.dsn(SUPERUSER, name))
        with psycopg.connect(new.dsn(SUPERUSER, name)) as connection, dump.open("rb") as lines:
            load_dump(connection, lines)
            connection.execute("ANALYZE")
        before, after = (_sum_tables(server.dsn(SUPERUSER, name)) for server in (old, new))
        if differing := [table for table in before if before[table] != after.get(table)]:
            raise InstallationError(format_message(N_("The copy of the table {table} differs."), table=differing[0]))


def _sum_tables(address: str) -> dict[str, object]:
    with psycopg.connect(address, options="-c TimeZone=UTC -c DateStyle=ISO") as connection:
        return {
            ".".join(table): connection.execute(sql.SQL(CHECKSUM).format(sql.Identifier(*table))).fetchone()
            for table in connection.execute(TABLES).fetchall()
        }


def _discard(draft: PostgresServer) -> None:
    """Delete a temporary copy of the database cluster, after stopping its server.

    That server may still be running if the process that started it was killed.
    """
    draft.leave()
    if not draft.died():
        draft.halt()
    shutil.rmtree(draft.home, ignore_errors=True)


def _print_message(sentence: str, **values: object) -> None:
    print(format_message(sentence, **values), file=sys.stderr, flush=True)
