"""The preview of an import: the office's own table, with what each column became and what each row changes."""

import pytest

from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.imports.files.storage import pack_files
from tests.domain.imports.offering import offer, sheet
from tests.support.factories.orgs import SEED, id_number

pytestmark = pytest.mark.usefixtures("cast")


def shown_roster(rows):
    """The only table of a roster."""
    (table,) = offer(sheet(rows)).tables
    return table


def texts(table) -> list[tuple[str, list[str]]]:
    return [(row.state, [cell.text for cell in row.cells]) for row in table.rows]


def test_a_roster_shows_its_own_columns_and_what_they_became():
    heads = ["党员名字", "身份证号", "支部", "何时入党", "类别", "备注", "手机"]
    row = ["赵甲", id_number(140), "汇金一支部", "1998.07", "正式", "低保", "12912345678"]
    table = shown_roster([heads, [*row[:4], "正式党员", *row[5:]]])
    assert [(each.title, each.meaning) for each in table.columns][:4] == [
        ("党员名字", "姓名"),
        ("身份证号", "公民身份号码"),
        ("支部", "所在党支部"),
        ("何时入党", "入党日期"),
    ]
    assert ("备注", "") in [(each.title, each.meaning) for each in table.columns]
    masked = id_number(140)[:3] + "*" * 11 + id_number(140)[-4:]
    assert texts(table)[0][1][:4] == ["赵甲", masked, "汇金社区第一支部", "1998-07"]
    assert texts(table)[0][1][-1] == "129****5678"
    assert any("备注" in note for note in table.left_out)


def test_a_change_shows_what_it_replaces_and_the_unchanged_are_counted():
    heads = ["姓名", "公民身份号码", "所在支部", "学历"]
    people = [
        ["周建华", id_number(0), "汇金社区第一支部", "大学本科"],
        ["李小川", id_number(1), "汇金社区第一支部", ""],
    ]
    table = shown_roster([heads, *people])
    assert table.counts == {"added": 0, "changed": 1, "unchanged": 1, "gone": 7}
    changed = next(row for row in table.rows if row.state == "changed")
    assert [(cell.text, cell.before) for cell in changed.cells][-1] == ("大学本科", "")


def test_lists_of_a_district_show_new_organisations_and_posts():
    organizations = sheet(
        [["党组织名称", "上级", "组织类别"], ["新支部", "五里堡街道", ""], ["汇金一支部", "", "机关"]]
    )
    posts = sheet([["单位", "姓名", "职务"], ["汇金一支部", "王师傅", "副书记"], ["汇金一支部", "周建华", "书记"]])
    file = pack_files([("组织.xlsx", organizations), ("职务.xlsx", posts)])
    first, second = import_runs.preview(kind="district", file=file, name="表", where=WholeTree(), by=SEED).tables
    assert (first.label, second.label) == ("组织.xlsx", "职务.xlsx")
    assert [row.state for row in first.rows] == ["added", "changed"]
    assert first.rows[1].cells[2].before == "Streets and communities"
    assert [row.state for row in second.rows] == ["added", "unchanged"]


def test_organisations_that_a_list_gives_by_their_codes_are_shown_by_name(cast):
    organizations = sheet([["党组织名称", "上级"], ["新支部", cast.street.code]])
    posts = sheet([["单位", "姓名", "职务"], [cast.first.code, "王师傅", "副书记"]])
    file = pack_files([("组织.xlsx", organizations), ("职务.xlsx", posts)])
    first, second = import_runs.preview(kind="district", file=file, name="表", where=WholeTree(), by=SEED).tables
    assert texts(first)[0][1][1] == "中共二七区五里堡街道工作委员会"
    assert texts(second)[0][1][0] == "汇金社区第一支部"
