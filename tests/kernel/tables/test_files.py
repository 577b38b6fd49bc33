"""Files that hold tables, whatever program saved them."""

import hashlib
import io
import struct
from pathlib import Path

import openpyxl
import pytest
import xlsxwriter
import xlwt
from msoffcrypto.method.rc4 import DocumentRC4
from xlwt.CompoundDoc import XlsDoc

from taizhang.kernel.tables.cells import NO_VALUE, CellError, MergedRange, cell_text, is_empty, shown_text
from taizhang.kernel.tables.files import read_sheets
from tests.domain.refusals import refused

pytestmark = [pytest.mark.child_process, pytest.mark.slow]
ROWS = [["代码", "名称"], ["410103091", "测试街道"]]
ROSTERS = Path(__file__).parents[2] / "domain" / "imports" / "files"


def written(folder, content: bytes) -> Path:
    path = folder / "table"
    path.write_bytes(content)
    return path


@pytest.mark.parametrize("delimiter", [",", ";", "\t", "，", "|"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gb18030", "utf-16", "utf-16-le"])
def test_text_is_read_in_every_encoding_and_with_every_delimiter(delimiter, encoding, tmp_path):
    text = "\r\n".join(delimiter.join(row) for row in ROWS)
    (sheet,) = read_sheets(written(tmp_path, text.encode(encoding)))
    assert sheet.rows == ROWS


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gbk", "utf-16"])
@pytest.mark.parametrize(
    "rows",
    [
        [["姓名", "出勤"], ["王芳", "×"], ["李伟", "×"]],
        [["姓名", "备注"], ["王芳", "□"], ["李伟", "□"]],
        [*[["code", "x" * 50]] * 5000, ["410103091", "第一党支部"]],
    ],
    ids=["crosses", "boxes", "late Chinese"],
)
def test_signs_and_late_chinese_do_not_hide_the_encoding(rows, encoding, tmp_path):
    (sheet,) = read_sheets(written(tmp_path, "\r\n".join(map(",".join, rows)).encode(encoding)))
    assert sheet.rows == rows


def test_chinese_commas_between_attendees_are_no_delimiter(tmp_path):
    lines = ["赵庄村党支部;王芳，李伟，张强", "第一党支部;王芳，李伟，张强，赵六"] * 5
    (sheet,) = read_sheets(written(tmp_path, "\r\n".join(["2018年会议台账", "支部;参加人员", *lines]).encode()))
    assert sheet.rows[2:] == [line.split(";") for line in lines]


def test_a_text_with_a_stray_nought_byte_is_not_taken_for_another_encoding(tmp_path):
    with refused("imports.no-workbook"):
        read_sheets(written(tmp_path, "代码,名称\r\n410103091,测试街道\0\r\n".encode()))


def test_the_first_line_may_name_the_delimiter(tmp_path):
    (sheet,) = read_sheets(written(tmp_path, "sep=;\r\n代码;名称\r\n410103091;测试街道".encode()))
    assert sheet.rows == ROWS


def test_a_damaged_old_workbook_is_refused(tmp_path):
    whole = (ROSTERS / "roster-97.xls").read_bytes()
    for content in (whole[:700], whole[:8] + bytes(600), whole[:3000] + bytes(2000)):
        with refused("imports.damaged"):
            read_sheets(written(tmp_path, content))


def test_an_old_workbook_is_read(tmp_path):
    """Saved by Excel 97 to 2003, or by WPS as .et: the same content under another name."""
    (sheet,) = read_sheets(ROSTERS / "roster-97.xls")
    assert (sheet.name, sheet.rows[0][:2], len(sheet.rows)) == ("党员名册", ["姓名", "公民身份号码"], 4)


def workbook(change) -> bytes:
    book = openpyxl.Workbook()
    for row in ROWS:
        book.active.append(row)
    change(book)
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def test_hidden_rows_and_failed_formulas_are_known(tmp_path):
    def change(book):
        book.create_sheet("字典", 0).sheet_state = "hidden"
        sheet = book["Sheet"]
        sheet.append(["410103092", "#N/A"])
        sheet["B3"].data_type = "e"
        sheet.row_dimensions[2].hidden = True

    choices, sheet = read_sheets(written(tmp_path, workbook(change)))
    assert choices.hidden and not sheet.hidden
    assert sheet.hidden_rows == {2}
    assert sheet.rows[2] == ["410103092", CellError("#N/A")]


def test_a_formula_that_no_program_has_calculated_is_no_empty_cell(tmp_path):
    """openpyxl writes formulas without their values; an empty text is a value, as Excel writes it."""

    def change(book):
        book.active.append(["=1+1", "=SUM(A1:A2)"])

    (sheet,) = read_sheets(written(tmp_path, workbook(change)))
    assert sheet.rows[2] == [CellError(NO_VALUE), CellError(NO_VALUE)]
    with refused("imports.cell-error"):
        cell_text(sheet.rows[2][0])


def test_a_formula_that_came_to_an_empty_text_is_an_empty_cell(tmp_path):
    file = io.BytesIO()
    book = xlsxwriter.Workbook(file)
    book.add_worksheet().write_row(0, 0, ["名称", "代码"])
    book.worksheets()[0].write_formula(1, 0, '=IF(1,"","x")', None, " ")
    book.worksheets()[0].write_formula(1, 1, "=1+1", None, 2)
    book.close()
    (sheet,) = read_sheets(written(tmp_path, file.getvalue()))
    assert (is_empty(sheet.rows[1][0]), sheet.rows[1][1]) == (True, 2)


def test_a_formatted_cell_in_the_last_row_counts_for_nothing(tmp_path):
    def change(book):
        book.active["A1048576"].font = openpyxl.styles.Font(bold=True)

    (sheet,) = read_sheets(written(tmp_path, workbook(change)))
    assert sheet.rows == ROWS


@pytest.mark.parametrize("content", [b"%PDF-1.7\n", b"<html><p>1</p></html>", b"\x7fELF\0\0\1\2", b"a,b\0\0c\n"])
def test_a_file_without_a_table_is_refused_by_its_content(content, tmp_path):
    with refused("imports.no-workbook"):
        read_sheets(written(tmp_path, content))


def test_a_workbook_with_a_password_is_refused_with_the_remedy(tmp_path):
    sealed = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"\0" * 600 + "EncryptedPackage".encode("utf-16-le") + b"\0" * 600
    with refused("imports.locked"):
        read_sheets(written(tmp_path, sealed))


PAGE = """<html><head><title>导出</title><style>td {}</style></head><body><h1>党员名册</h1>
<table><tr><td><table>
<tr><th rowspan=2>姓名<th colspan="2">性别
<tr><th>男<th>女
<tr><td> 林&nbsp;晓禾 <!-- 1 --><td><td><b>√</b>
<tr><td>周明远<br>（流动）<td>0012<td></table></td></tr></table><script>var a = "<td>"</script></body></html>"""


@pytest.mark.parametrize("encoding", ["utf-8-sig", "gb18030"])
def test_a_web_page_is_read_with_its_title_and_merged_cells(encoding, tmp_path):
    (sheet,) = read_sheets(written(tmp_path, PAGE.encode(encoding)))
    assert sheet.rows == [
        ["党员名册", "", ""],
        ["姓名", "性别", ""],
        ["", "男", "女"],
        ["林 晓禾", "", "√"],
        ["周明远\n（流动）", "0012", ""],
    ]
    assert sheet.merged == (MergedRange(1, 0, 2, 0), MergedRange(1, 1, 1, 2))


def test_the_spans_of_a_web_page_reach_no_further_than_its_cells(tmp_path):
    page = "<table><tr><td colspan=500000000 rowspan=500000000>名册<tr><tr></table><table><tr><td>姓名<td>性别</table>"
    (sheet,) = read_sheets(written(tmp_path, page.encode()))
    assert (sheet.rows[0], sheet.rows[-1]) == (["名册", ""], ["姓名", "性别"])
    assert sheet.merged == (MergedRange(0, 0, 2, 1),)


def test_an_xml_workbook_of_excel_2003_is_read_with_its_formats(tmp_path):
    content = """<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"
    xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
    <Styles><Style ss:ID="p"><NumberFormat ss:Format="Percent"/></Style></Styles>
    <Worksheet ss:Name="台账"><Table><Row><Cell ss:MergeAcross="1"><Data ss:Type="String">进度</Data></Cell>
    <Cell><Data ss:Type="String">日期</Data></Cell></Row>
    <Row ss:Index="3"><Cell ss:Index="2" ss:StyleID="p"><Data ss:Type="Number">0.85</Data></Cell>
    <Cell><Data ss:Type="DateTime">2018-05-02T00:00:00.000</Data></Cell></Row></Table></Worksheet></Workbook>"""
    (sheet,) = read_sheets(written(tmp_path, content.encode()))
    shown = [list(map(shown_text, row)) for row in sheet.rows]
    assert shown == [["进度", "", "日期"], ["", "", ""], ["", "85.00%", "2018/5/2"]]
    assert (sheet.name, sheet.merged) == ("台账", (MergedRange(0, 0, 0, 1),))


def test_empty_rows_and_columns_at_the_edge_of_a_text_count_for_nothing(tmp_path):
    text = "".join(",".join(row) + "," * 200 + "\n" for row in ROWS) + ",\n" * 60_000
    assert read_sheets(written(tmp_path, text.encode()))[0].rows == ROWS


def test_a_text_of_millions_of_empty_lines_is_refused(tmp_path):
    with refused("imports.rows"):
        read_sheets(written(tmp_path, b"a,b" + b"\n" * 5_000_000))


def save_old_workbook(change_records=lambda records: records) -> bytes:
    book = xlwt.Workbook()
    sheet = book.add_sheet("台账")
    for number, row in enumerate(ROWS):
        for column, cell in enumerate(row):
            sheet.write(number, column, cell)
    file = io.BytesIO()
    XlsDoc().save(file, change_records(book.get_biff_data()))
    return file.getvalue()


def test_an_old_workbook_that_uses_a_sector_twice_is_read(tmp_path):
    """PHPExcel lets the root entry of its files point at the sectors of the workbook."""
    content = bytearray(save_old_workbook())
    root = content.index("Root Entry".encode("utf-16-le"))
    content[root + 116 : root + 124] = struct.pack("<ii", 0, 4096)  # its first sector and its size
    assert read_sheets(written(tmp_path, bytes(content)))[0].rows == ROWS


def apply_rc4(password: str, salt: bytes, content: bytes) -> bytes:
    return DocumentRC4.decrypt(password, salt, io.BytesIO(content), blocksize=1024).read()


def encrypt_records(records: bytes, password: str) -> bytes:
    """Encrypt a workbook with RC4 as [MS-XLS] 2.2.10 describes: the bodies of most records."""
    salt = verifier = bytes(range(16))
    check = apply_rc4(password, salt, verifier + hashlib.md5(verifier).digest())
    file_pass = struct.pack("<5H", 0x2F, 54, 1, 1, 1) + salt + check
    plain = bytearray(records[:20] + file_pass + records[20:])
    sheet = plain.index(b"\x85\x00", 78)
    struct.pack_into("<I", plain, sheet + 4, struct.unpack_from("<I", plain, sheet + 4)[0] + len(file_pass))
    encrypted = bytearray(apply_rc4(password, salt, bytes(plain)))
    place = 0
    while place < len(plain):
        kind, size = struct.unpack_from("<HH", plain, place)
        clear = 4 + (size if kind in (0x809, 0x2F, 0xE1) else 4 if kind == 0x85 else 0)
        encrypted[place : place + clear] = plain[place : place + clear]
        place += 4 + size
    filler = -len(plain) % 4  # so that the zeros which fill the last sector read as empty records
    return bytes(encrypted) + struct.pack("<HH", 0, filler) + bytes(filler)


def test_an_old_workbook_that_is_only_protected_against_changes_is_read(tmp_path):
    content = save_old_workbook(lambda records: encrypt_records(records, "VelvetSweatshop"))
    assert read_sheets(written(tmp_path, content))[0].rows == ROWS
    with refused("imports.locked"):
        read_sheets(written(tmp_path, save_old_workbook(lambda records: encrypt_records(records, "secret"))))


def test_a_workbook_may_have_a_sheet_for_each_of_many_villages(tmp_path):
    def change(book):
        for number in range(80):
            book.create_sheet(f"第{number}村").append(ROWS[0])

    assert len(read_sheets(written(tmp_path, workbook(change)))) == 81
