"""What was refused comes back as a sheet to correct and send again."""

import io

import openpyxl
import pytest

from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.imports.cells import WholeTree
from tests.domain.orgs.imports.helpers import corrections, sent_back
from tests.domain.orgs.imports.offering import BORN, TITLES, divisions, member, numbers, offer, sheet, workbook
from tests.support.factories.orgs import SEED, id_number

pytestmark = [pytest.mark.usefixtures("cast"), pytest.mark.slow]


def test_every_row_comes_back_with_what_is_wrong_beside_it():
    run = offer(workbook(member(1), member(2, name="", phone="1"))).run
    sheet = openpyxl.load_workbook(corrections(run)).worksheets[0]
    assert [cell.value for cell in sheet[1]] == [*TITLES, "错误说明", "原行号"]
    assert sheet.cell(2, len(TITLES) + 1).value is None
    told = sheet.cell(3, len(TITLES) + 1).value
    assert "姓名: The name is missing." in told and "手机号码: " in told
    assert (sheet["B2"].value, sheet["B2"].data_type, sheet["B2"].number_format) == (id_number(1, BORN), "s", "@")
    assert sheet["I2"].value.date().isoformat() == "2005-07-01"


def test_the_sheet_can_be_corrected_and_sent_again():
    run = offer(workbook(member(1), member(2, name=""))).run
    book = openpyxl.load_workbook(corrections(run))
    book.worksheets[0]["A3"] = "赵小乙"
    again = io.BytesIO()
    book.save(again)
    again.seek(0)
    seen = offer(again)
    assert (numbers(seen.run), seen.notes) == ((2, 0, 0, 0), ())


def test_a_sheet_that_is_still_wrong_has_one_column_of_faults():
    run = offer(corrections(offer(workbook(member(1, name=""))).run)).run
    sheet = openpyxl.load_workbook(corrections(run)).worksheets[0]
    assert [cell.value for cell in sheet[1]].count("错误说明") == 1


@pytest.mark.parametrize("text", ["=cmd|' /C calc'!A0", "+1", "-1", "@SUM(A1)"])
def test_no_text_of_a_stranger_calculates_and_it_survives_the_round(text):
    run = offer(workbook(member(1, name="", job=text))).run
    sheet = openpyxl.load_workbook(corrections(run)).worksheets[0]
    cell = sheet.cell(2, TITLES.index("工作岗位") + 1)
    assert (cell.value, cell.data_type) == (text, "s")
    book = openpyxl.load_workbook(corrections(run))
    book.worksheets[0]["A2"] = "赵小甲"
    again = io.BytesIO()
    book.save(again)
    again.seek(0)
    (row,) = offer(again).reading.rows
    assert row.said["job"] == text


def test_divisions_come_back_as_a_workbook_that_keeps_their_codes():
    """A spreadsheet that opens a text file makes 4.10103E+11 of a code."""
    rows = "410103099001,新社区,410103098,village", "410103098,=甲,410103,street", "410103098,乙,410103,street"
    run = offer(divisions(*rows), "divisions").run
    sheet = openpyxl.load_workbook(corrections(run)).active
    assert [cell.value for cell in sheet[1]] == ["code", "name", "parent_code", "level", "错误说明", "原行号"]
    assert (sheet["A2"].value, sheet["A2"].data_type) == ("410103099001", "s")
    assert sheet["B3"].value == "=甲" and "2 times" in sheet["E3"].value
    seen = offer(corrections(run), "divisions")
    assert {each["row"] for each in seen.run.refused} == {2, 3, 4} and seen.notes == ()


def test_corrections_of_a_list_with_a_title_stand_beside_its_rows():
    heads = ["统计用区划代码", "名称", "上级代码", "级别"]
    run = offer(sheet([["区划表"], heads, ["410103099000", "", "410103000000", "街道"]]), "divisions").run
    rows = list(openpyxl.load_workbook(corrections(run)).active.values)
    assert rows[1][-2] == "错误说明" and "needs a name" in rows[2][-2]


def test_sound_rows_that_were_deleted_from_the_corrections_are_not_lost():
    def keep_only_the_wrong_row(sheet):
        sheet["A4"] = "赵小丙"
        sheet.delete_rows(5)
        sheet.delete_rows(2, 2)

    first = offer(workbook(member(0), member(1), member(2, name=""), member(3))).run
    run = offer(sent_back(first, keep_only_the_wrong_row)).run
    assert numbers(run) == (4, 0, 0, 0)
    first.refresh_from_db()
    assert (first.state, first.because) == ("cancelled", "Its corrections were uploaded.")


def test_a_wrong_row_that_was_deleted_stays_away():
    first = offer(workbook(member(0), member(1, name=""))).run
    assert numbers(offer(sent_back(first, lambda sheet: sheet.delete_rows(3))).run) == (1, 0, 0, 0)


def test_answers_hold_for_the_corrections():
    heads = ["姓名", "公民身份号码", "入党日期", "转正日期", "党支部"]
    rows = [
        [f"钱{sign}", id_number(serial), "2017-07-01", "", "汇金社区第一支部"] for serial, sign in enumerate("甲乙", 50)
    ]
    first = offer(sheet([heads, *rows, ["", id_number(60), "2001-07-01", "", "汇金社区第一支部"]])).run
    import_runs.answer(run=first, answers={"standing": "formal"}, where=WholeTree(), by=SEED, fictional=True)
    run = offer(sent_back(first, lambda sheet: sheet.delete_rows(4))).run
    assert (numbers(run), run.questions, run.answers) == ((2, 0, 0, 0), [], {"standing": "formal"})
