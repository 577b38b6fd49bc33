"""Slow counts and small tables, cached until they may have changed; and what one request needs on every line.

Every change leaves an audit entry, whose hash covers all before it: the last one names the state of all facts. In the
same way the last digests of a tracked table name the state of that table. Both are read from the database once in a
request, so no process answers from before a change that another one made.
"""

import json
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import date
from functools import lru_cache, partial, wraps
from hashlib import sha256
from threading import get_ident
from typing import Any, ParamSpec, TypeVar

from django.core.cache import caches
from django.db import connection, transaction
from django.db.models import JSONField, QuerySet
from django.db.models.expressions import RawSQL

P = ParamSpec("P")
R = TypeVar("R")
Rows = TypeVar("Rows", bound=QuerySet[Any])
States = dict[str, str | None]  # by table

STATES_KEY = "states"  # among the answers of a request
LOOKS = ("people.reveal", "registers.look")  # verbs of the audit trail that change no fact
PREBUILT = 32  # querysets of one function: for a few days in each thread
ALL_FACTS = ""  # in place of a table
# Signing in and looking change no fact. With = for BETWEEN, PostgreSQL would read the digests of all tables backwards.
_STATES = """
SELECT jsonb_object_agg(name, state) FROM (
    (SELECT '', hash FROM audit_auditentry WHERE verb NOT LIKE 'access.%%' AND verb <> ALL(%s)
     ORDER BY number DESC LIMIT 1)
    UNION ALL SELECT name, (
        SELECT signature FROM audit_auditdigest WHERE "table" BETWEEN name AND name
        ORDER BY "table" DESC, number DESC LIMIT 1
    ) FROM unnest(%s::text[]) name
) states (name, state)
"""

_watched_tables: set[str] = set()
_answers: ContextVar[dict[str, Any] | None] = ContextVar("answers of the current request", default=None)


def select_states() -> RawSQL:
    """Within another query: the hash of the last audit entry, and the last signature of each watched table."""
    return RawSQL(_STATES, _list_parameters(), output_field=JSONField())  # noqa: S611  # a constant


@contextmanager
def request_cache(states: States | None = None) -> Iterator[None]:
    """Keep answers while one request is served; only for one that changes nothing.

    `states` spares a query where the request has read `select_states` already.
    """
    token = _answers.set({} if states is None else {STATES_KEY: states})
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


def prebuilt(build: Callable[[date], Rows]) -> Callable[[date], Rows]:
    """Build the queryset of a day once and hand out copies: its subqueries take longer to build than to run.

    No rows are kept. Each thread has its own, as copies share their subqueries and Django changes these to write SQL.
    """

    @lru_cache(maxsize=PREBUILT)
    def build_once(on: date, _thread: int) -> Rows:
        return build(on)

    @wraps(build)
    def copy(on: date) -> Rows:
        return build_once(on, get_ident()).all()

    return copy


def cached(count: Callable[P, R]) -> Callable[P, R]:
    """Cache a slow count, or a small table that every page reads, until the next audited action.

    Its arguments are plain values and include all that the count depends on: the day, and the path or the rights that
    limit what the user may see. Callers must not change the result.
    """

    @wraps(count)
    def answer(*args: P.args, **values: P.kwargs) -> R:
        return _cached(_key(count, args, values), partial(count, *args, **values), (ALL_FACTS,))

    return answer


def cached_by_table(*tables: str) -> Callable[[Callable[P, R]], Callable[P, R]]:
    """Cache in the same way what is read from a few tracked tables only, until an action writes to one of them."""
    watch_tables(*tables)

    def decorate(read: Callable[P, R]) -> Callable[P, R]:
        @wraps(read)
        def answer(*args: P.args, **values: P.kwargs) -> R:
            return _cached(_key(read, args, values), partial(read, *args, **values), tables)

        return answer

    return decorate


def cached_as(key: tuple[object, ...], count: Callable[[], R], tables: tuple[str, ...] = (), version: str = "") -> R:
    """Cache a slow count until the next audited action, under plain values that include all it depends on.

    One that reads only some `tables`, from `watch_tables`, is kept until an action writes to one of them, or
    until `version` differs: the state of what else it reads.
    """
    return _cached(repr(key), count, tables or (ALL_FACTS,), version)


def find_cached(key: tuple[object, ...], read_version: Callable[[], str]) -> Any:
    """Return what `cached_as` holds for a key without tables if it is still valid, else None; it never counts."""
    state, answer = caches["counts"].get(sha256(repr(key).encode()).hexdigest(), (None, None))
    is_valid = state and is_caching() and state[1:] == _find_state((ALL_FACTS,)) and state[0] == read_version()
    return answer if is_valid else None


def is_caching() -> bool:
    """Check whether values are cached now: what an action changes has no audit entry before its transaction ends."""
    return transaction.get_autocommit()


def cached_parts(
    key: tuple[object, ...], tables: Mapping[str, tuple[str, ...]], read: Callable[[list[str]], list[R]]
) -> dict[str, R]:
    """Cache several answers under one key, each until an action writes to one of its tables; none without tables.

    `read` gets the names of those that are not cached, so that it can ask for all of them in one query.
    """
    if not is_caching():
        return dict(zip(tables, read(list(tables)), strict=True))
    name = sha256(repr(key).encode()).hexdigest()
    states = {part: _find_state(of_part) for part, of_part in tables.items() if of_part}
    kept = {part: pair for part, pair in caches["counts"].get(name, {}).items() if pair[0] == states.get(part)}
    missing = [part for part in tables if part not in kept]
    answers = dict(zip(missing, read(missing), strict=True)) | {part: pair[1] for part, pair in kept.items()}
    if len(kept) < len(states):
        caches["counts"].set(name, {part: (state, answers[part]) for part, state in states.items()})
    return {part: answers[part] for part in tables}


def watch_tables(*tables: str) -> tuple[str, ...]:
    """Let every request read the state of these tracked tables; returns them."""
    _watched_tables.update(tables)
    return tables


def _cached(key: str, count: Callable[[], R], tables: tuple[str, ...], version: str = "") -> R:
    if not is_caching():
        return _once(key, count)
    return _once(key, partial(_get_or_count, sha256(key.encode()).hexdigest(), count, tables, version))


def _get_or_count(name: str, count: Callable[[], R], tables: tuple[str, ...], version: str) -> R:
    """Return the cached answer if it is of the present state; a new one takes the place of an old one."""
    state = [version, *_find_state(tables)]  # before counting: an answer may be newer than its state, never older
    cached_state, answer = caches["counts"].get(name, (None, None))
    if cached_state != state:
        answer = count()
        caches["counts"].set(name, (state, answer))
    return answer  # type: ignore[no-any-return]


def _find_state(tables: tuple[str, ...]) -> list[str | None]:
    states = _once(STATES_KEY, _read_states)
    return [states.get(table, states.get(ALL_FACTS)) for table in tables]


def _once(key: str, function: Callable[[], R]) -> R:
    answers = _answers.get()
    if answers is None:
        return function()
    if key not in answers:
        answers[key] = function()
    return answers[key]  # type: ignore[no-any-return]


def _key(function: Callable[..., Any], args: tuple[Any, ...], values: dict[str, Any]) -> str:
    return f"{function.__module__}.{function.__qualname__}{args}{sorted(values.items())}"


def _list_parameters() -> list[list[str]]:
    return [list(LOOKS), sorted(_watched_tables)]


def _read_states() -> States:
    with connection.cursor() as cursor:
        states: States = json.loads(cursor.execute(_STATES, _list_parameters()).fetchone()[0] or "{}")
    return states
