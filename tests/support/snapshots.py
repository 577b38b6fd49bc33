"""Build a scenario once in each process, and give later tests a copy of its rows.

A scenario may extend another one, as long as the test has written nothing since it got that one.
"""

import pickle
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from functools import partial, wraps
from typing import Any

from django.conf import settings
from django.db import connection, transaction

from taizhang.core import actions
from tests.support.plugins.page_cache import clear_caches
from tests.support.plugins.repeatable import building_shared_data

# Every sequence of the schema with its table and column.
_SEQUENCES = """
SELECT sequence.oid::regclass::text, refobjid::regclass::text, attname
  FROM pg_class sequence
  JOIN pg_depend ON objid = sequence.oid AND classid = 'pg_class'::regclass
  JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
 WHERE relkind = 'S' AND relnamespace = current_schema()::regnamespace"""
# A database without rows in these tables counts as empty.
MAIN_TABLES = ("orgs_organization", "duties_pack", "audit_auditentry", "access_account")
READS = ("SELECT", "EXECUTE")


@dataclass(frozen=True)
class Snapshot:
    """The rows of each table, the query that moves sequences past them, and the builder's result, pickled."""

    rows: dict[str, bytes]
    advance: str
    result: bytes


@dataclass(frozen=True)
class Base:
    """What a database holds: some scenarios, one upon the other, and the savepoint before the first of them."""

    steps: tuple[tuple[str, bytes], ...]  # the name and the arguments of each
    savepoint: str | None
    outermost: object  # the transaction of the test


_snapshots: dict[object, Snapshot] = {}
_base: Base | None = None


def built_once[T](build: Callable[..., T]) -> Callable[..., T]:
    """Decorate a function or a fixture with `once_built`. Its arguments must be picklable, and it must not change them.

    It must change nothing but the database, because its other effects would happen in the first test only.
    """

    @wraps(build)
    def build_or_copy(*arguments: Any, **named: Any) -> T:
        name = f"{build.__module__}.{build.__qualname__}"
        return once_built(name, partial(build, *arguments, **named), (arguments, named))

    return build_or_copy


def once_built[T](name: str, build: Callable[[], T], arguments: object = None) -> T:
    """Return what `build` returns. From the second time on, its rows are copied and its result is unpickled.

    It is simply called if the test has written rows of its own. The same holds inside an action, whose audit entries
    are written only when it ends, and so would be missing from the copy.
    """
    global _base
    base = _find_base()
    if base is None:
        return build()
    steps = (*base.steps, (f"{name} on {settings.TODAY}", pickle.dumps(arguments)))
    if steps in _snapshots:
        _restore(_snapshots[steps], base)
    else:
        _snapshots[steps] = _take(" ".join(step for step, _arguments in steps), build, _snapshots.get(base.steps))
    if _forget_base not in connection.execute_wrappers:
        connection.execute_wrappers.insert(0, _forget_base)  # Django removes its own wrappers from the end.
    _base = replace(base, steps=steps) if base.savepoint else None
    return pickle.loads(_snapshots[steps].result)  # our own, of this process


def _find_base() -> Base | None:
    """Return what a new scenario would rest on; None if that is neither a snapshot nor an empty database."""
    if actions._pending.get() is not None:
        return None
    outermost = next(iter(connection.atomic_blocks), None)
    if _base and _base.outermost is outermost:
        return _base
    return None if _list_filled(MAIN_TABLES) else Base((), transaction.savepoint_create(), outermost)


def _forget_base(execute: Callable[..., Any], sql: Any, *arguments: Any) -> Any:
    global _base
    if _base and not str(sql).startswith(READS):
        _base = None
    return execute(sql, *arguments)


def _take(seed: str, build: Callable[[], object], extended: Snapshot | None) -> Snapshot:
    initial = _list_filled() - set(extended.rows if extended else ())  # such as those that migrations fill
    with building_shared_data(seed):
        result = pickle.dumps(build())
    tables = sorted(_list_filled() - initial)
    return Snapshot({table: _copy_out(table) for table in tables}, _write_advance(tables), result)


def _restore(snapshot: Snapshot, base: Base) -> None:
    if base.steps:
        transaction.savepoint_rollback(base.savepoint)  # The serving role cannot change all rows.
        clear_caches()
    with transaction.atomic(savepoint=False), connection.cursor() as cursor:
        for table, content in snapshot.rows.items():
            with cursor.copy(f'COPY "{table}" FROM STDIN') as copy:
                copy.write(content)
        if snapshot.advance:
            cursor.execute(snapshot.advance)


def _list_filled(tables: Iterable[str] = ()) -> set[str]:
    """List those of some tables that have rows; of all tables if none is named."""
    tables = tables or connection.introspection.table_names()
    query = " UNION ALL ".join(f"SELECT '{table}' WHERE EXISTS (SELECT FROM \"{table}\")" for table in tables)
    return {row[0] for row in _fetch(query)}


def _fetch(sql: str) -> list[tuple[Any, ...]]:
    with connection.cursor() as cursor:
        return cursor.execute(sql).fetchall()


def _copy_out(table: str) -> bytes:
    with connection.cursor() as cursor, cursor.copy(f'COPY "{table}" TO STDOUT') as copy:
        return b"".join(bytes(block) for block in copy)


def _write_advance(tables: Iterable[str]) -> str:
    """Write the query that moves sequences past the rows; the serving role may only ask for further numbers."""
    return " UNION ALL ".join(
        f"SELECT nextval('{sequence}')"
        f" FROM generate_series(nextval('{sequence}'), {_fetch(f'SELECT max({column}) FROM {table}')[0][0]})"
        for sequence, table, column in _fetch(_SEQUENCES)
        if table in tables
    )
