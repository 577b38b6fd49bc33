"""Concerns: named yes-or-no facts about a user, by which the menu decides whether a page is relevant to them.

An app registers its concerns in its own `concerns.py`. Those that a page needs are read in one round trip, and cached.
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
CONCERNS: dict[str, Concern] = {}


class Concern(NamedTuple):
    """A yes-or-no fact about a user that decides whether a menu item is shown.

    It holds the function that finds the answer, and the tables whose changes invalidate the cached answer.
    """

    source: Source
    tables: tuple[str, ...]


def concern(name: str, *, reads: Iterable[Any] | None = None) -> Callable[[Source], Source]:
    """Return a decorator that registers the concern `name`, a yes-or-no fact about a user that the menu tests.

    The decorated function returns a bool, or a queryset that counts as true if it has rows. It is compiled into a
    prepared statement, so it must not run queries itself, and may read only the request's account and day.

    `reads` lists the change-tracked models that the function reads besides the organisation tree. If it is omitted, any
    action invalidates the cached result.
    """
    tables = (ALL_FACTS,) if reads is None else watch_tables(*TREE_TABLES, *(model._meta.db_table for model in reads))

    def register(source: Source) -> Source:
        CONCERNS[name] = Concern(source, tables)
        return source

    return register


def find_concerns(reader: PageRequest, names: Iterable[str]) -> frozenset[str]:
    """Return the concerns among `names` that are true for the user today. Cached results need no query."""
    load_extensions()
    tables = {name: CONCERNS[name].tables for name in sorted(names)}
    account = reader.account
    key = "concerns", account.pk, account.key and account.key.pk, policy.held(account, reader.today), reader.today
    answers = cached_parts(key, tables, lambda missing: _read(reader, missing))
    return frozenset(name for name, holds in answers.items() if holds)


def any_of(*querysets: QuerySet[Any, Any]) -> QuerySet[Any, Any]:
    """Return a queryset that has rows if any of `querysets` has, as the result of a concern's function."""
    return Organization.objects.filter(Q(*map(Exists, querysets), _connector=Q.OR))


def _read(reader: PageRequest, names: list[str]) -> list[bool]:
    return list(map(bool, fetch_each(prepare(_select_row, reader, CONCERNS[name].source) for name in names)))


def _select_row(reader: PageRequest, source: Source) -> QuerySet[Any, Any]:
    """Return a queryset with one row if the menu condition `source` is true for the user, and none otherwise."""
    rows = source(reader)
    any_row = Organization.objects.order_by().values_list(Value(1))  # The ORM cannot SELECT without a table.
    if isinstance(rows, QuerySet):
        return any_row.filter(Exists(rows))[:1]
    return any_row[:1] if rows else any_row.none()
