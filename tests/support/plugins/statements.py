"""Compare the prepared statements that tests run with the querysets that their real arguments give."""

import re
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from functools import lru_cache

import pytest
from django.db import connection
from psycopg.sql import quote

from taizhang.core.statements import execution
from taizhang.core.statements.instances import select_columns
from taizhang.core.statements.writing import MOST_SHAPES, Steps, build_queryset, write_sql

COMPARED_CALLS = 1  # of each statement in one process, since building a queryset takes longer than most tests
PARAMETER = re.compile(r"\$(\d+)")
DAY = re.compile(r"\d{4}-(\d\d-\d\d|[MQHW]\d+)")
WORD = re.compile(r"'(?:[^']|'')*'|[^\s(),']+")

write_prepared_call = execution.write_prepared_call
compared: Counter[object] = Counter()


def list_words(sql: str) -> Counter[str]:
    """The words of a query in any order, because sets of identifiers and of paths have none."""
    return Counter(WORD.findall(sql.replace("::text", "")))


def list_relations(tree: dict, prefix: str = "") -> Iterator[str]:
    for name, below in tree.items():
        yield prefix + name
        yield from list_relations(below, f"{prefix}{name}__")


def compare(steps: Steps, call: execution.Call) -> None:
    template = call.template.sql if call.template else ""
    filled = list_words(PARAMETER.sub(lambda number: quote(call.values[int(number[1]) - 1]), template))
    plain = list_words(write_sql(build_queryset(steps)))
    assert filled == plain, (steps[0][0], filled - plain, plain - filled)
    if steps[-1][0] is select_columns:
        rows = build_queryset(steps[:-1])
        (related,) = steps[-1][1]
        assert set(list_relations(rows.query.select_related or {})) <= set(related), steps[0][0]
        assert not rows._prefetch_related_lookups, steps[0][0]


@lru_cache(maxsize=MOST_SHAPES)
def name_statement(sql: str) -> int:
    """Give one name to the statements that differ only in their days and periods."""
    return hash(DAY.sub("", sql))


def write_compared_call(steps: Steps) -> execution.Call | None:
    if connection.queries_logged:  # A test that captures queries looks for their tables, which EXECUTE does not name.
        return None
    call = write_prepared_call(steps)
    if call:
        functions = tuple(function for function, _arguments in steps)
        name = name_statement(call.template.sql) if call.template else functions
        if compared[name] < COMPARED_CALLS:
            compare(steps, call)
            compared[name] += 1
    return call


@contextmanager
def compared_statements() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(execution, "write_prepared_call", write_compared_call)
        yield
