"""Working days are changed with a reason and a source, remembered, and undone; lines are read as one pastes them."""

from datetime import date

import pytest
import xlsxwriter

from taizhang.core.models import AuditEntry
from taizhang.domain.imports.holidays import parse_holidays, read_holiday_sheet
from taizhang.domain.orgs.actions.calendar import change_calendar, seed_calendar, undo_calendar_change
from taizhang.domain.orgs.calendar import DayEntry, has_published_holidays, load_calendar
from taizhang.domain.orgs.models import CalendarChange, CalendarDay
from taizhang.kernel.errors import Refused
from tests.domain.imports.offering import sheet
from tests.support.factories.orgs import SEED

DAY = date(2018, 6, 18)
NOTICE = "国办发明电〔2017〕12号"
FREE = DayEntry(DAY, False, "端午节")
WORKED = DayEntry(date(2018, 6, 16), True, "端午节")
WEEK = DayEntry(DAY, None)


def change(*entries, because="按通知", source=NOTICE):
    return change_calendar(entries=entries, because=because, source=source, by=SEED)


def refused(act, **values) -> str:
    with pytest.raises(Refused) as refusal:
        act(**values, by=SEED)
    return refusal.value.code


def works(day: date) -> bool:
    return load_calendar(day, day).is_workday(day)


def test_days_are_entered_changed_and_taken_out_again(db):
    change(FREE, WORKED)
    assert (works(DAY), works(date(2018, 6, 16))) == (False, True)
    assert CalendarDay.objects.get(day=DAY).source == NOTICE
    change(DayEntry(DAY, True, "值班"))
    assert works(DAY)
    change(WEEK)
    assert not CalendarDay.objects.filter(day=DAY).exists()
    assert AuditEntry.objects.filter(verb="calendar.set").count() == 3


def test_what_stood_before_is_remembered_and_comes_back(db):
    first = change(FREE)
    second = change(DayEntry(DAY, True, "值班"), WORKED)
    assert refused(undo_calendar_change, change=first) == "workdays.changed-since"
    undone = undo_calendar_change(change=second, by=SEED)
    assert (works(DAY), works(date(2018, 6, 16))) == (False, False)
    assert refused(undo_calendar_change, change=second) == "workdays.changed-since"
    undo_calendar_change(change=undone, by=SEED)  # and forth again
    assert works(DAY)
    assert CalendarChange.objects.count() == 4


@pytest.mark.parametrize(
    ("values", "code"),
    [
        ({"because": " "}, "orgs.reason"),
        ({"source": ""}, "workdays.source"),
        ({"source": "长" * 201}, "workdays.source"),
        ({"entries": []}, "workdays.count"),
        ({"entries": [FREE, FREE]}, "workdays.twice"),
        ({"entries": [DayEntry(date(2118, 6, 18), False, "端午节")]}, "workdays.year"),
        ({"entries": [DayEntry(date(1900, 6, 18), False, "端午节")]}, "workdays.year"),
        ({"entries": [DayEntry(DAY, False, " ")]}, "workdays.name"),
        ({"entries": [DayEntry(DAY, False, "长" * 61)]}, "workdays.name"),
        ({"entries": [WEEK]}, "workdays.nothing-new"),
    ],
)
def test_a_change_that_cannot_be_is_refused_and_nothing_is_written(db, values, code):
    given = {"entries": [FREE], "because": "按通知", "source": NOTICE, **values}
    assert refused(change_calendar, **given) == code
    assert not CalendarDay.objects.exists()
    assert not CalendarChange.objects.exists()


def test_the_same_again_is_refused_as_nothing_new(db):
    change(FREE)
    assert refused(change_calendar, entries=[FREE], because="再来", source="别的") == "workdays.nothing-new"


def test_published_years_are_known_up_to_the_last_one(db):
    assert has_published_holidays(2018)
    assert has_published_holidays(2026)
    assert not has_published_holidays(2099)
    assert seed_calendar(first_year=2026, last_year=2026, by=SEED) > 20
    assert CalendarDay.objects.first().source == "国务院办公厅关于2026年部分节假日安排的通知"


def test_lines_are_read_as_they_are_pasted():
    read = parse_holidays(
        "日期\t休/班\t名称\n"
        "2027-01-01 休 元旦\n"
        "\n"
        "2027年2月5日至2027年2月11日，放假，春节\n"
        "2027/2/14\t上班\t春节\n"
        "20270501 按周\n"
    )
    assert read.problems == ()
    days = {each.day.isoformat(): each for each in read.entries}
    assert days["2027-01-01"] == DayEntry(date(2027, 1, 1), False, "元旦")
    assert (days["2027-02-14"].is_workday, days["2027-05-01"].is_workday) == (True, None)
    assert "2027-02-06" not in days  # a Saturday is free anyway
    assert read.plain == 2


