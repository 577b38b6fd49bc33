"""Rows of a roster that cannot be imported: each told with its row, its heading and a sentence."""

from datetime import date

import pytest

from taizhang.domain.orgs.models import Person
from tests.domain.imports.helpers import apply
from tests.domain.imports.offering import BORN, TITLES, member, offer, sheet, workbook
from tests.domain.refusals import refused
from tests.support.factories.orgs import id_number

pytestmark = [pytest.mark.usefixtures("cast"), pytest.mark.slow]


def faults(**cells):
    """What is told of one row below the headings."""
    return [(each["row"], each["column"], each["message"]) for each in offer(workbook(member(1, **cells))).run.refused]


OTHER_CHECK_DIGIT = id_number(1, BORN)[:17] + ("1" if id_number(1, BORN)[17] != "1" else "2")


def test_a_wrong_cell_is_told_with_its_heading():
    cases = [
        ({"name": ""}, "姓名", "missing"),
        ({"name": "赵" * 61}, "姓名", "60"),
        ({"id_number": OTHER_CHECK_DIGIT}, "公民身份号码", "last character"),
        (
            {"id_number": float(id_number(1, BORN)[:17] + "0")},
            "公民身份号码",
            "18-digit number have been lost",
        ),
        ({"id_number": "12345"}, "公民身份号码", "5 characters"),
        ({"sex": "男"}, "性别", "identity number"),
        ({"sex": "雄"}, "性别", "雄"),
        ({"ethnicity": "火星族"}, "民族", "火星族"),
        ({"born_on": date(1981, 1, 1)}, "出生日期", "February 29, 1980"),
        ({"joined_on": date(2118, 7, 1)}, "入党日期", "2118"),
        ({"joined_on": "2118-07-01"}, "入党日期", "2118"),
        ({"joined_on": "去年七一"}, "入党日期", "去年七一"),
        ({"joined_on": "2018-02-30"}, "入党日期", "2018-02-30"),
        ({"joined_on": "1998年"}, "入党日期", "1998年"),
        ({"joined_on": date(2007, 1, 1)}, "转正日期", "is before"),
        ({"joined_on": date(1979, 1, 1)}, "入党日期", "is before"),
        ({"standing": "预备党员"}, "转正日期", "probationary"),
        ({"standing": "积极分子"}, "人员类别", "积极分子"),
        ({"standing": "", "confirmed_on": ""}, "人员类别", "formal or a probationary"),
        ({"phone": "1380000"}, "手机号码", "telephone"),
        ({"landline": "12345678"}, "固定电话", "telephone"),
        ({"address": "长" * 201}, "家庭住址", "200"),
        ({"registration": "可疑"}, "党籍状态", "可疑"),
        ({"lost": "是"}, "失联日期", "date when contact was lost"),
        ({"lost": "否", "lost_contact_on": date(2018, 1, 1)}, "是否失联", "says no"),
        ({"lost": "也许"}, "是否失联", "也许"),
        ({"floating": "否", "floating_to": "江苏省"}, "是否流动", "says no"),
        ({"branch": ""}, "所在党支部", "missing"),
        ({"branch": "无此支部"}, "所在党支部", "无此支部"),
        ({"branch_code": "XX1"}, "党支部代码", "XX1"),
        ({"branch": "中共二七区汇金社区委员会"}, "所在党支部", "has no direct members"),
    ]
    # Each case is a row of one file, below a sound row.
    rows = [member(serial, **cells) for serial, (cells, _column, _words) in enumerate(cases, start=3)]
    run = offer(workbook(member(2), *rows)).run
    told = [(fault["row"], fault["column"]) for fault in run.refused]
    assert told == [(row, column) for row, (_cells, column, _words) in enumerate(cases, start=3)]
    for fault, (cells, _column, words) in zip(run.refused, cases, strict=True):
        assert words in fault["message"] and "{" not in fault["message"], cells

    # They keep the sound row out too.
    assert run.added == 1
    with refused("imports.refused-rows"):
        apply(run)
    assert not Person.objects.filter(born_on=BORN).exists()


def test_everything_wrong_with_a_row_is_told_at_once():
    told = faults(name="", joined_on="昨天", phone="1", branch="无此支部")
    assert {column for _row, column, _message in told} == {"姓名", "入党日期", "手机号码", "所在党支部"}


def test_a_row_of_many_faults_counts_every_row_of_the_sheet():
    rows = [["党员名册"], TITLES, [], list(member(1).values())]
    by_heading = {"姓名": "", "公民身份号码": id_number(1, BORN), "所在党支部": "HJ"}
    rows[3] = [by_heading.get(title, "") for title in TITLES]
    told = offer(sheet(rows)).run.refused
    assert {each["row"] for each in told} == {4}


def test_an_identity_number_twice_refuses_both_rows():
    told = offer(workbook(member(1), member(2), member(1, name="赵小乙"))).run.refused
    assert [(each["row"], each["column"]) for each in told] == [(2, "公民身份号码"), (4, "公民身份号码")]
    assert "2, 4" in told[0]["message"]


def test_a_member_of_another_branch_is_refused_without_saying_which(cast):
    there = member(1, id_number=id_number(3), branch="汇金社区第一支部")  # the other secretary, of the second branch
    (told,) = offer(workbook({**there, "joined_on": "", "confirmed_on": ""})).run.refused
    assert told["column"] == "所在党支部"
    assert "cannot belong to two branches" in told["message"] and "第二支部" not in told["message"]


def test_two_branches_of_one_name_are_asked_about(cast):
    from taizhang.domain.orgs.kinds import Kind
    from tests.support.factories.orgs import organization

    organization(Kind.BRANCH, under=cast.street, name="汇金社区第一支部", code="HJ9")
    run = offer(workbook(member(1), member(2, branch_code="HJ1"))).run
    (question,) = run.questions
    assert (question["rows"], question["example"], run.added) == (1, "赵小乙", 1)
    assert {code for code, _name in question["options"]} == {"HJ1", "HJ9"}
