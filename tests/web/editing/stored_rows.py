"""Compare the whole database before and after a request."""

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache

from django.apps import apps
from django.db import connection

BOOKKEEPING = ("audit_", "django_", "burden_effort")  # the beginnings of tables that only note a request


@contextmanager
def nothing_changes(*but: str) -> Iterator[None]:
    """Assert that all rows stay as they are, but for those of some tables."""
    before = read_rows(but)
    yield
    after = read_rows(but)
    assert after == before, f"{list(before - after)} became {list(after - before)}"


@cache
def build_query() -> str:
    """Select every stored row. Rows may be written again, so their identifiers and times are left out."""
    selects = []
    for model in apps.get_models():
        table = model._meta.db_table
        fields = model._meta.concrete_fields
        times = ",".join(field.column for field in fields if field.column.endswith("_at") or field.column == "id")
        if model._meta.managed and not table.startswith(BOOKKEEPING):
            selects.append(f"SELECT '{table}', (to_jsonb(stored) - '{{{times}}}'::text[])::text FROM {table} stored")
    return " UNION ALL ".join(selects)


def read_rows(but: tuple[str, ...]) -> Counter:
    with connection.cursor() as cursor:
        return Counter(row for row in cursor.execute(build_query()).fetchall() if row[0] not in but)
