"""Slow counts and small tables, cached until they may have changed; and what one request needs on every line.

A value is stored with the states of its sources: tracked tables, the facts below a path, or all facts. The states are
read from the database in each request, so no process answers from before a change that another one made.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial, wraps
from hashlib import sha256
from typing import Any, NamedTuple, ParamSpec, TypeVar, overload
from uuid import UUID

from django.core.cache import caches
from django.db import connection, transaction
from django.utils import timezone

from taizhang.core import cache_states
from taizhang.core.cache_states import ALL_FACTS as ALL_FACTS
from taizhang.core.cache_states import States
from taizhang.core.cache_states import watch_tables as watch_tables
from taizhang.kernel import trees

P = ParamSpec("P")
R = TypeVar("R")
Sources = tuple[str, ...]  # tracked tables, or one path of the tree; none for all facts

STATES_KEY = "states"  # among the answers of a request
TABLES_KEY = "tables"  # among them too: the only tables whose answers are kept, or none for all
UNKNOWN_STATE = "unknown"  # of a value that was read without a state; it is never current
SUBTREE = "subtree"  # in place of tables: the path that is the first argument of the function
OVERVIEW_AGE = timedelta(seconds=30)
BUSY_WITHIN = timedelta(minutes=2)  # a count that is outdated so soon is likely to be outdated again

_answers: ContextVar[dict[str, Any] | None] = ContextVar("answers of the current request", default=None)
_overview: ContextVar["Overview | None"] = ContextVar("the overview that is being counted", default=None)
_watchers: ContextVar[tuple["Reads", ...]] = ContextVar("the blocks that watch what is read", default=())


@dataclass(slots=True)
class Overview:
    """The reader of an overview, and the time of its oldest count; None while all counts are current."""

    person_id: UUID
    counted_at: datetime | None = None


@dataclass(slots=True, eq=False)
class Reads:
    """The stored data that a block of code has read."""

    states: States = field(default_factory=dict)  # by the sources of the cached values, as they were before counting
    queries: list[tuple[str, Any]] = field(default_factory=list)  # that no cached function sent, with their parameters

    def __call__(self, execute: Callable[..., Any], sql: str, parameters: Any, *rest: Any) -> Any:
        """Note a query, as a wrapper of the connection."""
        if self in _watchers.get():
            self.queries.append((sql, parameters))
        return execute(sql, parameters, *rest)


class _Entry(NamedTuple):
    version: str
    states: list[str | None]
    answer: Any
    counted_at: datetime
    is_busy: bool = False


@contextmanager
def request_cache(states: States | None = None, *, tables: Sources = ()) -> Iterator[None]:
    """Keep answers while one request is served; only for one that changes nothing.

    `states` spares a query where the request has read `select_states` already. A part of an action names the `tables`
    to which it does not write, and keeps only the answers of the functions that read no others.
    """
    subtrees = {source: state for source, state in (states or {}).items() if source.startswith(trees.ROOT)}
    answers: dict[str, Any] = {} if states is None else {STATES_KEY: states, **subtrees}
    with _setting(_answers, answers | {TABLES_KEY: frozenset(tables)}):
        yield


@contextmanager
def count_overview(person_id: UUID) -> Iterator[Overview]:
    """Accept counts that lack the last seconds of other people's records, while these keep coming in."""
    overview = Overview(person_id)
    with _setting(_overview, overview):
        yield overview


@contextmanager
def watch_reads() -> Iterator[Reads]:
    """Collect the states of the cached values that are read meanwhile, and all other queries."""
    reads = Reads()
    with _setting(_watchers, (*_watchers.get(), reads)), connection.execute_wrapper(reads):
        yield reads


def are_current(states: States) -> bool:
    """Check whether some tracked tables still have the states with which they were read; it counts as reading them."""
    current = _find_states(tuple(states)) if states else []
    _note_reading(tuple(states), current)
    return current == list(states.values())


def per_request(function: Callable[P, R]) -> Callable[P, R]:
    """Call a function once a request for the same arguments; a command or a job calls it each time."""

    @wraps(function)
    def answer(*args: P.args, **values: P.kwargs) -> R:
        _note_reading((ALL_FACTS,))
        return _once(_key(function, args, values), partial(function, *args, **values))

    return answer


@overload
def cached(count: Callable[P, R], /) -> Callable[P, R]: ...
@overload
def cached(*tables: str) -> Callable[[Callable[P, R]], Callable[P, R]]: ...
def cached(*tables: Any) -> Any:
    """Cache a function until an action writes to one of some tracked tables, or without any until the next action.

    With SUBTREE, records and reviews outside the path of its first argument leave it valid. Its arguments are plain
    values and include all that it depends on: the day, and the path or the rights that limit what the user may see.
    Callers must not change the result.
    """
    if tables and callable(tables[0]):  # The decorator was written without parentheses.
        return cached()(tables[0])
    watch_tables(*(table for table in tables if table != SUBTREE))

    def decorate(count: Callable[P, R]) -> Callable[P, R]:
        @wraps(count)
        def answer(*args: P.args, **values: P.kwargs) -> R:
            sources = (str(args[0]),) if tables == (SUBTREE,) else tables
            return _cached(_key(count, args, values), partial(count, *args, **values), sources)

        return answer

    return decorate


