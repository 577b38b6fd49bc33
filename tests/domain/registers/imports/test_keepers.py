"""Whose entry a row is: a heading alone never decides it."""

import pytest

from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.registers.models import Entry
from tests.domain.registers.imports.offering import WELLS, assemble_with_wells, keys, offer, take_in, workbook
from tests.support.factories.orgs import branch, organization
from tests.support.factories.registers import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
HEADS = ["机井名称", "深度"]
EAST = ["东井", 9]
WEST = ["西井", 8]


@pytest.fixture(autouse=True)
def cast(db):
    return assemble_with_wells()


@pytest.fixture
def other(cast):
    return organization(
        Kind.STREET, cast.district, code="410103011", name="中共二七区建中街街道工委", short_name="建中街街道"
    )


def keepers() -> dict[str, str]:
    return dict(Entry.objects.values_list("name", "organization__code"))


def test_sections_and_sheets_that_name_offices_say_whose_rows_are_below(cast, other):
    rows = [
        ["机井名称", "深度"],
        ["一、五里堡街道（1个）", ""],
        ["东井", 9],
        ["二、建中街街道（1个）", ""],
        ["西井", 8],
    ]
    take_in(workbook(*rows), cast.district)
    sheets = {"五里堡街道": [["机井名称", "深度"], ["南井", 3]], "建中街街道": [["机井名称", "深度"], ["北井", 3]]}
    take_in(workbook(**sheets), cast.district)
    here = cast.street.code
    there = other.code
    assert keepers() == {"东井": here, "西井": there, "南井": here, "北井": there}


@pytest.mark.parametrize(
    ("heading", "names"),
    [("所在社区", ["汇金社区", "汇金社区"]), ("责任单位", ["区教育局", "区住房保障中心"]), ("单位", ["眼", "眼"])],
)
def test_a_column_with_others_than_keepers_does_not_decide(cast, heading, names):
    run = take_in(workbook(["机井名称", heading], ["东井", names[0]], ["西井", names[1]]), cast.district)
    assert run.added == 2
    assert set(keepers().values()) == {cast.district.code}


def test_a_column_of_offices_that_may_mean_two_things_is_asked_about(cast, other):
    rows = [["机井名称", "责任单位"], ["东井", "五里堡街道"], ["西井", "建中街街道"]]
    run = offer(workbook(*rows), cast.district)
    assert keys(run) == ["keeper"]
    assert run.questions[0]["example"] == "五里堡街道、建中街街道"
    take_in(workbook(*rows), cast.district, keeper="column")
    assert keepers() == {"东井": cast.street.code, "西井": other.code}


def test_a_short_name_means_the_organisation_close_to_the_file(cast, other):
    text = WELLS.replace("wells", "posts").replace("[district, street, unit]", "[branch]")
    register("posts", text=text)
    for place, code in ((cast.community, "A1"), (cast.community, "A2"), (other, "B1")):
        branch(place, code=code, name=f"{code}号支部", short_name="三支部" if code != "A2" else "四支部")
    rows = [["机井名称", "所属党组织"], ["东井", "三支部"]]
    for office in (cast.first, cast.district):
        (question,) = offer(workbook(*rows), office, "posts").questions
        assert question["key"] == "office:三支部"
        assert [code for code, _name in question["options"]][:2] == ["A1", "B1"]
    take_in(workbook(*rows), cast.community, "posts")
    take_in(workbook(rows[0], ["西井", "三支部"]), cast.first, "posts", **{"office:三支部": "B1"})
    assert keepers() == {"东井": "A1", "西井": "B1"}


@pytest.mark.parametrize(("answer", "code"), [("column", "410103011"), ("file", None)])
def test_rows_go_outside_the_office_of_the_file_only_after_a_question(cast, other, answer, code):
    rows = [["机井名称", "所属街道"], ["东井", "建中街街道"]]
    assert keys(offer(workbook(*rows), cast.street)) == ["outside"]
    take_in(workbook(*rows), cast.street, outside=answer)
    assert keepers() == {"东井": code or cast.street.code}


