"""Send the requests of the permission matrix, and compare their statuses with its rows."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from urllib.parse import urlencode

import pytest
from django.db import connection, transaction
from django.test import Client

from taizhang.domain.access.models import Account
from taizhang.domain.orgs.models import Organization
from tests.everywhere.authorization import cheap_requests
from tests.everywhere.authorization.cells import Cell
from tests.everywhere.authorization.matrix import ROWS, Row
from tests.everywhere.authorization.rights import ANONYMOUS, ROLES
from tests.everywhere.authorization.routes import LIBRARY, enter
from tests.everywhere.authorization.world import World, world
from tests.support.plugins.page_cache import clear_caches
from tests.support.quick import name_app
from tests.support.scenarios.district import browser_of, seen_lately
from tests.support.site_routes import Address, addresses, locate
from tests.support.snapshots import READS, once_built

enter()
DENIED = frozenset({401, 403, 404})
BRIEF = {"Accept": "application/json"}  # a refusal without the page around it


class FirstWrite:
    """Sets a savepoint before the first statement that is no query. Most requests send none."""

    is_seen = False
    savepoint = None

    def __call__(self, execute, sql, *arguments):
        if not self.is_seen and not str(sql).startswith(READS):
            self.is_seen = True
            self.savepoint = transaction.savepoint_create()
        return execute(sql, *arguments)


def routes() -> list[Address]:
    """Every route of ours."""
    return [one for one in addresses() if one.name not in LIBRARY]


def apps() -> dict[str, list[Address]]:
    """Group the routes by the app of their view."""
    routes_by_app: dict[str, list[Address]] = {}
    for route in routes():
        routes_by_app.setdefault(name_app(route.view_name), []).append(route)
    return routes_by_app


def list_cases() -> list[object]:
    """List one case for each app, so that processes can share the work and `--quick` can choose apps."""
    return [pytest.param(app, marks=[pytest.mark.rows_of(app), pytest.mark.xdist_group(app)]) for app in sorted(apps())]


@pytest.fixture
def built(settings, caplog, monkeypatch, tmp_path) -> tuple[World, dict[str, Account]]:
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = date(2018, 5, 18)
    there, mixed = once_built("world with mixed accounts", _build_world)
    cheap_requests.enable(settings, caplog, monkeypatch)
    cheap_requests.omit_contents(settings, monkeypatch)
    return there, mixed


def _build_world() -> tuple[World, dict[str, Account]]:
    there = world()
    return there, there.mixed_accounts()


class Browsers(dict[str, Client]):
    """The browser of each role by its letter, and of each mixed account. Each signs in when it is first needed."""

    def __init__(self, there: World, mixed: dict[str, Account]) -> None:
        super().__init__({ANONYMOUS: Client()})
        self.accounts = {letter: getattr(there.cast, name) for letter, name in ROLES.items()} | mixed

    def __missing__(self, asker: str) -> Client:
        self[asker] = seen_lately(browser_of(self.accounts[asker]))
        return self[asker]


def name_first_of_lookups() -> set[str]:
    """Name one route of each lookup, that is, of all routes that find the same kind of record by the same right."""
    return set({(ROWS[one.name].keys, ROWS[one.name].right): one.name for one in reversed(routes())}.values())


def list_wrong(there: World, one: Address, cells: list[tuple[Cell, str]], browsers: Browsers) -> Iterator[str]:
    """Ask a route in some cells, and describe those that are not as the table says."""
    row = ROWS[one.name]
    requests = {place: build_request(one, row, there, place) for place in sorted({cell.place for cell, _ in cells})}
    for cell, method in cells:
        status = send_request(browsers[cell.asker], method, *requests[cell.place], json=row.json)
        if status >= 500 or (status in DENIED) == cell.is_allowed(row.right):
            yield f"{one.name} {method} by {ROLES.get(cell.asker, cell.asker)} at {cell.place}: {status}"


def build_request(one: Address, row: Row, there: World, place: str) -> tuple[str, str]:
    """The address of a route for a noun of a place, and what is sent along."""
    at = there.places[place]
    known_nouns = len(there.kept)
    body = build_body(row, at)
    query = row.query(at) if callable(row.query) else row.query
    address = locate(one.name, row.keys(there, at) if row.keys else None, query)
    if len(there.kept) > known_nouns:
        clear_caches()  # An account is read only once, and with it the states that would expire the cache.
    return address, body


def build_body(row: Row, at: Organization) -> str:
    """Encode what a request to a route sends along for a place."""
    body = row.body(at) if row.body else {}
    return json.dumps(body) if row.json else urlencode(body)


def send_request(client: Client, method: str, address: str, body: str, *, json: bool) -> int:
    """How a request ends; what it did is taken back. Sent to the sign-in page is 401."""
    kind = "application/json" if json else "application/x-www-form-urlencoded"
    with _rolled_back():
        if method == "GET":
            answer = client.get(address, follow=True, headers=BRIEF)
        else:
            answer = client.generic(method, address, body, kind, headers=BRIEF)
    if answer.status_code == 401 and answer.content == b"{}":  # So allauth asks a script for the password once more.
        return 302
    sent_on = [to for to, _code in getattr(answer, "redirect_chain", ())] or [answer.headers.get("Location", "")]
    return 401 if any(to.startswith("/accounts/login/") for to in sent_on) else answer.status_code


@contextmanager
def _rolled_back() -> Iterator[None]:
    """Undo what is written meanwhile. An atomic block would switch the cache off, and cost three statements."""
    write = FirstWrite()
    with connection.execute_wrapper(write):
        yield
    transaction.set_rollback(False)
    if write.savepoint:
        transaction.savepoint_rollback(write.savepoint)
        transaction.savepoint_commit(write.savepoint)
