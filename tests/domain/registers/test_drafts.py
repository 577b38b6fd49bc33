"""An office's workbook becomes a register that takes this very workbook, with every value as one reads it aloud."""

from datetime import date, datetime, time, timedelta
from io import BytesIO

import openpyxl
import pytest

from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.files import storage
from taizhang.domain.imports.previews.summaries import summarize_tables
from taizhang.domain.registers.definitions.reader.files import parse_definition
from taizhang.domain.registers.drafting.basis import Basis
from taizhang.domain.registers.drafting.definition import write_definition
from taizhang.domain.registers.drafting.drafts import Draft, draft_register
from taizhang.domain.registers.drafting.titles import clean_title
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.values.written_texts import list_misfits
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.cells import CellError, Sheet
from taizhang.kernel.tables.corrections import correct_sheets
from tests.domain.registers.converting import (
    DISTRICT,
    RIGHTS,
    apply_draft,
    convert,
    list_values,
    preview_draft,
    print_rows,
)
from tests.domain.registers.imports.offering import offer, workbook

pytestmark = pytest.mark.slow
TODAY = date(2018, 5, 31)


@pytest.mark.parametrize(
    ("file", "title"),
    [
        ("2018年重点项目推进表（5月）.xlsx", "2018年重点项目推进表"),
        ("安全隐患排查台账2018.5.31.xls", "安全隐患排查台账"),
        ("党费20180531最终版.xlsx", "党费"),
        ("花名册（二期）.xlsx", "花名册（二期）"),
        ("5月.xlsx", "5月"),
        ("公务用车记录2026-03.xlsx", "公务用车记录"),
        ("统计表1-3月.xlsx", "统计表"),
        ("2018年3月村干部报酬发放", "村干部报酬发放"),
        ("2026年一季度村集体收入统计表", "村集体收入统计表"),
        ("七月村花名册.xlsx", "七月村花名册"),
    ],
)
def test_the_name_of_a_list_has_no_month_and_no_version(file, title):
    assert clean_title(file) == title


def draft_sheets(sheets: dict[str, list], answers: dict[str, str] | None = None) -> Draft:
    """Draft a register from small sheets, whose numbers are floats as in a workbook."""
    given = {"file": "名单.xlsx", **(answers or {})}
    read = [Sheet(name, [list(map(as_cell, row)) for row in rows]) for name, rows in sheets.items()]
    for sheet in read:
        width = max(map(len, sheet.rows))
        sheet.rows = [[*row, *[""] * (width - len(row))] for row in sheet.rows]
    return draft_register(correct_sheets(read, given), given, TODAY)


def as_cell(value):
    return float(value) if type(value) is int else "" if value is None else value


def drafted(*rows, answers: dict[str, str] | None = None) -> Draft:
    return draft_sheets({"Sheet1": list(rows)}, answers)


def key_of(draft: Draft) -> list[str]:
    return [column.heading for column in draft.key]


def test_the_name_comes_from_the_title_of_the_sheet_and_else_from_the_file():
    rows = ["姓名", "特长"], ["甲", "理发"], ["乙", "水电"]
    assert drafted(["附件1"], ["志愿者登记表（5月）  单位：人"], *rows).title == "志愿者登记表"
    assert drafted(["填报单位：东街"], *rows).title == "名单"


@pytest.mark.parametrize(
    ("sheets", "kind"),
    [
        ({"东街": ["甲", "乙"], "西街": ["丙"]}, "things"),
        ({"汇总": ["甲", "乙", "丙"], "东街": ["甲", "乙"]}, "things"),  # the import asks which sheet counts
        ({"5月": ["甲", "乙", "丙"], "4月": ["甲", "乙"]}, "periods"),
        ({"2017年": ["甲", "乙"], "2018年": ["甲", "乙"]}, "periods"),
    ],
)
def test_sheets_with_the_same_headings_are_one_list(sheets, kind):
    draft = draft_sheets(
        {title: [["项目", "进度"], *([name, "在建"] for name in rows)] for title, rows in sheets.items()}
    )
    assert ([table.sheet.name for table in draft.tables], draft.list_kind) == (list(sheets), kind)


