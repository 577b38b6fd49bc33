"""Send the requests of the permission matrix: every route, by every role, about its own organisation and others."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from itertools import product
from typing import NamedTuple
from urllib.parse import urlencode

import pytest
from django.db import connection, transaction
from django.test import Client

from taizhang.core.cache import watch_reads
from taizhang.domain.access.models import Account
from tests.everywhere.authorization import cheap_requests
from tests.everywhere.authorization.matrix import ROWS, Row
from tests.everywhere.authorization.rights import ANONYMOUS, BELOW, MIXED, PLACES, ROLES
from tests.everywhere.authorization.routes import LIBRARY, enter
from tests.everywhere.authorization.world import World, world
from tests.support.plugins.page_cache import clear_caches
from tests.support.plugins.quick import name_app
from tests.support.scenarios.district import browser_of, seen_lately
from tests.support.site_routes import Address, addresses, locate
from tests.support.snapshots import READS, once_built

enter()
TURNED_AWAY = frozenset({401, 403})
DENIED = frozenset({401, 403, 404})
BRIEF = {"Accept": "application/json"}  # a refusal without the page around it


class Cell(NamedTuple):
    """A role, and a place with its relation to that role."""

    letter: str
    relation: str
    place: str


CELLS = [
    Cell(letter, relation, place)
    for letter in (*ROLES, ANONYMOUS)
    for relation, place in PLACES.get(letter, {BELOW: "first"}).items()
]


class FirstWrite:
    """Sets a savepoint before the first statement that is no query. Most requests send none."""

    is_seen = False
    savepoint = None

    def __call__(self, execute, sql, *arguments):
        if not self.is_seen and not str(sql).startswith(READS):
            self.is_seen = True
            self.savepoint = transaction.savepoint()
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


def sign_in_roles(there: World) -> dict[str, Client]:
    clients = {letter: seen_lately(browser_of(there.account(name))) for letter, name in ROLES.items()}
    return {**clients, ANONYMOUS: Client()}


def list_wrong(there: World, one: Address, clients: dict[str, Client]) -> Iterator[str]:
    """The cells of a route that are not as the table says."""
    row = ROWS[one.name]
    asked_at = {place: build_request(one, row, there, place) for place in sorted({cell.place for cell in CELLS})}
    for (letter, client), method in product(clients.items(), one.gate.methods if one.gate else ("GET",)):
        own = [cell for cell in CELLS if cell.letter == letter]
        statuses = _ask_each(client, method, [asked_at[cell.place] for cell in own], json=row.json)
        for cell, status in zip(own, statuses, strict=True):
            if status >= 500 or (status in DENIED) == row.right.allows(letter, cell.relation):
                yield f"{one.name} {method} {ROLES.get(letter, letter)} {cell.relation}: {status}"


def _ask_each(client: Client, method: str, requests: list[tuple[str, str]], *, json: bool) -> list[int]:
    """Return the status of each request of one user to one route, without sending those whose status is known.

    A user who is turned away before anything is read, even from the cache, is turned away whichever row they name.
    """
    statuses: dict[tuple[str, str], int] = {}
    for request in dict.fromkeys(requests):
        with watch_reads() as reads:
            status = statuses[request] = send_request(client, method, *request, json=json)
        if status in TURNED_AWAY and not reads.queries and not reads.states:
            return [statuses.get(other, status) for other in requests]
    return [statuses[request] for request in requests]


def list_wrong_for_mixed(there: World, one: Address, row: Row, clients: dict[str, Client]) -> Iterator[str]:
    """Two roles open what either opens, never the one's permission in the other's reach; a past opens nothing."""
    for name, (place, cells) in MIXED.items():
        allowed = row.right.permission != "nobody" and any(row.right.allows(*cell) for cell in cells)  # or its owner
        for method in one.gate.methods if one.gate else ("GET",):
            status = send_request(clients[name], method, *build_request(one, row, there, place), json=row.json)
            if status >= 500 or (status in DENIED) == allowed:
                yield f"{one.name} {method} {name}: {status}"


def build_request(one: Address, row: Row, there: World, place: str) -> tuple[str, str]:
    """The address of a route for a noun of a place, and what is sent along."""
    at = there.places[place]
    known_nouns = len(there.kept)
    body = row.body(at) if row.body else {}
    query = row.query(at) if callable(row.query) else row.query
    address = locate(one.name, row.keys(there, at) if row.keys else None, query)
    if len(there.kept) > known_nouns:
        clear_caches()  # An account is read only once, and with it the states that would expire the cache.
    return address, json.dumps(body) if row.json else urlencode(body)


def send_request(client: Client, method: str, address: str, body: str, *, json: bool) -> int:
    """How a request ends; what it did is taken back. Sent to the sign-in page is 401."""
    kind = "application/json" if json else "application/x-www-form-urlencoded"
    with _rolled_back():
        if method == "GET":
            answer = client.get(address, follow=True, headers=BRIEF)
        else:
            answer = client.generic(method, address, body, kind, headers=BRIEF)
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
