"""What many tests begin with is built once a process through its actions, and copied back row by row afterwards."""

import pickle
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any, TypeVar

from django.conf import settings
from django.db import connection, transaction

from taizhang.core import actions
from tests.harness.repeatable import building_shared_data

T = TypeVar("T")
# Every sequence of the schema with its table and column.
_SEQUENCES = """
SELECT * FROM (
  SELECT pg_get_serial_sequence(format('%I.%I', table_schema, table_name), column_name) sequence,
         table_name, column_name
    FROM information_schema.columns WHERE table_schema = current_schema()) serial
 WHERE sequence IS NOT NULL"""
NOUNS = ("orgs_organization", "duties_pack", "audit_auditentry", "access_account")  # where these are, others are


@dataclass(frozen=True)
class Snapshot:
    """The rows of each table, the query that moves sequences past them, and what was made, pickled."""

    rows: list[tuple[str, bytes]]
    advance: str
    made: bytes


_kept: dict[str, Snapshot] = {}


def once_built(name: str, build: Callable[[], T]) -> T:
    """What `build` makes in a database without nouns; from the second time on its rows are copied and it is unpickled.

    In a database that holds something already it is built there. The same holds inside an action, whose audit entries
    are written only when it ends, and so would be missing from the copy.
    """
    key = f"{name} on {settings.TODAY}"
    if _filled(NOUNS) or actions._pending.get() is not None:
        return build()
    if key not in _kept:
        with building_shared_data(key):
            before = _filled()
            made = build()
            tables = sorted(_filled() - before)
            _kept[key] = Snapshot([(table, _out(table)) for table in tables], _advance(tables), pickle.dumps(made))
        return made
    kept = _kept[key]
    with transaction.atomic():
        for table, content in kept.rows:
            _back(table, content)
        if kept.advance:
            _asked(kept.advance)
    return pickle.loads(kept.made)  # our own, of this process


def _filled(tables: Iterable[str] = ()) -> set[str]:
    """Those of some tables that hold anything; of all when none is named."""
    tables = tables or connection.introspection.table_names()
    asked = " UNION ALL ".join(f"SELECT '{table}' WHERE EXISTS (SELECT FROM \"{table}\")" for table in tables)
    return {row[0] for row in _asked(asked)}


def _asked(sql: str) -> list[tuple[Any, ...]]:
    with connection.cursor() as cursor:
        cursor.execute(sql)
        return cursor.fetchall()


def _out(table: str) -> bytes:
    with connection.cursor() as cursor, cursor.copy(f'COPY "{table}" TO STDOUT') as copy:
        return b"".join(bytes(block) for block in copy)


def _back(table: str, content: bytes) -> None:
    with connection.cursor() as cursor, cursor.copy(f'COPY "{table}" FROM STDIN') as copy:
        copy.write(content)


def _advance(tables: Iterable[str]) -> str:
    """The query that moves sequences past the rows of tables; the serving role may only ask for further numbers."""
    return " UNION ALL ".join(
        f"SELECT nextval('{sequence}')"
        f" FROM generate_series(nextval('{sequence}'), {_asked(f'SELECT max({column}) FROM {table}')[0][0]})"
        for sequence, table, column in _asked(_SEQUENCES)
        if table in tables
    )
