"""Read every route that answers GET, for the tests that search what the responses say."""

import re

from django.test import Client

from taizhang.domain.orgs.models import Organization
from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.routes import LIBRARY, enter
from tests.everywhere.authorization.world import World
from tests.support.response_texts import read_text
from tests.support.site_routes import Address, addresses, locate

enter()
UUID = re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")
TIME_OF_DAY = re.compile(r"\d\d:\d\d(:\d\d(\.\d+)?)?")


def list_reading_routes() -> list[Address]:
    """List all our routes that answer GET."""
    return [route for route in addresses() if route.name not in LIBRARY and route.gate and "GET" in route.gate.methods]


def build_address(there: World, route: Address, at: Organization) -> str:
    """Build the address of a route for a record of a branch; a document is asked for as a Word file."""
    row = ROWS[route.name]
    query = row.query(at) if callable(row.query) else row.query
    return locate(route.name, row.keys(there, at) if row.keys else None, query).replace(".pdf", ".docx")


def add_query(address: str, query: str) -> str:
    return f"{address}{'&' if '?' in address else '?'}{query}"


def read(client: Client, address: str, *, with_refusals: bool = False) -> str:
    """Return the text of a response, without times of day."""
    response = client.get(address, follow=True)
    assert response.status_code < 500, address
    return TIME_OF_DAY.sub("", read_text(response)) if response.status_code == 200 or with_refusals else ""