@pytest.mark.parametrize(
    ("answers", "names"),
    [
        ({}, ["作物"]),
        ({"table:地块": "import"}, ["地块"]),
        ({"table:作物": "skip", "table:补报": "skip"}, ["地块"]),
        ({"table:补报!A1": "import"}, ["作物", "补报"]),
    ],
)
def test_the_largest_list_is_proposed_and_another_can_be_picked_instead_or_beside_it(answers, names):
    crops = [["作物名称", "作物类型", "亩产"], *([f"作物{number}", "粮食", 400 + number] for number in range(4))]
    late = [[*crops[0], "备注"], ["黑豆", "粮食", 300, "补"]]
    draft = draft_sheets({"地块": [["地块名称", "面积"], ["东地", 8]], "作物": crops, "补报": late}, answers)
    assert [table.sheet.name for table in draft.tables] == names


def kinds(draft) -> dict[str, str]:
    return {each.column.heading: each.kind.value for each in draft.columns}


@pytest.mark.parametrize(
    ("heading", "cells", "kind"),
    [
        ("办结时限", ["2018.6", "2018.12"], "month"),
        ("办结时限", ["2018.6.30", "2018年7月1日"], "day"),
        ("办结时限", ["2018.6", "2018.7.1"], "text"),  # a month would lose the day
        ("数量", [12, 8], "number"),
        ("数量", ["若干", 8], "text"),
        ("数量", ["若干", 8, 9], "number"),
        ("金额", [1150, "约3000", 1600, 900], "money"),
        ("金额", [1150, "约3000", "约1600", 900, 800], "text"),
        ("金额", [1150, CellError("#DIV/0!"), "约1600", 900, 800], "money"),
        ("金额（元）", [1150, "约3000", "约1600", 900], "money"),
        ("金额（元）", [1150, "约3000", "约1600"], "text"),
        ("面积（亩）", [12, "3-5"], "number"),
        ("办结日期", ["2018.6.30", "6月底前", "2018.7.1"], "day"),
        ("入党时间", [1975.1, 1976.01, 1975.03, 1976.12, 1980.06], "month"),
        ("走访日期", ["1.8", "1.17", "2.4", "3.3", "3.30"], "text"),
        ("走访日期", ["10.8", "11.3", "12.1"], "text"),  # not August 2010
        ("走访日期", [43165, 43203], "day"),
        ("签约", [43165, 43203, date(2018, 1, 23)], "day"),
        ("学习时间（分钟）", [43165, 43203], "number"),
        ("软件", ["2.10", "2.1", "3.0"], "text"),
        ("有效期至", ["26.04.14", "27.11.02"], "day"),
        ("出生日期", ["26.04.14", "65.11.02"], "text"),  # not 2026
        ("手机", ["12900000031（儿子）", "12900000032"], "phone"),
        ("期限（天）", [30, 90], "number"),
        ("产量2017年", [30.5, 90], "number"),
        ("开机时间", [datetime(2018, 5, 2, 8, 30), date(2018, 5, 3)], "moment"),
        ("到岗时间", [time(8, 30), time(9, 5)], "time"),
        ("学习时间", [timedelta(hours=30, minutes=45), timedelta(hours=3)], "duration"),
        ("驻村起止时间", ["2025.05-2027.05", "2024.05-2026.05"] * 6, "text"),
        ("服装尺码", ["M", "XL"] * 6, "text"),
        ("批次", ["2017年度", "2018年度"] * 6, "text"),
        ("完成投资（万元）", [100, 3.5], "money"),
        ("党员数", [23, 31], "number"),
        ("联系电话", [12900000031, 12900000032], "phone"),
        ("联系方式", ["12900000031/12900000032", "无"], "phone"),
        ("经办人", ["王小禾12900000031", "李春生 12900000032", "赵秋实，12900000033"], "phone"),
        ("备注", ["请先联系12900000031"], "text"),
        ("办公电话", ["0371-62345678", 62345679], "text"),
        ("固定电话", ["0371-62345678", 62345679], "phone"),
        ("身份证号", ["999999194603100016", "99999919500722002X"], "identity"),  # the import names the mistake
        ("身份证号", ["999***********0016", "999***********0024"], "text"),
        ("项目代码", ["202041010300000123", "202041010300000124"], "text"),
        ("点位编号", ["000123", "004567"], "text"),
        ("年度", [2017, 2018], "text"),  # nobody adds them up
        ("申报", [20180108, 20180109, "/", 20180111], "day"),
        ("资金拨付", ["20180108", "20180109", "20180111", "20180112", "20180231"], "day"),
        ("资金拨付（元）", [20180108, 20180109, 20180111], "money"),
        ("申报", [201801, 201712], "month"),
        ("申报", [180108, 171231], "number"),  # It is asked about.
        ("项目ID", [41010301, 41010302, 41010309], "text"),
        ("流水", [58213947, 19283746], "text"),
        ("档案", [1001, 1002, 1003], "text"),
        ("积分", [1200, 1251, 1283], "number"),
        ("人口", [235871, 412093, 398217], "number"),
        ("预算", [15000000, 15002000, 15003000], "money"),
        ("是否销号", ["是", "否"], "flag"),
        ("序号", [1, 2], "none"),
        ("序号", [1, 3], "text"),
        ("证件", ["999999194603100016", "999999195007220024"], "identity"),
    ],
)
def test_a_type_is_proposed_if_it_gives_most_cells_back(heading, cells, kind):
    draft = drafted(["事项", heading], *([f"第{number}件", cell] for number, cell in enumerate(cells)))
    assert kinds(draft) == {"事项": "text", heading: kind}


