"""A cell is read as the sheet shows it, not as its value is stored."""

import io
from datetime import date, datetime

import pytest
import xlsxwriter

from taizhang.kernel.tables.cells import NO_VALUE, CellError, Percent, ShownMonth, cell_text
from taizhang.kernel.tables.files import read_sheets
from taizhang.kernel.tables.formats import read_format
from tests.domain.refusals import refused


def shown(value, code):
    found = read_format(code)
    return found.apply(value) if found else value


@pytest.mark.parametrize(
    ("value", "code", "text"),
    [
        *((123, "000000", "000123"), (7, '"JA-"000', "JA-007"), (3, '"第"0"号"', "第3号")),
        *((1998.1, "0.00", "1998.10"), (1998.1, "0.00_ ", "1998.10"), (12.5, "0.00", "12.5")),
        *((0.85, "0%", "85%"), (0.125, "0.0%", "12.5%"), (1.0, "0.00%;[Red]-0.00%", "100%")),
        *((12.0, '0"万元"', "12万元"), (12345, '0!.0,"万元"', "1.2345万元"), (12345, "#,##0,", "12.345")),
        *((12.0, '0.0"平方米"', "12"), (12.0, "¥#,##0.00", "12"), (12.0, "General", "12"), (0.5, "# ?/?", "1/2")),
        *((date(2018, 7, 15), 'yyyy"年"m"月"', "2018-07"), (date(2018, 7, 15), "yyyy/m/d", "2018-07-15")),
        *((date(2018, 7, 15), "[$-804]yyyy.m;@", "2018-07"), ("文字", "0%", "文字"), (True, "0%", "是")),
    ],
)
def test_what_a_format_shows(value, code, text):
    assert cell_text(shown(value, code)) == text


def workbook(folder, write):
    file = io.BytesIO()
    book = xlsxwriter.Workbook(file, {"in_memory": True})
    sheet = book.add_worksheet("台账")
    write(book, sheet)
    book.close()
    path = folder / "sent.xlsx"
    path.write_bytes(file.getvalue())
    return read_sheets(path)[0]


def test_cells_of_a_workbook_come_as_they_are_shown(tmp_path):
    def write(book, sheet):
        formats = {code: book.add_format({"num_format": code}) for code in ("000000", "0%", "yyyy-mm", 10)}
        sheet.write_row(0, 0, ["编号", "完成率", "月份", "占比"])
        sheet.write_number(1, 0, 123, formats["000000"])
        sheet.write_number(1, 1, 0.85, formats["0%"])
        sheet.write_datetime(1, 2, datetime(2018, 7, 1), formats["yyyy-mm"])
        sheet.write_number(1, 3, 0.5, formats[10])

    assert workbook(tmp_path, write).rows[1] == ["000123", Percent(0.85), ShownMonth(2018, 7, 1), Percent(0.5)]


def test_hidden_columns_and_pictures_are_known(tmp_path):
    def write(book, sheet):
        sheet.write_row(0, 0, ["甲", "乙", "丙"])
        sheet.set_column(1, 1, None, None, {"hidden": True})
        sheet.write_formula(1, 2, '=_xlfn.DISPIMG("ID_1",1)', None, '=DISPIMG("ID_1",1)')
        sheet.write_row(1, 0, [1, 2])

    sheet = workbook(tmp_path, write)
    assert (sheet.hidden_columns, sheet.pictures, sheet.rows[1]) == ({1}, 1, [1, 2, ""])


def test_a_formula_that_its_writer_never_calculated_is_no_nought(tmp_path):
    """Programs that cannot calculate write 0 and ask Excel to calculate when it opens the file."""

    def write(_book, sheet):
        sheet.write_row(0, 0, ["男", "女", "党员"])
        sheet.write_row(1, 0, [30, 12])
        sheet.write_formula("C2", "=A2+B2")

    assert workbook(tmp_path, write).rows[1][2] == CellError(NO_VALUE)


def test_a_calculated_nought_is_one(tmp_path):
    def write(_book, sheet):
        sheet.write_row(0, 0, ["预算", "已付", "未付"])
        sheet.write_formula("C2", "=A2-B2", None, 0)
        sheet.write_formula("C3", "=A3-B3", None, 12)

    assert [row[2] for row in workbook(tmp_path, write).rows[1:]] == [0, 12]


@pytest.mark.parametrize("cell", [6222020200112345678.0, "4.10103E+17"])
def test_a_number_that_lost_its_last_digits_is_no_text(cell):
    with refused("imports.digits-lost"):
        cell_text(cell)
