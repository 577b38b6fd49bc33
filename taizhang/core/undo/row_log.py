"""Record the rows that an action adds, changes and deletes, with their stored values, so that it can be undone."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any
from uuid import UUID

from django.db import connection, models
from psycopg import sql

Stored = dict[str, str | None]  # The columns of a row, each in PostgreSQL's text form.
Changes = dict[str, dict[str, Any]]  # Keyed by a model's label: {added: [id], changed: {id: {column: [old, new]}}, …}.


class RowLog:
    """A log of the rows that one action adds, changes or deletes, for undoing it."""

    def __init__(self) -> None:
        self._added: defaultdict[type[models.Model], list[UUID]] = defaultdict(list)
        self._watched: list[tuple[type[models.Model], dict[str, Stored], models.QuerySet[Any] | None]] = []

    def add(self, model: type[models.Model], key: UUID) -> None:
        """Record that the row `key` of `model` was added."""
        self._added[model].append(key)

    def watch(self, model: type[models.Model], keys: Iterable[UUID], new: models.QuerySet[Any] | None = None) -> None:
        """Store the current values of the rows `keys`, before the action changes them.

        The queryset `new` is evaluated when the changes are listed. Any rows that it finds besides `keys` count as
        added.
        """
        self._watched.append((model, read_stored_rows(model, keys), new))

    def list_changes(self) -> Changes:
        """Return the added, changed and deleted rows of each model, by comparing the watched rows with the database."""
        by_model: Changes = {}
        for model, keys in self._added.items():
            by_model[model._meta.label_lower] = {"added": [str(key) for key in keys], "changed": {}, "deleted": {}}
        for model, before, new in self._watched:
            changes = by_model.setdefault(model._meta.label_lower, {"added": [], "changed": {}, "deleted": {}})
            new_keys = () if new is None else new.all().values_list("pk", flat=True)
            now = read_stored_rows(model, {*before, *map(str, new_keys)})
            self._add_differences(changes, before, now)
        return {label: changes for label, changes in by_model.items() if any(changes.values())}

    @staticmethod
    def _add_differences(changes: dict[str, Any], before: dict[str, Stored], now: dict[str, Stored]) -> None:
        """Add to one model's `changes` the rows that were added, deleted or changed between `before` and `now`."""
        added_keys = set(changes["added"])
        changes["added"] += [key for key in now if key not in before and key not in added_keys]
        for key, row in before.items():
            # Undoing deletes a row that the action added, so what happened to it afterwards does not matter.
            if key in added_keys:
                continue
            if key not in now:
                changes["deleted"][key] = row
            elif changed_columns := _compare(row, now[key]):
                changes["changed"].setdefault(key, changed_columns)


_current: ContextVar[RowLog | None] = ContextVar("the rows that are remembered", default=None)


@contextmanager
def log_rows() -> Iterator[RowLog]:
    """Yield a `RowLog` that records the bulk writes in the block, and the rows that the block passes to `watch`."""
    log = RowLog()
    token = _current.set(log)
    try:
        yield log
    finally:
        _current.reset(token)


def watch(rows: models.QuerySet[Any], *, new: bool = False) -> None:
    """Record the current values of `rows`, so that a coming change or deletion can be undone.

    With `new`, the queryset is evaluated again at the end, and any additional rows count as added. That is needed for
    rows that are not inserted in bulk. Outside `log_rows`, this function does nothing.
    """
    if (log := _current.get()) is not None:
        log.watch(rows.model, rows.values_list("pk", flat=True), rows if new else None)


def log_changed(model: type[models.Model], rows: Iterable[models.Model]) -> None:
    """Record the stored values of `rows` before a bulk update, for undoing. Outside `log_rows`, do nothing."""
    if (log := _current.get()) is not None:
        log.watch(model, [row.pk for row in rows])


def log_added(
    model: type[models.Model], columns: Sequence[str], rows: Iterable[Sequence[Any]]
) -> Iterable[Sequence[Any]]:
    """Return `rows` for a bulk insert. Inside `log_rows`, their IDs are recorded as they are iterated."""
    log = _current.get()
    key = str(model._meta.pk.column)
    return rows if log is None or key not in columns else _log_each(log, model, columns.index(key), rows)


def _log_each(
    log: RowLog, model: type[models.Model], key_position: int, rows: Iterable[Sequence[Any]]
) -> Iterator[Sequence[Any]]:
    for row in rows:
        log.add(model, row[key_position])
        yield row


def read_stored_rows(model: type[models.Model], keys: Iterable[UUID | str]) -> dict[str, Stored]:
    """Return the rows `keys` of `model` by ID, with each column as text. Encrypted values stay encrypted."""
    columns = [str(field.column) for field in model._meta.concrete_fields]
    statement = sql.SQL("SELECT id::text, ARRAY[{columns}] FROM {table} WHERE id = ANY(%s::uuid[])").format(
        columns=sql.SQL(", ").join(sql.SQL("{}::text").format(sql.Identifier(column)) for column in columns),
        table=sql.Identifier(model._meta.db_table),
    )
    with connection.cursor() as cursor:
        cursor.execute(statement.as_string(), [list(map(str, keys))])
        return {key: dict(zip(columns, values, strict=True)) for key, values in cursor.fetchall()}


def _compare(before: Stored, now: Stored) -> dict[str, list[str | None]]:
    return {column: [value, now[column]] for column, value in before.items() if now[column] != value}
