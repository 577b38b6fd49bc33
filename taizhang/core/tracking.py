"""Follow which rows an action writes, whatever writes them, so that no action has to list them.

A file `tracking.py` of an app names its tables with `track`. While an action runs, each INSERT, UPDATE and DELETE on
such a table also returns the keys of its rows and their digests from before. What is written outside an action is not
followed, and is therefore a discrepancy.
"""

import hmac
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from django.conf import settings
from django.db import connection, models
from django.utils.module_loading import autodiscover_modules

ABSENT = "-"  # the digest of a row that does not exist
DIGEST_LENGTH = 16  # hexadecimal digits; without the key no other row with the same digest can be searched for
LAST_NUMBER = "(SELECT coalesce(max(number), 0) FROM audit_auditdigest)"
_WRITE = re.compile(r'(?P<verb>INSERT INTO|UPDATE|DELETE FROM)\s+"?(?P<table>\w+)"?(?:\s+AS\s+(?P<alias>\w+))?', re.I)
_READ = re.compile(r"[\s(]*(SELECT|EXPLAIN|EXECUTE)\b", re.I)
_RETURNING = re.compile(r"\bRETURNING\b", re.I)
_UPSERT = re.compile(r"\bDO UPDATE\b", re.I)
_ADDED_COLUMNS = ("tracked_values", "tracked_key", "tracked_before", "tracked_number")

_declared: dict[str, "TrackedTable"] = {}
_current: ContextVar["Changes | None"] = ContextVar("the rows that the action has written", default=None)
_index_key: ContextVar[bytes | None] = ContextVar("the key in place of that of the settings", default=None)


@dataclass(frozen=True, slots=True)
class TrackedTable:
    """A table whose rows have digests; a discrepancy says `what` they are, and names one by the lookups `named_by`."""

    model: type[models.Model]
    what: str
    named_by: Sequence[str]
    remembered: Sequence[str] = ()  # columns whose earlier values are at hand until the action ends

    @property
    def name(self) -> str:
        """Its name in the database."""
        return self.model._meta.db_table

    @property
    def key(self) -> str:
        """The column of its primary key."""
        return str(self.model._meta.pk.column)


@dataclass(slots=True)
class TableChanges:
    """The rows of a table that were written, each with its digest from before.

    `read_after` is the last `AuditDigest` that was committed when the first of them was read.
    """

    before: dict[str, str] = field(default_factory=dict)
    read_after: int | None = None
    earlier: dict[str, str] = field(default_factory=dict)  # the remembered columns as JSON, of rows that are not new
    handed_over: object = None  # see `hand_over`


Changes = defaultdict[str, TableChanges]  # by the name of the table


def track(
    what: str, *tracked: type[models.Model], named_by: Sequence[str] = (), remembered: Sequence[str] = ()
) -> None:
    """Declare models whose rows only actions write. `named_by` goes into logs, so it names nothing personal."""
    _declared.update({model._meta.db_table: TrackedTable(model, what, named_by, remembered) for model in tracked})


@cache
def tracked_tables() -> dict[str, TrackedTable]:
    """Return the declared tables of all apps by their names."""
    autodiscover_modules("tracking")
    return _declared


def derive_key(purpose: bytes) -> bytes:
    """Derive a key for one purpose; the installation's own key cannot be calculated from it."""
    return hmac.digest(_index_key.get() or settings.INDEX_KEY, b"audit " + purpose, "sha256")


@contextmanager
def use_index_key(key: bytes) -> Iterator[None]:
    """Derive keys from another key `index` meanwhile: the next one during a replacement, or an earlier one."""
    token = _index_key.set(key)
    try:
        yield
    finally:
        _index_key.reset(token)


def digest_sql(alias: str) -> str:
    """Return the SQL of a row's digest: salted, so that no value can be guessed from it.

    The binary form of a row depends neither on the time zone nor on other settings of a connection.
    """
    digest = f"sha256(decode('{derive_key(b'salt').hex()}', 'hex') || record_send({alias}.*))"
    return f"coalesce(left(encode({digest}, 'hex'), {DIGEST_LENGTH}), '{ABSENT}')"


@contextmanager
def track_changes(earlier: Changes | None = None) -> Iterator[Changes]:
    """Collect the rows of tracked tables that are written meanwhile, or add them to those collected earlier."""
    changes: Changes = defaultdict(TableChanges) if earlier is None else earlier
    token = _current.set(changes)
    try:
        with connection.execute_wrapper(_track_statement):
            yield changes
    finally:
        _current.reset(token)


