"""What concerns a reader: the facts by which the menu decides whether a page has something for them.

An app registers its concerns in a file `concerns.py`. Those that a page needs are read in one round trip, and cached.
"""

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from django.db.models import Exists, Q, QuerySet, Value

from taizhang.core.cache import ALL_FACTS, cached_parts, watch_tables
from taizhang.core.statements import fetch_each, prepare
from taizhang.domain.access import policy
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import Organization
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.page_request import PageRequest

Source = Callable[[PageRequest], "QuerySet[Any, Any] | bool"]
CONCERNS: dict[str, "Concern"] = {}


class Concern(NamedTuple):
    """The function that finds the rows of a concern, and the tables whose change makes its answer stale."""

    source: Source
    tables: tuple[str, ...]


def concern(name: str, *, reads: Iterable[Any] | None = None) -> Callable[[Source], Source]:
    """Register a function that returns the rows that concern a reader, or the answer itself.

    It becomes a prepared statement, so it runs no query and reads only the account and the day of the request.
    `reads` names the tracked models that it reads besides the tree. Without it, the answer lasts until any action.
    """
    tables = (ALL_FACTS,) if reads is None else watch_tables(*TREE_TABLES, *(model._meta.db_table for model in reads))

    def register(source: Source) -> Source:
        CONCERNS[name] = Concern(source, tables)
        return source

    return register


def find_concerns(reader: PageRequest, names: Iterable[str]) -> frozenset[str]:
    """Return those of some concerns that hold for a reader today; no query while they are cached."""
    load_extensions()
    tables = {name: CONCERNS[name].tables for name in sorted(names)}
    key = "concerns", reader.account.pk, policy.held(reader.account, reader.today), reader.today
    answers = cached_parts(key, tables, lambda missing: _read(reader, missing))
    return frozenset(name for name, holds in answers.items() if holds)


def any_of(*querysets: QuerySet[Any, Any]) -> QuerySet[Any, Any]:
    """Combine sets of rows into the answer of one concern, which holds if any of them has a row."""
    return Organization.objects.filter(Q(*map(Exists, querysets), _connector=Q.OR))


def _read(reader: PageRequest, names: list[str]) -> list[bool]:
    return list(map(bool, fetch_each(prepare(_select_row, reader, CONCERNS[name].source) for name in names)))


def _select_row(reader: PageRequest, source: Source) -> QuerySet[Any, Any]:
    """Select one row if a concern holds."""
    rows = source(reader)
    any_row = Organization.objects.order_by().values_list(Value(1))  # the ORM cannot select from nothing
    if isinstance(rows, QuerySet):
        return any_row.filter(Exists(rows))[:1]
    return any_row[:1] if rows else any_row.none()
