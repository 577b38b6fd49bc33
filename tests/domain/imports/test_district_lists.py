"""Lists of organisations and of posts in the layouts that offices keep, and what is said of what cannot be."""

import io

import openpyxl
import pytest

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.corrections import workbooks
from taizhang.domain.imports.files.storage import pack_files
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.errors import Refused
from tests.domain.imports.district_lists_helpers import GIVEN, offered, told
from tests.domain.imports.offering import sheet
from tests.support.factories.orgs import DAY, id_number

pytestmark = [pytest.mark.usefixtures("cast"), pytest.mark.slow]


def founded(seen) -> dict[str, tuple[str, str]]:
    """Import a previewed file; return the code and the parent of each new organisation, by its name."""
    known = list(Placement.objects.values_list("pk", flat=True))
    import_runs.apply_in_transaction(run=seen.run, **GIVEN)
    names = dict(Placement.objects.values_list("organization_id", "name"))
    return {new.name: (new.organization.code, names[new.parent_id]) for new in Placement.objects.exclude(pk__in=known)}


def test_who_stands_above_follows_from_a_cell_a_line_or_the_name():
    seen = offered(
        ["党组织名称", "上级党组织", "成立时间"],
        ["五里堡街道"],
        ["商会党总支", "", "2016年5月"],
        ["商会第一党支部", "商会党总支", ""],
        ["中共郑州市二七区汇金社区第九支部委员会", "", ""],
        ["区水务局机关党委", "中共二七区委", ""],
        ["新 华\n党支部", "410103010", ""],
    )
    assert told(seen) == []
    assert founded(seen) == {
        "商会党总支": ("410103010-01", "中共二七区五里堡街道工作委员会"),
        "商会第一党支部": ("410103010-01-01", "商会党总支"),
        "中共郑州市二七区汇金社区第九支部委员会": ("410103010005-01", "中共二七区汇金社区委员会"),
        "区水务局机关党委": ("410103-01", "中共郑州市二七区委员会"),
        "新华党支部": ("410103010-02", "中共二七区五里堡街道工作委员会"),
    }


def test_an_organisation_that_exists_is_known_in_any_spelling():
    rows = ["中共汇金社区第1支部委员会", "党支部", "汇金社区党委"], ["五里堡街道党工委", "", ""]
    seen = offered(["党组织名称", "类别", "上级"], *rows)
    assert (seen.run.added, seen.run.unchanged, told(seen)) == (0, 2, [])


def test_what_cannot_be_is_told_with_its_row_and_heading():
    cases = [
        ([["甲总支", "乙总支", ""], ["乙总支", "甲总支", ""]], [(2, "上级党组织", "甲总支 is in a loop: follow")]),
        ([["新支部", "无此党委", ""]], [(2, "上级党组织", "There is no organisation")]),
        ([["新支部", "", ""]], [(2, "上级党组织", "The parent organisation ")]),
        ([["新支部", "五里堡街道", "兴趣小组"]], [(2, "组织类别", "“兴趣小组” is not a kind of ")]),
        ([["新支部", "五里堡街道", "党总支"]], [(2, "组织类别", "According to its name, 新")]),
        (
            [["新支部", "五里堡街道", ""]] * 2,
            [(2, "党组织名称", "新支部 appears 2 times unde"), (3, "党组织名称", "新支部 appears 2 times unde")],
        ),
        ([["汇金社区第三支部", "汇金一支部", ""]], [(2, "组织类别", "Branch cannot be placed ")]),
    ]
    for rows, faults in cases:
        seen = offered(["党组织名称", "上级党组织", "组织类别"], *rows)
        assert [(row, column) for row, column, _text in told(seen)] == [
            (row, column) for row, column, _text in faults
        ], rows
        assert all(text.startswith(start) for (*_at, text), (*_there, start) in zip(told(seen), faults, strict=True)), (
            rows
        )


def test_organisations_that_only_a_list_of_secretaries_names_are_asked_about():
    rows = ["单位", "书记姓名", "手机"], ["汇金社区第九支部", "周建华", "12900000001"]
    [question] = offered(*rows).run.questions
    assert question["key"] == "new" and "汇金社区第九支部" in question["text"]
    assert told(offered(*rows, answers={"new": "misspelt"}))[0][:2] == (2, "单位")
    assert founded(offered(*rows, answers={"new": "found"})).keys() == {"汇金社区第九支部"}


def test_a_post_that_somebody_holds_is_known_and_a_second_secretary_refused():
    rows = ["汇金社区第一支部", "周建华", "书记"], ["汇金社区第一支部", "王师傅", "书记"]
    seen = offered(["单位", "姓名", "职务"], *rows)
    assert seen.run.unchanged == 1
    assert told(seen)[0][:2] == (3, "姓名")


def test_more_files_than_one_import_takes_are_refused():
    with pytest.raises(Refused, check=lambda refusal: refusal.code == "imports.files"):
        pack_files([("表.csv", io.BytesIO(b"x"))] * 51)


def test_what_is_wrong_in_several_files_comes_back_as_one_workbook_to_correct_and_send_again():
    lists = sheet([["党组织名称", "上级党组织"], ["汇金社区第九支部", "无此党委"]], name="一览表")
    people = sheet([["姓名", "身份证号", "党支部", "人员类别"], ["", id_number(8), "汇金社区第九支部", "正式党员"]])
    seen = import_runs.preview(
        kind="district", file=pack_files([("一.xlsx", lists), ("二.xlsx", people)]), name="两份表", **GIVEN
    )
    assert {fault["sheet"] for fault in seen.run.refused} == {"一.xlsx", "二.xlsx"}
    file = io.BytesIO()
    workbooks.corrections(seen.run, file)
    book = openpyxl.load_workbook(file)
    first, second = book.worksheets
    assert "上级党组织: " in first["C2"].value and "姓名: " in second["E2"].value
    first["B2"] = "汇金社区"
    second["A2"] = "何新"
    again = io.BytesIO()
    book.save(again)
    again.seek(0)
    seen = import_runs.preview(kind="district", file=pack_files([("更正.xlsx", again)]), name="更正.xlsx", **GIVEN)
    assert (told(seen), seen.run.added) == ([], 2)


def test_an_office_founds_below_itself_and_nowhere_else(cast):
    reach = policy.scope(cast.street_officer, Permission.IMPORTS_RUN, on=DAY)
    rows = [
        ["党组织名称", "上级党组织"],
        ["新街道党工委", ""],
        ["商会党支部", "五里堡街道"],
        ["教育局第九支部", "区教育局"],
    ]
    seen = import_runs.preview(
        kind="district", file=pack_files([("表.xlsx", sheet(rows))]), name="表", **{**GIVEN, "where": reach}
    )
    assert [row for row, *_words in told(seen)] == [2, 4]
    assert seen.run.added == 1


def test_several_names_in_one_cell_are_several_people_and_an_aligned_name_is_one():
    rows = ["汇金社区第一支部", "五里堡街道", "李小川 王师傅、赵 敏"]
    seen = offered(["党组织名称", "上级党组织", "委员"], rows)
    assert seen.run.added == 2
    assert any("赵敏（汇金社区第一支部）" in note for note in seen.notes)
