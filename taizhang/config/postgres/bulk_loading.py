"""Let the owner of the schema help a load into an empty database, as PostgreSQL's “Populating a Database” advises."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass

import psycopg
from psycopg import sql

from taizhang.config.postgres.database import connection_options

SAMPLE = 5  # the statistics target; the default of 100 reads twenty times as many rows
FOREIGN_KEYS = """
    SELECT conrelid::regclass::text, conname, pg_get_constraintdef(oid)
    FROM pg_constraint WHERE contype = 'f' AND conrelid = ANY(%s::regclass[])
"""


@dataclass(frozen=True, slots=True)
class SchemaOwner:
    """Does what the serving role may not. Each method has a connection of its own, so the load may fork."""

    address: str

    def analyze(self, tables: Sequence[str]) -> None:
        """Give the query planner rough statistics of tables that have grown; without tables, of all."""
        with self._connect() as connection:
            connection.execute(f"SET default_statistics_target TO {SAMPLE}")
            connection.execute(sql.SQL("ANALYZE {}").format(sql.SQL(", ").join(map(sql.Identifier, tables))))

    @contextmanager
    def postpone_foreign_keys(self, tables: Sequence[str]) -> Iterator[None]:
        """Check the foreign keys of tables after the block, with one query for each key instead of one for each row.

        If the block fails they stay dropped, so this is only for a load that then starts again with a new schema.
        """
        with self._connect() as connection:
            keys = connection.execute(FOREIGN_KEYS, [list(tables)]).fetchall()
            for table, name, _definition in keys:
                connection.execute(f'ALTER TABLE {table} DROP CONSTRAINT "{name}"')
        yield
        with self._connect() as connection:
            for table, name, definition in keys:
                connection.execute(f'ALTER TABLE {table} ADD CONSTRAINT "{name}" {definition}')

    def _connect(self) -> psycopg.Connection[tuple[str, ...]]:
        return psycopg.connect(self.address, options=connection_options())
