"""`Statement`, a lazily built queryset that runs as a prepared statement, and the functions that create one."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any, Concatenate, Self

from django.db.models import IntegerField, Model, QuerySet, Subquery, Value

from taizhang.core.statements import execution
from taizhang.core.statements.instances import build_instances, select_columns
from taizhang.core.statements.writing import Steps, build_queryset

Rows = QuerySet[Any, Any]


@dataclass(frozen=True, slots=True)
class Statement:
    """A recipe for a queryset, stored as functions and their arguments, that runs as a prepared statement.

    If the arguments cannot be parameterised, Django runs the queryset as usual.
    """

    steps: Steps
    related: tuple[str, ...] = ()

    def then[**P](self, refine: Callable[Concatenate[Any, P], Any], *arguments: P.args, **named: P.kwargs) -> Self:
        """Return a statement with the further step `refine(queryset, *arguments)`, which returns a queryset."""
        if named:
            raise TypeError("Pass the arguments of a statement by position.")
        return type(self)((*self.steps, (refine, arguments)), self.related)

    def filter(self, **lookups: object) -> Self:
        """Return a statement that also applies `QuerySet.filter`."""
        return self.then(_filter, *lookups.items())

    def order_by(self, *names: str) -> Self:
        """Return a statement that also applies `QuerySet.order_by`."""
        return self.then(QuerySet.order_by, *names)

    def values(self, *names: str) -> Self:
        """Return a statement that also applies `QuerySet.values`."""
        return self.then(QuerySet.values, *names)

    def values_list(self, *names: str) -> Self:
        """Return a statement that also applies `QuerySet.values_list`."""
        return self.then(QuerySet.values_list, *names)

    def limit(self, most: int) -> Self:
        """Return a statement for only the first `most` rows."""
        return self.then(_limit, most)

    def select_related(self, *names: str) -> Self:
        """Return a statement that also loads the related instances `names`, like `QuerySet.select_related`.

        List each relation after its parent. A prepared statement loads only the relations that are named here.
        """
        return type(self)(self.steps, (*self.related, *names))

    def select_count(self, most: int | None = None) -> Self:
        """Return a statement that selects the number of rows, counting up to `most`. An empty table gives no row."""
        return self.then(_select_count, most)

    def select_exists(self) -> Self:
        """Return a statement that selects one row if this one has any, and none otherwise."""
        return self.then(_select_exists)

    def build(self) -> Any:
        """Build the ordinary Django queryset of this statement."""
        rows = build_queryset(self.steps)
        return rows.select_related(*self.related) if self.related else rows

    def fetch(self) -> list[Any]:
        """Read the rows as model instances."""
        call = execution.write_prepared_call(self.then(select_columns, self.related).steps)
        if call is None:
            return list(self.build())
        return build_instances(call.template.model, self.related, *execution.send([call])[0]) if call.template else []

    def fetch_first(self) -> Any:
        """Read the first row as a model instance; None if there is none."""
        return next(iter(self.limit(1).fetch()), None)

    def fetch_tuples(self) -> list[Any]:
        """Read the rows of a queryset that ends in `values_list`."""
        call = execution.write_prepared_call(self.steps)
        return list(build_queryset(self.steps)) if call is None else execution.send([call])[0].rows

    def fetch_dicts(self) -> list[dict[str, Any]]:
        """Read the rows of a queryset that ends in `values`."""
        call = execution.write_prepared_call(self.steps)
        if call is None:
            return list(build_queryset(self.steps))
        names, rows = execution.send([call])[0]
        return [dict(zip(names, row, strict=True)) for row in rows]

    def fetch_column(self, name: str) -> list[Any]:
        """Read one field or annotation of each row."""
        return [value for (value,) in self.values_list(name).fetch_tuples()]

    def count(self) -> int:
        return sum(number for (number,) in self.select_count().fetch_tuples())

    def exists(self) -> bool:
        return bool(self.select_exists().fetch_tuples())


class _RowCount(Subquery):
    template = "(SELECT count(*) FROM (%(subquery)s) counted)"
    empty_result_set_value = 0


def prepare[**P](select: Callable[P, Any], *arguments: P.args, **named: P.kwargs) -> Statement:
    """Create a `Statement` for the queryset `select(*arguments)`.

    Because the SQL is cached, `select` may depend only on its arguments and on cached rules.
    """
    if named:
        raise TypeError("Pass the arguments of a statement by position.")
    return Statement(((select, arguments),))


def prepare_all(model: type[Model]) -> Statement:
    """Create a `Statement` for all rows of `model`."""
    return prepare(_select_all, model)


def as_statement(rows: Rows | Statement) -> Statement:
    """Return `rows` as a `Statement`. A queryset is wrapped, and runs without being prepared."""
    return rows if isinstance(rows, Statement) else prepare(QuerySet.all, rows)


def fetch_each(statements: Iterable[Statement]) -> list[list[Any]]:
    """Read the tuples of several statements in one round trip."""
    return [result.rows for result in _send_together(statements)]


def fetch_each_as_dicts(statements: Iterable[Statement]) -> list[list[dict[str, Any]]]:
    """Read the rows of several statements that end in `values` in one round trip."""
    return [[dict(zip(names, row, strict=True)) for row in rows] for names, rows in _send_together(statements)]


def _send_together(statements: Iterable[Statement]) -> list[execution.Result]:
    steps = [statement.steps for statement in statements]
    return execution.send(
        [
            execution.write_prepared_call(statement_steps) or execution.write_plain_call(statement_steps)
            for statement_steps in steps
        ]
    )


def _select_all(model: type[Model]) -> Rows:
    return model._default_manager.all()


def _filter(rows: Rows, *lookups: tuple[str, object]) -> Rows:
    return rows.filter(**dict(lookups))


def _limit(rows: Rows, most: int) -> Rows:
    return rows[:most]


def _select_count(rows: Rows, most: int | None) -> Rows:
    any_row: Rows = rows.model._base_manager.order_by()  # The ORM cannot SELECT without a table.
    return any_row.values_list(_RowCount(rows.order_by().values("pk")[:most], IntegerField()))[:1]


def _select_exists(rows: Rows) -> Rows:
    return rows.order_by().values_list(Value(1))[:1]