def hand_over(value: object, *sources: type[models.Model]) -> None:
    """Pass what an action has read from the tracked tables of some models to the receivers of `action_finishing`.

    It is dropped as soon as the action writes to one of these tables, or returns to a savepoint.
    """
    if (changes := _current.get()) is not None:
        for model in sources:
            changes[model._meta.db_table].handed_over = value


def find_handed_over(changes: Changes, *sources: type[models.Model]) -> object:
    """Return what was last given to `hand_over` with the same models; None if it may be outdated."""
    first, *others = (changes.get(model._meta.db_table, TableChanges()).handed_over for model in sources)
    return first if all(other is first for other in others) else None


def track_copied(
    model: type[models.Model], columns: Sequence[str], rows: Iterable[Sequence[Any]]
) -> Iterator[Sequence[Any]]:
    """Pass on the rows of a COPY, which returns nothing, and collect their keys."""
    changes = _current.get()
    table = tracked_tables().get(model._meta.db_table)
    if changes is None or table is None:
        yield from rows
        return
    changes[table.name].handed_over = None
    before = changes[table.name].before
    position = columns.index(table.key)
    for row in rows:
        before.setdefault(str(row[position]), ABSENT)
        yield row


def _track_statement(execute: Callable[..., Any], sql: Any, params: Any, many: bool, context: dict[str, Any]) -> Any:
    """Execute a statement, and collect the rows that it writes to a tracked table."""
    changes = _current.get()
    cursor = context["cursor"].cursor
    text = (sql if isinstance(sql, str) else sql.as_string(cursor)).strip()
    if changes is None or _READ.match(text):
        return execute(sql, params, many, context)
    if text.startswith("ROLLBACK"):
        for table in changes.values():
            table.handed_over = None
    writes = [write for write in _WRITE.finditer(text) if write["table"] in tracked_tables()]
    if not writes:
        return execute(sql, params, many, context)
    if many or len(writes) > 1 or writes[0].start():
        raise RuntimeError(f"Write to {writes[0]['table']} with one plain INSERT, UPDATE or DELETE at a time.")
    result = execute(_add_returning(text, writes[0]), params, many, context)
    _collect(cursor, changes[writes[0]["table"]])
    return result


def _add_returning(text: str, write: re.Match[str]) -> str:
    """Let a statement return four more columns; a subquery there still sees the rows as they were."""
    table = tracked_tables()[write["table"]]
    key = f'"{write["alias"] or table.name}"."{table.key}"'
    before = remembered = "NULL"
    if write["verb"].upper() != "INSERT INTO" or _UPSERT.search(text):
        source = f'FROM "{table.name}" earlier WHERE earlier."{table.key}" = {key}'
        before = f"(SELECT {digest_sql('earlier')} {source})"
        if pairs := ", ".join(f"'{column}', earlier.{column}" for column in table.remembered):
            remembered = f"(SELECT json_build_object({pairs})::text {source})"
    values = (remembered, f"{key}::text", before, LAST_NUMBER)
    columns = ", ".join(f"{value} AS {name}" for value, name in zip(values, _ADDED_COLUMNS, strict=True))
    return f"{text}, {columns}" if _RETURNING.search(text) else f"{text} RETURNING {columns}"


def _collect(cursor: Any, changes: TableChanges) -> None:
    """Read the added columns, and leave the result to the caller as if they were not there."""
    cursor.row_factory = lambda _cursor: tuple
    rows = cursor.fetchall()
    changes.handed_over = None
    for row in rows:
        if row[-4] and row[-3] not in changes.before:
            changes.earlier[row[-3]] = row[-4]
        changes.before.setdefault(row[-3], row[-2] or ABSENT)
    if rows:
        changes.read_after = rows[0][-1] if changes.read_after is None else changes.read_after
        cursor.scroll(0, "absolute")
    cursor.row_factory = _without_added_columns


def _without_added_columns(cursor: Any) -> Callable[[Sequence[Any]], tuple[Any, ...]]:
    """Return the maker of rows for psycopg, which asks again for each result of a cursor."""
    count = sum(column.name not in _ADDED_COLUMNS for column in cursor.description or ())
    return lambda values: tuple(values[:count])
