"""Defer work to the end of an action, so that it runs once for all of the action's changes."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from django.db import connection

Handler = Callable[[list[Any]], None]

_deferred: ContextVar[list[tuple[Handler, Any]] | None] = ContextVar("deferred work", default=None)


def defer[Item](handler: Callable[[list[Item]], None], items: Iterable[Item]) -> None:
    """Queue `items` for `handler`, which is called once with all its items at the end of the action.

    Outside an action, raise RuntimeError.
    """
    deferred = _deferred.get()
    if deferred is None:
        raise RuntimeError("Work was deferred outside an action.")
    deferred.extend((handler, item) for item in items)


@contextmanager
def collect_deferred() -> Iterator[None]:
    """Collect the work that the block passes to `defer`, and run it when the outermost such block ends.

    Nothing runs if the transaction is to be rolled back. Every action is such a block. A form that calls several
    actions wraps them in one, inside its transaction.
    """
    outer = _deferred.get()
    with set_deferred_aside() as deferred:
        yield
    if outer is not None:
        outer.extend(deferred)
    elif not connection.needs_rollback:
        items = defaultdict[Handler, list[Any]](list)
        for handler, item in deferred:
            items[handler].append(item)
        for handler, handler_items in items.items():
            handler(handler_items)


@contextmanager
def set_deferred_aside() -> Iterator[list[tuple[Handler, Any]]]:
    """Collect the work that the block passes to `defer` in a separate list, without running it."""
    deferred: list[tuple[Handler, Any]] = []
    token = _deferred.set(deferred)
    try:
        yield deferred
    finally:
        _deferred.reset(token)
