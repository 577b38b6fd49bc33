"""The demo district is loaded and served once, and is restored after every task that changes it.

TAIZHANG_DEMO_URL names a demo that runs already. The tasks then change that demo.
"""

import os
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest
from playwright.sync_api import Browser

from taizhang.config.postgres.server import DATABASE, OWNER_ROLE, SUPERUSER, PostgresServer, ensure_running
from taizhang.core.verification.witness_files import list_witness_files
from tests.journeys.daily_work.hand import Hand
from tests.support import databases
from tests.support.servers import Served, empty_folder, reserve_port, start_taizhang

HERE = Path(__file__).parent
TEMPLATE = "untouched_demo"


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Give all the tasks to one process, since the district takes a minute to load."""
    for item in items:
        if item.path.is_relative_to(HERE):
            item.add_marker(pytest.mark.xdist_group("demo"))


@pytest.fixture(scope="package")
def demo_folder() -> Iterator[Path]:
    """A data folder with the whole demo district, and a copy of its database that no task changes."""
    with empty_folder(databases.HOME.parent) as folder:  # in memory, if the other test databases are
        ensure_running(folder, durable=False)
        assert start_taizhang(folder, "seed").wait() == 0
        copy_database(folder, DATABASE, TEMPLATE)
        yield folder


@pytest.fixture(scope="package")
def untouched_witnesses(demo_folder: Path) -> dict[Path, bytes]:
    """The files that vouch for the audit trail of the copy, before the first task signs in."""
    return {path: path.read_bytes() for path in list_witness_files(demo_folder)}


@pytest.fixture(scope="package")
def demo_server(demo_folder: Path) -> Iterator[Served]:
    port = reserve_port()
    server = Served(start_taizhang(demo_folder, "serve", "--workers=1", "--no-jobs", f"--port={port}"), port)
    try:
        server.wait_for(200)
        yield server
    finally:
        server.stop()


@pytest.fixture
def demo(request: pytest.FixtureRequest) -> Iterator[str]:
    """The address of the demo district, whose rows are restored if the task has done more than sign in and read."""
    if address := os.environ.get("TAIZHANG_DEMO_URL"):
        yield address.rstrip("/")
        return
    folder = request.getfixturevalue("demo_folder")
    server = request.getfixturevalue("demo_server")
    witnesses = request.getfixturevalue("untouched_witnesses")
    changes = count_changes(folder)
    yield f"http://127.0.0.1:{server.port}"
    if count_changes(folder) == changes:
        return
    copy_database(folder, TEMPLATE, DATABASE)
    for path, content in witnesses.items():
        path.write_bytes(content)
    server.wait_for(200)  # It connects again by itself, and its cached values expire with the audit trail.


@pytest.fixture
def hand(browser: Browser, demo: str) -> Iterator[Hand]:
    """Nobody's hand yet: a task begins with `hand.become(username)`. It fails when a script on a page fails."""
    hand = Hand(browser, demo)
    yield hand
    hand.leave()
    assert not hand.errors


def count_changes(folder: Path) -> int:
    """Count the audit entries apart from sign-ins; every action leaves one."""
    with psycopg.connect(PostgresServer(folder).dsn(SUPERUSER)) as connection:
        return connection.execute("SELECT count(*) FROM audit_auditentry WHERE verb <> 'access.sign-in'").fetchone()[0]


def copy_database(folder: Path, source: str, target: str) -> None:
    """Replace a database of a data folder by a copy of another one."""
    with psycopg.connect(PostgresServer(folder).dsn(SUPERUSER, "postgres"), autocommit=True) as connection:
        connection.execute(f"DROP DATABASE IF EXISTS {target} WITH (FORCE)")
        connection.execute(f"CREATE DATABASE {target} TEMPLATE {source} OWNER {OWNER_ROLE} STRATEGY FILE_COPY")
