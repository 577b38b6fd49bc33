"""A program that reads an exported list finds its sheet and its columns as released versions wrote them.

When a page is reworded, enter the earlier names in taizhang/web/ui/lists/export_names.toml.
"""

import json
from collections.abc import Iterator
from datetime import date
from io import BytesIO

import openpyxl
import pytest
from django.urls import reverse

from taizhang.web.ui.lists.exports import XLSX_TYPE
from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.rights import BELOW, PLACES, ROLES
from tests.everywhere.authorization.routes import enter
from tests.everywhere.authorization.world import World, world
from tests.operation.releases.former_exports import FORMER_EXPORTS
from tests.operation.releases.stored import STORED_RELEASES
from tests.support.scenarios.district import browser_of, district

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
enter()
FIRST, LATER = (
    json.loads((STORED_RELEASES / release / "exports.json").read_text("utf-8"))
    for release in ("904d05f", "2250b65d")  # 6fd8dcfd wrote the same as the second
)
OF_A_BRANCH = ("duties:list", "records:list", "scores:below", "summary")


def test_every_export_has_the_names_of_each_release(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = date(2018, 5, 18)
    there = world()
    assert [line for route in LATER for line in differences(there, route)] == []


def find_request(there: World, route: str) -> tuple[str, str]:
    """Return a role that may ask for the export of a route, and the address of that export."""
    if route in FORMER_EXPORTS:
        return "S" if route in OF_A_BRANCH else "D", FORMER_EXPORTS[route]
    if route == "cases":  # Every post opens this page, but only offices have its list.
        return "O", "/cases/?format=xlsx"
    row = ROWS[route]
    cells = ((role, *cell) for role in ROLES for cell in PLACES.get(role, {BELOW: "first"}).items())
    role, at = next((role, there.places[place]) for role, relation, place in cells if row.right.allows(role, relation))
    query = row.query(at) if callable(row.query) else row.query
    return role, reverse(route, kwargs=row.keys(there, at) if row.keys else None) + (query or "?") + "&format=xlsx"


def differences(there: World, route: str) -> Iterator[str]:
    """The names of the first release stand in their places; those of later ones stand somewhere."""
    role, address = find_request(there, route)
    browser = browser_of(there.account(ROLES[role]))
    for language, later in LATER[route].items():
        browser.cookies["django_language"] = language
        response = browser.get(address, follow=True)
        assert response["Content-Type"] == XLSX_TYPE, (route, role, response.status_code)
        sheet = openpyxl.load_workbook(BytesIO(response.getvalue())).worksheets[0]
        headings = [cell.value for cell in sheet[1]]
        first = FIRST.get(route, LATER[route])[language]
        if sheet.title != first["sheet"]:
            yield f"{route} {language}: the sheet {first['sheet']} is called {sheet.title}"
        if headings[: len(first["headings"])] != first["headings"] or not set(later["headings"]) <= set(headings):
            yield f"{route} {language}: {first['headings']} and {later['headings']} became {headings}"


@pytest.mark.parametrize(
    ("language", "sheet_name", "first", "later"),
    [("zh-hans", "规则包", "规则包", "制度标准"), ("zh-hant", "規則包", "規則包", "制度標準")],
)
def test_a_column_with_two_names_is_repeated_out_of_sight(language, sheet_name, first, later):
    browser = browser_of(district().district_officer)
    browser.cookies["django_language"] = language
    book = openpyxl.load_workbook(BytesIO(browser.get(FORMER_EXPORTS["packs:list"], follow=True).getvalue()))
    assert book.sheetnames == [sheet_name]
    columns = {cells[0].value: cells for cells in book.active.columns}
    assert [cell.value for cell in columns[first][1:]] == [cell.value for cell in columns[later][1:]] != []
    hidden = [letter for letter, column in book.active.column_dimensions.items() if column.hidden]
    assert hidden == [columns[later][0].column_letter] == [book.active.cell(1, len(columns)).column_letter]
