"""Read numbers from the page of statistics, from the page of their rows, and from the API."""

import re
from decimal import Decimal
from html import unescape
from io import BytesIO
from typing import Any, NamedTuple

import openpyxl
from django.test import Client

NUMBER = re.compile(r'<a href="(/indicators/rows/[^"]+)"[^>]*>([^<]*)</a>')
NOTES = 'class="tz-pivot-notes"'


class Shown(NamedTuple):
    """A number or a note as it is written, and the address of its rows."""

    text: str
    url: str


def open_page(client: Client, address: str) -> Any:
    response = client.get(address, follow=True)
    assert response.status_code == 200, address
    return response


def read_table(client: Client, address: str) -> dict[str, list[Shown]]:
    """Return the numbers by the key of their row; in a comparison, each is followed by the earlier one."""
    _head, *rows = open_page(client, address).text.partition(NOTES)[0].split(' data-key="')
    return {unescape(row.partition('"')[0]): _find_links(row) for row in rows}


def read_notes(client: Client, address: str) -> list[Shown]:
    """Return the notes that open rows."""
    return _find_links(open_page(client, address).text.partition(NOTES)[2])


def read_headline(client: Client, rows_url: str) -> str:
    """Return the number that stands above some rows."""
    return unescape(re.search(r'<h1>.*?<data value="([^"]*)"', open_page(client, rows_url).text)[1])


def read_sheet(client: Client, address: str) -> Any:
    return openpyxl.load_workbook(BytesIO(open_page(client, f"{address}&format=xlsx").getvalue())).active


def add_up_rows(client: Client, rows_url: str) -> Decimal:
    """Add up the amounts in the workbook of some rows, or count the rows if they have none."""
    rows = [row for row in read_sheet(client, rows_url).iter_rows(min_row=2, values_only=True) if row[1]]
    return sum((Decimal(str(row[-1])) if isinstance(row[-1], int | float) else 1 for row in rows), Decimal(0))


def list_api_rows(client: Client, address: str | None) -> list[dict[str, Any]]:
    """Return all rows at an address of the API."""
    rows = []
    while address:
        part = open_page(client, address).json()
        rows += part["items"]
        address = part["next"]
    return rows


def _find_links(markup: str) -> list[Shown]:
    return [Shown(unescape(text), unescape(url)) for url, text in NUMBER.findall(markup)]
