"""Migrate a schema with its extensions and rights, and check whether it is up to date."""

import hashlib
from collections.abc import Iterable
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path
from typing import Any

import psycopg
from django.apps import apps
from django.core.management import call_command
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.db.models import Model
from psycopg import sql

from taizhang.config.installed_apps import LIBRARY_APPS, PACKAGE
from taizhang.config.messages import InstallationError, format_message
from taizhang.config.postgres import database
from taizhang.config.postgres.database import EXTENSIONS_SCHEMA, schema_name
from taizhang.config.postgres.schema_file import load_schema_file
from taizhang.core.actor import system_actor
from taizhang.kernel.errors import N_

EXTENSIONS = ("btree_gist", "pg_trgm")
MIGRATING = 20_180_531  # The key of the advisory lock that is held during a migration.
TABLE = "config_state"
# Libraries whose migrations we apply besides our own.
LIBRARIES = ("Django", "django-allauth", "procrastinate")
CREATE_DATABASE = "CREATE DATABASE … OWNER … TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C.UTF-8'"
NEW_DATABASE = N_("Create another database, and restore a backup into it if you have data: {statement}")
NO_TRIGRAMS = N_("This database cannot create trigrams for Chinese text, so searches will find nothing.")


class WrongLocale(InstallationError):
    """Raised for a database whose locale would make Chinese searches silently find nothing."""


def migrate(serving_role: str, *, verbosity: int = 1, use_schema_file: bool = True) -> None:
    """Bring the district's schema up to date, as its owner, and grant the serving role its rights.

    A second process waits until the first has finished, and then finds nothing to do.
    """
    from taizhang.config.repairs.pending import note_pending_repairs, run_pending_repairs
    from taizhang.core.verification.digests import track_migration
    from taizhang.domain.registers.actions.effects.names import rename_entries
    from taizhang.domain.registers.actions.effects.outlooks import recalculate_outlooks
    from taizhang.domain.registers.actions.upkeep import update_all_turns
    from taizhang.web.ui.clock import now

    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_lock(%s)", [MIGRATING])  # The lock is released when this connection closes.
    _prepare()
    refuse_newer_data()
    note_pending_repairs()
    if use_schema_file:
        load_schema_file()
    with track_migration(now().date()):
        call_command("migrate", interactive=False, verbosity=verbosity)
    run_pending_repairs()
    # Names, turns and outlooks of entries are stored results of the code, which any version may calculate differently.
    rename_entries(by=system_actor(now()))
    update_all_turns(by=system_actor(now()))
    recalculate_outlooks(now().date())
    with connection.cursor() as cursor:
        cursor.execute("SELECT current_user")
        owner = cursor.fetchone()[0]
    if serving_role == owner:
        print(f"{owner} both migrates and serves, so nothing but the code keeps ledgers from being rewritten: ", end="")
        print("let another role migrate, by TAIZHANG_OWNER_URL.")
        return
    grant(serving_role)


def grant(role: str) -> None:
    """Grant the serving `role` read and write access to all tables, but only SELECT and INSERT on append-only ones."""
    names = {"role": sql.Identifier(role), "schema": sql.Identifier(schema_name())}
    _run("GRANT USAGE ON SCHEMA {schema} TO {role}", names)
    _run("GRANT USAGE ON SCHEMA {0} TO {role}", names, sql.Identifier(EXTENSIONS_SCHEMA))
    _run("GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA {schema} TO {role}", names)
    _run("GRANT USAGE, SELECT ON ALL SEQUENCES IN SCHEMA {schema} TO {role}", names)
    tables = set(connection.introspection.table_names())
    for table in tables.intersection(append_only_tables()):
        _run("REVOKE UPDATE, DELETE, TRUNCATE ON {schema}.{0} FROM {role}", names, sql.Identifier(table))
    if TABLE in tables:  # Everybody may read this table, but only the owner may write it.
        _run("REVOKE ALL ON {schema}.{0} FROM {role}", names, sql.Identifier(TABLE))


def append_only_tables() -> set[str]:
    """Return the tables of all append-only models."""
    from taizhang.core.models import AppendOnly

    models: Iterable[type[Model]] = apps.get_models(include_auto_created=True)
    return {model._meta.db_table for model in models if issubclass(model, AppendOnly)}


