"""Read many rows as named tuples that stand in for model instances, which take several times as long to build."""

from collections import defaultdict, namedtuple
from collections.abc import Iterator, Sequence
from inspect import getmembers_static
from typing import Any, NoReturn

from django.db.models import Model, QuerySet


def read_plain_rows(rows: QuerySet[Any], fields: Sequence[str], chunk_size: int) -> Iterator[Any]:
    """Yield `rows` with only the given `fields` and annotations. A field of a related row is named as "person.name".

    The properties of the models work if the fields that they read are named. Any other attribute raises `LookupError`.
    """
    names_by_relation = defaultdict[str, list[str]](list)
    for field in fields:
        relation, _dot, name = field.rpartition(".")
        names_by_relation[relation].append(name)
    own_names = names_by_relation.pop("", [])
    row_type = _define_row_type(rows.model, [*own_names, *names_by_relation])

    columns = list(own_names)
    related = []
    for relation, names in names_by_relation.items():
        related_type = _define_row_type(rows.model._meta.get_field(relation).related_model, names)
        related.append((related_type, slice(len(columns), len(columns) + len(names))))
        columns += [f"{relation}__{name}" for name in names]

    for values in rows.values_list(*columns).iterator(chunk_size):
        related_rows = [related_type(*values[part]) for related_type, part in related]
        yield row_type(*values[: len(own_names)], *related_rows)


def _define_row_type(model: type[Model], names: Sequence[str]) -> Any:
    """Return a type of named tuple that has the fields `names` and the properties of `model`."""
    properties = {
        name: member for name, member in getmembers_static(model) if isinstance(member, property) and name not in names
    }
    fields: Any = namedtuple("fields", names)  # type: ignore[misc]  # The names vary.
    return type(f"Plain{model.__name__}", (fields,), {**properties, "__slots__": (), "__getattr__": _refuse_unread})


def _refuse_unread(row: object, name: str) -> NoReturn:
    # An AttributeError would let `getattr` with a default return a wrong value.
    raise LookupError(f"“{name}” is not among the fields that were read for {type(row).__name__}.")
