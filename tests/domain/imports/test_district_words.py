"""Categories in lists of organisations, posts in lists of staff, and files that cannot be read."""

import io
from datetime import date

import pytest

from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.imports.files.storage import pack_files
from taizhang.domain.orgs.kinds import Category, Kind, PostKind
from taizhang.domain.orgs.models import Organization, Placement, Post
from tests.domain.imports.offering import sheet
from tests.domain.imports.previews import GIVEN, import_rows, list_keys, preview_rows
from tests.support.factories import orgs
from tests.support.factories.orgs import DAY, SEED

pytestmark = [pytest.mark.usefixtures("cast"), pytest.mark.slow]
HEADS = ["党组织全称", "上级党组织", "组织类别", "党组织所在单位情况", "单位类别", "最近一次换届时间"]
TOWN = "中共城关镇委员会"


def get_category(name: str) -> str:
    return Placement.objects.on(DAY).get(name=name).category


def test_the_kind_of_unit_else_the_name_decides_the_category():
    listed = {
        (TOWN, "", "党委", "法人单位", "机关", ""): Category.RURAL,
        ("绿源茶业党支部", TOWN, "党支部", "法人单位", "非公有制企业", "2017.03.01"): Category.NON_PUBLIC,
        ("东街党支部", TOWN, "党支部", "", "城市社区", ""): Category.COMMUNITY,
        ("西街社区党支部", TOWN, "党支部", "", "", ""): Category.COMMUNITY,
        ("正和律师事务所党支部", TOWN, "党支部", "", "", ""): Category.NON_PUBLIC,
        ("北关村党支部", TOWN, "党支部", "", "社区（村）", ""): Category.RURAL,
        ("非公有制经济组织和社会组织工委", "", "党工委", "", "", ""): Category.NON_PUBLIC,
    }
    assert f"{Category.NON_PUBLIC.label} 3" in " ".join(preview_rows([HEADS, *listed]).notes)
    import_rows([HEADS, *listed])
    assert {row: get_category(row[0]) for row in listed} == listed
    firm = Organization.objects.get(placements__name="绿源茶业党支部")
    assert (firm.unit_kind, firm.unit_situation, firm.elected_on) == ("非公有制企业", "legal_person", date(2017, 3, 1))
    assert preview_rows([HEADS, *listed]).run.unchanged == len(listed)


def test_a_later_list_corrects_the_category_and_can_be_undone():
    run = import_rows([HEADS, ["汇金社区第一支部", "", "", "", "社会组织", ""]])
    assert get_category("汇金社区第一支部") == Category.NON_PUBLIC
    undo_import(run=run, by=SEED)
    assert (get_category("汇金社区第一支部"), Organization.objects.get(code="HJ1").unit_kind) == ("A", "")


@pytest.mark.parametrize(("heading", "key"), [("单位类别", "unit_kind"), ("所属领域", "category")])
def test_an_unknown_category_is_a_question(heading, key):
    rows = [["党组织全称", "上级党组织", heading], ["绿源党支部", "五里堡街道", "新就业群体"]]
    assert list_keys(preview_rows(rows)) == [f"word:{key}:新就业群体"]
    import_rows(rows, {f"word:{key}:新就业群体": "D"})
    assert get_category("绿源党支部") == Category.NON_PUBLIC


def test_staff_work_in_the_office_that_their_rows_name(cast):
    branch = orgs.organization(Kind.BRANCH, cast.unit, name="区委组织部机关党支部", code="ZZB")
    for name in ("高继先", "罗万里"):
        orgs.person(branch, name=name)
    orgs.person(cast.second, name="高继先")
    rows = [
        ["单位", "姓名", "职务"],
        ["区委组织部", "高继先", "组织股股长"],
        ["区委组织部", "罗万里", "支部书记、副部长"],
        ["五里堡街道党建办", "李小川", "信息员"],
        ["汇金社区第一支部", "王师傅", "党建办工作人员"],
    ]
    answers = {"word:kind:信息员": "office_staff", "office:汇金社区第一支部": cast.street.code}
    assert list_keys(preview_rows(rows)) == list(answers)
    import_rows(rows, answers)
    posts = Post.objects.filter(person__name__in=[row[1] for row in rows])
    assert set(posts.values_list("person__name", "organization", "kind")) == {
        ("高继先", cast.district.pk, PostKind.OFFICE_STAFF),
        ("罗万里", branch.pk, PostKind.SECRETARY),
        ("李小川", cast.street.pk, PostKind.OFFICE_STAFF),
        ("王师傅", cast.street.pk, PostKind.OFFICE_STAFF),
    }


@pytest.mark.parametrize(
    "rows",
    [
        [["党组织全称", "上级党组织", "备注"], ["绿源党支部", "五里堡街道", "2017年已撤销"]],
        [["党组织", "姓名", "职务", "备注"], ["汇金社区第一支部", "王师傅", "副书记", "已免职"]],
    ],
)
def test_a_remark_that_something_has_ended_is_a_question(rows):
    assert list_keys(preview_rows(rows)) == ["remarks:Sheet1!A1"]
    seen = preview_rows(rows, {"remarks:Sheet1!A1": "as-written"})
    assert (list_keys(seen), seen.run.added) == ([], 1)


def test_all_files_are_reported_at_once_and_a_bad_one_can_be_left_out():
    files = [
        ("扫描.xlsx", io.BytesIO(b"%PDF-1.7\n")),
        ("空表.xlsx", sheet([["姓名", "身份证号", "入党时间"]])),
        ("组织.xlsx", sheet([["党组织全称", "上级党组织"], ["绿源党支部", "五里堡街道"]])),
    ]
    seen = import_runs.preview(kind="district", file=pack_files(files), name="表", **GIVEN)
    assert list_keys(seen) == ["扫描.xlsx › skip-file", "空表.xlsx › table:党员名册"]
    seen = import_runs.answer(run=seen.run, answers=dict.fromkeys(list_keys(seen), "skip"), **GIVEN)
    assert (list_keys(seen), seen.run.refused, seen.run.added) == ([], [], 1)


def test_a_sheet_that_is_not_recognised_is_read_once_its_columns_have_meanings():
    rows = [["甲", "乙"], ["绿源党支部", "五里堡街道"]]
    assert list_keys(preview_rows(rows)) == ["headings"]
    assert preview_rows(rows, {"row:1": "heading", "meaning:A": "name", "meaning:B": "parent"}).run.added == 1
