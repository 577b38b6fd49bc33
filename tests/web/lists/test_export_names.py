"""An export has each column once, under the heading that programs know."""

from io import BytesIO

import openpyxl
import pytest

from tests.support.scenarios.district import browser_of, district


@pytest.mark.parametrize(
    ("language", "exported", "shown"), [("zh-hans", "规则包", "制度标准"), ("zh-hant", "規則包", "制度標準")]
)
def test_a_column_that_the_page_names_differently_is_exported_once(db, language, exported, shown):
    browser = browser_of(district().district_officer)
    browser.cookies["django_language"] = language
    book = openpyxl.load_workbook(BytesIO(browser.get("/settings/?view=packs&format=xlsx").getvalue()))
    headings = next(book.active.values)
    assert book.sheetnames == [exported]
    assert (headings.count(exported), headings.count(shown)) == (1, 0)
    assert not any(column.hidden for column in book.active.column_dimensions.values())