def check_search() -> None:
    """Refuse a database whose locale, such as C, yields no trigrams for Chinese text, so that searches would fail."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT show_trgm('中文') <> '{}'")
        if not cursor.fetchone()[0]:
            remedy = format_message(NEW_DATABASE, statement=CREATE_DATABASE)
            raise WrongLocale(f"{format_message(NO_TRIGRAMS)}\n{remedy}")


def refuse_newer_data() -> None:
    """Refuse a schema in which our apps have migrations that this version does not know."""
    loader = MigrationLoader(connection)
    ours = {app.label for app in apps.get_app_configs() if app.name.startswith("taizhang.")}
    replaced = {key for squashed in loader.replacements.values() for key in squashed.replaces}
    unknown = sorted(
        key for key in loader.applied_migrations.keys() - loader.disk_migrations.keys() - replaced if key[0] in ours
    )
    if unknown:
        sentence = N_("The data comes from a newer version of Taizhang (migration {name}). Install that version first.")
        raise InstallationError(format_message(sentence, name=".".join(unknown[0])))


def create_extensions(target: psycopg.Connection[Any]) -> None:
    """Create the extensions, which all districts of a database share."""
    schema = sql.Identifier(EXTENSIONS_SCHEMA)
    target.execute(sql.SQL("CREATE SCHEMA IF NOT EXISTS {}").format(schema))
    for extension in EXTENSIONS:
        target.execute(sql.SQL("CREATE EXTENSION IF NOT EXISTS {} SCHEMA {}").format(sql.Identifier(extension), schema))


def _prepare() -> None:
    _run("CREATE SCHEMA IF NOT EXISTS {0}", {}, sql.Identifier(schema_name()))
    with connection.cursor() as cursor:
        if cursor.execute("SELECT current_schema()").fetchone()[0] != schema_name():
            sentence = N_(
                "The owner's connection does not reach the schema {schema}. Let TAIZHANG_OWNER_URL bypass the "
                "connection pooler, and use lower-case letters in TAIZHANG_SCHEMA."
            )
            raise InstallationError(format_message(sentence, schema=schema_name()))
    create_extensions(connection.connection)
    check_search()


def _run(statement: str, names: dict[str, sql.Identifier], *more: sql.Identifier) -> None:
    with connection.cursor() as cursor:
        cursor.execute(sql.SQL(statement).format(*more, **names))


def expected_state() -> str:
    """Return the hash that identifies the database schema which this version of Taizhang expects.

    The hash covers all migration files, the lists of tracked tables, the installed third-party apps and their versions,
    and this source file, which grants the database rights.
    """
    digest = hashlib.sha256(" ".join(LIBRARY_APPS).encode())
    for library in LIBRARIES:
        digest.update(f"{library} {_version(library)}\n".encode())
    for path in sorted([*PACKAGE.glob("**/migrations/*.py"), *PACKAGE.glob("*/*/tracking.py")]):
        digest.update(f"{path.relative_to(PACKAGE)}\n".encode() + path.read_bytes())
    digest.update(Path(__file__).read_bytes())
    return digest.hexdigest()


def record_state() -> None:
    """Store `expected_state()` in the schema, to record that it is migrated to this version."""
    from django.db import connection, transaction

    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute(f"CREATE TABLE IF NOT EXISTS {TABLE} (migrations text NOT NULL)")
        cursor.execute(f"DELETE FROM {TABLE}")
        cursor.execute(f"INSERT INTO {TABLE} VALUES (%s)", [expected_state()])
        cursor.execute(f"GRANT SELECT ON {TABLE} TO PUBLIC")


def recorded_state(address: str) -> str | None:
    """Return the state recorded in the schema by the last migration, None if there was none."""
    table = sql.Identifier(database.schema_name(), TABLE)
    with psycopg.connect(address) as connection:
        if not connection.execute("SELECT to_regclass(%s)", [table.as_string(connection)]).fetchone()[0]:  # type: ignore[index]
            return None
        row = connection.execute(sql.SQL("SELECT migrations FROM {}").format(table)).fetchone()
        return row[0] if row else None


def _version(library: str) -> str:
    try:
        return version(library)
    except PackageNotFoundError:
        return "none"
