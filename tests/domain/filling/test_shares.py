"""A share is shown in its true size, also in a row of totals."""

from io import BytesIO

import openpyxl
import pytest

from taizhang.kernel.filling.fitting import show_value
from tests.domain.filling.clerks import Desk
from tests.support.factories.filling import blank_form

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("formatted", ["B4", "B5"])
def test_a_total_is_shown_like_its_column_if_only_one_of_them_has_a_percent_format(town, formatted):
    book = openpyxl.load_workbook(BytesIO(blank_form(["党支部名称", "正式党员占比（%）"], [[]], total="empty")))
    book.active[formatted].number_format = "0.0%"
    file = BytesIO()
    book.save(file)
    sheet = openpyxl.load_workbook(BytesIO(Desk(town.secretary, file.getvalue()).write())).active
    row, total = (show_value(sheet[name].value, sheet[name].number_format) for name in ("B4", "B5"))
    assert row == total
    assert 50 < float(total.rstrip("%")) <= 100


def test_a_count_whose_unit_is_a_percentage_is_proposed_as_a_share(town):
    form = blank_form(["指标", "单位", "数值"], [["党员总数", "人"], ["女党员", "%"]])
    assert list(Desk(town.secretary, form).filling.dialogue.proposals.values()) == ["members+female+share"]


def test_the_total_of_a_matrix_is_the_whole_of_its_shares(town):
    form = blank_form(["类别", "党员数", "占比"], [["正式党员"], ["预备党员"], ["合计"]])
    *rows, total = Desk(town.secretary, form, {"likely": "yes"}).rows()
    assert total == ("合计", 9, 1)
    assert sum(row[2] for row in rows) == pytest.approx(1)
