"""Columns that modules add to the members of a branch. Each registers its own in `AppConfig.ready()`."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any
from uuid import UUID

from django_stubs_ext import StrPromise

from taizhang.web.ui.pages import PageRequest

_columns: dict[str, "ModuleColumn"] = {}


@dataclass(frozen=True, slots=True)
class Cell:
    """What a column says of one member, and the page behind it."""

    text: str
    url: str = ""
    value: str | Decimal | date | None = None  # in a workbook, if not the text
    is_overdue: bool = False


@dataclass(frozen=True, slots=True)
class ModuleColumn:
    """A column. `read` gets placed memberships with their people, and returns cells by person with one query at most.

    It checks the user's rights itself, and leaves out the people of whom it has nothing to say.
    """

    key: str
    label: StrPromise | str
    read: Callable[[PageRequest, Sequence[Any]], Mapping[UUID, Cell]]
    order: int


def register_column(column: ModuleColumn) -> None:
    """Add a column; lower orders stand further left."""
    _columns[column.key] = column


def list_module_columns() -> list[ModuleColumn]:
    """List the columns of all modules, in their order."""
    return sorted(_columns.values(), key=lambda column: column.order)
