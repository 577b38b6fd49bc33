"""Cache slow counts and small tables until their data may have changed, and memoise calls within a request.

A value is stored with the state (a version marker) of each of its sources: tracked tables, the data of a subtree of
organisations, or all data. Each request reads the states from the database, so no process serves a value that another
process has made stale.

There are two layers. `request_cache` memoises calls during one request, through `_once`. The shared cache outlives
requests: `cached` and `cached_as` both call `_cached`, which compares the stored states with the current ones. It is
bypassed inside a transaction. Only within `count_overview` may a slightly stale value be served.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial, wraps
from hashlib import sha256
from typing import Any, NamedTuple, overload
from uuid import UUID

from django.core.cache import caches
from django.db import connection, transaction
from django.utils import timezone

from taizhang.core import cache_states
from taizhang.core.cache_states import ALL_FACTS as ALL_FACTS
from taizhang.core.cache_states import States
from taizhang.core.cache_states import watch_tables as watch_tables
from taizhang.kernel import trees

# What a cached value depends on: tracked tables, or one path of the organisation tree. Empty means all data.
Sources = tuple[str, ...]

STATES_KEY = "states"  # The key under which the request cache holds the states of the sources.
# The key under which the request cache holds the tables to which it is limited. An empty set means no limit.
TABLES_KEY = "tables"
UNKNOWN_STATE = "unknown"  # The state of a value that was read without one. It never matches a current state.
# Passed to `cached` instead of tables: the source is the subtree whose path is the function's first argument.
SUBTREE = "subtree"
OVERVIEW_AGE = timedelta(seconds=30)
BUSY_WITHIN = timedelta(minutes=2)  # A count that becomes stale within this time is likely to become stale again soon.

_answers: ContextVar[dict[str, Any] | None] = ContextVar("answers of the current request", default=None)
_overview: ContextVar[Overview | None] = ContextVar("the overview that is being counted", default=None)
_watchers: ContextVar[tuple[Reads, ...]] = ContextVar("the blocks that watch what is read", default=())


@dataclass(slots=True)
class Overview:
    """The state of an overview page that may show slightly stale cached counts.

    `person_id` is the viewer. `counted_at` is when the oldest stale count on the page was calculated, or None if all
    counts are current.
    """

    person_id: UUID
    counted_at: datetime | None = None


@dataclass(slots=True, eq=False)
class Reads:
    """The cached values and queries that a block of code has read, as collected by `watch_reads`."""

    # The state of each source of the cached values, as it was before they were calculated.
    states: States = field(default_factory=dict)
    # The SQL and parameters of the queries that ran outside cached functions.
    queries: list[tuple[str, Any]] = field(default_factory=list)

    def __call__(self, execute: Callable[..., Any], sql: str, parameters: Any, *rest: Any) -> Any:
        """Record a query and execute it. This is a wrapper for `connection.execute_wrapper`."""
        if self in _watchers.get():
            self.queries.append((sql, parameters))
        return execute(sql, parameters, *rest)


class _Entry(NamedTuple):
    """A value in the shared cache, with the version markers (`states`) of the data from which it was calculated.

    `is_busy` means that this entry replaced one that was less than `BUSY_WITHIN` old.
    """

    version: str
    states: list[str | None]
    answer: Any
    counted_at: datetime
    is_busy: bool = False


@contextmanager
def request_cache(states: States | None = None, *, tables: Sources = ()) -> Iterator[None]:
    """Memoise the results of cached functions during the block, which is usually a read-only request.

    `states` holds the version markers from `select_states` if the request has already read them, which saves a query.
    Inside an action, pass as `tables` only tables that the action does not write to. Functions that read any other
    table are then not memoised.
    """
    subtrees = {source: state for source, state in (states or {}).items() if source.startswith(trees.ROOT)}
    answers: dict[str, Any] = {} if states is None else {STATES_KEY: states, **subtrees}
    with _setting(_answers, answers | {TABLES_KEY: frozenset(tables)}):
        yield


@contextmanager
def count_overview(person_id: UUID) -> Iterator[Overview]:
    """Allow the block to use cached counts that miss what other users recorded in the last few seconds.

    Stale counts are used only while records keep arriving in quick succession. Changes by the viewer, `person_id`,
    always show at once.
    """
    overview = Overview(person_id)
    with _setting(_overview, overview):
        yield overview


@contextmanager
def watch_reads() -> Iterator[Reads]:
    """Collect in a `Reads` the states of the cached values that the block reads, and all its other queries."""
    reads = Reads()
    with _setting(_watchers, (*_watchers.get(), reads)), connection.execute_wrapper(reads):
        yield reads


def are_current(states: States) -> bool:
    """Check whether the tables in `states` still have the version markers that `states` holds for them.

    An enclosing `watch_reads` block records this check as a read of those tables.
    """
    current = _find_states(tuple(states)) if states else []
    _note_reading(tuple(states), current)
    return current == list(states.values())


def per_request[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Decorate a function so that its result is memoised for the current request.

    In a command or job, the function runs on every call.
    """

    @wraps(function)
    def answer(*args: P.args, **values: P.kwargs) -> R:
        _note_reading((ALL_FACTS,))
        return _once(_key(function, args, values), partial(function, *args, **values))

    return answer


