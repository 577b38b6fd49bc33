"""An office's own list is shown as it reads aloud, and goes out again as it came in."""

from datetime import date
from io import BytesIO
from itertools import cycle

import pytest
from openpyxl import load_workbook

from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.imports import storage
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from tests.domain.registers.imports.offering import PAY, WELLS, entries, offer, take_in, workbook
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import entry, register
from tests.support.scenarios.district import actor, browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def wells(town, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path / "files"
    return register(text=WELLS)


def download(account, code: str = "wells") -> BytesIO:
    file = BytesIO(b"".join(browser_of(account).get(f"/registers/{code}/workbook/").streaming_content))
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
    run = offer(workbook(heads, [1, "东井", 1250.5, 43], ["", "合计", 1250.5]), town.street)
    (table,) = storage.remembered(run)["tables"]
    assert [column["unit"] for column in table["columns"][2:]] == ["万元", "%"]
    assert table["rows"][0]["cells"][2:] == [{"before": "1200", "text": "1250.5"}, {"before": "4", "text": "43"}]
    assert [(total["stated"], total["agrees"]) for total in table["sums"]] == [("1250.5", True)]


def test_totals_are_said_to_agree_only_if_the_sheet_states_the_sum_of_what_is_stored(town, wells):
    rows = [["机井名称", "造价（元）"], ["东井", 5], ["西井", 3], ["合计", 8], ["区级", 6], ["自筹", 2], ["合计", 8]]
    office = browser_of(town.street_officer)
    given = {"register": "wells", "organization": town.street.code}
    sent = {"kind": "register", "name": "机井台账.xlsx", "answers": given}

    def list_verdicts(lines) -> list[str]:
        run = import_runs.preview(**sent, file=workbook(*lines), where=WholeTree(), by=actor(town.street_officer)).run
        page = office.get(f"/imports/{run.pk}/").text
        return [words for words in ("合计与导入数据一致", "没有全部导入数据的总计") if words in page]

    assert list_verdicts(rows[:4]) == ["合计与导入数据一致"]
    assert list_verdicts(rows) == ["没有全部导入数据的总计"]


def test_months_over_the_turn_of_a_year_go_out_with_their_years(town, wells):
    lines = [["2017年抽水台账"], ["机井名称", "12月", "1月"], ["东井", 5, 6]]
    take_in(workbook(*lines), town.street, **{"first_year:2017": "2016"})
    file = download(town.street_officer)
    _title, years, _heads, row = load_workbook(BytesIO(file.getvalue())).active.values
    assert (years[0], row) == ("2016—2017年", ("东井", 5, 6))
    assert take_in(file, town.street).unchanged == 1


@pytest.mark.parametrize("heads", [[], ["机井名称", "工程状态", "深度"]])
def test_names_and_values_that_read_like_totals_notes_or_ditto_come_back_as_they_are(town, wells, heads):
    if heads:
        take_in(workbook(heads, ["老井", "在建", 3]), town.street)
    names = [
        "合计",
        "备注：待核",
        "填表人：测甲",
        "填表人",
        "示例",
        "一、东片",
        "其中：东井",
        "平均",
        "无",
        "同上",
        "东村",
    ]
    for name, state in zip(names, cycle(["外墙", "同上", "无", "/", None])):
        entry(wells, town.street, name=name, state=state)
    for name, depth in (("甲井", 1), ("乙井", 2), ("全区", 3)):
        entry(wells, town.street, name=name, depth=depth)
    run = take_in(download(town.street_officer), town.street)
    assert (run.added, run.changed, run.unchanged) == (0, 0, len(names) + 3 + bool(heads))


def test_a_total_and_a_ditto_that_somebody_adds_to_an_export_are_read_as_ever(town, wells):
    take_in(workbook(["机井名称", "工程状态", "深度"], ["东井", "在建", 3], ["西井", "停工", 4]), town.street)
    entry(wells, town.street, name="合计", state="同上", depth=1)
    book = load_workbook(download(town.street_officer))
    file = BytesIO()
    book.active["B3"] = "同上"
    book.active["C4"] = 2
    book.active.append(["合计", None, 9])
    book.save(file)
    file.name = "机井台账.xlsx"
    file.seek(0)
    take_in(file, town.street)
    assert [(name, each["state"], int(each["depth"])) for name, each in entries().items()] == [
        ("东井", "在建", 3),
        ("西井", "在建", 4),
        ("合计", "同上", 2),
    ]


def test_an_option_called_none_and_a_ditto_in_a_month_come_back_as_they_are(town, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path / "files"
    text = WELLS.replace("litres: {type: whole", "litres: {type: text")
    wells = register(text=text.replace("state: {type: text", "state: {type: choice, options: {none: {zh: 无}}"))
    take_in(workbook(["机井名称", "工程状态", "5月"], ["东井", "", "正常"]), town.street)
    row = LogInput(date(2018, 5, 1), {"litres": "同上"})
    add_log_rows(entry=entry(wells, town.street, name="西井", state="none"), log="water", rows=[row], by=SEED)
    assert take_in(download(town.street_officer), town.street).unchanged == 2


@pytest.mark.parametrize("kind", ["periods", "journal"])
def test_a_converted_list_with_marked_texts_comes_back_without_a_change(town, kind):
    register(text=PAY)
    heads = ["姓名", "实发（元）", "发放方式"]
    take_in(workbook(["2018年3月工资表"], heads, ["张三", 100, "转账"]), town.street, "pay")
    april = workbook(["2018年4月工资表"], heads, ["张三", "未报", "代领"])
    take_in(april, town.street, "pay", list=kind, **{"word:way:代领": "="})
    run = take_in(download(town.street_officer, "pay"), town.street, "pay")
    assert (run.added, run.changed, run.unchanged) == (0, 0, 2)
