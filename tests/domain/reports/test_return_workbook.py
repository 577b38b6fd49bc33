"""The workbook of the yearly return adds up from left to right, and earlier layouts are still read."""

from io import BytesIO

import openpyxl
import pytest
from openpyxl.worksheet.worksheet import Worksheet

from taizhang.domain.orgs.indicators.return_form import load_return_form
from taizhang.domain.reports.statistics.returns import (
    ReturnLine,
    ReturnSheet,
    read_return_workbook,
    write_return_workbook,
)

# One return: the columns of the first version in their order, and those that later versions put after them.
FIRST_COLUMNS = {
    "before": 565, "recruited": 17, "moved_in": 29, "moved_out": 13, "left": 1, "total": 600, "formal": 580,
    "probationary": 20, "male": 370, "female": 226, "minority": 12, "floating": 9, "age30": 50, "age40": 130,
    "age50": 150, "age60": 110, "age61": 153, "graduate": 30, "bachelor": 170, "college": 140, "secondary": 120,
    "primary": 99, "joined1949": 2, "joined1978": 88, "joined2012": 400, "joinednow": 104,
}  # fmt: skip
LATER_COLUMNS = {
    "restored": 3, "died": 8, "left_party": 2, "suspended": 4, "job_worker": 60, "job_farmer": 200,
    "job_retired": 329, "job_unclassified": 11, "entered": 14, "sex_unknown": 4, "age_to30": 50, "age_31_35": 130,
    "age_41_45": 150, "age_56_60": 110, "age_from61": 153, "age_unknown": 7, "schooling_unknown": 41,
    "joined_unknown": 6,
}  # fmt: skip
ORGANIZATIONS = {
    "org_before": 30, "org_founded": 5, "org_moved_in": 3, "org_entered": 1, "org_ended": 2, "org_moved_out": 4,
    "org_total": 33, "org_community": 6, "org_branch": 27, "org_a": 21, "org_d": 12,
}  # fmt: skip


def build_return(numbers: dict[str, int]) -> ReturnSheet:
    return ReturnSheet("E", 2018, [ReturnLine("E", "东街", numbers)])


def export(numbers: dict[str, int]) -> openpyxl.Workbook:
    return openpyxl.load_workbook(BytesIO(write_return_workbook(build_return(numbers))))


def read_visible_tables(sheet: Worksheet) -> list[tuple[str, list[int]]]:
    """Read each heading with the numbers below it, as a person does who sees neither codes nor hidden columns."""
    hidden = [range(span.min, span.max + 1) for span in sheet.column_dimensions.values() if span.hidden]
    tables: list[tuple[str, list[int]]] = []
    for heading, _name, _code, number in sheet.iter_cols(min_col=3, min_row=2, max_row=5):
        if not any(number.column in span for span in hidden):
            if heading.value:
                tables.append((heading.value, []))
            tables[-1][1].append(number.value)
    return tables


def test_each_table_of_the_page_stands_once_and_in_its_order():
    seen = [(name, len(numbers)) for sheet in export({}).worksheets[:3] for name, numbers in read_visible_tables(sheet)]
    shown = [table for table in load_return_form().tables if table.is_shown]
    subjects = ["members", "admitted", "organizations"]
    shown.sort(key=lambda table: subjects.index(table.columns[0].subject))
    assert seen == [(table.name.zh, len(table.columns)) for table in shown]


def test_members_add_up_from_left_to_right():
    tables = dict(read_visible_tables(export(FIRST_COLUMNS | LATER_COLUMNS)["年报"]))
    start, *changes, end = tables.pop("两年党员数比较")
    assert start + sum(changes[:4]) - sum(changes[4:]) == end == 600
    basic = tables.pop("党员基本情况")
    assert sum(basic[:2]) == sum(basic[2:5]) == end
    totals = {name: sum(numbers) for name, numbers in tables.items()}
    assert totals == dict.fromkeys(("年龄分布", "学历", "入党时间", "职业"), end)


def test_organisations_add_up_from_left_to_right():
    tables = dict(read_visible_tables(export(ORGANIZATIONS)["党组织"]))
    start, *changes, end = tables["两年党组织数比较"]
    assert start + sum(changes[:3]) - sum(changes[3:]) == end == 33
    assert sum(tables["党组织类型"]) == sum(tables["党组织类别"]) == end


def test_the_second_sheet_of_paper_begins_with_a_table():
    sheet = export({})["年报"]
    assert [sheet.cell(2, page_break.id + 1).value for page_break in sheet.col_breaks.brk] == ["学历"]


@pytest.mark.parametrize("numbers", [FIRST_COLUMNS, FIRST_COLUMNS | LATER_COLUMNS], ids=["first", "later"])
def test_the_layout_of_an_earlier_version_is_read(numbers, tmp_path):
    book = export(numbers)
    del book["年报"], book["发展党员"], book["党组织"]
    sheet = book.create_sheet("年报", 0)
    for row in (["东街2018年党内统计年报"], ["编号", "党组织"], [], [None, None, *numbers]):
        sheet.append(row)
    sheet.append(["E", "东街", *numbers.values()])
    book.save(tmp_path / "return.xlsx")
    assert read_return_workbook(tmp_path / "return.xlsx") == build_return(numbers)
