"""Organisations are called as they are; the names of their sheets and files are such that every program opens them."""

import io

import openpyxl
import pytest
import xlsxwriter
from hypothesis import given
from hypothesis import strategies as st

from taizhang.kernel.file_formats.files import file_name, sheet_name


@pytest.mark.parametrize(
    ("called", "sheet"),
    [
        ("万达A/B座支部", "万达A／B座支部"),
        ("[一]:二*三?四\\五", "［一］：二＊三？四＼五"),
        ("'引号'", "引号"),
        ("长" * 40, "长" * 31),
        ("𫰠" * 20, "𫰠" * 15),
        ("", "1"),
    ],
)
def test_a_sheet_is_called_as_near_as_may_be(called, sheet):
    assert sheet_name(called) == sheet


def test_two_sheets_that_would_be_called_alike_are_numbered():
    assert sheet_name("A座", ["a座"]) == "A座 2"
    assert sheet_name("长" * 40, ["长" * 31]) == f"{'长' * 29} 2"


@given(st.lists(st.text(max_size=40), min_size=1, max_size=4))
def test_excel_takes_whatever_comes_out(texts):
    file = io.BytesIO()
    names = []
    for text in texts:
        names.append(sheet_name(text, names))
    with xlsxwriter.Workbook(file, {"in_memory": True}) as book:
        for name in names:
            book.add_worksheet(name)
    assert openpyxl.load_workbook(file).sheetnames == names


def test_a_file_bears_no_sign_that_a_disk_refuses():
    assert file_name('一/二号楼: "A|B" <C>?*. ') == "一／二号楼： ＂A｜B＂ ＜C＞？＊"
    assert file_name("..") == "1"
    assert file_name("长" * 200 + ".xlsx") == "长" * 75 + ".xlsx"
