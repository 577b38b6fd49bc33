"""The other columns, the title and the notes of a form change what a heading means."""

import pytest

from taizhang.kernel.filling.choices import match_choice, suggest_choice
from tests.domain.filling.clerks import Desk
from tests.support.factories.filling import blank_form
from tests.support.factories.registers import register

pytestmark = pytest.mark.slow


def fill(town, rows, headings, title="情况统计表"):
    return Desk(town.street_officer, blank_form(headings, [()], title=title), {"rows": rows, "likely": "yes"})


@pytest.mark.parametrize(
    ("rows", "title", "sources"),
    [
        ("branches", "名册", {"组织名称": "organization", "总获得积分": "-"}),
        ("members", "学习强国情况表", {"姓名": "name", "积分": "-", "已完成学时": "-"}),
        ("members", "注意：类型(默认：学生)：教师/学生", {"姓名": "name", "类型": "-"}),
    ],
)
def test_a_heading_is_read_in_its_place(town, rows, title, sources):
    columns = fill(town, rows, list(sources), title).filling.parts[0].columns
    assert {column.slot.title: column.choice for column in columns} == sources


def test_a_total_adds_only_groups_that_do_not_overlap(town):
    register("joining-the-party")
    desk = fill(town, "branches", ["支部名称", "正式党员", "预备党员", "入党申请人", "总计"])
    assert [row[4] for row in desk.rows()] == [sum(row[1:4]) for row in desk.rows()] == [9, 4, 3]
    assert desk.filling.parts[0].kind.find("sum:members+formal,members+female") is None


def test_a_choice_may_have_a_long_code():
    assert match_choice("正式党员", ["59325_正式党员", "59326_预备党员"]) == "59325_正式党员"


def test_a_branch_is_a_primary_organisation_where_the_choices_go_no_further():
    assert suggest_choice("联合党支部", ["地方党委", "基层党组织"]) == "基层党组织"
