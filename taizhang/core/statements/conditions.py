"""Compile a long query condition to SQL once, for the many different queries that contain it.

Django resolves and compiles a condition's subqueries wherever it is used, which can take longer than running the query.
A `WrittenCondition` keeps its SQL, and leaves only the columns of the outer query to Django.
"""

import re
from collections.abc import Mapping
from typing import Any, NoReturn

from django.db.models import BooleanField, F, Func, Model, Q

INNER_ALIAS = re.compile(r'(?<=")[T-Z]\d+(?=")')
OUTER_COLUMN = re.compile(r'"[a-z]\w*"\."\w+"')  # The aliases of subqueries begin with a capital letter.


class WrittenCondition(Func):
    """A precompiled SQL condition, in which `{0}`, `{1}` and so on stand for columns of the outer query."""

    output_field = BooleanField()

    def __init__(self, sql: str, parameters: tuple[Any, ...], *columns: F) -> None:
        super().__init__(*columns)
        self.sql = sql
        self.parameters = parameters

    def as_sql(self, compiler: Any, connection: Any, *_arguments: Any, **_options: Any) -> Any:
        """Return the stored SQL and parameters, with the names that the columns have in the current query."""
        columns = [compiler.compile(column)[0] for column in self.get_source_expressions()]
        return f"({self.sql.format(*columns)})", list(self.parameters)


class _Compiled(Exception):
    """An exception that carries SQL and its parameters out of Django's compiler, before any query is sent."""


class _InterceptedCondition(Func):
    output_field = BooleanField()

    def as_sql(self, compiler: Any, *_arguments: Any, **_options: Any) -> NoReturn:
        raise _Compiled(*compiler.compile(self.get_source_expressions()[0]))


def write_condition(model: type[Model], condition: Q) -> Q:
    """Compile `condition` on `model` to SQL, and return an equivalent `Q` that the caller can reuse cheaply.

    Outside its subqueries, the condition may read only the model's own columns and those of its one-to-one relations.
    """
    sql, parameters = _compile(model, condition)
    columns = list(dict.fromkeys(OUTER_COLUMN.findall(sql)))
    sql = sql.replace("{", "{{").replace("}", "}}")
    sql = OUTER_COLUMN.sub(lambda column: f"{{{columns.index(column[0])}}}", sql)
    sql = INNER_ALIAS.sub(r"written_\g<0>", sql)  # The inner aliases must not shadow those of an outer query.
    lookups = _list_lookups(model)
    return Q(WrittenCondition(sql, tuple(parameters), *(F(lookups[column]) for column in columns)))


def _compile(model: type[Model], condition: Q) -> tuple[Any, ...]:
    try:
        list(model._base_manager.values_list(_InterceptedCondition(condition)))
    except _Compiled as compiled:
        return compiled.args
    raise RuntimeError("Django did not write the SQL of a condition.")


def _list_lookups(model: type[Model]) -> Mapping[str, str]:
    """Map the SQL name of each column of `model` and of its one-to-one relations to its ORM lookup."""
    related: dict[str, Any] = {
        f"{field.name}__": field.related_model for field in model._meta.get_fields() if field.one_to_one
    }
    return {
        f'"{owner._meta.db_table}"."{field.column}"': prefix + field.attname
        for prefix, owner in (related | {"": model}).items()
        for field in owner._meta.concrete_fields
    }