@overload
def cached[**P, R](count: Callable[P, R], /) -> Callable[P, R]: ...
@overload
def cached[**P, R](*tables: str) -> Callable[[Callable[P, R]], Callable[P, R]]: ...
def cached(*tables: Any) -> Any:
    """Decorate a function so that its result is cached until an action writes to one of the tracked `tables`.

    Without `tables`, any action invalidates the result. With `cached(SUBTREE)`, the function's first argument is the
    path of a subtree of organisations, and records and reviews outside that subtree do not invalidate the result.

    The function's arguments must be plain values that include everything the result depends on: the day, and the path
    or permissions that limit what the user may see. Callers must not mutate the result.
    """
    if tables and callable(tables[0]):  # The decorator was written without parentheses.
        return cached()(tables[0])
    watch_tables(*(table for table in tables if table != SUBTREE))

    def decorate[**P, R](count: Callable[P, R]) -> Callable[P, R]:
        @wraps(count)
        def answer(*args: P.args, **values: P.kwargs) -> R:
            sources = (str(args[0]),) if tables == (SUBTREE,) else tables
            return _cached(_key(count, args, values), partial(count, *args, **values), sources)

        return answer

    return decorate


def cached_as[R](key: tuple[object, ...], count: Callable[[], R], sources: Sources = (), version: str = "") -> R:
    """Return the result of `count()`, cached under `key` until an action changes one of `sources`.

    `key` must consist of plain values that include all that the result depends on. Tables in `sources` must be
    registered with `watch_tables`. `version` identifies the state of anything that changes without an action.
    """
    return _cached(repr(key), count, sources, version)


def find_cached(key: tuple[object, ...], sources: Sources) -> Any:
    """Return the value that `cached_as` has stored under `key`, or None if it is missing or stale."""
    _note_reading((ALL_FACTS,))
    entry = caches["counts"].get(_name(repr(key)))
    is_valid = entry and is_caching() and entry.states == _find_states(sources) and not entry.version
    return entry.answer if is_valid else None


def hash_states(key: tuple[object, ...], sources: Sources) -> str:
    """Hash `key` together with the current states of `sources`, to version a value that is stored elsewhere."""
    return _name(repr((key, _find_states(sources))))


def is_caching() -> bool:
    """Check whether the shared cache may be used, which it may not inside a transaction.

    An action's changes have no audit entry until its transaction ends, so the states would not reflect them.
    """
    return transaction.get_autocommit()


def cached_parts[R](
    key: tuple[object, ...], tables: Mapping[str, Sources], read: Callable[[list[str]], list[R]]
) -> dict[str, R]:
    """Return several named values, which are cached together under `key` but invalidated separately.

    `tables` maps each name to the tables whose changes invalidate its value. A value without tables is never cached.
    `read` receives the names of all missing values, so that it can load them at once.
    """
    _note_reading((ALL_FACTS,))
    if not is_caching():
        return dict(zip(tables, read(list(tables)), strict=True))
    name = _name(repr(key))
    states = {part: _find_states(part_tables) for part, part_tables in tables.items() if part_tables}
    stored = caches["counts"].get(name, {})
    current = {part: pair for part, pair in stored.items() if pair[0] == states.get(part)}
    missing = [part for part in tables if part not in current]
    with _setting(_overview, None):
        answers = dict(zip(missing, read(missing), strict=True)) | {part: pair[1] for part, pair in current.items()}
    if len(current) < len(states):
        caches["counts"].set(name, stored | {part: (state, answers[part]) for part, state in states.items()})
    return {part: answers[part] for part in tables}


