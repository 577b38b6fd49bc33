"""Columns that modules add to the members of a branch. Each registers its own in its `extensions.py`."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple
from uuid import UUID

from django_stubs_ext import StrPromise

from taizhang.core.cache import Sources, cached_parts
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest, identify_reader

_columns: dict[str, ModuleColumn] = {}


class Cell(NamedTuple):
    """One member's cell in a module's column of the member list, with an optional link."""

    text: str
    url: str = ""
    value: str | Decimal | date | None = None  # The value in an exported workbook, if it differs from `text`.
    is_overdue: bool = False


@dataclass(frozen=True, slots=True)
class ModuleColumn:
    """A column that a module adds to the list of a branch's members.

    `read` takes the listed memberships, with their placements and people loaded, and returns cells by person ID in at
    most one query. It checks the user's rights itself, and omits people without a value.

    `reads` names the database tables that the cells depend on, as returned by `watch_tables`. The cells are cached
    until an action writes to one of them. If `reads` is `FACTS`, any action clears the cache.
    """

    key: str
    label: StrPromise | str
    read: Callable[[PageRequest, Sequence[Any]], Mapping[UUID, Cell]]
    order: int
    reads: Sources = ()


def register_column(column: ModuleColumn) -> None:
    """Add a module's column to the list of members. A lower `order` puts it further left."""
    _columns[column.key] = column


def list_module_columns() -> list[ModuleColumn]:
    """List the columns of all modules, in their order."""
    load_extensions()
    return sorted(_columns.values(), key=lambda column: column.order)


def read_module_cells(request: PageRequest, rows: Sequence[Any]) -> Mapping[str, Mapping[UUID, Cell]]:
    """Return the cells of the modules' columns for the memberships `rows`, by column key and then by person ID."""
    key = "cells of members", identify_reader(request), sorted(row.pk.int for row in rows)
    tables = {column.key: column.reads for column in list_module_columns()}
    return cached_parts(key, tables, lambda names: [_columns[name].read(request, rows) for name in names])