def test_words_that_repeat_are_options_but_people_are_none():
    rows = [
        [f"第{number}件", "已办" if number % 2 else "在办", "单国强" if number % 2 else "孙丽"] for number in range(8)
    ]
    draft = drafted(["事项", "办理情况", "牵头领导"], *rows)
    assert kinds(draft) == {"事项": "text", "办理情况": "choice", "牵头领导": "text"}


@pytest.mark.parametrize(
    ("heads", "rows", "key"),
    [
        (["问题来源", "具体问题"], [["巡察", "记录不全"], ["巡察", "清单缺失"]], ["具体问题"]),
        (["排查日期", "编号", "姓名"], [["2018-05-01", "A1", "甲"], ["2018-05-02", "A2", "乙"]], ["姓名"]),
        (["姓名", "编号"], [["甲", "A1"], ["甲", "A2"]], ["编号"]),
        (["乡镇", "村名"], [["东镇", "新庄"], ["西镇", "新庄"], ["西镇", "大坪"]], ["乡镇", "村名"]),
        (["序号", "姓名"], [[1, "甲"], [2, "甲"], [3, "乙"]], []),
        (["序号", "姓名"], [[1, "甲"], [5, "甲"], [6, "乙"]], []),
        (["日期", "驾驶员"], [["2018-05-01", "甲"], ["2018-05-02", "乙"]], []),  # they differ by chance
    ],
)
def test_entries_are_recognised_by_columns_that_tell_them_apart_or_the_list_is_a_journal(heads, rows, key):
    assert key_of(drafted(heads, *rows)) == key


@pytest.mark.parametrize(
    ("answers", "key", "kind"),
    [
        ({}, ["姓名"], "periods"),
        ({"list": "things"}, ["姓名"], "things"),
        ({"key:A": "yes"}, ["所在村", "姓名"], "periods"),
        ({"key:B": "no"}, [], "journal"),
        ({"list": "journal"}, [], "journal"),
    ],
)
def test_a_title_with_a_month_gives_a_list_by_period_and_the_user_changes_the_key(answers, key, kind):
    rows = ["2018年3月报酬发放表"], ["所在村", "姓名", "天数"], ["东村", "甲", 3], ["东村", "乙", 4]
    draft = drafted(*rows, answers=answers)
    assert (key_of(draft), draft.list_kind) == (key, kind)


@pytest.mark.parametrize("answers", [{"type:B": "colour"}, {"type:B": "monthly"}, {"unit:B": "斤"}, {"list": "all"}])
def test_an_impossible_answer_is_refused_with_those_that_are_possible(answers):
    with pytest.raises(Refused, match="not a possible answer"):
        drafted(["姓名", "天数"], ["甲", 3], ["乙", 4], answers=answers)


def test_readings_of_meters_years_and_rates_are_not_summed():
    draft = drafted(["车辆名称", "里程表读数", "油耗率", "行驶里程"], ["甲车", 52010, 7.5, 40], ["乙车", 8110, 8.1, 25])
    assert [field.summed for field in defined(draft).fields.values()][1:] == [False, False, True]


def test_a_list_of_passports_is_personal():
    assert drafted(["姓名", "护照号码"], ["甲", "E00000001"], ["乙", "E00000002"]).private == ["护照号码"]


def test_a_list_of_the_ill_is_for_those_who_may_see_personal_details():
    assert drafted(["姓名", "情形"], ["甲", "因病"], ["乙", "因残"]).private == ["情形"]
    assert drafted(["姓名", "特长"], ["甲", "理发"], ["乙", "水电"]).private == []