def _cached[R](key: str, count: Callable[[], R], sources: Sources, version: str = "") -> R:
    """Return the result of `count` from the request's memo or the shared cache, calculating it if it is stale."""
    sources = sources or (ALL_FACTS,)
    if version:  # No table's state shows when `version` changes.
        _note_reading((ALL_FACTS,))
    if not is_caching():
        _note_reading(sources)
        return _once(key, count, sources)
    may_be_older = _overview.get() is not None and _is_of_facts(sources)
    # The declared sources stand for all that a cached function reads, so its queries are not watched.
    with _setting(_watchers, ()):
        entry = _once(f"{may_be_older}{key}", partial(_get_or_count, _name(key), count, sources, version))
    _note_reading(sources, entry.states)
    answer: R = entry.answer
    return answer


def _get_or_count(name: str, count: Callable[[], object], sources: Sources, version: str) -> _Entry:
    """Return the cache entry `name` if it is current. Otherwise call `count` and store a new entry."""
    # Read the states before counting, so that a value may be newer than its state, but never older.
    states = _find_states(sources)
    stored: _Entry | None = caches["counts"].get(name)
    if stored and stored.version == version and (stored.states == states or _accept_older(stored, sources)):
        return stored

    now = timezone.now()
    # A value that is stored with the current state must not be based on a stale count.
    with _setting(_overview, None):
        answer = count()
    is_busy = stored is not None and now - stored.counted_at < BUSY_WITHIN
    entry = _Entry(version, states, answer, now, is_busy)
    caches["counts"].set(name, entry)
    return entry


def _accept_older(entry: _Entry, sources: Sources) -> bool:
    """Check whether the current overview page may show a stale cache entry, and if so record the entry's time."""
    overview = _overview.get()
    state = entry.states[0]
    is_recent = timedelta() <= timezone.now() - entry.counted_at < OVERVIEW_AGE
    if not (overview and state and entry.is_busy and is_recent and _is_of_facts(sources)):
        return False
    if not _once(f"since {state}", partial(cache_states.has_only_others_records_since, state, overview.person_id)):
        return False
    overview.counted_at = min(entry.counted_at, overview.counted_at or entry.counted_at)
    return True


def _is_of_facts(sources: Sources) -> bool:
    """Check whether `sources` means all data or one subtree, rather than particular tables."""
    return len(sources) == 1 and (sources[0] == ALL_FACTS or sources[0].startswith(trees.ROOT))


def _find_states(sources: Sources) -> list[str | None]:
    """Return the current version marker of each table or subtree in `sources`.

    A table without a marker of its own gets the marker of all data, which every action changes.
    """
    if len(sources) == 1 and sources[0].startswith(trees.ROOT) and trees.depth(sources[0]) > 1:
        return [_once(sources[0], partial(cache_states.read_subtree_state, sources[0]))]
    states = _once(STATES_KEY, partial(_read_states, sources))
    return [states.get(source, states.get(ALL_FACTS)) for source in sources or (ALL_FACTS,)]


def _read_states(sources: Sources) -> States:
    """Query the version markers of the watched tables.

    During a request all markers are read, because they are memoised. Otherwise only those of `sources` are read.
    """
    tables = cache_states.list_watched_tables()
    return cache_states.read_states(tables.intersection(sources) if _answers.get() is None else tables)


def _note_reading(sources: Sources, states: Sequence[str | None] = ()) -> None:
    """Record in each active `watch_reads` block that `sources` were read.

    If a source changes between two reads, its older state is kept.
    """
    for reads in _watchers.get():
        for position, source in enumerate(sources):
            reads.states.setdefault(source, states[position] if states else UNKNOWN_STATE)


def _once[R](key: str, function: Callable[[], R], sources: Sources = (ALL_FACTS,)) -> R:
    """Return the result of `function()`, memoised under `key` for the current request.

    Nothing is memoised outside a `request_cache` block, or if that block is limited to tables that do not cover
    `sources`.
    """
    answers = _answers.get()
    if answers is None or (answers[TABLES_KEY] and not answers[TABLES_KEY].issuperset(sources)):
        return function()
    if key not in answers:
        answers[key] = function()
    return answers[key]  # type: ignore[no-any-return]


def _key(function: Callable[..., Any], args: tuple[Any, ...], values: dict[str, Any]) -> str:
    return f"{function.__module__}.{function.__qualname__}{args}{sorted(values.items())}"


def _name(key: str) -> str:
    """Hash `key` into a name for the shared cache."""
    return sha256(key.encode()).hexdigest()


@contextmanager
def _setting[R](variable: ContextVar[R], value: R) -> Iterator[None]:
    token = variable.set(value)
    try:
        yield
    finally:
        variable.reset(token)
