"""The demo district, loaded and served once; TAIZHANG_DEMO_URL names one that runs already, which the tasks change."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser

from tests.daily_work.hand import Hand
from tests.servers import Served, empty_folder, reserve_port, start_taizhang

HERE = Path(__file__).parent


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """One process does all the tasks, since the district takes a minute to load."""
    for item in items:
        if item.path.is_relative_to(HERE):
            item.add_marker(pytest.mark.xdist_group("demo"))


@pytest.fixture(scope="package")
def demo_folder() -> Iterator[Path]:
    """A data folder with the whole demo district."""
    with empty_folder() as folder:
        assert start_taizhang(folder, "seed").wait() == 0
        yield folder


@pytest.fixture(scope="package")
def demo(request: pytest.FixtureRequest) -> Iterator[str]:
    """The address of the demo district."""
    if address := os.environ.get("TAIZHANG_DEMO_URL"):
        yield address.rstrip("/")
        return
    port = reserve_port()
    server = Served(start_taizhang(request.getfixturevalue("demo_folder"), "serve", "--port", str(port)), port)
    try:
        server.wait_for(200)
        yield f"http://127.0.0.1:{port}"
    finally:
        server.stop()


@pytest.fixture
def hand(browser: Browser, demo: str) -> Iterator[Hand]:
    """Nobody's hand yet: a task begins with `hand.become(username)`. It fails when a script on a page fails."""
    hand = Hand(browser, demo)
    yield hand
    hand.leave()
    assert not hand.errors
