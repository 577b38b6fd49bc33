"""Reuse the SQL of a large query for different organisations, after verifying that this gives the same SQL.

Unlike a prepared statement, the SQL is sent as an ordinary query, so it is planned for each organisation as usual. The
SQL is cached for each shape, which is the query's arguments with placeholders (stand-ins) for IDs and tree path
segments (labels). A shape passes through three stages:

- The first call runs the ordinary queryset, and records what is read while the queryset is built.
- The second call builds it with placeholders. With the first call's values filled in, the SQL must be the same.
- Later calls only fill their own values into this SQL.

A shape that fails either of the first two stages remains an ordinary query. A shape returns to the first stage when a
table changes whose cached values were used to build its queryset.
"""

from collections.abc import Callable, Sequence, Set
from contextlib import suppress
from hashlib import sha256
from typing import Any, NamedTuple

from django.core.cache import caches
from django.db import connection
from django.db.models import QuerySet

from taizhang.core.cache import are_current, is_caching, watch_reads
from taizhang.core.cache_states import States
from taizhang.core.statements.arguments import STAND_IN, NotPreparable, Parameters, find_shape

type Select = Callable[[Any], QuerySet[Any, Any]]
type Rows = list[tuple[Any, ...]]

LONGEST_SQL = 100_000  # The most characters of SQL, which is limited because it stays in memory.


class _Shape(NamedTuple):
    """What earlier calls have established about whether one query's SQL can be reused for other organisations.

    An empty `first_hash` means that the SQL cannot be reused, and the query runs as usual.
    """

    states: States  # The states of the tables whose cached values were read while the queryset was built.
    first_hash: str = ""  # The hash of the first call's SQL.
    first_labels: Sequence[str] = ()
    sql: str = ""  # The verified SQL, with stand-ins.


def fetch_shared(key: object, select: Select, places: object, readable: Set[str]) -> Rows | None:
    """Fetch the raw rows of the queryset `select(places)`, reusing SQL that was compiled for other organisations.

    Return None if the caller must run the query as usual. `places` holds the tree paths and permission scopes that vary
    between calls. The `repr` of `key` must identify everything else that the SQL depends on, except cached values.
    `select` may use a cached value only if that value depends on no tables other than those in `readable`.
    """
    parameters = Parameters()
    try:
        stand_ins = find_shape(places, parameters)
    except NotPreparable:
        return None
    labels = parameters.values
    if not is_caching() or not all(label.isalnum() for label in labels):
        return None
    name = _hash(repr((key, stand_ins)))
    shape: _Shape | None = caches["shapes"].get(name)
    rows: Rows | None
    if shape is None or not are_current(shape.states):
        shape, rows = _run_watched(select, places, labels, readable)
    elif shape.sql:
        return _run_filled(shape.sql, labels)
    elif shape.first_hash:
        shape, rows = _run_with_stand_ins(shape, select, stand_ins, labels)
    else:
        return None
    caches["shapes"].set(name, shape)
    return rows


def _run_watched(select: Select, places: object, labels: Sequence[str], readable: Set[str]) -> tuple[_Shape, Rows]:
    """Run a query the ordinary way for the first time, and return a `_Shape` for later calls and the rows.

    The SQL is marked as reusable only if building the queryset ran no query, and used only cached values from the
    `readable` tables.
    """
    with watch_reads() as reads:
        queryset = select(places)
        has_looked_up = bool(reads.queries)
        rows = list(queryset)
    if has_looked_up or len(reads.queries) != 1 or not reads.states.keys() <= readable:
        return _Shape({}), rows
    sql = _write_out(*reads.queries[0])
    return _Shape(reads.states, _hash(sql) if len(sql) <= LONGEST_SQL else "", labels), rows


def _run_with_stand_ins(
    shape: _Shape, select: Select, stand_ins: object, labels: Sequence[str]
) -> tuple[_Shape, Rows | None]:
    """Compile a query with placeholders, check that it reproduces the first call's SQL, and run it.

    `labels` are the actual values for the placeholders. Return the updated `shape` and the rows. The rows are None if
    the check failed.
    """
    written = []

    def send(execute: Callable[..., Any], sql: str, parameters: Any, *rest: Any) -> Any:
        template = _write_out(sql, parameters)
        if _hash(_fill(template, shape.first_labels)) != shape.first_hash:
            raise NotPreparable(sql)
        written.append(template)
        return execute(_fill(template, labels), None, *rest)

    rows = None
    if (queryset := _build_safely(select, stand_ins)) is not None:
        with suppress(NotPreparable), connection.execute_wrapper(send):
            rows = list(queryset)
    return (shape._replace(sql=written[0]), rows) if written else (_Shape(shape.states), None)


def _run_filled(template: str, labels: Sequence[str]) -> Rows:
    with connection.cursor() as cursor:
        rows: Rows = cursor.execute(_fill(template, labels)).fetchall()
    return rows


def _build_safely(select: Select, stand_ins: object) -> QuerySet[Any, Any] | None:
    """Build the queryset with placeholder arguments, or return None on any error.

    A real error is not lost, because the ordinary query then raises it.
    """
    with suppress(Exception):
        return select(stand_ins)
    return None


def _write_out(sql: str, parameters: Any) -> str:
    """Return `sql` with its parameters interpolated, as the driver sends it."""
    with connection.cursor() as cursor:
        return str(cursor.mogrify(sql, parameters))


def _fill(template: str, labels: Sequence[str]) -> str:
    """Replace the placeholders in `template` with `labels`, which are alphanumeric and so need no escaping."""
    return STAND_IN.sub(lambda stand_in: labels[int(stand_in[1])], template)


def _hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()
