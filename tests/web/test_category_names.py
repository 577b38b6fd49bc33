"""Forms, rules, the annual return and the general rule pack call each category of organisations by one name."""

import pytest

from taizhang.domain.duties.packfile.definitions import CATEGORIES
from taizhang.domain.duties.packfile.pack import load_pack_file
from taizhang.domain.imports.finder.names import parse_category
from taizhang.domain.orgs.indicators.return_form import load_return_form
from taizhang.domain.orgs.kinds import Category
from taizhang.packs import NATIONAL
from tests.operation.releases.reading import exported
from tests.support.scenarios.people import assemble
from tests.web.signed import browser_of


@pytest.mark.parametrize("category", Category)
def test_a_category_has_one_name_which_needs_no_database_and_is_read_back(category):
    columns = [column for column in load_return_form().columns.values() if column.fact == "category"]
    [in_return] = [column.name.zh for column in columns if category.value in column.values]
    [in_pack] = [entry.name.zh for entry in load_pack_file(NATIONAL).categories if entry.code == category]
    assert str(category.label) == CATEGORIES[category.value][0] == in_return == in_pack
    assert parse_category(in_return) is category


@pytest.mark.usefixtures("db", "demo_day")
def test_the_list_of_organisations_shows_that_name_and_its_workbook_keeps_the_value_that_programs_read():
    cast = assemble()
    browser = browser_of(cast.district_officer)
    assert "区直机关" not in browser.get("/organizations/?show=all").text
    assert exported(browser, "/organizations/?show=all")[cast.unit.code]["类别"] == "区直机关"
