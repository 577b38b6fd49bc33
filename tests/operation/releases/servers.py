"""Databases to restore into, and what they hold."""

import psycopg

from taizhang.config.postgres.server import OWNER_ROLE, SERVING_ROLE, SUPERUSER
from tests.support import databases

# Sessions are left out of backups; the state is that of the version which restores.
NOT_COMPARED = {"django_session", "config_state"}


def name_database(name: str) -> dict[str, str]:
    """Return the variables that make a database of the tests' server an installation's own."""
    roles = {"TAIZHANG_DATABASE_URL": SERVING_ROLE, "TAIZHANG_OWNER_URL": OWNER_ROLE}
    return {variable: databases.server().dsn(role, name) for variable, role in roles.items()}


def create_empty_database(name: str) -> dict[str, str]:
    """Create a database as its administrator would, and return the variables that name it."""
    with psycopg.connect(databases.server().dsn(SUPERUSER, "postgres"), autocommit=True) as connection:
        connection.execute(f"CREATE DATABASE {name} OWNER {OWNER_ROLE}")
    return name_database(name)


def read_contents(address: str, schema: str = "public") -> dict[str, object]:
    """Return a digest of each table's rows, the position of each sequence, and the names of indexes and constraints."""
    with psycopg.connect(address, options="-c TimeZone=UTC") as connection:
        tables = {
            name for (name,) in connection.execute("SELECT tablename FROM pg_tables WHERE schemaname = %s", [schema])
        }
        digest = "SELECT md5(string_agg(t::text, '' ORDER BY t::text COLLATE \"C\")) FROM {}.{} t"
        contents = {name: connection.execute(digest.format(schema, name)).fetchone() for name in tables - NOT_COMPARED}
        for query in (
            "SELECT sequencename, last_value FROM pg_sequences WHERE schemaname = %s",
            "SELECT indexname FROM pg_indexes WHERE schemaname = %s",
            "SELECT conname FROM pg_constraint WHERE contype <> 'n' AND connamespace = %s::regnamespace",
        ):
            contents[query] = sorted(connection.execute(query, [schema]))
    return contents
