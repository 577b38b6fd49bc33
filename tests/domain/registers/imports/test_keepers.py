"""Whose entry a row is: a heading alone never decides it."""

import pytest

from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.registers.models import Entry, Register
from tests.domain.registers.imports.offering import assemble_with_wells, keys, offer, take_in, workbook
from tests.support.factories.orgs import organization
from tests.support.factories.registers import entry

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


@pytest.mark.parametrize(("answer", "code"), [("column", "410103011"), ("file", None)])
def test_rows_go_outside_the_office_of_the_file_only_after_a_question(cast, other, answer, code):
    rows = [["机井名称", "所属街道"], ["东井", "建中街街道"]]
    assert keys(offer(workbook(*rows), cast.street)) == ["outside"]
    take_in(workbook(*rows), cast.street, outside=answer)
    assert keepers() == {"东井": code or cast.street.code}


def test_a_row_without_an_office_does_not_double_the_entry_of_another_unasked(cast):
    entry(Register.objects.get(), cast.street, name="东井", depth=9)
    rows = [HEADS, ["东井", 12]]

    assert keys(offer(workbook(*rows), cast.district)) == ["elsewhere"]
    assert offer(workbook(*rows), cast.district, elsewhere="new").added == 1

    take_in(workbook(*rows), cast.district, elsewhere="same")
    assert list(Entry.objects.values_list("organization", "values__depth")) == [(cast.street.pk, 12)]


@pytest.mark.parametrize(
    "sheets",
    [
        {"表": [HEADS, ["五里堡街道", 9], EAST, ["建中街街道", 8], WEST]},
        {"表": [["五里堡街道"], HEADS, EAST, [], ["建中街街道"], HEADS, WEST]},
        {"表": [["五里堡街道机井台账"], HEADS, EAST, [], ["建中街街道机井台账"], HEADS, WEST]},
    ],
)
def test_offices_are_found_however_lines_and_titles_name_them(cast, other, sheets):
    take_in(workbook(**sheets), cast.district)
    assert keepers() == {"东井": cast.street.code, "西井": other.code}


@pytest.mark.parametrize(
    ("rows", "question", "answer"),
    [
        ([HEADS, ["一、五里堡街道"], EAST, ["二、建忠街街道"], WEST], "office:建忠街街道", "410103011"),
        ([["机井名称", "镇办"], ["东井", "五里堡街道"], ["西井", "建中街街道"]], "keeper", "column"),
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