@pytest.mark.parametrize(
    ("line", "code"),
    [
        ("2027-13-01 休 元旦", "workdays.day"),
        ("明天 休 元旦", "workdays.day"),
        ("2027-01-01 元旦", "workdays.word"),
        ("休", "workdays.word"),
        ("=cmd|' /C calc'!A0", "workdays.word"),
        ("2027-02-11 至 2027-02-05 休 春节", "workdays.stretch"),
        ("2027-01-01 至 2027-12-31 休 全年", "workdays.stretch"),
        ("１２３ 休 x", "workdays.day"),
        ("9999-12-31 至 9999-12-31 休", None),
    ],
)
def test_a_line_that_cannot_be_read_is_told_with_its_number(line, code):
    read = parse_holidays(f"2027-01-01 休 元旦\n{line}")
    assert [(number, refusal.code) for number, refusal in read.problems] == ([(2, code)] if code else [])


def days_of(text: str) -> dict[str, tuple[bool | None, str]]:
    read = parse_holidays(text)
    assert read.problems == ()
    return {each.day.isoformat(): (each.is_workday, each.name) for each in read.entries}


@pytest.mark.parametrize(
    "line",
    [
        "2018年10月1日至3日 休 国庆节",
        "2018年10月1日-3日 休 国庆节",
        "2018-10-01—10-03 休 国庆节",
        "国庆节 2018.10.1-2018.10.3 放假",
        "2018/10/1-10/3 星期一 休 国庆节",
        "2018 年 10 月 1 日 至 3 日\t放假\t国庆节",
        "20181001-20181003，国庆节，休",
        "18-10-1 到 18-10-3 休 国庆节",
        "2018年10月1日至3日放假 国庆节",
        "2018年10月1、2、3日 休 国庆节",
        "2018年放假安排\n10.1-10.3 休 国庆节",
        "2018年节假日安排\n节日\t日期\t休/班\n国庆节\t10月1日（星期一）至3日\t休\n注：以通知为准",
    ],
)
def test_a_stretch_of_days_is_read_in_the_ways_people_write_it(line):
    assert days_of(line) == dict.fromkeys(("2018-10-01", "2018-10-02", "2018-10-03"), (False, "国庆节"))


def test_a_stretch_over_the_end_of_the_year_ends_in_the_next():
    assert list(days_of("2018年12月31日至1月1日 休 元旦")) == ["2018-12-31", "2019-01-01"]


def test_the_year_of_another_title_is_not_taken_for_that_of_the_days(tmp_path):
    rows = [["填表日期：2017年12月3日"], ["2018年"], ["日期", "类型", "名称"], ["6月18日", "休", "端午节"]]
    (tmp_path / "days.xlsx").write_bytes(sheet(rows).getvalue())
    assert list(days_of(read_holiday_sheet(tmp_path / "days.xlsx")[0])) == ["2018-06-18"]


def test_the_yearly_notice_is_read_as_it_is_pasted():
    """The arrangement of 2018 in the form in which it is published every year."""
    days = days_of(
        "关于2018年部分节假日安排的通知\n"
        "各省、自治区、直辖市：\n"
        "一、元旦：1月1日放假，与周末连休。\n"
        "二、春节：2月15日（农历除夕、星期四）至21日放假调休，共7天。2月11日（星期日）、2月24日（星期六）上班。\n"
    )
    assert days["2018-01-01"] == (False, "元旦")
    assert [day for day, (works, name) in days.items() if works and name == "春节"] == ["2018-02-11", "2018-02-24"]
    assert [day[-2:] for day, (works, _name) in days.items() if not works] == ["01", "15", "16", "19", "20", "21"]


def test_the_whole_notice_is_read_with_its_closing_lines_but_an_unclear_item_is_told():
    notice = (
        "国务院办公厅关于2023年\n部分节假日安排的通知\n国办发明电〔2022〕16号\n发布日期：2022年12月08日\n"
        "一、元旦：2022年12月31日至2023年1月2日放假调休，共3天。\n"
        "二、端午节：6月22日至24日放假调休，共3天。6月25日（星期日）上班。\n"
        "节假日期间，请各单位安排好值班。\n国务院办公厅\n2022年12月8日\n"
    )
    assert list(days_of(notice)) == ["2023-01-02", "2023-06-22", "2023-06-23", "2023-06-25"]
    assert parse_holidays(notice).problems == ()
    assert [number for number, _refusal in parse_holidays(f"{notice}三、国庆节：另行通知。").problems] == [10]


