"""An office's own list is shown as it reads aloud, and goes out again as it came in."""

from io import BytesIO

import pytest
from openpyxl import load_workbook

from taizhang.domain.registers.drafts import draft_register
from taizhang.web.imports.shown import read_stored, show_sums, show_tables
from tests.domain.registers.imports.offering import WELLS, offer, take_in, workbook
from tests.factories.orgs import DAY
from tests.factories.registers import entry, register
from tests.web.district import browser_of

pytestmark = pytest.mark.django_db


@pytest.fixture
def wells(town, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path / "files"
    return register(text=WELLS)


def download(account) -> BytesIO:
    file = BytesIO(b"".join(browser_of(account).get("/registers/wells/workbook/").streaming_content))
    file.name = "机井台账.xlsx"
    return file


def test_the_unit_above_a_list_divides_its_amounts_and_no_other_number(town, wells):
    take_in(
        workbook(["单位：万元"], ["机井名称", "造价", "深度", "完成率（%）"], ["东井", 12, 30, "0.5%"]), town.street
    )
    file = download(town.street_officer)
    assert list(load_workbook(BytesIO(file.getvalue())).active.values)[-1] == ("东井", 12, 30, 0.5)
    assert take_in(file, town.street).unchanged == 1


def test_a_column_of_those_who_do_the_work_is_not_filled_with_keepers(town, wells):
    take_in(workbook(["机井名称", "责任单位", "工程状态"], ["东井", "水利站", "在建"]), town.district)
    entry(wells, town.street, name="西井", state="无")
    assert take_in(download(town.district_officer), town.district).unchanged == 2


def test_a_preview_names_rows_by_their_names_and_writes_numbers_with_their_units(town, wells):
    heads = ["序号", "机井名称", "造价（万元）", "完成率（%）"]
    take_in(workbook(heads, [1, "东井", 1200, "4%"]), town.street)
    tables = read_stored(offer(workbook(heads, [1, "东井", 1250.5, 43], ["", "合计", 1250.5]), town.street))["tables"]
    (table,) = show_tables(tables)
    assert table["columns"][table["name"]]["title"] == "机井名称"
    assert table["rows"][0]["cells"][2:] == [{"before": "1,200", "text": "1,250.5"}, {"before": "4%", "text": "43%"}]
    assert show_sums(tables)["agreeing"] == [("造价（万元）", "1,250.5 万元")]


def test_a_draft_says_what_it_leaves_out_and_takes_floors_for_no_money(tmp_path):
    rows = [["单位：万元"], ["楼院", "楼层", "一月", "二月"], ["甲院", 6, 1, 2], ["乙院", 7, 1, 2], ["丙院", 5, 1, 2]]
    path = tmp_path / "楼院.xlsx"
    path.write_bytes(workbook(*rows, ["合计", "", 3, 4], [], ["联系人", "电话"], ["测甲", "1"], hidden=5).getvalue())
    draft = draft_register(path, path.name, DAY)
    assert [each.kind for each in draft.columns] == ["text", "number", "monthly", "monthly"]
    left_out, hidden, other, total = draft.notes
    assert ("6" in left_out, "5" in hidden, "8" in other, "一月" in total) == (True, True, True, True)
