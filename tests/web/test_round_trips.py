"""The lists of people and organisations can be exported, edited and imported again.

tests/everywhere/crawls/exports/round_trip.py checks that no other list is misread.
"""

import pytest
from django.utils.translation import override
from openpyxl import load_workbook

from taizhang.domain.imports.finder.names import parse_category
from taizhang.domain.orgs.kinds import Category
from tests.support.scenarios.district import browser_of
from tests.web.round_trips_helpers import look

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TAKEN = {"/people/": ("people", "district"), "/organizations/": ("organizations", "district")}


@pytest.mark.parametrize("part", ["district_officer", "secretary", "leader"])
def test_people_and_organisations_come_back_without_a_change(town, tmp_path, part):
    browser = browser_of(getattr(town, part))
    file = tmp_path / "名单.xlsx"
    for page, kinds in TAKEN.items():
        file.write_bytes(browser.get(f"{page}?format=xlsx").getvalue())
        for kind in kinds:
            run = look(file, kind)
            assert (run.refused, run.questions, run.added, run.changed) == ([], [], 0, 0), (page, kind)
            assert run.unchanged >= load_workbook(file).active.max_row - 1


@pytest.mark.parametrize(
    ("page", "sent"),
    [("/people/exchange/export/", {"organization": "HJ1"}), ("/people/disclosure/?organization=HJ1", {})],
)
def test_lists_with_whole_numbers_come_back_without_a_change(town, tmp_path, page, sent):
    file = tmp_path / "名册.xlsx"
    answer = browser_of(town.secretary).post(page, {**sent, "because": "与全国系统核对"})
    file.write_bytes(answer.content)
    for kind in ("people", "district"):
        run = look(file, kind)
        assert (run.refused, run.questions, run.added, run.changed) == ([], [], 0, 0), kind
        assert run.unchanged >= 9


@pytest.mark.parametrize(
    ("page", "row", "heading", "value"),
    [
        ("/people/", "周建华", "入党日期", "1995-07-01"),
        ("/organizations/", "大学路商圈联合支部", "类别", "街道社区"),
        ("/organizations/", "汇金社区第一支部", "书记", "李小川"),
        ("/organizations/", "汇金社区第一支部", "名称", "汇金社区第九支部"),
    ],
)
def test_one_changed_cell_is_one_change(town, tmp_path, page, row, heading, value):
    file = tmp_path / "名单.xlsx"
    file.write_bytes(browser_of(town.district_officer).get(f"{page}?format=xlsx").getvalue())
    book = load_workbook(file)
    heads = [cell.value for cell in book.active[1]]
    place = next(cells[0].row for cells in book.active.iter_rows() if cells[0].value == row)
    book.active.cell(place, heads.index(heading) + 1).value = value
    book.save(file)
    for kind in TAKEN[page]:
        run = look(file, kind)
        asked = [question["key"] for question in run.questions]
        expected = (["posts"], 0) if heading == "书记" else ([], 1)  # Replacing a secretary is always asked.
        assert (run.refused, run.added, asked, run.changed) == ([], 0, *expected), kind


@pytest.mark.parametrize("category", Category)
def test_the_category_is_read_by_the_name_that_lists_have(category):
    with override("zh-hans"):
        assert parse_category(str(category.label)) is category
