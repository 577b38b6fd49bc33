"""A list whose column was renamed is exported with both names, of which users see only the first.

tests/everywhere/crawls/test_exports.py compares the names of all sheets and columns with those of each release.
"""

from io import BytesIO

import openpyxl
import pytest

from tests.operation.releases.former_exports import FORMER_EXPORTS
from tests.support.scenarios.district import browser_of, district

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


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
