"""Let page tests use the real cache of counts, although they run inside a transaction and use factories."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import caches
from django.core.signals import request_finished, request_started
from django.db import connection

from taizhang.core import actions, cache
from taizhang.domain.indicators import catalogue
from tests.settings import REAL_CACHES

WRITES = ("INSERT", "UPDATE", "DELETE")


class FactoryWatcher:
    """Empties the cache when a test writes rows itself, as such a write leaves no audit entry to expire the cache.

    Requests and actions get no such help: if the product forgets to expire a count, the test sees the old one.
    """

    def __init__(self) -> None:
        self.is_in_request = False

    def __call__(self, execute: Callable[..., Any], sql: str, *arguments: Any) -> Any:
        is_by_product = self.is_in_request or actions._pending.get() is not None
        if not is_by_product and str(sql).startswith(WRITES) and "django_session" not in str(sql):
            clear_caches()
        return execute(sql, *arguments)

    def note_request(self, signal: object, **_details: Any) -> None:
        self.is_in_request = signal is request_started


@contextmanager
def real_cache(settings: Any) -> Iterator[None]:
    """Cache counts as an installation does."""
    watcher = FactoryWatcher()
    request_started.connect(watcher.note_request)  # The signals hold it weakly, so it ends with the test.
    request_finished.connect(watcher.note_request)
    settings.CACHES = {**settings.CACHES, **REAL_CACHES}
    clear_caches()
    with pytest.MonkeyPatch.context() as patch, connection.execute_wrapper(watcher):
        patch.setattr(cache, "transaction", SimpleNamespace(get_autocommit=_may_cache))
        patch.setattr(cache, "OVERVIEW_AGE", timedelta())  # Every test would be a busy day.
        yield


def clear_caches() -> None:
    for name in REAL_CACHES:
        caches[name].clear()
    catalogue._LATEST_BUILDS.clear()


def _may_cache() -> bool:
    """Tell whether the product has no transaction open; the one that rolls the test back does not count.

    It does count while the test captures queries, because the cache would hide queries that grow with the rows.
    """
    if connection.queries_logged:
        return connection.get_autocommit()
    return all(block._from_testcase for block in connection.atomic_blocks)