@pytest.mark.parametrize("cell", ["患尿毒症", "二级残疾", "低保户", "配偶999999194603100016"])
def test_health_hardship_and_numbers_seal_a_list_below_any_heading(cell):
    assert drafted(["姓名", "备注"], ["甲", cell], ["乙", "已走访"]).private == ["备注"]


def defined(draft):
    return parse_definition(write_definition(draft, Basis("list", "名单", "办法", TODAY, TODAY)).encode(), "x")


def test_people_of_one_name_are_known_by_their_numbers():
    rows = [1, "甲", "999999194603100016", 12900000031, "5%"], [2, "甲", "999999195007220024", 12900000032, "9%"]
    draft = drafted(["序号", "姓名", "身份证号", "电话", "比例"], *rows)
    definition = defined(draft)
    assert [field.type for field in definition.fields.values()] == ["text", "identity", "phone", "percent"]
    assert (definition.key, definition.sensitive, draft.private) == ("shen_fen_zheng_hao", True, ["身份证号"])


@pytest.mark.parametrize(
    ("heads", "done", "steps"),
    [
        (["整改时限", "整改完成日期"], "2018-05-02", {"整改完成": "整改时限"}),
        (["完成时限", "销号时间"], None, {"销号": "完成时限"}),
        (["计划完成时间", "实际完成时间"], "2018-05-02", {"实际完成": "计划完成时间"}),
        (["整改时限", "完成时间"], "2018-12-31", {}),  # still ahead, so it is a plan
        (["整改时限", "排查日期"], "2018-05-02", {}),
        (["排查日期", "销号日期"], "2018-05-02", {}),
    ],
)
def test_a_deadline_belongs_to_the_step_that_meets_it(heads, done, steps):
    definition = defined(drafted(["问题", *heads], ["甲", "2018-06-30", done], ["乙", "2018-07-31", None]))
    assert {step.label.zh: definition.fields[step.due].label.zh for step in definition.steps.values()} == steps
    assert len(definition.fields) == 3 - len(steps)


def test_headings_that_read_the_same_become_labels_that_do_not():
    heads = ["网格长", "联系电话", "联络员", "联系电话"]
    draft = drafted(heads, ["甲", 12900000031, "丙", 12900000033], ["乙", 12900000032, "丁", 12900000034])
    assert [field.label.zh for field in defined(draft).fields.values()] == ["网格长", "联系电话", "联络员", "联系电话2"]


def test_a_draft_takes_no_name_that_forms_or_workbooks_use():
    heads = ["名称", "ID", "Number", "Organization", "1月on", "2月on"]
    definition = defined(drafted(heads, ["甲", "A7", "B9", "东片", 1, 2]))
    assert [*definition.fields, *definition.logs["monthly"].fields][1:] == [
        "id_2",
        "number_3",
        "organization_4",
        "on_1",
    ]


@pytest.mark.django_db
def test_a_unit_that_a_column_does_not_state_is_asked_before_anything_is_published(cast):
    heads = ["村名", "经营性收入", "上年同期", "同比增减", "户数"]
    run = preview_draft(
        workbook(["单位：万元、%"], heads, ["北关村", 4.11, 6.55, -37.3, 80], ["南坛村", 9, 8, 12.5, 95])
    )
    assert {question["key"]: list(dict(question["options"])) for question in run.questions} == {
        f"unit:Sheet1!{cell}": ["%", "万元", "none", "-"] for cell in ("C2", "D2")
    }
    assert not Register.objects.exists()
    answers = {"unit:Sheet1!C2": "万元", "unit:Sheet1!D2": "%"}
    register = apply_draft(import_runs.answer(run=run, answers=answers, **RIGHTS).run)
    stored = [(field.type, list_values(register)[0][code]) for code, field in register.definition.fields.items()]
    assert stored[1:] == [("money", "41100"), ("money", "65500"), ("percent", "-37.3"), ("decimal", "80")]