@pytest.mark.parametrize(("answer", "depths"), [("same", [12]), ("new", [9, 12])])
def test_a_row_without_an_office_does_not_double_the_entry_of_another_unasked(cast, answer, depths):
    take_in(workbook(HEADS, EAST), cast.street)
    assert keys(offer(workbook(HEADS, ["东井", 12]), cast.district)) == ["elsewhere"]
    take_in(workbook(HEADS, ["东井", 12]), cast.district, elsewhere=answer)
    assert sorted(Entry.objects.values_list("values__depth", flat=True)) == depths


@pytest.mark.parametrize(
    "sheets",
    [
        {"表": [HEADS, ["一、五里堡街道办事处"], ["（一）汇金社区"], EAST, ["二、建中街办事处"], WEST]},
        {"表": [HEADS, ["五里堡街道", 9], EAST, ["建中街街道", 8], WEST]},
        {"表": [["五里堡街道"], HEADS, EAST, [], ["建中街街道"], HEADS, WEST]},
        {"表": [["五里堡街道机井台账"], HEADS, EAST, [], ["建中街街道机井台账"], HEADS, WEST]},
        {"1五里堡": [HEADS, EAST], "2建中街": [HEADS, WEST]},
        {"甲": [["五里堡街道机井台账"], HEADS, EAST], "乙": [["填报单位：建中街街道"], HEADS, WEST]},
    ],
)
def test_offices_are_found_however_lines_titles_and_sheets_name_them(cast, other, sheets):
    take_in(workbook(**sheets), cast.district)
    assert keepers() == {"东井": cast.street.code, "西井": other.code}


@pytest.mark.parametrize(
    ("rows", "question", "answer"),
    [
        ([HEADS, ["一、五里堡街道"], EAST, ["二、建忠街街道"], WEST], "office:建忠街街道", "410103011"),
        ([["机井名称", "镇办"], ["东井", "五里堡街道"], ["西井", "建中街街道"]], "keeper", "column"),
        ([["所属街道", "机井名称"], ["五里堡街道", "东井"], ["建中街街道", "北井"], ["", "西井"]], "blank", "above"),
    ],
)
def test_rows_that_may_be_of_another_office_do_not_go_to_that_of_the_file_unasked(cast, other, rows, question, answer):
    assert keys(offer(workbook(*rows), cast.district)) == [question]
    take_in(workbook(*rows), cast.district, **{question: answer})
    assert (keepers()["东井"], keepers()["西井"]) == (cast.street.code, other.code)


def test_a_summary_does_not_add_the_entries_of_the_offices_sheets_again(cast, other):
    sheets = {"汇总": [HEADS, EAST, WEST], "五里堡街道": [HEADS, EAST], "建中街街道": [HEADS, WEST]}
    assert keys(offer(workbook(**sheets), cast.district)) == ["sheet"]
    assert take_in(workbook(**sheets), cast.district, sheet="五里堡街道").added == 2
    assert keepers() == {"东井": cast.street.code, "西井": other.code}


def test_sheets_that_share_one_entry_keep_their_others(cast):
    sheets = {"在建": [HEADS, EAST, WEST, ["南井", 1]], "新建": [HEADS, ["东井", 2], ["北井", 3], ["中井", 4]]}
    assert take_in(workbook(**sheets), cast.street, sheet="新建").added == 5
    assert Entry.objects.get(name="东井").values["depth"] == 2


def test_of_several_columns_of_places_the_one_with_keepers_decides(cast, other):
    rows = [["机井名称", "所在社区", "单位", "所属街道"], ["东井", "汇金社区", "眼", "建中街街道"]]
    take_in(workbook(*rows), cast.district)
    assert keepers() == {"东井": other.code}
