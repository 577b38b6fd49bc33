"""Databases for tests: one embedded server a run, one migrated template, a copy of it for whoever needs one.

Tests connect as the role that serves, so that what may not be rewritten cannot be rewritten here either.
"""

import fcntl
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
from django.conf import settings
from django.db import connections

from taizhang.config.postgres.binaries import find_binaries
from taizhang.config.postgres.server import OWNER_ROLE, SERVING_ROLE, SUPERUSER, PostgresServer, ensure_running

TEMPLATE = "migrated"
FIRST_WITH_STRATEGIES = 150_000  # Earlier servers always copy a database file by file.
SETTINGS = (
    "autovacuum TO off",  # see `vacuum`
    # Planning takes longer than running a query on a few rows, and these kinds of plans are of no use for so few.
    "max_parallel_workers_per_gather TO 0",
    "enable_mergejoin TO off",
)
HAS_LZ4 = "SELECT 1 FROM pg_settings WHERE name = 'default_toast_compression' AND 'lz4' = ANY(enumvals)"
# Restoring moves the cast of an array to its items; PostgreSQL 18 names NOT NULL after the column's first name.
RESPELLED = re.compile(r"::text(\[\])?|[()]| CONSTRAINT \w+(?= NOT NULL)")
USED_TABLES = """
SELECT string_agg(relid::regclass::text, ', ') FROM pg_stat_user_tables WHERE pg_relation_size(relid) > 8 * 8192"""
HOME = Path(os.environ["TAIZHANG_HOME"])


def server() -> PostgresServer:
    return PostgresServer(HOME, durable=False)


def start() -> None:
    """Starts the server for this process and makes the template, unless another process of the run did."""
    ensure_running(HOME, durable=False)
    with (HOME / "template.lock").open("w") as lock, _superuser() as connection:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not connection.execute("SELECT 1 FROM pg_database WHERE datname = %s", [TEMPLATE]).fetchone():
            for setting in SETTINGS:
                connection.execute(f"ALTER SYSTEM SET {setting}")
            if connection.execute(HAS_LZ4).fetchone():  # Most tests store the rule pack again.
                connection.execute("ALTER SYSTEM SET default_toast_compression TO lz4")
            connection.execute("SELECT pg_reload_conf()")
            connection.execute(f"DROP DATABASE IF EXISTS {TEMPLATE}_new")  # of a process that could not fill it
            connection.execute(f"CREATE DATABASE {TEMPLATE}_new OWNER {OWNER_ROLE}")
            fill(f"{TEMPLATE}_new")
            connection.execute(f"ALTER DATABASE {TEMPLATE}_new RENAME TO {TEMPLATE}")


def create(name: str) -> None:
    """A copy of the template, file by file: half the work of the usual way, which writes each page to the log too."""
    with _superuser() as connection:
        strategy = "STRATEGY FILE_COPY" if connection.info.server_version >= FIRST_WITH_STRATEGIES else ""
        connection.execute(f"CREATE DATABASE {name} TEMPLATE {TEMPLATE} OWNER {OWNER_ROLE} {strategy}")


def vacuum(name: str) -> None:
    """Cuts off the rows that tests rolled back; only between tests, when no table is locked.

    The server's own vacuum cannot shorten a table that a test uses, and changes the plans at a moment of its choice.
    """
    with psycopg.connect(server().dsn(SUPERUSER, name), autocommit=True) as connection:
        tables = connection.execute(USED_TABLES).fetchone()[0]
        if tables:
            connection.execute(f"VACUUM {tables}")


def dump_schema(name: str) -> list[str]:
    """The definition of a database with its grants, line by line, whether or not it was once restored from a dump."""
    command = [find_binaries() / "pg_dump", "--schema-only", server().dsn(SUPERUSER, name)]
    lines = subprocess.run(command, check=True, capture_output=True, text=True).stdout.splitlines()
    return [RESPELLED.sub("", line) for line in lines if line and not line.startswith(("--", "\\"))]


def drop(name: str) -> None:
    with _superuser() as connection:
        connection.execute(f"DROP DATABASE {name} WITH (FORCE)")


def use(name: str) -> None:
    """Points Django's one connection at another database of the same server."""
    connections["default"].close()
    settings.DATABASES["default"]["NAME"] = name
    connections["default"].settings_dict["NAME"] = name


def migrate(name: str, *options: str, **variables: str) -> None:
    """Run `taizhang migrate` on a database of this server."""
    addresses = {"TAIZHANG_DATABASE_URL": SERVING_ROLE, "TAIZHANG_OWNER_URL": OWNER_ROLE}
    environment = {**os.environ, **{variable: server().dsn(role, name) for variable, role in addresses.items()}}
    command = [sys.executable, "-m", "taizhang.config.cli", "migrate", "--quiet", *options]
    done = subprocess.run(command, env=environment | variables, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def fill(name: str, *options: str) -> None:
    """Make an empty database ready for tests; the options go to `taizhang migrate`."""
    migrate(name, *options)
    with psycopg.connect(server().dsn(OWNER_ROLE, name)) as connection:
        # Only Django's clean-up after a test that commits needs this; the serving role has no such right.
        connection.execute(f"GRANT TRUNCATE ON ALL TABLES IN SCHEMA public TO {SERVING_ROLE}")


@contextmanager
def _superuser() -> Iterator[psycopg.Connection]:
    with psycopg.connect(server().dsn(SUPERUSER, "postgres"), autocommit=True) as connection:
        yield connection