@pytest.mark.django_db
def test_a_draft_says_what_it_leaves_out_and_takes_floors_for_no_money(cast):
    rows = [["2018年楼院经费表"], ["单位：万元"], ["楼院", "楼层", "一月", "二月"]]
    rows += [["甲院", 6, 1, 2], ["乙院", 7, 1, 2], ["丙院", 5, 1, 2], ["合计", "", 3, 4]]
    run = preview_draft(workbook(*rows, hidden=6), {"hidden": "skip"})
    summary = summarize_tables(storage.remembered(run)["tables"])
    assert [total["title"] for total in summary["sums"] if not total["agrees"]] == ["一月"]
    assert any("6" in note["message"] for note in summary["left_out"])
    definition = apply_draft(run).definition
    fields = [*definition.fields.values(), *definition.logs["monthly"].fields.values()]
    assert [(field.type, field.unit) for field in fields] == [("text", ""), ("decimal", ""), ("money", "万元")]


@pytest.mark.django_db
def test_cells_fit_the_types_that_are_proposed_for_them(cast):
    rows = [["商户", "联系人", "走访日期", "整改日期", "签约"], ["便利店", "岑望舒12900000101", 43165, "/", 43165]]
    rows += [["理发店", "邝知秋12900000102", 43203, date(2018, 4, 20), 43170]]
    rows += [["药房", "12900000103", 43123, "/", 43101]]
    assert [question["key"] for question in preview_draft(workbook(*rows)).open_questions] == ["type:Sheet1!E1"]
    register = convert(workbook(*rows), {"type:E": "day"})
    first = list_values(register)[0]
    assert (first["zou_fang_ri_qi"], first["qian_yue"], list_misfits(first)) == ("2018-03-06", "2018-03-06", {})
    assert print_rows(register)[0][1] == "岑望舒129****0101" and "12900000101" not in str(first)
    rows[1][1] = "逯清和12900000101"
    assert offer(workbook(*rows), register=register.code, organization=DISTRICT, keeper="file").changed == 1


@pytest.mark.django_db
def test_a_first_row_like_the_others_and_words_below_a_gap_are_asked_about(cast):
    shops = [["东巷便利店", "岑望舒"], ["西街理发店", "邝知秋"], ["北苑药房", "逯清和"]]
    for rows in (shops, [["在职", "东村"], ["在职", "西村"], ["退休", "南村"]]):
        assert [question["key"] for question in preview_draft(workbook(*rows)).open_questions] == ["row:Sheet1!1"]
    assert preview_draft(workbook(["商户", "联系人"], *shops)).questions == []
    register = convert(workbook(*shops), {"row:Sheet1!1": "data"})
    assert print_rows(register) == shops
    meanings = dict(zip(("meaning:A", "meaning:B"), register.definition.fields, strict=True))
    meanings["row:Sheet1!1"] = ""  # The remembered answer is taken back.
    later = offer(workbook(*shops), register=register.code, organization=DISTRICT, keeper="file", **meanings)
    assert [question["key"] for question in later.open_questions] == ["row:Sheet1!1"]

    rows = [["序号", "编号", "项目名称", "金额（元）"], [1, "XM-01", "路灯", 1200], [2, "XM-02", "水管", 800], []]
    rows += [["", "", "留作补登"], ["", "追加", "追加"], [], ["", "", "", 2000]]
    assert [question["key"] for question in preview_draft(workbook(*rows)).open_questions] == ["row:Sheet1!5-6"]
    added = [preview_draft(workbook(*rows), {"row:Sheet1!5-6": role}).added for role in ("left-out", "data")]
    assert added == [2, 4]


@pytest.mark.django_db
def test_a_sheet_that_is_too_wide_is_named_and_refuses_the_file_only_if_it_may_be_needed(cast):
    projects = [["项目名称", "金额（元）"], ["路灯", 1200], ["水管", 800]]
    with pytest.raises(Refused, match="“巡查” has more than 100 columns"):
        preview_draft(workbook(项目=projects, 巡查=[["√"] * 121]))
    book = openpyxl.load_workbook(workbook(项目=projects, 巡查=[["√"] * 121]))
    book["巡查"].sheet_state = "hidden"
    book.save(file := BytesIO())
    file.seek(0)
    file.name = "项目.xlsx"
    run = preview_draft(file)
    assert run.added == 2 and any("巡查" in note for note in storage.remembered(run)["notes"])


def test_any_headings_become_different_labels_and_codes_that_are_no_values():
    fields = defined(drafted(["姓名", "姓名2", "姓名", "true"], ["甲", "a", "b", 3], ["乙", "c", "d", 5])).fields
    assert [field.label.zh for field in fields.values()] == ["姓名", "姓名2", "姓名3", "true"]
    assert "true" not in fields
