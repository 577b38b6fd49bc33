"""A pytest plugin that checks what each action writes, in whichever test it runs. See docs/developing/invariants.md.

It also notes which actions have run. Once the default run and the rest have both passed with the same sources, an
action that no test has run, or an exemption that was never needed, fails the later of the two.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from contextvars import ContextVar
from functools import cache
from hashlib import sha256
from typing import Any

import pytest
from django.apps import apps
from django.db import connection

from tests.everywhere.invariants import lock_rules
from tests.everywhere.invariants.lock_rules import FOLLOWERS, Write
from tests.support.plugins.selection import DEFAULT, REST, ROOT

WRITE = re.compile(r'\b(INSERT INTO|UPDATE|DELETE FROM)\s+"?(\w+)', re.IGNORECASE)
ASSIGNED = re.compile(r'"(\w+)" = ')

running: ContextVar[tuple[str, ...]] = ContextVar("the names of the running actions, outermost first", default=())
unchecked: set[Write] = set()
observed: dict[str, set[str]] = {"completed": set(), "excused": set()}


def name_action(function: Callable[..., Any]) -> str:
    """Return a name such as `dues.decide_relief`; the actions of tests and of the demo have none."""
    app = lock_rules.find_app(getattr(function, "__module__", ""))
    return f"{app}.{function.__name__}" if app else ""


@contextmanager
def run_as(name: str) -> Iterator[None]:
    watching = nullcontext() if running.get() else connection.execute_wrapper(watch_statement)
    token = running.set((*running.get(), name))
    try:
        with watching:
            yield
    finally:
        running.reset(token)


def watch_statement(execute: Callable[..., Any], sql: Any, params: Any, many: bool, context: dict[str, Any]) -> Any:
    """Note the tables that a statement writes, even if it finds no row: it would with other data."""
    text = sql if isinstance(sql, str) else sql.as_string(context["cursor"].cursor)
    for verb, table in WRITE.findall(text) if not text.startswith(("SELECT", "EXECUTE")) else ():
        columns = ASSIGNED.findall(text) if verb.upper() == "UPDATE" else ()
        note_write(table, verb.split()[0].upper(), frozenset(columns))
    return execute(sql, params, many, context)


def note_write(table: str, verb: str, columns: frozenset[str] = frozenset()) -> None:
    if running.get() and table in label_tables():
        unchecked.add(Write(running.get(), label_tables()[table], verb, columns))


@cache
def label_tables() -> dict[str, str]:
    return {model._meta.db_table: model._meta.label for model in apps.get_models()}


def take_faults() -> list[str]:
    """Check the writes since the last call, and describe those that nothing allows."""
    writes = [write for write in list(unchecked) if lock_rules.needs_exemption(write)]
    unchecked.clear()
    observed["excused"].update(write.action for write in writes)
    return sorted({lock_rules.describe_fault(write) for write in writes if not lock_rules.is_exempt(write)})


@pytest.fixture(autouse=True, scope="session")
def watched_actions() -> Iterator[None]:
    from taizhang.core import actions, bulk

    run_action = actions.run_action
    lock_and_follow = actions._lock_and_follow
    track_copied = bulk.track_copied

    def run_watched(function: Callable[..., Any], /, *args: Any, **values: Any) -> Any:
        with run_as(name_action(function)):
            result = run_action(function, *args, **values)
        observed["completed"].add(name_action(function))
        return result

    def watch_copy(model: Any, *args: Any) -> Any:
        note_write(model._meta.db_table, "INSERT")
        return track_copied(model, *args)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(actions, "run_action", run_watched)
        patch.setattr(actions, "_lock_and_follow", run_as(FOLLOWERS)(lock_and_follow))
        patch.setattr(bulk, "track_copied", watch_copy)
        yield


@pytest.fixture(autouse=True)
def checked_writes() -> Iterator[None]:
    """Fail after the test, since the product might catch an exception that is raised within an action."""
    yield
    if faults := take_faults():
        pytest.fail("\n".join(faults), pytrace=False)


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: Any) -> None:
    for key, names in getattr(node, "workeroutput", {}).get("actions", {}).items():
        observed[key].update(names)


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    config = session.config
    record = {key: sorted(names) for key, names in observed.items()}
    if hasattr(config, "workerinput"):
        config.workeroutput["actions"] = record
        return
    is_complete = exitstatus == pytest.ExitCode.OK and is_whole_part(config) and hasattr(config, "cache")
    if is_complete and (faults := check_both_parts(config.cache, config.option.part, record)):
        print("", *faults, sep="\n")
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


def is_whole_part(config: pytest.Config) -> bool:
    option = config.option
    choices = (
        "keyword",
        "markexpr",
        "rows_of",
        "deselect",
        "ignore",
        "ignore_glob",
        "file_or_dir",
        "collectonly",
        "lf",
    )
    return option.part in (DEFAULT, REST) and not any(getattr(option, choice, None) for choice in choices)


def check_both_parts(store: pytest.Cache, part: str, record: dict[str, list[str]]) -> list[str]:
    """Store what one part has observed. If the other has run with the same sources, describe what both have missed."""
    sources = hash_sources()
    store.set(f"actions/{part}", {"sources": sources, **record})
    other = store.get(f"actions/{REST if part == DEFAULT else DEFAULT}", {})
    if other.get("sources") != sources:
        return []
    return lock_rules.list_gaps(**{key: {*names, *other[key]} for key, names in record.items()})


def hash_sources() -> str:
    paths = sorted(path for folder in ("taizhang", "tests") for path in (ROOT / folder).rglob("*.py"))
    return sha256(b"".join(path.read_bytes() for path in paths)).hexdigest()