def test_days_are_listed_or_asked_about():
    assert list(days_of("2018年2月11日、2月24日 上班 春节")) == ["2018-02-11", "2018-02-24"]
    for line in ("2018-10-01\t2018-10-07\t休\t国庆节", "2018-10-01,2018-10-07,休,国庆节"):
        ((_number, refusal),) = parse_holidays(line).problems
        assert refusal.code == "workdays.days"


def test_a_day_without_any_year_is_told():
    ((_number, refusal),) = parse_holidays("10月1日 休 国庆节").problems
    assert refusal.code == "workdays.day"


NAMED = {"2018-06-18": (False, "端午节"), "2018-09-24": (False, "中秋节")}


@pytest.mark.parametrize(
    "rows",
    [
        [["2018年节假日安排"], ["日期", "类型", "名称"], [DAY, "休", "端午节"], ["2018.9.24", "休", "中秋节"]],
        [["", "端午节", DAY, "休"], ["", "中秋节", "2018年9月24日", "休"]],
        [
            ["", "名称", "日期", "休/班"],
            ["", "端午节", 20180618, "休"],
            ["", "中秋节", "2018/9/24", "休"],
            ["", "合计", 2],
        ],
        [["2018年放假安排"], ["节日", "放假时间"], ["端午节", "6月18日"], ["中秋节", "9月24日"]],
    ],
)
def test_a_sheet_of_holidays_is_read_wherever_its_table_stands(tmp_path, rows):
    (tmp_path / "days.xlsx").write_bytes(sheet(rows).getvalue())
    assert days_of(read_holiday_sheet(tmp_path / "days.xlsx")[0]) == NAMED


def test_the_published_table_names_free_and_worked_days_in_two_columns(tmp_path):
    rows = [
        ["2018年"],
        ["节日", "放假时间", "调休上班日期", "天数"],
        ["春节", "2月15日至2月16日", "2月11日、2月24日", "7天"],
    ]
    (tmp_path / "days.xlsx").write_bytes(sheet(rows).getvalue())
    free = (False, "春节")
    worked = (True, "春节")
    assert days_of(read_holiday_sheet(tmp_path / "days.xlsx")[0]) == {
        "2018-02-15": free, "2018-02-16": free, "2018-02-11": worked, "2018-02-24": worked,
    }  # fmt: skip


@pytest.mark.parametrize(
    "text",
    [
        "2018-12-31 休 元旦\n1月1日 休 元旦",
        "2018-2019年放假安排\n1月1日 休 元旦",
        "2019年放假安排\n12月30日至1月1日 休 元旦",
        "2018-06-18 休 2018年端午节\n1.1 休 元旦",
    ],
)
def test_a_year_that_is_not_certain_is_asked_for(text):
    ((number, refusal),) = parse_holidays(text).problems
    assert number == 2 and "which year" in refusal.rule


def test_each_title_names_the_year_of_the_days_below_it_and_is_reported():
    text = "2018年\n6月18日 休 端午节\n\n2019年\n6月7日 休 端午节\n注：以通知为准"
    assert list(days_of(text)) == ["2018-06-18", "2019-06-07"]
    assert parse_holidays(text).passed_over == (1, 4, 6)


def test_the_year_that_a_spreadsheet_adds_to_a_day_does_not_count(tmp_path):
    with xlsxwriter.Workbook(tmp_path / "days.xlsx") as book:
        days = book.add_worksheet("2019年")
        days.write_row(0, 0, ["日期", "类型"])
        days.write_row(1, 0, [date(2018, 6, 7), "休"], book.add_format({"num_format": 'm"月"d"日"'}))
    assert list(days_of(read_holiday_sheet(tmp_path / "days.xlsx")[0])) == ["2019-06-07"]


def test_no_row_or_column_of_a_sheet_is_dropped_silently(tmp_path):
    rows = [["节日", "放假时间", "值班"], ["端午节", "", "测甲"], ["中秋节", "2018-09-24", "测乙"]]
    (tmp_path / "days.xlsx").write_bytes(sheet(rows).getvalue())
    lines, notes = read_holiday_sheet(tmp_path / "days.xlsx")
    assert [number for number, _refusal in parse_holidays(lines).problems] == [1]
    assert "端午节" in lines and "值班" in "".join(notes)
