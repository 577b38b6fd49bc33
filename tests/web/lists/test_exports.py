"""A workbook holds what the page shows, and nothing in it runs."""

from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal
from io import BytesIO
from itertools import product

import openpyxl
import pytest
from django.utils.translation import gettext
from openpyxl.utils.escape import unescape

from taizhang.core.files.workbooks import CellWriter, MarkedText, create_workbook
from taizhang.domain.orgs.models import Person
from taizhang.kernel.errors import Refused
from taizhang.kernel.file_formats import sheet_rows
from taizhang.kernel.tables.cells import ShownMonth
from taizhang.web.ui.lists import exports
from taizhang.web.ui.lists.exports import workbook_response, write_workbook
from taizhang.web.ui.lists.tables import Column, Table
from tests.support.growth import measure_peak_memory
from tests.web.lists.exports_helpers import AT, Row

TABLE = Table(
    (
        Column("name", "Name", by=("name",)),
        Column("number", "Identity number", kind="text"),
        Column("count", "Count", by=("count", "name"), align="end"),
        Column("born", "Born"),
        Column("at", "At"),
        Column("share", "Share", kind="percent"),
        Column("twice", "Twice", lambda row: row.count * 2),
    ),
    order=("name", "id"),
)


def load(table, rows, note="", **options) -> openpyxl.Workbook:
    file = BytesIO()
    write_workbook(file, table, rows, "rows", note=note)
    return openpyxl.load_workbook(file, **options)


def saved(rows) -> list[list[object]]:
    file = BytesIO()
    assert write_workbook(file, TABLE, rows, "rows") == len(rows)
    return [[cell.value for cell in line] for line in openpyxl.load_workbook(file).active.iter_rows()]


def test_numbers_days_and_moments_stay_what_they_are():
    line = saved([Row(1, "李明", "410103199001011234", 7, date(1990, 1, 1), AT, Decimal("0.875"))])[1]
    assert line == ["李明", "410103199001011234", 7, datetime(1990, 1, 1), datetime(2018, 5, 31, 16, 30), 0.875, 14]


def test_an_empty_table_has_its_headings():
    assert saved([])[0][:3] == ["Name", "Identity number", "Count"]


@pytest.mark.parametrize("start", ["=", "+", "-", "@", "\t", "\r"])
def test_a_text_that_begins_like_a_formula_stays_text_and_shows_no_apostrophe(start):
    text = f"{start}HYPERLINK(1)"
    file = BytesIO()
    write_workbook(file, TABLE, [Row(1, text, "1", 1, None, AT, Decimal(0))], "rows")
    cell = openpyxl.load_workbook(file).active["A2"]
    assert (unescape(cell.value), cell.data_type, cell.quotePrefix) == (text, "s", True)


@pytest.mark.parametrize("text", ["=1+1", "{=1+1}"])
def test_a_text_across_merged_cells_is_no_formula_either(text):
    file = BytesIO()
    book = create_workbook(file, constant_memory=False)
    book.add_worksheet().merge_range(0, 0, 0, 1, text)
    book.close()
    cell = openpyxl.load_workbook(file).active["A1"]
    assert (cell.value, cell.data_type) == (text, "s")


def test_a_table_sorts_by_its_headings_only_and_stays_total():
    assert TABLE.ordering("") == ("name", "id")
    assert TABLE.ordering("count") == ("count", "name", "id")
    assert TABLE.ordering("-count") == ("-count", "-name", "id")
    with pytest.raises(Refused):
        TABLE.ordering("password")


def test_lines_give_values_by_key_and_the_row_itself():
    line = next(TABLE.lines([Row(1, "李明", "1", 7, None, AT, Decimal(0))]))
    assert (line["twice"], line["id"], line.row.name) == (14, 1, "李明")


@pytest.mark.django_db
def test_the_file_is_sent_under_its_chinese_name():
    Person.objects.create(name="李明", sort_key="l", search="")
    table = Table((Column("name", "Name"),), ("id",))
    response = workbook_response(table, Person.objects.order_by("id"), "人员")
    assert "filename*=utf-8''%E4%BA%BA%E5%91%98.xlsx" in response.headers["Content-Disposition"]
    assert openpyxl.load_workbook(BytesIO(response.getvalue())).active["A2"].value == "李明"


@pytest.mark.django_db
def test_plain_rows_have_the_properties_of_their_model_and_hide_no_forgotten_field():
    Person.objects.create(name="李明", sort_key="l", search="", joined_on=date(2001, 7, 1), joined_month_only=True)
    table = Table((Column("joined", "Joined"),), ("id",), fields=("joined_on", "joined_month_only"))
    assert load(table, Person.objects.all()).active["A2"].value == "2001-07"
    with pytest.raises(LookupError, match="joined_month_only"):
        load(replace(table, fields=("joined_on",)), Person.objects.all())


def test_rows_get_the_cells_and_styles_that_single_cells_get():
    texts = ["1", MarkedText("1"), " a\r\n", 'a s="#1" <&>', "_x0041_", "\uffff", "=1", "𠮷" * 20_000, "", None]
    numbers = [1, True, False, 1.0, Decimal("1.0"), Decimal("1.00"), 10**17 + 1, float("inf")]
    days = [date(2018, 5, 1), ShownMonth(2018, 5, 1), date(1900, 2, 28), date(1900, 3, 1), AT]
    values = [*texts, *numbers, *days] * 10
    kinds = ("", "text", "money", "percent")
    table = Table(tuple(Column(kind, "Value", lambda value: value, kind=kind) for kind in kinds), ())
    file = BytesIO()
    with create_workbook(file) as book:
        sheet, cells = book.add_worksheet(), CellWriter(book)
        for (row, value), (column, kind) in product(enumerate(values, start=1), enumerate(kinds)):
            cells.write(sheet, (row, column), value, kind)

    def describe(sheet) -> list[tuple[object, ...]]:
        cells = (cell for row in sheet.iter_rows(min_row=2) for cell in row)
        return [(c.value, c.number_format, c.quotePrefix, c.alignment.wrap_text, c.fill.fgColor.rgb) for c in cells]

    written = load(table, values).active
    assert describe(written) == describe(openpyxl.load_workbook(file).active)
    assert [written.cell(row, 1).value for row in (22, 23)] == [datetime(1900, 2, 28), datetime(1900, 3, 1)]


def test_rows_continue_on_a_further_sheet_and_the_note_follows_them(monkeypatch):
    monkeypatch.setattr(exports, "SHEET_ROWS", 2)
    book = load(Table((Column("real", "N"), Column("none", "Empty")), ()), [1, 2, 3, 4], "0", read_only=True)
    assert [list(sheet.values) for sheet in book] == [
        [("N", "Empty"), (1, None), (2, None)],
        [("N", "Empty"), (3, None), (4, None), (None, None), (gettext("Note: {sentence}").format(sentence="0"), None)],
    ]


def test_an_export_holds_its_rows_only_compressed(monkeypatch):
    monkeypatch.setattr(sheet_rows, "REMEMBERED_VALUES", 100)

    def export(count: int) -> None:
        rows = (Row(number, f"李明{number}", str(number), number, None, AT, Decimal(0)) for number in range(count))
        workbook_response(TABLE, rows, "rows").file_to_stream.close()

    export(1)  # This loads the libraries.
    # The XML of a row has about 400 bytes.
    assert measure_peak_memory(export, 3000) - measure_peak_memory(export, 1000) < 2000 * 60
