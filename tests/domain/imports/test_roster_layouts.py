"""Rosters as offices keep them: each file of `files/` is one way of keeping the same members."""

import io
from datetime import date

import openpyxl
import pytest

from tests.domain.imports.helpers import FIRST, HEADS, PEOPLE, answered, found_huaihe, seen
from tests.domain.imports.offering import numbers, offer, sheet

pytestmark = [pytest.mark.usefixtures("huaihe"), pytest.mark.slow]


@pytest.fixture
def huaihe(cast):
    found_huaihe(cast)


MEMBERS = {
    "dotted-name.xlsx": 1,
    "filtered-rows.xlsx": 2,
    "joined-in-a-month.xlsx": 3,
    "namesakes.xlsx": 2,
    "notes-below.xlsx": 2,
    "pasted-telephone.xlsx": 1,
    "rare-characters.xlsx": 1,
    "roster-97.xls": 3,
    "roster-branch-in-the-title.xlsx": 3,
    "roster-branch-merged.xlsx": 3,
    "roster-ethnicity-short.xlsx": 3,
    "roster-floating-nowhere.xlsx": 3,
    "roster-hidden-sheet-first.xlsx": 3,
    "roster-identity-spellings.xlsx": 4,
    "roster-kind-twice.xlsx": 3,
    "roster-last-row-formatted.xlsx": 3,
    "roster-months.xlsx": 3,
    "roster-other-heads.xlsx": 3,
    "roster-rows-that-are-nobody.xlsx": 3,
    "roster-sheet-per-branch.xlsx": 5,
    "roster-status-formal.xlsx": 3,
    "roster-two-rows-of-heads.xlsx": 3,
}
NOTES = {
    "filtered-rows.xlsx": "row 3",
    "notes-below.xlsx": "row 4–7",
    "roster-branch-in-the-title.xlsx": "中共淮河社区第一支部委员会",
    "roster-sheet-per-branch.xlsx": "第一支部、第二支部",
    "roster-status-formal.xlsx": "户籍所在派出所",
}


def test_members_are_read_however_the_office_keeps_them():
    previews = {name: seen(name) for name in MEMBERS}
    for name, preview in previews.items():
        assert numbers(preview.run) == (MEMBERS[name], 0, 0, 0), name
        # Some people of these files joined as children. Nothing is asked about the layout.
        keys = {question["key"] for question in preview.run.questions}
        assert keys - {"doubt:people.young"} == ({"hidden"} if name == "filtered-rows.xlsx" else set()), name
        for row in preview.reading.rows:
            assert row.standing == "formal", name
            assert not row.values.keys() & {"floating", "floating_to", "floating_since"}, name

    for answer, count in (("import", 3), ("skip", 2)):
        run = answered(previews["filtered-rows.xlsx"].run, hidden=answer).run
        assert (run.added, run.questions) == (count, [])

    for name in ("roster-other-heads.xlsx", "roster-two-rows-of-heads.xlsx"):
        said = previews[name].reading.rows[0].values
        assert (said["joined_on"], said["confirmed_on"]) == (date(1998, 7, 1), date(1999, 7, 1)), name
        assert said["phone"] == "12930000000", name
    assert [row.values["ethnicity"] for row in previews["roster-ethnicity-short.xlsx"].reading.rows] == [
        "01",
        "03",
        "11",
    ]
    assert previews["roster-months.xlsx"].reading.rows[0].values["joined_month_only"]

    # What was left out or concluded is said.
    for name, words in NOTES.items():
        (note,) = previews[name].notes
        assert words in note, name


def test_a_branch_by_another_name_is_the_same_branch_or_asked_about():
    rows = [[*PEOPLE[0], "中共淮河社区第1党支部"], [*PEOPLE[1], "第二支部"], [*PEOPLE[2], "无此支部"]]
    run = offer(sheet([[*HEADS, "人员类别", "所在支部"], *([*row[:3], "正式党员", row[3]] for row in rows)])).run
    assert run.added == 1
    assert [fault["row"] for fault in run.refused] == [4]
    (question,) = run.questions
    assert question["key"] == "branch:第二支部"
    assert ["HH-02", "中共淮河社区第二支部委员会"] in question["options"]


def test_days_that_could_be_two_are_asked_about_once():
    rows = [[each[0], each[1], "03/04/2001", "正式党员", FIRST] for each in PEOPLE]
    run = offer(sheet([[*HEADS, "人员类别", "所在支部"], *rows])).run
    assert [question["key"] for question in run.questions] == ["order:joined_on"]
    (row, *_others) = answered(run, **{"order:joined_on": "day"}).reading.rows
    assert row.values["joined_on"] == date(2001, 4, 3)


def test_sheets_of_the_same_branch_are_asked_about(tmp_path):

    book = openpyxl.Workbook()
    for name, people in (("在册", PEOPLE[:2]), ("已转出", PEOPLE[2:])):
        page = book.create_sheet(name)
        for row in [[*HEADS, "人员类别", "所在支部"], *([*each, "正式党员", FIRST] for each in people)]:
            page.append(row)
    book.save(tmp_path / "book.xlsx")
    with (tmp_path / "book.xlsx").open("rb") as file:
        run = offer(file).run
    assert [question["key"] for question in run.questions] == ["sheets", "remarks"]
    assert answered(run, sheets="在册").run.added == 2


def test_an_error_of_a_formula_is_a_fault_with_its_place():
    """Never an empty cell: who is looked up by a formula must not lose a branch without a word."""
    heads = [*HEADS, "人员类别", "所在支部"]
    for column, heading in enumerate(heads, start=1):
        book = openpyxl.Workbook()
        for row in (heads, [*PEOPLE[0], "正式党员", FIRST], [*PEOPLE[1], "正式党员", FIRST]):
            book.active.append(row)
        book.active.cell(3, column, "#N/A").data_type = "e"
        book.save(file := io.BytesIO())
        file.seek(0)
        (fault,) = offer(file).run.refused
        assert (fault["row"], fault["column"]) == (3, heading) and "#N/A" in fault["message"]
