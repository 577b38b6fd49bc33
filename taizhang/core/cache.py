"""Slow counts and small tables, cached until the next audited action; and what one request needs on every line.

Every change leaves an audit entry, whose hash covers all before it: the last one names the state of all facts.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial, wraps
from hashlib import sha256
from typing import Any, ParamSpec, TypeVar

from django.core.cache import caches
from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import QuerySet

P = ParamSpec("P")
R = TypeVar("R")

LOOKS = ("people.reveal", "registers.look")  # verbs of the audit trail that change no fact

_answers: ContextVar[dict[str, Any] | None] = ContextVar("answers of the current request", default=None)


@contextmanager
def request_cache() -> Iterator[None]:
    """Keep answers while one request is served; only for one that changes nothing."""
    token = _answers.set({})
    try:
        yield
    finally:
        _answers.reset(token)


def per_request(function: Callable[P, R]) -> Callable[P, R]:
    """Call a function once a request for the same arguments; a command or a job calls it each time."""

    @wraps(function)
    def answer(*args: P.args, **values: P.kwargs) -> R:
        return _once(_key(function, args, values), partial(function, *args, **values))

    return answer


def cached(count: Callable[P, R]) -> Callable[P, R]:
    """Cache a slow count, or a small table that every page reads, until the next audited action.

    Its arguments are plain values and include all that the count depends on: the day, and the path or the rights that
    limit what the user may see. Callers must not change the result.
    """

    @wraps(count)
    def answer(*args: P.args, **values: P.kwargs) -> R:
        return _cached(_key(count, args, values), partial(count, *args, **values))

    return answer


def cached_rows(rows: QuerySet[Any, Any]) -> list[Any]:
    """Cache the rows of a slow grouped query in the same way, under its SQL and parameters."""
    try:
        return _cached(repr(rows.query.sql_with_params()), lambda: list(rows.all()))
    except EmptyResultSet:  # a condition that no row can meet
        return []


def _cached(key: str, count: Callable[[], R]) -> R:
    if connection.in_atomic_block:  # what an action changes has no audit entry before its end
        return _once(key, count)
    name = sha256(key.encode()).hexdigest()
    return _once(key, lambda: caches["counts"].get_or_set(f"{name}:{_last_entry()}", count))  # type: ignore[return-value]


def _once(key: str, function: Callable[[], R]) -> R:
    answers = _answers.get()
    if answers is None:
        return function()
    if key not in answers:
        answers[key] = function()
    return answers[key]  # type: ignore[no-any-return]


def _key(function: Callable[..., Any], args: tuple[Any, ...], values: dict[str, Any]) -> str:
    return f"{function.__module__}.{function.__qualname__}{args}{sorted(values.items())}"


@per_request
def _last_entry() -> str:
    """Return the hash of the last audit entry; signing in and looking change no fact."""
    from taizhang.core.models import AuditEntry  # labels that use this module are read before any model

    entries = AuditEntry.objects.exclude(verb__startswith="access.").exclude(verb__in=LOOKS).order_by("-number")
    return entries.values_list("hash", flat=True).first() or ""
