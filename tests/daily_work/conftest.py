"""The demo district is loaded and served once, and every task gets a fresh copy of its rows.

TAIZHANG_DEMO_URL names a demo that runs already. The tasks then change that demo.
"""

import os
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest
from playwright.sync_api import Browser

from taizhang.config.postgres_server import DATABASE, OWNER_ROLE, SUPERUSER, PostgresServer, ensure_running
from taizhang.core.witness_files import list_witness_files
from tests.daily_work.hand import Hand
from tests.servers import Served, empty_folder, reserve_port, start_taizhang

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
    with empty_folder() as folder:
        ensure_running(folder, durable=False)
        assert start_taizhang(folder, "seed").wait() == 0
        copy_database(folder, DATABASE, TEMPLATE)
        yield folder


@pytest.fixture(scope="package")
def demo_server(demo_folder: Path) -> Iterator[Served]:
    port = reserve_port()
    server = Served(start_taizhang(demo_folder, "serve", "--port", str(port)), port)
    try:
        server.wait_for(200)
        yield server
    finally:
        server.stop()


@pytest.fixture
def demo(request: pytest.FixtureRequest) -> Iterator[str]:
    """The address of the demo district, whose rows are restored after the task."""
    if address := os.environ.get("TAIZHANG_DEMO_URL"):
        yield address.rstrip("/")
        return
    folder = request.getfixturevalue("demo_folder")
    server = request.getfixturevalue("demo_server")
    witnesses = {path: path.read_bytes() for path in list_witness_files(folder)}
    yield f"http://127.0.0.1:{server.port}"
    copy_database(folder, TEMPLATE, DATABASE)
    for path, content in witnesses.items():
        path.write_bytes(content)
    server.replace_workers()


@pytest.fixture
def hand(browser: Browser, demo: str) -> Iterator[Hand]:
    """Nobody's hand yet: a task begins with `hand.become(username)`. It fails when a script on a page fails."""
    hand = Hand(browser, demo)
    yield hand
    hand.leave()
    assert not hand.errors


def copy_database(folder: Path, source: str, target: str) -> None:
    """Replace a database of a data folder by a copy of another one."""
    with psycopg.connect(PostgresServer(folder).dsn(SUPERUSER, "postgres"), autocommit=True) as connection:
        connection.execute(f"DROP DATABASE IF EXISTS {target} WITH (FORCE)")
        connection.execute(f"CREATE DATABASE {target} TEMPLATE {source} OWNER {OWNER_ROLE} STRATEGY FILE_COPY")