def cached_as(key: tuple[object, ...], count: Callable[[], R], sources: Sources = (), version: str = "") -> R:
    """Cache a slow count in the same way, under plain values that include all it depends on.

    Tables among its `sources` come from `watch_tables`. `version` is the state of what changes without an action.
    """
    return _cached(repr(key), count, sources, version)


def find_cached(key: tuple[object, ...], sources: Sources) -> Any:
    """Return what `cached_as` has stored under a key if it is still valid, else None; it never counts."""
    _note_reading((ALL_FACTS,))
    entry = caches["counts"].get(_name(repr(key)))
    is_valid = entry and is_caching() and entry.states == _find_states(sources) and not entry.version
    return entry.answer if is_valid else None


def hash_states(key: tuple[object, ...], sources: Sources) -> str:
    """Hash a key together with the present states of some sources, for a value that is stored elsewhere."""
    return _name(repr((key, _find_states(sources))))


def is_caching() -> bool:
    """Check whether values are cached now: what an action changes has no audit entry before its transaction ends."""
    return transaction.get_autocommit()


def cached_parts(
    key: tuple[object, ...], tables: Mapping[str, Sources], read: Callable[[list[str]], list[R]]
) -> dict[str, R]:
    """Cache several answers under one key, each until an action writes to one of its tables; none without tables.

    `read` gets the names of those that are not cached, so that it can ask for all of them at once.
    """
    _note_reading((ALL_FACTS,))
    if not is_caching():
        return dict(zip(tables, read(list(tables)), strict=True))
    name = _name(repr(key))
    states = {part: _find_states(of_part) for part, of_part in tables.items() if of_part}
    stored = caches["counts"].get(name, {})
    kept = {part: pair for part, pair in stored.items() if pair[0] == states.get(part)}
    missing = [part for part in tables if part not in kept]
    with _setting(_overview, None):
        answers = dict(zip(missing, read(missing), strict=True)) | {part: pair[1] for part, pair in kept.items()}
    if len(kept) < len(states):
        caches["counts"].set(name, stored | {part: (state, answers[part]) for part, state in states.items()})
    return {part: answers[part] for part in tables}


def _cached(key: str, count: Callable[[], R], sources: Sources, version: str = "") -> R:
    sources = sources or (ALL_FACTS,)
    if version:  # No table tells when a version changes.
        _note_reading((ALL_FACTS,))
    if not is_caching():
        _note_reading(sources)
        return _once(key, count, sources)
    may_be_older = _overview.get() is not None and _is_of_facts(sources)
    with _setting(_watchers, ()):  # Its sources stand for all that a cached function reads.
        entry = _once(f"{may_be_older}{key}", partial(_get_or_count, _name(key), count, sources, version))
    _note_reading(sources, entry.states)
    answer: R = entry.answer
    return answer


def _get_or_count(name: str, count: Callable[[], object], sources: Sources, version: str) -> _Entry:
    """Return the cached entry if it is of the present state; a new one takes the place of an old one."""
    states = _find_states(sources)  # before counting: an answer may be newer than its state, never older
    entry = caches["counts"].get(name)
    if not (entry and entry.version == version and (entry.states == states or _accept_older(entry, sources))):
        now = timezone.now()
        with _setting(_overview, None):  # what is stored with the present state must not rest on an older count
            entry = _Entry(version, states, count(), now, bool(entry) and now - entry.counted_at < BUSY_WITHIN)
        caches["counts"].set(name, entry)
    return entry  # type: ignore[no-any-return]


def _accept_older(entry: _Entry, sources: Sources) -> bool:
    """Check whether an overview may show an outdated count and, if so, tell it the time of that count."""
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
    return len(sources) == 1 and (sources[0] == ALL_FACTS or sources[0].startswith(trees.ROOT))


def _find_states(sources: Sources) -> list[str | None]:
    if len(sources) == 1 and sources[0].startswith(trees.ROOT) and trees.depth(sources[0]) > 1:
        return [_once(sources[0], partial(cache_states.read_subtree_state, sources[0]))]
    states = _once(STATES_KEY, partial(_read_states, sources))
    return [states.get(source, states.get(ALL_FACTS)) for source in sources or (ALL_FACTS,)]


def _read_states(sources: Sources) -> States:
    """Read all states for a request, which keeps them, and otherwise only those that are needed now."""
    tables = cache_states.list_watched_tables()
    return cache_states.read_states(tables.intersection(sources) if _answers.get() is None else tables)


def _note_reading(sources: Sources, states: Sequence[str | None] = ()) -> None:
    """Tell the watchers. If a source changes between two readings, they keep its older state."""
    for reads in _watchers.get():
        for position, source in enumerate(sources):
            reads.states.setdefault(source, states[position] if states else UNKNOWN_STATE)


def _once(key: str, function: Callable[[], R], sources: Sources = (ALL_FACTS,)) -> R:
    answers = _answers.get()
    if answers is None or (answers[TABLES_KEY] and not answers[TABLES_KEY].issuperset(sources)):
        return function()
    if key not in answers:
        answers[key] = function()
    return answers[key]  # type: ignore[no-any-return]


def _key(function: Callable[..., Any], args: tuple[Any, ...], values: dict[str, Any]) -> str:
    return f"{function.__module__}.{function.__qualname__}{args}{sorted(values.items())}"


def _name(key: str) -> str:
    return sha256(key.encode()).hexdigest()


@contextmanager
def _setting(variable: ContextVar[R], value: R) -> Iterator[None]:
    token = variable.set(value)
    try:
        yield
    finally:
        variable.reset(token)
