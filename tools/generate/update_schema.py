"""Write schema.sql from the migrations if they have changed; with --force, also if they have not.

`./dev fix` runs this. It migrates a temporary database and dumps the definitions.
"""

import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from django.db import connection
from django.db.migrations.loader import MigrationLoader

from taizhang.config import cli
from taizhang.config.postgres import schema
from taizhang.config.postgres.binaries import find_binaries
from taizhang.config.postgres.database import EXTENSIONS_SCHEMA
from taizhang.config.postgres.dumps import HEADING
from taizhang.config.postgres.schema_file import SCHEMA_FILE, MigrationHashes, hash_migrations, read_listed_migrations
from taizhang.config.postgres.server import OWNER_ROLE, SERVING_ROLE, PostgresServer

TITLE = "-- Generated from the migrations by ./dev fix. Do not edit it; after a merge conflict, generate it again.\n"
QUALIFIER = re.compile(rf'(?<![\w".])(?:public|{EXTENSIONS_SCHEMA})\.(?=[\w"])')
SESSION_SETTING = re.compile(r"^SET default_\w+ = .*;\n", re.MULTILINE)
# `taizhang migrate` fills these also after it has loaded the file.
FILLED_LATER = {"django_migrations", "django_content_type", "auth_permission"}


def main(words: list[str]) -> None:
    with use_temporary_folder() as folder:
        migrations = hash_migrations(MigrationLoader(None))
        if "--force" in words or not is_current(migrations):
            print(f"Writing {SCHEMA_FILE.name} …", flush=True)
            definitions = dump_definitions(PostgresServer(folder, durable=False))
            listed = "".join(f"-- Migration: {app}.{name} {value}\n" for (app, name), value in migrations.items())
            SCHEMA_FILE.write_text(f"{TITLE}\n{listed}\n{definitions}", "utf-8")


@contextmanager
def use_temporary_folder() -> Iterator[Path]:
    """Set up Django with an empty data folder, without starting its database."""
    for name in [name for name in os.environ if name.startswith("TAIZHANG_") and name != "TAIZHANG_PG_BIN"]:
        del os.environ[name]  # They could name a real database.
    with tempfile.TemporaryDirectory(prefix="tz-") as folder:
        os.environ["TAIZHANG_HOME"] = folder
        cli.prepare("owner", needs_database=False)
        yield Path(folder)


def is_current(migrations: MigrationHashes) -> bool:
    text = SCHEMA_FILE.read_text("utf-8") if SCHEMA_FILE.exists() else ""
    return read_listed_migrations(text) == migrations and "\n<<<<<<<" not in text


def dump_definitions(server: PostgresServer) -> str:
    """Run all migrations on a new server, and return the statements that create the same schema."""
    server.enter()
    try:
        schema.migrate(SERVING_ROLE, verbosity=0, use_schema_file=False)
        refuse_rows()
        options = ["--schema-only", "--schema=public", "--no-owner", "--no-privileges"]
        command = [find_binaries() / "pg_dump", *options, server.dsn(OWNER_ROLE)]
        return select_statements(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)
    finally:
        connection.close()
        server.leave()


def refuse_rows() -> None:
    """Stop if a migration has inserted rows, whose identifiers and times would be the same in every installation."""
    with connection.cursor() as cursor:
        for table in set(connection.introspection.table_names()) - FILLED_LATER:
            if cursor.execute(f'SELECT 1 FROM "{table}" LIMIT 1').fetchone():
                sys.exit(f"A migration inserts rows into the empty table {table}. Let an action create them instead.")


def select_statements(dump: bytes) -> str:
    """Return what a dump creates inside the schema, without the schema's name, the headings and the settings."""
    statements = []
    for part in re.split(rb"^--\n(?=-- )", dump, flags=re.MULTILINE):
        heading = HEADING.match(part)
        if heading and heading["schema"] == b"public":
            statement = part.partition(b"\n--\n")[2].decode()
            statements.append(QUALIFIER.sub("", SESSION_SETTING.sub("", statement)).strip())
    return "\n\n".join(statements) + "\n"


if __name__ == "__main__":
    main(sys.argv[1:])
