"""Create the tables of an empty schema from the generated file `schema.sql`, which is much faster than migrating.

The file lists the migrations that it replaces, each with a hash, and contains no data. Its table names are unqualified,
so the tables are created in the first schema of the search path. `./dev fix` writes the file.
"""

import hashlib
import inspect
import re
from pathlib import Path

from django.db import OperationalError, connection, transaction
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder
from psycopg.errors import OutOfMemory

SCHEMA_FILE = Path(__file__).with_name("schema.sql")
MIGRATION_LINE = re.compile(r"^-- Migration: (\w+)\.(\w+) (\w+)$", re.MULTILINE)

MigrationHashes = dict[tuple[str, str], str]  # Keyed by app label and migration name.


def load_schema_file() -> None:
    """Create the tables from `schema.sql` and record its migrations as applied, in one transaction.

    Do nothing unless the schema is empty and the file matches the installed migrations.
    """
    if connection.introspection.table_names():
        return
    text = SCHEMA_FILE.read_text("utf-8")
    listed = read_listed_migrations(text)
    loader = MigrationLoader(None)
    if not can_skip(listed, loader):
        return
    # Django counts a squashed migration as applied only if its originals are, even those whose files are deleted.
    originals = {original for key in listed for original in loader.disk_migrations[key].replaces}
    try:
        _load(text, sorted({*listed, *originals}))
    except OperationalError as error:
        # The transaction locks some 3,600 objects, for which a small or busy server has no room. The migrations, which
        # lock few each, then create the tables instead.
        if not isinstance(error.__cause__, OutOfMemory):
            raise


def _load(text: str, applied: list[tuple[str, str]]) -> None:
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("SET LOCAL check_function_bodies TO off")  # Functions come before the tables that they use.
        cursor.execute(text)
        recorder = MigrationRecorder(connection)
        for app_label, name in applied:
            recorder.record_applied(app_label, name)


def can_skip(listed: MigrationHashes, loader: MigrationLoader) -> bool:
    """Check whether the schema file can replace the `listed` migrations.

    They must all be installed unchanged, and none may depend on a migration that is not listed.
    """
    if not listed or not listed.items() <= hash_migrations(loader).items():
        return False
    nodes = [node for key, node in loader.graph.node_map.items() if key in listed]
    return all(parent.key in listed for node in nodes for parent in node.parents)


def read_listed_migrations(text: str) -> MigrationHashes:
    """Return the migrations, with their hashes, that the text of `schema.sql` replaces."""
    return {(app_label, name): value for app_label, name, value in MIGRATION_LINE.findall(text)}


def hash_migrations(loader: MigrationLoader) -> MigrationHashes:
    """Hash the source of each installed migration, including those that a squashed one replaces."""
    paths = {key: Path(inspect.getfile(type(migration))) for key, migration in loader.disk_migrations.items()}
    return {key: hashlib.sha256(path.read_bytes()).hexdigest()[:12] for key, path in sorted(paths.items())}
