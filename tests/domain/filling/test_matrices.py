"""Each cell of a matrix combines its row and its column."""

import pytest

from taizhang.kernel.errors import Refused
from tests.domain.filling.clerks import Desk
from tests.support.factories.filling import blank_form
from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow


def read_sources(desk):
    return {
        column.slot.title: column.source and set(column.choice.split("+")) for _part, column in desk.filling.columns
    }


def test_a_total_counts_its_column_and_its_share_is_not_that_of_its_neighbour(town):
    rows = [["总计"], ["35岁及以下"], ["研究生"]]
    sources = read_sources(Desk(town.secretary, blank_form(["类别", "总数", "女", "预备党员", "占比"], rows)))
    assert [sources[f"{heading} 总计"] for heading in ("总数", "女", "占比")] == [
        {"members"},
        {"members", "female"},
        None,
    ]
    assert sources["女 研究生"] == {"members", "female", "graduate"}


def test_one_answer_settles_a_row(town):
    desk = Desk(town.secretary, blank_form(["类别", "党员数", "女党员数"], [["研究生"], ["甲组"]]))
    assert 'value="axis:cells/row/甲组"' in browser_of(town.secretary).get(f"/filling/{desk.run.pk}/").text
    desk.answer({"axis:cells/row/甲组": "committee"})
    assert read_sources(desk)["女党员数 甲组"] == {"members", "female", "committee"}
    assert desk.rows()[1][:2] == ("甲组", 3)
    with pytest.raises(Refused, match="names no question"):
        desk.answer({"axis:cells/row/乙组": "committee"})


def test_the_total_of_unknown_rows_is_not_taken_for_that_of_the_office(town):
    desk = Desk(town.secretary, blank_form(["类别", "党员数", "女党员数"], [["正高级"], ["副高级"], ["合计"]]))
    assert desk.answer({"likely": "yes"}).rows()[2] == ("合计", None, None)
