"""Write many rows at once, and number rows without gaps."""

from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from operator import attrgetter
from typing import Any
from uuid import UUID

from django.db import connection, models
from django.db.models import Max, QuerySet
from psycopg import sql

from taizhang.core.tracking import track_copied
from taizhang.core.undo.row_log import log_added, log_changed

SMALL_BATCH = 8  # rows that one INSERT brings sooner than COPY, which takes two turns more with the server


def copy_rows(model: type[models.Model], columns: Sequence[str], rows: Iterable[Sequence[Any]]) -> int:
    """Add rows given as values in the order of the named columns; answers how many.

    The values must be as the database takes them: identifiers, days, lists of text, `Jsonb` for JSON. A constraint
    that does not hold is Django's IntegrityError, as anywhere else.
    """
    statement = sql.SQL("COPY {} ({}) FROM STDIN").format(
        sql.Identifier(model._meta.db_table), sql.SQL(", ").join(sql.Identifier(name) for name in columns)
    )
    count = 0
    with connection.wrap_database_errors, connection.cursor() as cursor, cursor.copy(statement.as_string()) as copy:
        for row in log_added(model, columns, track_copied(model, columns, rows)):
            copy.write_row(row)
            count += 1
    return count


def insert_many(model: type[models.Model], rows: Sequence[models.Model]) -> int:
    """Add unsaved rows of one model; answers how many. Defaults are applied, `save()` is not called."""
    if not rows:
        return 0
    columns, insert, values = _prepare_insert(model)
    prepared = (values(row) for row in rows)
    if len(rows) <= SMALL_BATCH:
        line = f"({', '.join(['%s'] * len(columns))})"
        flat = [value for row in log_added(model, columns, prepared) for value in row]
        with connection.cursor() as cursor:
            cursor.execute(f"{insert} {', '.join([line] * len(rows))}", flat)
    else:
        copy_rows(model, columns, prepared)
    for row in rows:
        row._state.adding = False
        row._state.db = connection.alias
    return len(rows)


def update_many(model: type[models.Model], rows: Sequence[models.Model], names: Sequence[str]) -> int:
    """Write some fields of many stored rows with one statement; answers how many. `save()` is not called."""
    if not rows:
        return 0
    log_changed(model, rows)
    fields = [field for field in model._meta.concrete_fields if field.name in names]
    quoted = [sql.Identifier(str(field.column)) for field in fields]
    types = [sql.SQL(f"%s::{field.rel_db_type(connection) or 'text'}[]") for field in fields]
    statement = sql.SQL(
        "UPDATE {table} AS stored SET {set} FROM unnest(%s::uuid[], {types}) AS sent (id, {names})"
        " WHERE stored.id = sent.id"
    ).format(
        table=sql.Identifier(model._meta.db_table),
        set=sql.SQL(", ").join(sql.SQL("{0} = sent.{0}").format(name) for name in quoted),
        types=sql.SQL(", ").join(types),
        names=sql.SQL(", ").join(quoted),
    )
    values = [[field.get_db_prep_save(getattr(row, field.attname), connection) for row in rows] for field in fields]
    with connection.cursor() as cursor:
        cursor.execute(statement.as_string(), [uuid_array(row.pk for row in rows), *values])
    return len(rows)


def uuid_array(values: Iterable[UUID | None]) -> str:
    """Identifiers as the text of an array, for `%s::uuid[]`: ten times as quick as a list when there are thousands."""
    return f"{{{','.join(['NULL' if value is None else value.hex for value in values])}}}"


@lru_cache(maxsize=256)
def _prepare_insert(model: type[models.Model]) -> tuple[list[str], str, Callable[[models.Model], Sequence[Any]]]:
    """Return a model's columns, the start of its INSERT, and a function that turns a row into database values."""
    fields = model._meta.concrete_fields
    columns = [str(field.column) for field in fields]
    quoted = ", ".join(connection.ops.quote_name(column) for column in columns)
    insert = f"INSERT INTO {connection.ops.quote_name(model._meta.db_table)} ({quoted}) VALUES"
    return columns, insert, _row_reader(fields)


def _row_reader(fields: Iterable[models.Field[Any, Any]]) -> Callable[[models.Model], Sequence[Any]]:
    """Return a function from a row to its values; only fields that need it are converted, which halves the time."""
    fields = list(fields)
    values = attrgetter(*(field.attname for field in fields))
    special = [(place, prepare) for place, field in enumerate(fields) if (prepare := _preparation(field)) is not None]

    def read(row: models.Model) -> Sequence[Any]:
        line = list(values(row))
        for place, prepare in special:
            line[place] = prepare(line[place])
        return line

    return read


def _preparation(field: models.Field[Any, Any]) -> Callable[[Any], Any] | None:
    """Return the conversion of a field's values for the database; None where psycopg handles the Python type."""
    if isinstance(field, models.JSONField | models.DecimalField | models.FileField):
        return lambda value: field.get_db_prep_save(value, connection)
    return None


def lock_series(series: str) -> None:
    """Wait for a concurrent number of a series; others then wait until this action is committed or rolled back."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_xact_lock(hashtext(%s), hashtext(current_schema()))", [series])


def next_serial(rows: QuerySet[Any]) -> int:
    """Return the next number among rows, such as those of a year; only while the series is locked."""
    return (rows.aggregate(last=Max("serial"))["last"] or 0) + 1
